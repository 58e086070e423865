package io.gofka.node;

import io.gofka.cluster.discovery.DiscoveryVerticle;
import io.gofka.cluster.discovery.Places;
import io.gofka.cluster.rpc.NodeTls;
import io.gofka.cluster.rpc.ProtocolClasses;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.RpcVerticle;
import io.gofka.cluster.rpc.replica.ReplicaFetcherVerticle;
import io.gofka.cluster.rpc.replica.ReplicaServerVerticle;
import io.gofka.cluster.rpc.replica.ReplicaShards;
import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TlsException;
import io.gofka.log.message.LogShards;
import io.gofka.node.config.DiscoverySettings;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.ServerSettings;
import io.gofka.node.listener.BindFailure;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerTlsKeys;
import io.gofka.platform.port.PortWait;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;

/**
 * gRPC server and clients, for connections to other nodes. A single node that doesn't accept other
 * nodes has none, and loads none of their classes.
 */
final class OtherNodes {
  private final Vertx vertx;
  private final Bus bus;
  private final Stages stages;
  private final NodeConfig config;
  private final LogShards shards;
  private final Optional<NodeTls> tls;

  OtherNodes(Vertx vertx, Bus bus, Stages stages, NodeConfig config, LogShards shards) {
    this.vertx = vertx;
    this.bus = bus;
    this.stages = stages;
    this.config = config;
    this.shards = shards;
    this.tls =
        config.server().tls().isPresent()
            ? Optional.of(
                new NodeTls(
                    config.server().tls().get(),
                    config.server().requiresTls(),
                    config.kafka().find(BrokerTlsKeys.SSL_PROVIDER).orElse("")))
            : Optional.empty();
  }

  /** Loads classes and certificates, which takes time and is therefore started early. */
  Future<Void> load() {
    if (config.opensNodePort()) {
      return vertx.executeBlocking(
          () -> {
            ProtocolClasses.load();
            loadTls();
            return null;
          });
    }
    return Future.succeededFuture();
  }

  private void loadTls() {
    try {
      tls.ifPresent(files -> files.load());
    } catch (TlsException unusable) {
      throw new StartException("server.cluster.tls: " + unusable.getMessage() + ".");
    }
  }

  /** Empty without TLS between nodes. Doesn't block once {@link #load} has completed. */
  Optional<FileTls> tls() {
    return config.opensNodePort() ? tls.map(NodeTls::load) : Optional.empty();
  }

  /**
   * Opens {@code server.port} and connects to the other nodes. Fails with a {@link StartException}
   * when the port is in use or this machine doesn't have the address.
   */
  Future<Void> connect() {
    return config.opensNodePort()
        ? serveFollowers()
            .compose(served -> stages.control(new RpcVerticle(bus, settings(), replicas())))
            .recover(cause -> Future.failedFuture(notBound(cause)))
            .compose(connected -> find())
        : Future.succeededFuture();
  }

  private Future<Void> serveFollowers() {
    String nodeId = config.server().nodeId();
    return config.server().isBroker()
        ? stages.data(
            shards.count(),
            number -> new ReplicaServerVerticle(bus, settings(), nodeId, number, spread()))
        : Future.succeededFuture();
  }

  /** Only now, because who uses what is found asks the node itself. */
  private Future<Void> find() {
    ServerSettings server = config.server();
    return server
        .discovery()
        .map(discovery -> stages.control(new DiscoveryVerticle(bus, places(server, discovery))))
        .orElseGet(Future::succeededFuture);
  }

  private static Places places(ServerSettings server, DiscoverySettings discovery) {
    return new Places(
        new FoundNode(server.nodeId(), server.roles(), server.hostPort()),
        discovery.port(),
        discovery.members(),
        discovery.service(),
        discovery.multicast(),
        discovery.group(),
        server.secret());
  }

  private Throwable notBound(Throwable cause) {
    return BindFailure.reason(cause)
        .<Throwable>map(
            reason ->
                new StartException(
                    (config.server().bindHost().isPresent() ? "server.bind_address, " : "")
                        + "server.port: can't listen for other nodes at "
                        + config.server().bindAddress()
                        + ": "
                        + reason,
                    PortWait.isInUse(cause)))
        .orElse(cause);
  }

  /** Starts to replicate the partitions that other brokers lead; the log shards must be running. */
  Future<Void> followLeaders(int brokerId) {
    return config.opensNodePort()
        ? stages.data(
            shards.count(),
            number -> new ReplicaFetcherVerticle(bus, settings(), brokerId, number, spread()))
        : Future.succeededFuture();
  }

  /** For more connections to other nodes; empty when this node has none. */
  Optional<RpcSettings> links() {
    return config.opensNodePort() ? Optional.of(settings()) : Optional.empty();
  }

  private RpcSettings settings() {
    ServerSettings server = config.server();
    List<HostPort> controllers =
        config.find(NodeKeys.CONTROLLER_ADDRESS).orElse(List.copyOf(server.peers().values()));
    return new RpcSettings(
        server.bindAddress(),
        controllers,
        !server.isController(),
        config.get(NodeKeys.INITIAL_BACKOFF),
        config.get(NodeKeys.MAX_RECONNECTION_RETRIES),
        config.find(NodeKeys.VISUALIZER_ADDRESS),
        server.secret(),
        tls,
        RpcSettings.ANSWER_TIMEOUT_MS);
  }

  private Optional<ReplicaShards> replicas() {
    return config.server().isBroker() ? Optional.of(spread()) : Optional.empty();
  }

  private ReplicaShards spread() {
    return new ReplicaShards(shards.count(), shards::of);
  }
}
