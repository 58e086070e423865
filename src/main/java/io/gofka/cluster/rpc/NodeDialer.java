package io.gofka.cluster.rpc;

import io.gofka.cluster.internals.OpenHandshakes;
import io.gofka.cluster.rpc.NodeConnection.Target;
import io.gofka.common.Backoff;
import io.gofka.common.ConnectionFailure;
import io.gofka.common.HostNames;
import io.gofka.common.HostPort;
import io.gofka.common.NodeFaults;
import io.gofka.common.tls.TlsMaterial;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Opens connections to other nodes. */
public final class NodeDialer {
  private static final int MAX_KNOWN = 1_000;

  private final Vertx vertx;
  private final RpcSettings settings;
  private final Greetings greetings;
  private final RandomGenerator random;
  private final HttpClientAgent agent;

  /** Without TLS; present while this node has TLS and doesn't require it. */
  private final Optional<HttpClientAgent> fallback;

  /** Tried before {@link #agent}; present for replication, if TLS is required. */
  private final Optional<HttpClientAgent> boringSsl;

  private final List<OpenHandshakes> handshakes;
  private final HostNames names;
  private final LinkFaults faults;
  private final SlowHandshakes slow;
  private final SecretRefusals refusals = new SecretRefusals();

  /** Names of the nodes that have answered at an address. */
  private final Map<HostPort, String> known = new HashMap<>();

  /** With which the sessions that the agent may resume were begun. */
  private Optional<TlsMaterial> ofSessions;

  private Future<?> sessionsForgotten = Future.succeededFuture();

  public NodeDialer(
      Vertx vertx, RpcSettings settings, Greetings greetings, RandomGenerator random) {
    this(vertx, settings, greetings, random, Optional.empty());
  }

  /** A dialer for connections that carry replicated records; see {@link ReplicationTls}. */
  public static NodeDialer forReplication(
      Vertx vertx, RpcSettings settings, Greetings greetings, RandomGenerator random) {
    return new NodeDialer(
        vertx, settings, greetings, random, settings.tls().filter(NodeTls::isRequired));
  }

  private NodeDialer(
      Vertx vertx,
      RpcSettings settings,
      Greetings greetings,
      RandomGenerator random,
      Optional<NodeTls> forBoringSsl) {
    this.vertx = vertx;
    this.settings = settings;
    this.greetings = greetings;
    this.random = random;
    this.ofSessions = tlsMaterial();
    this.agent =
        vertx.createHttpClient(
            settings.tls().map(tls -> tls.applyTo(options())).orElseGet(this::options));
    this.fallback =
        settings
            .tls()
            .filter(tls -> !tls.isRequired())
            .map(tls -> vertx.createHttpClient(options()));
    this.boringSsl =
        forBoringSsl.map(tls -> vertx.createHttpClient(tls.applyBoringSslTo(options())));
    this.handshakes = agents().map(OpenHandshakes::new).toList();
    this.names = new HostNames(vertx);
    this.slow = new SlowHandshakes(vertx);
    this.faults = new LinkFaults(vertx);
  }

  private Stream<HttpClientAgent> tlsAgents() {
    return Stream.concat(Stream.of(agent), boringSsl.stream());
  }

  private Stream<HttpClientAgent> agents() {
    return Stream.concat(tlsAgents(), fallback.stream());
  }

  private HttpClientOptions options() {
    return new HttpClientOptions()
        .setProtocolVersion(HttpVersion.HTTP_2)
        .setHttp2ClearTextUpgrade(false)
        .setTcpNoDelay(true)
        .setConnectTimeout(settings.handshakeTimeoutMs())
        .setReadIdleTimeout(settings.idleTimeoutMs())
        .setIdleTimeoutUnit(java.util.concurrent.TimeUnit.MILLISECONDS)
        .setHttp2KeepAliveTimeout(0)
        .setHttp2ConnectionWindowSize(Limits.WINDOW_BYTES)
        .setInitialSettings(
            new Http2Settings()
                .setInitialWindowSize(Limits.STREAM_WINDOW_BYTES)
                .setMaxFrameSize(Limits.MAX_FRAME_BYTES)
                .setMaxHeaderListSize(Limits.MAX_HEADER_BYTES));
  }

  /** See {@link NodeConnection#open} and {@link SlowHandshakes}. */
  public Future<NodeConnection> dial(HostPort address, String toNodeId) {
    String nodeId = toNodeId.isEmpty() ? known.getOrDefault(address, "") : toNodeId;
    Target target = new Target(address, toNodeId);
    return faults.isCut(nodeId)
        ? faults
            .whenWhole(nodeId)
            .recover(cause -> Future.failedFuture(new NodeConnection.NotConnected(address, cause)))
            .compose(whole -> takeOrOpen(target))
        : takeOrOpen(target);
  }

