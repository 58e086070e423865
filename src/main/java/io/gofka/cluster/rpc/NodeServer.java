package io.gofka.cluster.rpc;

import com.google.protobuf.MessageLite;
import io.gofka.broker.network.CongestionControl;
import io.gofka.cluster.internals.GrpcInternals;
import io.gofka.cluster.rpc.NodeMethods.Method;
import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.proto.HelloReply;
import io.gofka.cluster.rpc.proto.HelloRequest;
import io.gofka.cluster.rpc.proto.ProofReply;
import io.gofka.cluster.rpc.proto.ProofRequest;
import io.gofka.cluster.rpc.socket.Handover;
import io.gofka.cluster.rpc.socket.StreamSocket;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.NodeFaults;
import io.gofka.common.Role;
import io.gofka.metadata.raft.NodeStatus;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.grpc.common.GrpcHeaderNames;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcProtocol;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;

/**
 * Accepts connections from other nodes. With a secret, the greeting is answered only after its
 * proof. Before the greeting, all other calls and large messages are refused, and the connection is
 * closed after some seconds. So a client that isn't a node occupies little memory, for a short
 * time.
 */
public final class NodeServer {
  private static final Logger LOG = Loggers.of(NodeServer.class);

  private static final Set<String> CONTENT_TYPES =
      Set.of("application/grpc", "application/grpc+proto");

  private static final String IDENTITY = "identity";

  /** HTTP/2's code for a GOAWAY without a fault. */
  private static final long NO_ERROR = 0;

  /** The other end of a connection; its status is empty before the greeting. */
  private static final class ConnectedNode {
    private long greetingTimer = -1;
    private final Set<Runnable> closers = new LinkedHashSet<>();
    private final Set<Future<Void>> unwrittenReplies = new LinkedHashSet<>();
    private Optional<NodeStatus> status = Optional.empty();
    private int version;
    private boolean isHandedOver;
    private final SecretCheck secret;
    private final Optional<Handover> handover;

    ConnectedNode(SecretCheck secret, Optional<Handover> handover) {
      this.secret = secret;
      this.handover = handover;
    }
  }

  private final Vertx vertx;
  private final RpcSettings settings;
  private final String selfNodeId;
  private final SecretRefusals refusals = new SecretRefusals();
  private final Greetings greetings;
  private final BiConsumer<NodeStatus, Leaders.Known> signsOfLife;
  private final GrpcServer forStrangers;
  private final GrpcServer forNodes;
  private final LinkFaults faults;
  private final Map<HttpConnection, ConnectedNode> connected = new HashMap<>();
  private final Map<String, BiConsumer<StreamSocket, NodeStatus>> byHand = new HashMap<>();
  private HttpServer http;
  private boolean isClosing;

  /**
   * @param signsOfLife gets each node that has connected, and who is the active controller as far
   *     as it knows
   */
  NodeServer(
      Vertx vertx,
      RpcSettings settings,
      String selfNodeId,
      Greetings greetings,
      BiConsumer<NodeStatus, Leaders.Known> signsOfLife) {
    this.vertx = vertx;
    this.settings = settings;
    this.selfNodeId = selfNodeId;
    this.greetings = greetings;
    this.signsOfLife = signsOfLife;
    this.faults = new LinkFaults(vertx);
    this.forStrangers = GrpcServer.server(vertx, options(Limits.MAX_GREETING_BYTES));
    this.forNodes = GrpcServer.server(vertx, options(Limits.MAX_MESSAGE_BYTES));
    forStrangers.callHandler(NodeMethods.HELLO.server(), this::onHello);
    forStrangers.callHandler(NodeMethods.PROVE.server(), this::onProof);
  }

  private static GrpcServerOptions options(int maxMessageBytes) {
    return new GrpcServerOptions()
        .setMaxMessageSize(maxMessageBytes)
        .removeEnabledProtocol(GrpcProtocol.WEB)
        .removeEnabledProtocol(GrpcProtocol.WEB_TEXT)
        .removeEnabledProtocol(GrpcProtocol.TRANSCODING);
  }

  /** Adds a call, only available after the greeting. To be called before {@link #listen}. */
  public <Q extends MessageLite, R extends MessageLite> void serve(
      Method<Q, R> method, Handler<GrpcServerRequest<Q, R>> handler) {
    forNodes.callHandler(method.server(), handler);
  }

