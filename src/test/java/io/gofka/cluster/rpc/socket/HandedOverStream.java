package io.gofka.cluster.rpc.socket;

import static io.gofka.cluster.rpc.TalkingNode.await;

import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.TalkingNode;
import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.node.TestVertx;
import io.gofka.support.Hang;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * An HTTP/2 stream whose headers are exchanged. One side is handed over with the first data. The
 * other side, the peer, stays with Vert.x.
 */
final class HandedOverStream implements AutoCloseable {
  enum Side {
    SERVER,
    CLIENT
  }

  enum Transport {
    NATIVE,
    NIO,
    TLS
  }

  /** What a side accepts. */
  record Sizes(int connectionWindowBytes, int streamWindowBytes, int frameBytes) {
    static final Sizes OF_NODE =
        new Sizes(Limits.WINDOW_BYTES, Limits.STREAM_WINDOW_BYTES, 256 * 1024);
    static final Sizes SMALL_STREAM = new Sizes(Limits.WINDOW_BYTES, 10_007, 16_384);
    static final Sizes SMALL_CONNECTION = new Sizes(70_001, Limits.STREAM_WINDOW_BYTES, 16_384);

    Http2Settings settings() {
      return new Http2Settings()
          .setInitialWindowSize(streamWindowBytes)
          .setMaxFrameSize(frameBytes);
    }
  }

  record Peer(
      HttpConnection connection,
      ReadStream<Buffer> in,
      WriteStream<Buffer> out,
      Supplier<Future<Void>> reset) {}

  private static final String HOST = "127.0.0.1";
  private static final Instant UNTIL = Instant.parse("2200-01-01T00:00:00Z");
  private static final CertificateAuthority CA =
      new CertificateAuthority("CN=ca", Instant.EPOCH, UNTIL);

  private final Transport transport;
  private final VertxInternal vertx;
  private final Promise<HttpServerRequest> accepted = Promise.promise();
  private final Promise<StreamSocket> taken = Promise.promise();
  private HttpClientAgent agent; // Vert.x closes a client that isn't referenced.

  /** Has the connection until the socket is opened. */
  final Context connecting;

  /** Opens the socket. A server's connection has to move there. */
  final Context owner;

  final Context peerContext;
  final Peer peer;
  final Promise<Void> peerClosed = Promise.promise();
  final Channel channel;

  HandedOverStream(Side side, Transport transport, Sizes ofPeer) {
    this.transport = transport;
    vertx =
        (VertxInternal)
            TestVertx.create(
                new VertxOptions()
                    .setEventLoopPoolSize(3)
                    .setPreferNativeTransport(transport != Transport.NIO));
    connecting = vertx.createEventLoopContext();
    peerContext = vertx.createEventLoopContext();
    boolean isServer = side == Side.SERVER;
    owner = isServer ? vertx.createEventLoopContext() : connecting;
    Context server = isServer ? connecting : peerContext;
    Context client = isServer ? peerContext : connecting;
    int port = call(server, () -> listen(isServer ? Sizes.OF_NODE : ofPeer));
    HttpClientResponse response =
        call(client, () -> request(port, isServer ? ofPeer : Sizes.OF_NODE));
    HttpServerRequest request = await(accepted.future());
    HttpClientRequest sent = response.request();
    peer =
        isServer
            ? new Peer(sent.connection(), response, sent, sent::reset)
            : new Peer(
                request.connection(), request, request.response(), request.response()::reset);
    channel = TalkingNode.channel(isServer ? request.connection() : sent.connection());
    handOver(isServer ? request::streamId : sent::streamId);
    run(
        peerContext,
        () -> {
          peer.connection().closeHandler(peerClosed::tryComplete).exceptionHandler(broken -> {});
          peer.in().exceptionHandler(broken -> {});
          peer.out().exceptionHandler(broken -> {});
        });
  }

  private Future<Integer> listen(Sizes sizes) {
    var options = new HttpServerOptions().setInitialSettings(sizes.settings());
    if (transport == Transport.TLS) {
      Identity identity = CA.issue("CN=server", List.of(HOST), Instant.EPOCH, UNTIL);
      options
          .setSsl(true)
          .setUseAlpn(true)
          .setSslHandshakeTimeout(Hang.LIMIT.toSeconds())
          .setSslEngineOptions(new JdkSSLEngineOptions())
          .setKeyCertOptions(
              new PemKeyCertOptions()
                  .setKeyValue(Buffer.buffer(identity.keyPem()))
                  .setCertValue(Buffer.buffer(identity.chainPem())));
    }
    return vertx
        .createHttpServer(options)
        .connectionHandler(connection -> connection.setWindowSize(sizes.connectionWindowBytes()))
        .requestHandler(
            request -> {
              request.response().setChunked(true).writeHead();
              accepted.complete(request);
            })
        .listen(0, HOST)
        .map(server -> server.actualPort());
  }

  private Future<HttpClientResponse> request(int port, Sizes sizes) {
    var options =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setHttp2ConnectionWindowSize(sizes.connectionWindowBytes())
            .setInitialSettings(sizes.settings());
    if (transport == Transport.TLS) {
      options
          .setSsl(true)
          .setUseAlpn(true)
          .setSslHandshakeTimeout(Hang.LIMIT.toSeconds())
          .setSslEngineOptions(new JdkSSLEngineOptions())
          .setTrustOptions(
              new PemTrustOptions().addCertValue(Buffer.buffer(CA.identity().chainPem())));
    }
    agent = vertx.createHttpClient(options);
    return agent
        .request(HttpMethod.POST, port, HOST, "/")
        .compose(request -> request.setChunked(true).writeHead().compose(v -> request.response()));
  }

  private void handOver(LongSupplier streamId) {
    run(
        connecting,
        () -> Handover.prepare(channel).orElseThrow().atFirstData(streamId).onComplete(taken));
  }

  /** Waits for the peer's first data. */
  StreamSocket socket() {
    return await(taken.future());
  }

  /** Waits for the peer's first data, and lets the reader read. */
  StreamSocket open(StreamSocket.Reader reader) {
    StreamSocket socket = socket();
    call(owner, () -> socket.open(reader, Hang.NEVER_MS).onSuccess(opened -> socket.resume()));
    return socket;
  }

  /** Returns when the kernel has the data, in a frame of its own. */
  void peerWrites(String data) {
    call(peerContext, () -> peer.out().write(Buffer.buffer(data)));
  }

  /** Returns when the answer has arrived. */
  void peerPings() {
    call(peerContext, () -> peer.connection().ping(Buffer.buffer("are you?")));
  }

  static void run(Context context, Runnable action) {
    call(
        context,
        () -> {
          action.run();
          return Future.succeededFuture();
        });
  }

  static <T> T call(Context context, Supplier<Future<T>> action) {
    return await(later(context, action));
  }

  static <T> Future<T> later(Context context, Supplier<Future<T>> action) {
    Promise<T> done = Promise.promise();
    context.runOnContext(
        v -> Future.succeededFuture().compose(now -> action.get()).onComplete(done));
    return done.future();
  }

  @Override
  public void close() {
    await(vertx.close());
  }
}