  /** Takes back a connection without open calls. Closes it, unless it was slow to open. */
  public void release(NodeConnection connection) {
    slow.release(connection);
  }

  private Future<NodeConnection> takeOrOpen(Target target) {
    return slow.take(target)
        .map(kept -> kept.greetAgain(greetings))
        .orElseGet(() -> open(target, settings.answerTimeoutMs()))
        .onFailure(
            cause -> {
              if (NodeConnection.isLate(cause)) {
                slow.onTimeout(target, () -> open(target, settings.handshakeTimeoutMs()));
              }
            });
  }

  private Optional<TlsMaterial> tlsMaterial() {
    return settings.tls().map(tls -> tls.load().current());
  }

  /** A resumed TLS session would go on with the certificates of files that have changed since. */
  private Future<NodeConnection> open(Target target, int timeoutMs) {
    Optional<TlsMaterial> now = tlsMaterial();
    if (!now.equals(ofSessions) || sessionsForgotten.failed()) {
      ofSessions = now;
      var changed = settings.tls().orElseThrow().applyTo(options()).getSslOptions();
      sessionsForgotten =
          Future.all(tlsAgents().map(each -> each.updateSSLOptions(changed, true)).toList());
    }
    return sessionsForgotten.compose(done -> connect(target, timeoutMs));
  }

  private Future<NodeConnection> connect(Target target, int timeoutMs) {
    return connectPreferringBoringSsl(target, timeoutMs)
        .recover(
            cause ->
                fallback.isPresent() && NodeConnection.isFailedHandshake(cause)
                    ? connectInPlaintext(target, timeoutMs, cause)
                    : Future.failedFuture(explained(target.address(), cause)));
  }

  private Future<NodeConnection> connect(HttpClientAgent client, Target target, int timeoutMs) {
    HostPort address = target.address();
    return NodeConnection.open(
            vertx,
            client,
            names,
            target,
            greetings,
            timeoutMs,
            settings.answerTimeoutMs(),
            connection -> new SecretExchange(settings.secret(), connection, refusals, timeoutMs))
        .onSuccess(
            connection -> {
              if (known.size() < MAX_KNOWN || known.containsKey(address)) {
                known.put(address, connection.remote().nodeId());
              }
              connection.exposeTo(faults);
            });
  }

  private Future<NodeConnection> connectPreferringBoringSsl(Target target, int timeoutMs) {
    return connect(boringSsl.orElse(agent), target, timeoutMs)
        .recover(
            cause ->
                boringSsl.isPresent() && NodeConnection.isFailedHandshake(cause)
                    ? connect(agent, target, timeoutMs)
                    : Future.failedFuture(cause));
  }

  /** Also after a bad certificate, so that the mistake shows in the log and splits no cluster. */
  private Future<NodeConnection> connectInPlaintext(Target target, int timeoutMs, Throwable ofTls) {
    HostPort address = target.address();
    String why =
        settings
            .tls()
            .orElseThrow()
            .problem(ofTls)
            .orElse(ConnectionFailure.reason(ofTls.getCause()) + "; that node's log may say why");
    return connect(fallback.orElseThrow(), target, timeoutMs)
        .onSuccess(connection -> refusals.connectedInPlaintext(address, why))
        .recover(
            cause ->
                Future.failedFuture(
                    NodeConnection.isFailedHandshake(cause) ? explained(address, ofTls) : cause));
  }

  private Throwable explained(HostPort address, Throwable cause) {
    if (settings.tls().isEmpty() && NodeConnection.isFailedHandshake(cause)) {
      // A process that is ending closes a connection in the same way.
      return new NodeConnection.NotConnected(
          address,
          ConnectionFailure.reason(cause.getCause())
              + "; if that node requires TLS, set server.cluster.tls here too",
          cause.getCause());
    }
    return settings
        .tls()
        .flatMap(tls -> tls.problem(cause))
        .<Throwable>map(
            why ->
                refusals.noConnection(
                    address, "TLS with the node at " + address + " has failed: " + why))
        .orElse(cause);
  }

  /** Applies faults made on purpose to all connections of this dialer. */
  public void use(NodeFaults current) {
    faults.use(current);
  }

  public Backoff backoff() {
    return new Backoff(settings.initialBackoffMs(), Limits.MAX_BACKOFF_MS, random);
  }

  public int idleTimeoutMs() {
    return settings.idleTimeoutMs();
  }

  int maxReconnectionRetries() {
    return settings.maxReconnectionRetries();
  }

  Vertx vertx() {
    return vertx;
  }

  public Future<Void> close() {
    slow.close();
    handshakes.forEach(OpenHandshakes::abort);
    return Future.join(agents().map(HttpClientAgent::close).toList()).mapEmpty();
  }
}
