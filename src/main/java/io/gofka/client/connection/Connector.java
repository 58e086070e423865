package io.gofka.client.connection;

import io.gofka.client.connection.Authenticator.OtherMechanism;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.observe.Metric;
import io.gofka.common.Clock;
import io.gofka.common.ConnectionFailure;
import io.gofka.common.HostNames;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.TlsFailure;
import io.gofka.common.internals.CloseHooks;
import io.gofka.protocol.ApiKey;
import io.vertx.core.Future;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;

/**
 * Opens connections to the nodes of a cluster, with pauses after failures. Confined to the client's
 * event loop.
 */
final class Connector {
  private static final Logger LOG = Loggers.of(Connector.class);

  /** The first version of ApiVersions with the client's name and the cluster's features. */
  private static final short USUAL_GREETING_VERSION = 3;

  private final Outage outage = new Outage();
  private final ClientLoop loop;
  private final ClientSettings settings;
  private final NodeAddresses addresses;
  private final CloseHooks resources = new CloseHooks();
  private final NetClient net;
  private final HostNames names;
  private final Optional<Authenticator> authenticator;
  private final Optional<ClientSSLOptions> tlsOptions;
  private final Optional<TlsHandshakes> handshakes;
  private final Rotation rotation;
  private final FaultWatch faults;
  private Future<Void> tlsFiles = Future.failedFuture("not read yet");
  private short greetingVersion = ApiKey.API_VERSIONS.highestVersion();

  Connector(ClientLoop loop, ClientSettings settings, NodeAddresses addresses) {
    this.loop = loop;
    this.settings = settings;
    this.addresses = addresses;
    NetClientOptions options =
        new NetClientOptions()
            .setConnectTimeout(settings.connectTimeoutMs())
            .setTcpNoDelay(true)
            .setTcpKeepAlive(true);
    // The client needs its connections after the calling verticle, and while Vert.x closes.
    this.net = resources.create(loop.context(), () -> loop.vertx().createNetClient(options));
    this.names = new HostNames(loop.vertx());
    ClientSecurity security = settings.security();
    this.authenticator =
        security.login().map(login -> new Authenticator(loop, login, security.tls().isPresent()));
    this.tlsOptions =
        security.tls().map(tls -> tls instanceof ClientTls.Options own ? own.options() : null);
    this.handshakes =
        security
            .tls()
            .map(tls -> tls instanceof ClientTls.Changing changing ? changing : null)
            .map(tls -> new TlsHandshakes(loop, tls, settings.connectTimeoutMs()));
    this.rotation = new Rotation(security);
    this.faults = new FaultWatch(loop, addresses, this::connect);
  }

  FaultWatch faults() {
    return faults;
  }

  /** Connects to an address, after the pause that its last failure demands. */
  Future<KafkaConnection> open(HostPort address) {
    long pauseMs = addresses.pauseMs(address, Clock.SYSTEM.nowMs());
    return pauseMs == 0 ? connect(address) : loop.pause(pauseMs).compose(over -> connect(address));
  }

  private Future<KafkaConnection> connect(HostPort address) {
    return faults.watch(address, attempt(address));
  }