  /**
   * The same for a stream that gets the connection to itself. Its handler encodes and decodes the
   * gRPC messages.
   *
   * @param handler gets the stream with its first data, and the node that sent it
   */
  public void serve(String path, BiConsumer<StreamSocket, NodeStatus> handler) {
    byHand.put(path, handler);
  }

  Future<Void> listen() {
    http =
        vertx
            .createHttpServer(
                settings.tls().map(tls -> tls.applyTo(httpOptions())).orElseGet(this::httpOptions))
            .connectionHandler(this::onConnection)
            .requestHandler(this::onRequest)
            .exceptionHandler(this::onNotServed);
    return http.listen(settings.bind().port(), settings.bind().host()).mapEmpty();
  }

  private void onNotServed(Throwable broken) {
    LOG.debug("A connection could not be served", broken);
    settings.tls().flatMap(tls -> tls.problem(broken)).ifPresent(refusals::handshakeFailed);
  }

  private HttpServerOptions httpOptions() {
    return new HttpServerOptions()
        .setHttp2ClearTextEnabled(true)
        .setTcpNoDelay(true)
        .setReadIdleTimeout(settings.idleTimeoutMs())
        .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
        .setMaxHeaderSize(Limits.MAX_HEADER_BYTES)
        .setHttp2RstFloodMaxRstFramePerWindow(Limits.MAX_CANCELLATIONS)
        .setHttp2RstFloodWindowDuration(Limits.CANCELLATION_WINDOW_S)
        .setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS)
        .setInitialSettings(
            new Http2Settings()
                .setMaxConcurrentStreams(Limits.MAX_STREAMS_PER_CONNECTION)
                .setInitialWindowSize(Limits.STREAM_WINDOW_BYTES)
                .setMaxFrameSize(Limits.MAX_FRAME_BYTES)
                .setMaxHeaderListSize(Limits.MAX_HEADER_BYTES));
  }

  /** Applies faults made on purpose to all accepted connections. */
  void use(NodeFaults current) {
    faults.use(current);
  }

  int actualPort() {
    return http.actualPort();
  }

  /**
   * Closes the port and all connections, once the other nodes have the replies to their commands. A
   * command without a reply has an unknown outcome, so its sender could not repeat it.
   *
   * @param drainTimeoutMs how long to wait for that
   */
  Future<Void> close(long drainTimeoutMs) {
    if (http == null) {
      return Future.succeededFuture();
    }
    isClosing = true;
    List<Future<Void>> drained = new ArrayList<>();
    for (Map.Entry<HttpConnection, ConnectedNode> entry : Map.copyOf(connected).entrySet()) {
      ConnectedNode node = entry.getValue();
      if (node.status.isPresent() && !node.isHandedOver) {
        drained.add(drain(entry.getKey(), node));
      }
    }
    Promise<Void> due = Promise.promise();
    long timer = vertx.setTimer(drainTimeoutMs, late -> due.tryComplete());
    due.future().onComplete(done -> vertx.cancelTimer(timer));
    Future.join(drained).onComplete(all -> due.tryComplete());
    return due.future().compose(done -> http.close());
  }

  /**
   * The GOAWAY tells the other node to begin no more calls. It names the highest stream id, so that
   * calls on their way are still served (RFC 9113, section 6.8). The answer to the first ping
   * arrives behind those calls. The answer to the second ping proves that the replies were read:
   * the reset of a closed socket can discard unread replies.
   */
  @SuppressWarnings("deprecation") // HttpConnection.shutdown can't name the highest stream id.
  private static Future<Void> drain(HttpConnection connection, ConnectedNode node) {
    Promise<Void> drained = Promise.promise();
    node.closers.add(() -> drained.tryComplete()); // A ping doesn't fail when its connection ends.
    Buffer ping = Buffer.buffer("stopping"); // A ping has eight bytes.
    connection.goAway(NO_ERROR, Integer.MAX_VALUE);
    connection
        .ping(ping)
        .compose(arrived -> Future.join(List.copyOf(node.unwrittenReplies)))
        .transform(written -> connection.ping(ping))
        .onComplete(read -> drained.tryComplete());
    return drained.future();
  }

  /** Makes {@link #close} wait until the reply to a call is written, or never will be. */
  void delayClose(GrpcServerRequest<?, ?> stream, Future<Void> written) {
    ConnectedNode node = connected.get(stream.connection());
    if (node != null) {
      node.unwrittenReplies.add(written);
      written.onComplete(done -> node.unwrittenReplies.remove(written));
    }
  }

  /** The node that sent a request. Known, because requests before the greeting are refused. */
  public NodeStatus sender(GrpcServerRequest<?, ?> request) {
    return connected.get(request.connection()).status.orElseThrow();
  }

  /** The visualizers that are connected to this node, with their addresses. */
  public Map<String, HostPort> visualizers() {
    Map<String, HostPort> visualizers = new HashMap<>();
    for (ConnectedNode node : connected.values()) {
      node.status
          .filter(status -> status.roles().contains(Role.VISUALIZER))
          .ifPresent(status -> visualizers.put(status.nodeId(), status.address()));
    }
    return visualizers;
  }

  /**
   * The version of the protocol between nodes for a connection; newer features must not be used.
   */
  int version(HttpConnection connection) {
    return connected.get(connection).version;
  }

  /**
   * Calls {@code closer} when the connection of a stream is closed. The stream itself doesn't
   * report that after the other side has sent its last message.
   */
  public void onClosed(GrpcServerRequest<?, ?> stream, Runnable closer) {
    ConnectedNode node = connected.get(stream.connection());
    if (node == null) {
      closer.run();
    } else {
      node.closers.add(closer);
    }
  }

  /** Removes a callback of {@link #onClosed}, since the stream has ended. */
  void forget(GrpcServerRequest<?, ?> stream, Runnable closer) {
    ConnectedNode node = connected.get(stream.connection());
    if (node != null) {
      node.closers.remove(closer);
    }
  }

  private void onConnection(HttpConnection connection) {
    if (connected.size() >= Limits.MAX_CONNECTIONS) {
      LOG.debug("No more than {} connections are accepted", Limits.MAX_CONNECTIONS);
      connection.close();
      return;
    }
    if (settings.tls().filter(tls -> !tls.stillTrustsClient(connection)).isPresent()) {
      refusals.refused(
          host(connection),
          "it has resumed a TLS session whose certificate is not trusted any more",
          "certificate");
      forgetTlsSessions().onComplete(done -> connection.close());
      return;
    }
    if (settings.tls().filter(NodeTls::isRequired).isPresent() && !NodeTls.isOfNode(connection)) {
      refusals.refused(
          host(connection), "its certificate is only for a client, not for a node", "certificate");
      connection.close();
      return;
    }
    Channel channel = GrpcInternals.channel(connection);
    CongestionControl.choose(channel);
    ConnectedNode node =
        new ConnectedNode(new SecretCheck(settings.secret()), Handover.prepare(channel));
    connected.put(connection, node);
    node.greetingTimer = vertx.setTimer(settings.handshakeTimeoutMs(), late -> connection.close());
    connection.exceptionHandler(
        broken -> LOG.debug("The connection to {} broke", connection.remoteAddress(), broken));
    connection.closeHandler(v -> onClosed(connection, node));
  }

  private void onClosed(HttpConnection connection, ConnectedNode node) {
    vertx.cancelTimer(node.greetingTimer);
    connected.remove(connection);
    faults.onClosed(connection);
    List.copyOf(node.closers).forEach(Runnable::run);
  }

  /** Otherwise a node with a renewed certificate would resume its former session again. */
  private Future<Boolean> forgetTlsSessions() {
    return http.updateSSLOptions(
            settings.tls().orElseThrow().applyTo(httpOptions()).getSslOptions(), true)
        .onFailure(cause -> LOG.error("The TLS sessions of other nodes can't be ended", cause));
  }

  private void onRequest(HttpServerRequest request) {
    ConnectedNode node = connected.get(request.connection());
    String contentType = request.getHeader("content-type");
    if (node == null
        || request.version() != HttpVersion.HTTP_2
        || node.handover.isEmpty()
        || contentType == null
        || !CONTENT_TYPES.contains(contentType)) {
      request.connection().close(); // No node sends this.
      return;
    }
    String encoding = request.getHeader(GrpcHeaderNames.GRPC_ENCODING);
    if (encoding != null && !encoding.equals(IDENTITY)) {
      // Nodes never compress, and a few bytes could expand to gigabytes.
      refuse(request, GrpcStatus.UNIMPLEMENTED, "messages are not compressed");
      return;
    }
    // Without this, vertx-grpc throws at a compressed message, and the call is never answered.
    request.headers().set(GrpcHeaderNames.GRPC_ENCODING, IDENTITY);
    if (request.path().equals(NodeMethods.HELLO.path())
        || request.path().equals(NodeMethods.PROVE.path())) {
      forStrangers.handle(request);
    } else if (node.status.isEmpty()) {
      refuseBeforeGreeting(request);
    } else if (byHand.containsKey(request.path())) {
      handOver(request, node, byHand.get(request.path()));
    } else {
      forNodes.handle(request);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Adding a listener doesn't fail.
  private void handOver(
      HttpServerRequest request, ConnectedNode node, BiConsumer<StreamSocket, NodeStatus> handler) {
    HttpConnection connection = request.connection();
    if (isClosing) {
      connection.close(); // After a handover, the answers to pings would not arrive here.
      return;
    }
    node.isHandedOver = true;
    Context context = vertx.getOrCreateContext();
    node.greetingTimer = vertx.setTimer(settings.handshakeTimeoutMs(), late -> connection.close());
    request.exceptionHandler(broken -> connection.close());
    request.endHandler(ended -> connection.close());
    request.response().putHeader("content-type", "application/grpc").setChunked(true).writeHead();
    node.handover
        .orElseThrow()
        .atFirstData(request::streamId)
        .onSuccess(
            socket -> {
              vertx.cancelTimer(node.greetingTimer);
              GrpcInternals.channel(connection)
                  .closeFuture()
                  .addListener(done -> context.runOnContext(v -> onClosed(connection, node)));
              handler.accept(socket, node.status.orElseThrow());
            });
  }

  private static void refuseBeforeGreeting(HttpServerRequest request) {
    refuse(request, GrpcStatus.FAILED_PRECONDITION, "greet first");
  }

  private static void refuse(HttpServerRequest request, GrpcStatus status, String message) {
    request
        .response()
        .putHeader("content-type", "application/grpc")
        .putHeader(GrpcHeaderNames.GRPC_STATUS, status.toString())
        .putHeader(GrpcHeaderNames.GRPC_MESSAGE, message)
        .end();
    request.response().reset();
  }

  private void onProof(GrpcServerRequest<ProofRequest, ProofReply> stream) {
    HttpConnection connection = stream.connection();
    SecretCheck secret = connected.get(connection).secret;
    IncomingCall<ProofRequest, ProofReply> call = new IncomingCall<>(this, stream);
    stream.handler(
        request -> {
          try {
            ProofReply reply = secret.onRequest(request, selfNodeId);
            secret
                .failedNodeId()
                .ifPresent(name -> refusals.clientHasAnother(name, host(connection)));
            call.end(reply);
          } catch (IllegalArgumentException unreadable) {
            connection.close(); // No node sends this.
          }
        });
  }

  private static String host(HttpConnection connection) {
    return connection.remoteAddress().hostAddress();
  }

  private void onHello(GrpcServerRequest<HelloRequest, HelloReply> stream) {
    HttpConnection connection = stream.connection();
    SecretCheck secret = connected.get(connection).secret;
    IncomingCall<HelloRequest, HelloReply> call = new IncomingCall<>(this, stream);
    stream.handler(
        greeting -> {
          NodeStatus other = Forms.status(greeting.getStatus());
          if (!secret.admits(other.nodeId(), greeting.getToNodeId())) {
            call.end(refusals.clientHasNone(other.nodeId(), host(connection)));
            return;
          }
          if (secret.isSkipped()) {
            refusals.admitted(other.nodeId(), host(connection));
          }
          boolean forDashboard = Greetings.isForDashboard(stream.headers());
          if (!forDashboard && faults.isCut(other.nodeId())) {
            return; // As if it had not arrived. The connection is closed after some seconds.
          }
          greetings
              .reply(greeting, String.valueOf(connection.remoteAddress()))
              .onComplete(
                  reply -> {
                    if (isClosing) {
                      connection.close(); // The stop would not wait for its commands.
                      return;
                    }
                    if (!reply.hasRefusal()) {
                      welcome(connection, other, greeting);
                      if (!forDashboard && connected.containsKey(connection)) {
                        faults.onOpen(other.nodeId(), connection);
                      }
                    }
                    call.end(reply);
                  },
                  call::fail);
        });
  }

  private void welcome(HttpConnection connection, NodeStatus other, HelloRequest greeting) {
    ConnectedNode node = connected.get(connection);
    if (node == null) {
      return;
    }
    vertx.cancelTimer(node.greetingTimer);
    if (node.status.isEmpty()) {
      connection.setWindowSize(Limits.WINDOW_BYTES);
    }
    node.status = Optional.of(other);
    node.version = Greetings.commonVersion(greeting.getVersion());
    signsOfLife.accept(other, Forms.leader(greeting.getStatus().getLeader()));
  }
}
