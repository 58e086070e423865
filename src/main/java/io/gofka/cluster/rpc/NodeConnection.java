package io.gofka.cluster.rpc;

import com.google.protobuf.MessageLite;
import io.gofka.cluster.internals.GrpcInternals;
import io.gofka.cluster.rpc.NodeMethods.Method;
import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.proto.HelloReply;
import io.gofka.cluster.rpc.proto.HelloRequest;
import io.gofka.cluster.rpc.socket.Handover;
import io.gofka.cluster.rpc.socket.StreamSocket;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ConnectionFailure;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostNames;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.internals.Contexts;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.raft.NodeStatus;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * An open connection to another node, after the greeting. It is pinged regularly and closed when a
 * ping has no answer. After {@link #handOverTo}, the stream's socket does the pinging.
 */
public final class NodeConnection {
  private static final Logger LOG = Loggers.of(NodeConnection.class);

  private static final Buffer PING = Buffer.buffer("are you?");

  /**
   * @param nodeId the expected node, or empty for any; the secret's proof covers this name
   */
  record Target(HostPort address, String nodeId) {}

  private final Vertx vertx;
  private final Target target;
  private final HostPort address;
  private final HttpClientConnection http;
  private final GrpcClient grpc;
  private final int answerTimeoutMs;
  private final Promise<Void> closed = Promise.promise();
  private final Set<Promise<?>> unanswered = new LinkedHashSet<>();
  private long pingTimer = -1;
  private Optional<StreamSocket> handedOver = Optional.empty();
  private boolean isRemoteClosing;
  private NodeStatus remote;
  private Leaders.Known leader = Leaders.Known.NOBODY;
  private int version;
  private long openingMs;
  private Map<Integer, VersionRange> commandVersions = Map.of();

  private NodeConnection(
      Vertx vertx, Target target, HttpClientConnection http, int answerTimeoutMs) {
    this.vertx = vertx;
    this.target = target;
    this.address = target.address();
    this.http = http;
    this.answerTimeoutMs = answerTimeoutMs;
    this.grpc =
        GrpcInternals.client(
            vertx, new GrpcClientOptions().setMaxMessageSize(Limits.MAX_MESSAGE_BYTES), http);
    http.exceptionHandler(broken -> LOG.debug("The connection to {} broke", address, broken));
    // Called at a GOAWAY. With a goAwayHandler, Vert.x would leak a copy of that frame's data.
    http.shutdownHandler(v -> isRemoteClosing = true);
    http.closeHandler(v -> end());
  }

  /**
   * Connects and sends the greeting. Fails with {@link NotConnected} when there is no connection
   * ({@link #isRefusal} tells whether the port was closed), REQUEST_TIMED_OUT when the greeting has
   * no answer, and with the errors of {@link Greetings} and {@link SecretRefusals} when one side
   * refuses the other.
   *
   * @param stepTimeoutMs for the connection, for each call of the proof, and for the greeting
   * @param answerTimeoutMs for pings and later greetings
   */
  static Future<NodeConnection> open(
      Vertx vertx,
      HttpClientAgent agent,
      HostNames names,
      Target target,
      Greetings greetings,
      int stepTimeoutMs,
      int answerTimeoutMs,
      Function<NodeConnection, SecretExchange> secrets) {
    HostPort address = target.address();
    long startMs = Clock.SYSTEM.nowMs();
    return greetings
        .request(target.nodeId())
        .compose(
            greeting ->
                names
                    .lookUp(address.host())
                    .compose(found -> connect(agent, address, found, stepTimeoutMs))
                    .recover(cause -> Future.failedFuture(new NotConnected(address, cause)))
                    .map(http -> new NodeConnection(vertx, target, http, answerTimeoutMs))
                    .compose(
                        made ->
                            made.greet(greetings, greeting, secrets.apply(made), stepTimeoutMs)))
        .map(greeted -> greeted.opened(startMs));
  }

  /** Tries a host's IP addresses in order; the first that accepts the connection is used. */
  private static Future<HttpClientConnection> connect(
      HttpClientAgent agent, HostPort address, List<InetAddress> found, int timeoutMs) {
    Future<HttpClientConnection> first = connect(agent, address, found.get(0), timeoutMs);
    return found.size() == 1
        ? first
        : first.recover(
            cause ->
                connect(agent, address, found.subList(1, found.size()), timeoutMs)
                    .recover(last -> Future.failedFuture(ofBoth(cause, last))));
  }

  /**
   * Combines the failures at two IP addresses of the same host. The process is only known to be
   * gone when both addresses refuse: one that timed out may still be served. An address without a
   * route, such as an IPv6 address in a network without IPv6, doesn't count. A failed handshake
   * counts most.
   */
  static Throwable ofBoth(Throwable one, Throwable other) {
    if (one instanceof NoRouteToHostException) {
      return other;
    }
    return isOfHandshake(one) || isRefused(other) || other instanceof NoRouteToHostException
        ? one
        : other;
  }

  /**
   * The timeout also covers a paused process: its kernel accepts the TCP connection, but no HTTP/2
   * settings arrive.
   */
  private static Future<HttpClientConnection> connect(
      HttpClientAgent agent, HostPort address, InetAddress ip, int timeoutMs) {
    HttpConnectOptions options =
        new HttpConnectOptions()
            .setServer(SocketAddress.inetSocketAddress(new InetSocketAddress(ip, address.port())))
            .setHost(address.host())
            .setPort(address.port())
            .setConnectTimeout(timeoutMs);
    Future<HttpClientConnection> connected = agent.connect(options);
    Future<HttpClientConnection> inTime = Contexts.timeout(connected, timeoutMs);
    inTime.onFailure(late -> connected.onSuccess(HttpClientConnection::close));
    return inTime;
  }

  private Future<NodeConnection> greet(
      Greetings greetings, HelloRequest greeting, SecretExchange exchange, int timeoutMs) {
    return accept(
        greetings,
        exchange
            .before(greeting)
            .compose(proved -> call(NodeMethods.HELLO, greeting, timeoutMs, greetings.headers()))
            .map(exchange::checked));
  }

  /** For a connection that was kept: the other node may have changed its status, or died. */
  Future<NodeConnection> greetAgain(Greetings greetings) {
    return accept(
        greetings,
        greetings
            .request(target.nodeId())
            .compose(
                greeting ->
                    call(NodeMethods.HELLO, greeting, answerTimeoutMs, greetings.headers())));
  }

  private Future<NodeConnection> accept(Greetings greetings, Future<HelloReply> answer) {
    return answer
        .compose(reply -> greetings.onReply(address, target.nodeId(), reply).map(reply))
        .map(this::welcomed)
        .onFailure(refused -> close());
  }

  private NodeConnection welcomed(HelloReply reply) {
    remote = Forms.status(reply.getStatus());
    leader = Forms.leader(reply.getStatus().getLeader());
    version = Greetings.commonVersion(reply.getVersion());
    commandVersions = Forms.commandVersions(reply.getCommandsList());
    return this;
  }

  private NodeConnection opened(long startMs) {
    openingMs = Clock.SYSTEM.nowMs() - startMs;
    pingTimer = vertx.setPeriodic(Limits.PING_INTERVAL_MS, id -> ping());
    return this;
  }

  /** TCP alone would take a quarter of an hour to notice that a cable was cut. */
  private void ping() {
    long deadline = vertx.setTimer(answerTimeoutMs, late -> onPingUnanswered());
    http.ping(PING).onComplete(done -> vertx.cancelTimer(deadline));
  }

  /** After a handover, the answer has gone to the stream's socket. */
  private void onPingUnanswered() {
    if (handedOver.isEmpty()) {
      close();
    }
  }

  Target target() {
    return target;
  }

  boolean wasSlowToOpen() {
    return openingMs >= answerTimeoutMs;
  }

  /** The other node, as it described itself in the greeting. */
  public NodeStatus remote() {
    return remote;
  }

  /** The active controller, as far as the other side knew at the greeting. */
  public Leaders.Known leader() {
    return leader;
  }

  /**
   * The version of the protocol between nodes for this connection; newer features must not be used.
   */
  public int version() {
    return version;
  }

  /**
   * The versions of a command that the other node supports; empty when it doesn't know the command.
   */
  Optional<VersionRange> commandVersions(int command) {
    return Optional.ofNullable(commandVersions.get(command));
  }

  HostPort address() {
    return address;
  }

  /** Lets faults made on purpose concern this connection. */
  void exposeTo(LinkFaults faults) {
    if (isOpen()) {
      faults.onOpen(remote.nodeId(), http);
      closed.future().onComplete(done -> faults.onClosed(http));
    }
  }

  boolean isOpen() {
    return !closed.future().isComplete();
  }

  /** Completes when the connection is closed, by either side. */
  public Future<Void> closed() {
    return closed.future();
  }

  public void close() {
    // Pending calls fail at once: closing the socket may take long when the other side doesn't
    // answer.
    handedOver.ifPresentOrElse(StreamSocket::close, () -> http.shutdown(0, TimeUnit.MILLISECONDS));
    end();
  }

  private void end() {
    vertx.cancelTimer(pingTimer);
    closed.tryComplete();
    List.copyOf(unanswered).forEach(one -> one.tryFail(unknownFate("the connection broke")));
  }

  /** Opens a stream. If this fails, nothing was sent. */
  public <Q extends MessageLite, R extends MessageLite> Future<GrpcClientRequest<Q, R>> stream(
      Method<Q, R> method) {
    return grpc.request(method.client());
  }

  /** Opens a gRPC stream for which the caller encodes and decodes the messages. */
  public Future<HttpClientRequest> streamByHand(String path) {
    return http.request(
            new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setHost(address.host())
                .setPort(address.port())
                .setURI(path))
        .map(
            request ->
                request
                    .setChunked(true) // Vert.x wants this for a body of unknown length.
                    .putHeader(HttpHeaders.CONTENT_TYPE, "application/grpc")
                    .putHeader("te", "trailers"));
  }

  /**
   * Gives the connection to a stream of {@link #streamByHand}, when the first data of the answer
   * arrives. To be called before the request is written. The socket pings from then on, and reports
   * when the connection is closed.
   */
  public Future<StreamSocket> handOverTo(HttpClientRequest request) {
    return Handover.prepare(GrpcInternals.channel(http))
        .orElseThrow()
        .atFirstData(request::streamId)
        .onSuccess(
            socket -> {
              handedOver = Optional.of(socket);
              vertx.cancelTimer(pingTimer);
              socket.pingEvery(Limits.PING_INTERVAL_MS);
            });
  }

  /**
   * Sends one request and waits for its reply. Fails with {@link NotSent} when the request was not
   * sent completely, and with REQUEST_TIMED_OUT otherwise: then the other node may have executed
   * it.
   */
  public <Q extends MessageLite, R extends MessageLite> Future<R> call(
      Method<Q, R> method, Q request, long timeoutMs) {
    return call(method, request, timeoutMs, Map.of());
  }

  private <Q extends MessageLite, R extends MessageLite> Future<R> call(
      Method<Q, R> method, Q request, long timeoutMs, Map<String, String> headers) {
    if (isRemoteClosing) {
      // The other node waits only for the calls that began before its GOAWAY arrived.
      return Future.failedFuture(new NotSent(address, "the node is closing the connection"));
    }
    Promise<R> answer = Promise.promise();
    stream(method)
        .onComplete(
            call -> {
              call.headers().addAll(headers);
              ask(call, request, Math.max(1, timeoutMs), answer);
            },
            cause -> answer.tryFail(new NotSent(address, cause)));
    return answer.future();
  }

  private <Q, R> void ask(
      GrpcClientRequest<Q, R> call, Q request, long timeoutMs, Promise<R> answer) {
    unanswered.add(answer);
    long timer =
        vertx.setTimer(
            timeoutMs,
            late -> {
              if (answer.tryFail(new NoAnswer(address, timeoutMs))) {
                call.cancel();
              }
            });
    answer
        .future()
        .onComplete(
            done -> {
              unanswered.remove(answer);
              vertx.cancelTimer(timer);
            });
    call.timeout(timeoutMs, TimeUnit.MILLISECONDS);
    Promise<Void> written = Promise.promise();
    call.exceptionHandler(broken -> fail(answer, broken, written.future()));
    call.write(request).onComplete(written);
    call.end();
    replies(call)
        .compose(GrpcClientResponse::last)
        .onComplete(answer::tryComplete, broken -> fail(answer, broken, written.future()));
  }

  /**
   * If the message was not written completely, the other side can't have executed it. If only the
   * end of the stream is missing, it may have.
   */
  private void fail(Promise<?> answer, Throwable broken, Future<Void> written) {
    written.onComplete(
        done -> answer.tryFail(unknownFate(broken.toString())),
        cut -> answer.tryFail(new NotSent(address, cut)));
  }

  /**
   * The responses to a call. Compressed ones are refused: nodes never compress, and a few bytes
   * could expand to gigabytes.
   */
  public static <Q, R> Future<GrpcClientResponse<Q, R>> replies(GrpcClientRequest<Q, R> call) {
    return call.response()
        .compose(
            response -> {
              String encoding = response.encoding();
              if (encoding == null || encoding.equals("identity")) {
                return Future.succeededFuture(response);
              }
              call.cancel();
              return Future.failedFuture("messages are encoded as " + encoding);
            });
  }

  private ApiException unknownFate(String why) {
    return new ApiException(ErrorCode.REQUEST_TIMED_OUT, address + ": " + why);
  }

  /** Whether a call or an attempt to connect failed because its time was over. */
  static boolean isLate(Throwable failure) {
    return failure instanceof NoAnswer
        || (failure instanceof NotConnected notConnected && notConnected.timedOut());
  }

  /** Whether connecting failed because the host refused it: no process listens on the port. */
  public static boolean isRefusal(Throwable failure) {
    return failure instanceof NotConnected notConnected && notConnected.refused;
  }

  /** Whether a process accepted the connection, and the handshake of TLS or HTTP/2 then failed. */
  static boolean isFailedHandshake(Throwable failure) {
    return failure instanceof NotConnected && isOfHandshake(failure.getCause());
  }

  private static boolean isOfHandshake(Throwable cause) {
    return cause instanceof SocketException
        ? ConnectionFailure.isReset(cause)
        : !(cause instanceof UnknownHostException || cause instanceof TimeoutException);
  }

  private static boolean isRefused(Throwable cause) {
    return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
  }

  /** The connection could not be opened. */
  static final class NotConnected extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean refused;

    NotConnected(HostPort address, Throwable cause) {
      this(address, ConnectionFailure.reason(cause), cause);
    }

    NotConnected(HostPort address, String reason, Throwable cause) {
      super(address + ": " + reason, cause, false, false);
      this.refused = isRefused(cause);
    }

    boolean timedOut() {
      return getCause() instanceof ConnectTimeoutException
          || getCause() instanceof TimeoutException;
    }
  }

  /** A call's time was over. The other node may have executed the request. */
  private static final class NoAnswer extends ApiException {
    private static final long serialVersionUID = 1L;

    NoAnswer(HostPort address, long timeoutMs) {
      super(ErrorCode.REQUEST_TIMED_OUT, address + ": no answer in " + timeoutMs + " ms");
    }
  }

  /** The request was not sent, or not completely: the other node can't have executed it. */
  public static final class NotSent extends Exception {
    private static final long serialVersionUID = 1L;

    NotSent(HostPort address, Throwable cause) {
      super(address + ": " + ConnectionFailure.reason(cause), cause, false, false);
    }

    NotSent(HostPort address, String reason) {
      super(address + ": " + reason, null, false, false);
    }
  }
}