  private Future<KafkaConnection> attempt(HostPort address) {
    return checkTlsFiles()
        .compose(usable -> begin(address))
        .recover(
            cause -> cause instanceof OtherMechanism ? begin(address) : Future.failedFuture(cause))
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof OtherMechanism
                        ? new ClientException(Kind.UNREACHABLE, cause.getMessage())
                        : rotation.onFailed(address, cause, Clock.SYSTEM.nowMs())))
        .onSuccess(
            opened -> {
              loop.observer().onConnected(opened::isClosed);
              addresses.onAnswered(address);
              rotation.onAccepted(address);
              outage.onOpened().ifPresent(LOG::info);
              opened.served().onComplete(first -> onAnswered(), this::onTurnedAway);
            })
        .onFailure(
            cause -> {
              long nowMs = Clock.SYSTEM.nowMs();
              loop.observer().meters().add(Metric.CONNECTIONS_FAILURES, 1);
              addresses.onFailed(address, nowMs);
              outage.onFailed(cause.getMessage(), nowMs).ifPresent(LOG::warn);
            });
  }

  boolean isReached() {
    return outage.isReached();
  }

  /** Some node of the cluster has answered. */
  void onAnswered() {
    outage.onAnswered().ifPresent(LOG::info);
  }

  private void onTurnedAway(Throwable cause) {
    outage.onTurnedAway(cause.getMessage(), Clock.SYSTEM.nowMs()).ifPresent(LOG::warn);
  }

  private Future<KafkaConnection> begin(HostPort address) {
    return greet(address, greetingVersion);
  }

  /**
   * Kafka answers a version of ApiVersions that it doesn't know, but some servers drop the
   * connection. They are asked again at once: in version 3, and then in version 0.
   */
  private Future<KafkaConnection> greet(HostPort address, short version) {
    return begin(address, version)
        .recover(
            cause ->
                version > 0
                        && cause instanceof ClientException failure
                        && failure.isGreetingDropped()
                    ? greetBelow(address, version)
                    : Future.failedFuture(cause));
  }

  private Future<KafkaConnection> greetBelow(HostPort address, short dropped) {
    if (dropped > USUAL_GREETING_VERSION) {
      return greet(address, USUAL_GREETING_VERSION)
          .onSuccess(opened -> onGreetedIn(USUAL_GREETING_VERSION, opened));
    }
    return begin(address, (short) 0).compose(plain -> withFeatures(address, plain));
  }

  /**
   * Version 0 tells no features. A node that offers version 3 may have dropped it only because the
   * node was starting, so it is asked once more.
   */
  private Future<KafkaConnection> withFeatures(HostPort address, KafkaConnection plain) {
    if (onGreetedIn((short) 0, plain) < USUAL_GREETING_VERSION) {
      return Future.succeededFuture(plain);
    }
    return begin(address, USUAL_GREETING_VERSION)
        .onSuccess(
            opened -> {
              onGreetedIn(USUAL_GREETING_VERSION, opened);
              plain.close();
            })
        .otherwise(plain);
  }

  /**
   * Later connections begin with the version that the node offers, not with the version that was
   * answered: a broker that has dropped a connection by chance must not lose its newer versions.
   *
   * @return the version with which later connections begin
   */
  private short onGreetedIn(short version, KafkaConnection opened) {
    greetingVersion = (short) Math.min(greetingVersion, opened.limitApiVersions(version));
    return greetingVersion;
  }

  private Future<KafkaConnection> begin(HostPort address, short version) {
    Optional<String> refusal = settings.security().hostRefusal().apply(address.host());
    if (refusal.isPresent()) {
      return Future.failedFuture(new ClientException(Kind.LOGIN_REFUSED, refusal.get()));
    }
    int greetingMs = faults.patienceMs(settings.requestTimeoutMs());
    Optional<Relay> relay = settings.security().relay();
    if (relay.isPresent()) {
      Transport transport = new RelayTransport(loop.context(), relay.get(), address);
      return KafkaConnection.begin(
          loop.vertx(), transport, address, settings, Optional.empty(), version, greetingMs);
    }
    return names
        .lookUp(address.host())
        .compose(found -> connect(address, found))
        .recover(cause -> Future.failedFuture(notConnected(address, cause)))
        .compose(
            socket ->
                KafkaConnection.begin(
                    loop.vertx(),
                    new SocketTransport(socket, settings.maxResponseBytes()),
                    address,
                    settings,
                    authenticator.map(Session::new),
                    version,
                    greetingMs));
  }

  private static ClientException notConnected(HostPort address, Throwable cause) {
    if (cause instanceof ClientException typed) {
      return typed;
    }
    Optional<String> refusal = TlsFailure.refusal(cause);
    if (refusal.isPresent()) {
      return new ClientException(Kind.TLS_REFUSED, address + ": " + refusal.get());
    }
    String reason =
        cause instanceof SSLException
            ? "the TLS handshake has failed; perhaps this listener has no TLS"
            : ConnectionFailure.reason(cause);
    return new ClientException(Kind.UNREACHABLE, address + ": " + reason);
  }

  /** Otherwise a missing file would look like a node that can't be reached. */
  private Future<Void> checkTlsFiles() {
    if (tlsOptions.isEmpty()) {
      return Future.succeededFuture();
    }
    if (tlsFiles.failed()) {
      tlsFiles = loop.offload(() -> load(tlsOptions.get())).mapEmpty();
    }
    return tlsFiles;
  }

  private boolean load(ClientSSLOptions options) {
    try {
      if (options.getTrustOptions() != null) {
        options.getTrustOptions().getTrustManagerFactory(loop.vertx());
      }
      if (options.getKeyCertOptions() != null) {
        options.getKeyCertOptions().getKeyManagerFactory(loop.vertx());
      }
      return true;
    } catch (Exception unusable) {
      throw TlsHandshakes.unreadable(unusable.getMessage());
    }
  }

  /** Tries the IP addresses of a host one after the other. */
  private Future<NetSocket> connect(HostPort address, List<InetAddress> found) {
    ConnectOptions options =
        new ConnectOptions()
            .setRemoteAddress(
                SocketAddress.inetSocketAddress(
                    new InetSocketAddress(found.get(0), address.port())))
            .setHost(address.host()) // The certificate must be for this name.
            .setPort(address.port())
            .setTimeout(settings.connectTimeoutMs());
    tlsOptions.ifPresent(tls -> options.setSsl(true).setSslOptions(tls));
    Future<NetSocket> connected = net.connect(options).compose(socket -> encrypt(socket, address));
    return found.size() == 1
        ? connected
        : connected.recover(
            cause ->
                TlsFailure.refusal(cause).isPresent() || Failures.isDenied(cause)
                    ? connected
                    : connect(address, found.subList(1, found.size())));
  }

  private Future<NetSocket> encrypt(NetSocket socket, HostPort address) {
    return handshakes.isEmpty()
        ? Future.succeededFuture(socket)
        : handshakes.get().encrypt(socket, address.host());
  }

  /**
   * Connects to the first address that answers.
   *
   * <p>Fails with a {@link ClientException} that contains each address with its error.
   */
  Future<KafkaConnection> openAny() {
    List<HostPort> all = addresses.toTry(Clock.SYSTEM.nowMs());
    return new ConnectionRound(loop, Cluster.SILENCE_MS, all, this::connect)
        .begin()
        .recover(cause -> Future.failedFuture(faults.onNoNode(all, cause)));
  }

  Future<Void> close() {
    faults.close();
    authenticator.ifPresent(Authenticator::close);
    return resources.close();
  }

  static ClientException closed() {
    return new ClientException(Kind.UNREACHABLE, "the client is closed");
  }
}
