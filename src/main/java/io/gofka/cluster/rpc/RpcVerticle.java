package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.metadata.HeartbeatStream;
import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.metadata.MetadataServer;
import io.gofka.cluster.rpc.metadata.MetadataSubscription;
import io.gofka.cluster.rpc.metadata.SessionServer;
import io.gofka.cluster.rpc.proto.Nothing;
import io.gofka.cluster.rpc.proto.RaftEnvelope;
import io.gofka.cluster.rpc.replica.ReplicaServer;
import io.gofka.cluster.rpc.replica.ReplicaShards;
import io.gofka.cluster.rpc.report.ReportAddresses;
import io.gofka.cluster.rpc.report.ReportServer;
import io.gofka.cluster.rpc.report.VisualizerLink;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.FoundNodes;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.NodeFaults;
import io.gofka.metadata.command.ActiveControllerFound;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.ProbeNode;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.PeerAddresses;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.raft.ReplicatedLog.Leadership;
import io.gofka.metadata.raft.core.RaftMessage;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.port.PortWait;
import io.vertx.core.Future;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.slf4j.Logger;

/**
 * The gRPC server and clients of this node. Runs on the control loop; only deployed when there are
 * other nodes, so that a single node loads none of these classes.
 */
public final class RpcVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(RpcVerticle.class);

  private final RpcSettings settings;
  private final Leaders leaders;
  private final Optional<ReplicaShards> shards;
  private NodeDialer dialer;
  private NodeLinks links;
  private NodeServer server;
  private HeartbeatStream heartbeats;
  private Optional<MetadataSubscription> subscription = Optional.empty();
  private Optional<VisualizerLink> visualizer = Optional.empty();
  private long drainTimeoutMs = Limits.DRAIN_TIMEOUT_MS;

  /**
   * @param shards the log shards of this broker; empty when the node isn't a broker
   */
  public RpcVerticle(Bus bus, RpcSettings settings, Optional<ReplicaShards> shards) {
    super(bus);
    this.settings = settings;
    this.shards = shards;
    this.leaders = new Leaders(!settings.followsMetadata());
  }

  /** Completes when other nodes can connect. */
  @Override
  public Future<?> start() {
    return vertx
        .executeBlocking(
            () -> {
              NodeMethods.load();
              if (settings.secret().isSet()) {
                SecretProofs.load();
              }
              return null;
            })
        .compose(loaded -> bus.request(RaftAddresses.NODE_STATUS, new NodeStatus.Asked()))
        .compose(self -> begin(self.nodeId()))
        .onSuccess(listening -> follow());
  }

  private void announce(Leaders.Known leader) {
    if (leader.isSomebody()) {
      bus.announce(
          CommandAddresses.ACTIVE_CONTROLLER_FOUND, new ActiveControllerFound(leader.nodeId()));
    }
  }

  private void onNode(NodeStatus node, Leaders.Known leader) {
    links.onSignOfLife(node.nodeId());
    bus.announce(RaftAddresses.NODE_CONNECTED, node);
    subscription.ifPresent(following -> following.onNode(node, leader));
  }

  private Future<Void> begin(String selfNodeId) {
    leaders.onChange(this::announce);
    settings.tls().ifPresent(tls -> tls.watch(vertx));
    Greetings greetings = new Greetings(bus, leaders);
    SplittableRandom random = new SplittableRandom();
    dialer = new NodeDialer(vertx, settings, greetings, random);
    links = new NodeLinks(bus, dialer);
    heartbeats = new HeartbeatStream(leaders, links);
    server = new NodeServer(vertx, settings, selfNodeId, greetings, this::onNode);
    CommandCalls commands = new CommandCalls(bus, leaders, links, server, selfNodeId);
    MetadataServer metadata = new MetadataServer(vertx, bus, leaders, server);
    server.serve(NodeMethods.RAFT, this::onRaft);
    server.serve(NodeMethods.COMMAND, commands::onCommand);
    server.serve(
        NodeMethods.SESSION, new SessionServer(bus, leaders, server, selfNodeId)::onSession);
    server.serve(NodeMethods.METADATA, metadata::onRequest);
    BrokerCalls.ALL.forEach(call -> call.serve(server, bus));
    PromiseCalls promises = new PromiseCalls(bus, dialer, server);
    server.serve(NodeMethods.PROMISE, promises::onRequest);
    ReportServer reports = new ReportServer(bus, server);
    server.serve(NodeMethods.REPORTS, reports::onReports);
    server.serve(NodeMethods.DASHBOARD, reports::onCall);
    visualizer = settings.visualizer().map(address -> new VisualizerLink(vertx, dialer, address));
    shards.ifPresent(
        map -> server.serve(NodeMethods.REPLICATE_PATH, new ReplicaServer(bus, map)::accept));
    return Future.all(
            List.of(
                handlers.listen(RaftAddresses.PEER_ADDRESSES, this::onAddresses),
                handlers.listen(PlatformAddresses.FAULTS_CHANGED, this::onFaults),
                handlers.listen(PlatformAddresses.NODES_FOUND, this::onFound),
                handlers.listen(RaftAddresses.LEADERSHIP_CHANGED, this::onLeadership),
                handlers.listen(RaftAddresses.COMMITTED_ENTRIES, metadata::onCommitted),
                handlers.serve(RaftAddresses.RAFT_SEND, links::send),
                handlers.serve(RaftAddresses.HELLO, this::hello),
                handlers.serve(RaftAddresses.ASK_PROMISE, promises::ask),
                handlers.serve(ReportAddresses.VISUALIZERS, asked -> visualizers()),
                handlers.serve(CommandAddresses.PROBE_NODE, this::probe),
                handlers.serve(CommandAddresses.FORWARD_COMMAND, commands::send),
                handlers.serve(CommandAddresses.FORWARD_HEARTBEAT, heartbeats::send),
                Future.all(
                    BrokerCalls.ALL.stream().map(call -> call.forward(handlers, links)).toList())))
        .compose(
            served ->
                new PortWait(vertx, settings.bind().host(), settings.bind().port())
                    .open(server::listen));
  }

  private void follow() {
    if (settings.followsMetadata()) {
      MetadataSubscription made =
          new MetadataSubscription(vertx, bus, leaders, dialer, settings.controllers());
      subscription = Optional.of(made);
      made.start();
    }
    visualizer.ifPresent(VisualizerLink::open);
  }

  private Future<Map<String, HostPort>> visualizers() {
    Map<String, HostPort> known = server.visualizers();
    visualizer
        .flatMap(VisualizerLink::remote)
        .ifPresent(remote -> known.put(remote.nodeId(), remote.address()));
    return Future.succeededFuture(known);
  }

  @Override
  public Future<?> stop() {
    if (server == null) {
      return Future.succeededFuture();
    }
    subscription.ifPresent(MetadataSubscription::stop);
    visualizer.ifPresent(VisualizerLink::close);
    heartbeats.close();
    links.close();
    return Future.join(super.stop(), server.close(drainTimeoutMs))
        .transform(done -> dialer.close());
  }

  /** For tests: replaces {@link Limits#DRAIN_TIMEOUT_MS}. Call it before the stop. */
  void drainWithin(long timeoutMs) {
    drainTimeoutMs = timeoutMs;
  }

  /** The listening port; known after the start. */
  public int actualPort() {
    return server.actualPort();
  }

  private void onFaults(NodeFaults faults) {
    dialer.use(faults);
    server.use(faults);
  }

  private void onFound(FoundNodes found) {
    subscription.ifPresent(following -> following.onFound(found.nodes()));
  }

  private void onAddresses(PeerAddresses addresses) {
    links.onAddresses(addresses);
    String leader = leaders.current().nodeId();
    links
        .address(leader)
        .ifPresent(
            address ->
                leaders.learn(
                    new Leaders.Known(leaders.current().term(), leader, Optional.of(address))));
  }

  private void onLeadership(Leadership leadership) {
    bus.request(RaftAddresses.NODE_STATUS, new NodeStatus.Asked())
        .onSuccess(
            self -> {
              Optional<HostPort> address =
                  leadership.self()
                      ? Optional.of(self.address())
                      : links.address(leadership.leaderNodeId());
              leaders.follow(
                  new Leaders.Known(leadership.term(), leadership.leaderNodeId(), address));
            });
  }

  private void onRaft(GrpcServerRequest<RaftEnvelope, Nothing> stream) {
    NodeStatus greeted = server.sender(stream);
    String sender = greeted.nodeId();
    IncomingCall<RaftEnvelope, Nothing> call = new IncomingCall<>(server, stream);
    stream.endHandler(ended -> call.end());
    stream.handler(
        form -> {
          io.gofka.metadata.raft.core.RaftEnvelope envelope = RaftForms.decode(form);
          if (!envelope.from().nodeId().equals(sender)) {
            throw new IllegalArgumentException(
                sender + " sent a message in the name of " + envelope.from().nodeId());
          }
          Future<Void> received =
              envelope.message() instanceof RaftMessage.FollowRequest
                  ? checkCluster(greeted)
                      .compose(same -> bus.request(RaftAddresses.RAFT_RECEIVED, envelope))
                  : bus.request(RaftAddresses.RAFT_RECEIVED, envelope);
          received.onFailure(
              cause -> LOG.debug("A message from {} was dropped: {}", sender, cause));
        });
  }

  /**
   * A node with a cluster id gets the log only from that cluster. The greeting doesn't ensure that:
   * a new quorum has no cluster id at first, and its log would replace the node's log.
   */
  private Future<Void> checkCluster(NodeStatus follower) {
    return bus.request(RaftAddresses.NODE_STATUS, new NodeStatus.Asked())
        .compose(
            self ->
                follower.clusterId().isEmpty()
                        || (follower.clusterId().equals(self.clusterId())
                            && follower.recovery().equals(self.recovery()))
                    ? Future.succeededFuture()
                    : Future.failedFuture(
                        "%s isn't known to be in its cluster %s, with %s"
                            .formatted(
                                self.nodeId(),
                                follower.clusterId(),
                                Recovery.describe(follower.recovery()))));
  }

  private Future<NodeStatus> hello(Hello hello) {
    return dialer
        .dial(hello.address(), "")
        .map(
            connection -> {
              dialer.release(connection);
              return connection.remote();
            })
        .recover(cause -> Future.failedFuture(briefly(Refusals.asApiException(cause))));
  }

  /** A short form: the greeting has logged the details of an incompatible release. */
  private static ApiException briefly(ApiException cause) {
    return cause.errorCode() == ErrorCode.UNSUPPORTED_VERSION
        ? new ApiException(cause.errorCode(), "runs an incompatible release")
        : cause;
  }

  private Future<ProbeNode.Result> probe(ProbeNode probe) {
    return dialer
        .dial(probe.address(), "")
        .map(
            connection -> {
              dialer.release(connection);
              return new ProbeNode.Result(
                  ProbeNode.Outcome.ANSWERED, Optional.of(connection.remote().incarnationId()));
            })
        .otherwise(
            cause ->
                new ProbeNode.Result(
                    NodeConnection.isRefusal(cause)
                        ? ProbeNode.Outcome.REFUSED
                        : ProbeNode.Outcome.SILENT,
                    Optional.empty()));
  }
}
