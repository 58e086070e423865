package io.gofka.node.listener;

import static io.gofka.platform.config.BrokerNetworkKeys.CONNECTIONS_MAX_IDLE_MS;
import static io.gofka.platform.config.BrokerNetworkKeys.QUEUED_MAX_REQUEST_BYTES;
import static io.gofka.platform.config.BrokerNetworkKeys.SOCKET_LISTEN_BACKLOG_SIZE;
import static io.gofka.platform.config.BrokerNetworkKeys.SOCKET_RECEIVE_BUFFER_BYTES;
import static io.gofka.platform.config.BrokerNetworkKeys.SOCKET_REQUEST_MAX_BYTES;
import static io.gofka.platform.config.BrokerNetworkKeys.SOCKET_SEND_BUFFER_BYTES;

import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.network.ConnectionGate;
import io.gofka.broker.network.KafkaServerVerticle;
import io.gofka.broker.network.ListenerSettings;
import io.gofka.broker.network.LoopTraffic;
import io.gofka.broker.network.RecordTransfer;
import io.gofka.broker.network.TlsEngines;
import io.gofka.common.internals.NettyPlatform;
import io.gofka.node.StartException;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.SecurityProtocol;
import io.gofka.platform.port.PortWait;
import io.gofka.platform.quota.RequestQuota;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** One configured listener: the settings that its verticles share, and its actual port. */
final class KafkaListener {
  /**
   * Part of the direct memory for requests in progress when {@code queued.max.request.bytes} isn't
   * set.
   */
  private static final int DIRECT_MEMORY_SHARE = 4;

  /**
   * Vert.x lets all servers with the same negative port share one port that the system chooses;
   * with port 0, each data loop would get a port of its own.
   */
  private static final AtomicInteger NEXT_CHOSEN_PORT = new AtomicInteger(-1);

  private final BrokerConfig config;
  private final Listener listener;
  private final int portToBind;
  private int actualPort;
  private Optional<TlsEngines> tls = Optional.empty();

  KafkaListener(BrokerConfig config, Listener listener) {
    this.config = config;
    this.listener = listener;
    this.portToBind = listener.port() == 0 ? NEXT_CHOSEN_PORT.getAndDecrement() : listener.port();
    this.actualPort = listener.port();
  }

  /** A verticle of this listener, for one data loop. */
  KafkaServerVerticle on(
      ApiRegistry apis, RequestQuota quota, ConnectionGate gate, LoopTraffic traffic, int loops) {
    return new KafkaServerVerticle(settings(), gate, quota, apis, traffic, loops);
  }

  /** The same listener at another port. It uses the keys of this listener, and isn't closed. */
  KafkaListener at(int port) {
    var second = new KafkaListener(config, new Listener(listener.name(), listener.host(), port));
    second.tls = tls;
    return second;
  }

  /** The settings that it was opened with. */
  BrokerConfig config() {
    return config;
  }

  SecurityProtocol protocol() {
    return config.listener(listener.name()).securityProtocol();
  }

  /** Reads the keys and certificates of a listener with TLS, and follows their files. */
  Future<Void> prepare(Vertx vertx) {
    if (!protocol().tls()) {
      return Future.succeededFuture();
    }
    return vertx
        .executeBlocking(() -> ListenerTls.open(config.listener(listener.name())), false)
        .map(
            loaded -> {
              loaded.tls().files().watch(vertx);
              tls = Optional.of(loaded);
              return null;
            });
  }

  /** Empty for a listener without TLS. */
  Optional<TlsEngines> tls() {
    return tls;
  }

  /** Stops following files. */
  void close() {
    tls.ifPresent(TlsEngines::close);
  }

  /** Sets the actual port when the listener is bound. */
  void opened(int port) {
    actualPort = port;
  }

  private ListenerSettings settings() {
    long queuedBytes = config.get(QUEUED_MAX_REQUEST_BYTES);
    return new ListenerSettings(
        listener.name(),
        addressToBind(listener),
        portToBind,
        config.get(SOCKET_REQUEST_MAX_BYTES),
        queuedBytes > 0 ? queuedBytes : NettyPlatform.maxDirectMemory() / DIRECT_MEMORY_SHARE,
        config.get(CONNECTIONS_MAX_IDLE_MS),
        config.get(SOCKET_SEND_BUFFER_BYTES),
        config.get(SOCKET_RECEIVE_BUFFER_BYTES),
        config.get(SOCKET_LISTEN_BACKLOG_SIZE),
        protocol().tls() ? RecordTransfer.READ : RecordTransfer.SENDFILE);
  }

  /** The listener with its actual port. */
  Listener actual() {
    return new Listener(listener.name(), listener.host(), actualPort);
  }

  /** Address for clients on this machine. */
  String bootstrapAddress() {
    String host = listener.anyInterface() ? "localhost" : listener.host();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + actualPort;
  }

  static String addressToBind(Listener listener) {
    return listener.host().isEmpty() ? "0.0.0.0" : listener.host();
  }

  Throwable asStartException(Throwable cause) {
    return asStartException(listener, cause);
  }

  /** A {@link StartException} if the user can correct the cause, or else the cause itself. */
  static Throwable asStartException(Listener listener, Throwable cause) {
    if (cause instanceof StartException) {
      return cause;
    }
    return BindFailure.reason(cause)
        .<Throwable>map(
            reason ->
                new StartException(
                    "The Kafka listener " + listener + " can't be opened: " + reason,
                    PortWait.isInUse(cause)))
        .orElse(cause);
  }
}
