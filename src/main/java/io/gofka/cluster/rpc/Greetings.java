package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.proto.CommandVersions;
import io.gofka.cluster.rpc.proto.HelloReply;
import io.gofka.cluster.rpc.proto.HelloRequest;
import io.gofka.cluster.rpc.proto.Refusal;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;

/**
 * The greeting that begins every connection between two nodes, and the checks that decide whether
 * they may use it. Refused are nodes of another cluster or quorum (INCONSISTENT_CLUSTER_ID), nodes
 * that expect a different node here (INVALID_REQUEST), and nodes of a release that is too old or
 * too new (UNSUPPORTED_VERSION). Both sides log a refusal with the names of both nodes.
 */
public final class Greetings {
  private static final Logger LOG = Loggers.of(Greetings.class);

  /** Header of a greeting; see {@code Hello} in {@code node.proto}. */
  private static final String PURPOSE = "gofka-purpose";

  private static final String DASHBOARD = "dashboard";

  /** The same refusal is logged again after this time. */
  private static final long REPEAT_MS = 60_000;

  private static final int MAX_REMEMBERED = 100;

  /** The commands that this node accepts while it is the active controller. */
  private static final List<CommandVersions> COMMANDS =
      Commands.all().stream().map(Forms::commandVersions).toList();

  private final Bus bus;
  private final Leaders leaders;
  private final boolean forDashboard;

  /** When each refusal was last logged, by its message. */
  private final Map<String, Long> told = new Remembered<>();

  /** The last message that was logged about each node of an incompatible release. */
  private final Map<String, String> otherReleases = new Remembered<>();

  /** Drops the oldest entry when it is full. */
  private static final class Remembered<V> extends LinkedHashMap<String, V> {
    private static final long serialVersionUID = 1L;

    @Override
    protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
      return size() > MAX_REMEMBERED;
    }
  }

  public Greetings(Bus bus, Leaders leaders) {
    this(bus, leaders, false);
  }

  private Greetings(Bus bus, Leaders leaders, boolean forDashboard) {
    this.bus = bus;
    this.leaders = leaders;
    this.forDashboard = forDashboard;
  }

  /**
   * Greetings of connections that are for dashboards only. Faults made on purpose leave these
   * alone, so that they can be seen and undone.
   */
  public static Greetings forDashboard(Bus bus) {
    return new Greetings(bus, new Leaders(true), true);
  }

  /** Headers of the greeting, in addition to the message. */
  Map<String, String> headers() {
    return forDashboard ? Map.of(PURPOSE, DASHBOARD) : Map.of();
  }

  /** Whether a connection is for dashboards only, by the headers of its greeting. */
  static boolean isForDashboard(MultiMap headers) {
    return DASHBOARD.equals(headers.get(PURPOSE));
  }

  /** The request that opens a connection. */
  Future<HelloRequest> request(String toNodeId) {
    return self()
        .map(
            self ->
                HelloRequest.newBuilder()
                    .setLeastVersion(Limits.LEAST_VERSION)
                    .setVersion(Limits.VERSION)
                    .setStatus(Forms.status(self, leaders.current()))
                    .setToNodeId(toNodeId)
                    .build());
  }

  private Future<NodeStatus> self() {
    return bus.request(RaftAddresses.NODE_STATUS, new NodeStatus.Asked());
  }

  /** Empty as long as this node has no metadata. */
  private Future<ClusterImage> image() {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .otherwise(ClusterImage.EMPTY);
  }

  /**
   * The answer to another node's greeting. Without a refusal in it, the connection may be used.
   *
   * @throws IllegalArgumentException when the greeting can't be read
   */
  Future<HelloReply> reply(HelloRequest greeting, String from) {
    NodeStatus other = Forms.status(greeting.getStatus());
    return Future.all(self(), image())
        .map(
            known -> {
              NodeStatus self = known.resultAt(0);
              HelloReply.Builder reply =
                  HelloReply.newBuilder()
                      .setLeastVersion(Limits.LEAST_VERSION)
                      .setVersion(Limits.VERSION)
                      .setStatus(Forms.status(self, leaders.current()))
                      .addAllCommands(COMMANDS);
              Optional<Refusal> refusal = refusal(self, known.resultAt(1), other, greeting);
              if (refusal.isPresent()) {
                log("Refused: {} of {} ({})", refusal.get(), other.nodeId(), from);
                reply.setRefusal(refusal.get());
              } else {
                otherReleases.remove(other.nodeId());
              }
              return reply.build();
            });
  }

  private static Optional<Refusal> refusal(
      NodeStatus self, ClusterImage image, NodeStatus other, HelloRequest greeting) {
    if (!speaksSame(greeting)) {
      return Optional.of(
          Refusals.of(
              ErrorCode.UNSUPPORTED_VERSION,
              String.format(
                  Locale.ROOT,
                  "Nodes %s and %s are of releases that can't work together (%s speaks %s of the"
                      + " protocol between nodes, %s %s): upgrade through %s, or stop the whole"
                      + " cluster and start every node with the same release",
                  other.nodeId(),
                  self.nodeId(),
                  other.nodeId(),
                  versions(greeting.getLeastVersion(), greeting.getVersion()),
                  self.nodeId(),
                  versions(Limits.LEAST_VERSION, Limits.VERSION),
                  greeting.getVersion() < Limits.LEAST_VERSION
                      ? "0.5.0"
                      : "a release in between")));
    }
    if (!self.clusterId().isEmpty()
        && !other.clusterId().isEmpty()
        && !self.clusterId().equals(other.clusterId())) {
      return Optional.of(Refusals.of(ErrorCode.INCONSISTENT_CLUSTER_ID, otherCluster(other, self)));
    }
    if (isSameCluster(self, other) && !self.recovery().equals(other.recovery())) {
      return Optional.of(
          Refusals.of(
              ErrorCode.INCONSISTENT_CLUSTER_ID,
              "node %s belongs to %s, node %s to %s"
                  .formatted(
                      other.nodeId(),
                      Recovery.describe(other.recovery()),
                      self.nodeId(),
                      Recovery.describe(self.recovery()))));
    }
    Optional<String> shared = differentDirectory(self, other);
    if (shared.isPresent()) {
      return Optional.of(
          Refusals.of(
              ErrorCode.INCONSISTENT_CLUSTER_ID,
              "nodes %s and %s formed different quorums: each knows another directory of node %s"
                  .formatted(other.nodeId(), self.nodeId(), shared.get())));
    }
    // A controller that was unreachable when the level was raised doesn't register again.
    if (Features.excludesController(image, other.incarnationId())) {
      return Optional.of(
          Refusals.of(
              ErrorCode.UNSUPPORTED_VERSION,
              "Node %s runs a release before 0.5.0: start it with the release of node %s"
                  .formatted(other.nodeId(), self.nodeId())));
    }
    String wanted = greeting.getToNodeId();
    if (!wanted.isEmpty() && !wanted.equals(self.nodeId())) {
      return Optional.of(
          Refusals.of(
              ErrorCode.INVALID_REQUEST,
              "node %s expects node %s at this address, but finds node %s"
                  .formatted(other.nodeId(), Forms.name(wanted), self.nodeId())));
    }
    return Optional.empty();
  }

  /**
   * Finds a node that both formed a quorum with, but on different metadata directories. Nodes that
   * formed the same quorum saw the same directories. If they differ, that node's disk was replaced
   * and a second quorum was formed; its cluster may not have an id yet that would show the
   * difference.
   */
  private static Optional<String> differentDirectory(NodeStatus one, NodeStatus other) {
    if (one.standing() != Standing.FORMED || other.standing() != Standing.FORMED) {
      return Optional.empty();
    }
    Map<String, UUID> met = directories(one);
    return directories(other).entrySet().stream()
        .filter(
            entry -> !entry.getValue().equals(met.getOrDefault(entry.getKey(), entry.getValue())))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static boolean isSameCluster(NodeStatus one, NodeStatus other) {
    return !one.clusterId().isEmpty() && one.clusterId().equals(other.clusterId());
  }

  /**
   * Whether this node's peers or metadata have the address. A node at another address may belong to
   * a recovered copy of the cluster, which must not stop the original.
   */
  private static boolean isAddressOfCluster(HostPort address, NodeStatus self, ClusterImage image) {
    Optional<HostPort> called = Optional.of(address);
    return self.peers().containsValue(address)
        || image.controllers().values().stream().anyMatch(node -> node.address().equals(called))
        || image.brokers().values().stream().anyMatch(node -> node.address().equals(called));
  }

  private static Map<String, UUID> directories(NodeStatus node) {
    Map<String, UUID> directories = new TreeMap<>(node.formedWith());
    directories.put(node.nodeId(), node.directoryId());
    return directories;
  }

  private static String otherCluster(NodeStatus one, NodeStatus other) {
    return "node %s belongs to cluster %s, node %s to cluster %s"
        .formatted(one.nodeId(), one.clusterId(), other.nodeId(), other.clusterId());
  }

  private static String versions(int least, int latest) {
    return least == latest ? "version " + latest : "versions " + least + " to " + latest;
  }

  private static boolean speaksSame(HelloRequest greeting) {
    return greeting.getVersion() >= Limits.LEAST_VERSION
        && greeting.getLeastVersion() <= Limits.VERSION;
  }

  /** The version used after the greeting: the latest one that both sides support. */
  static int commonVersion(int latestOfOther) {
    return Math.min(Limits.VERSION, latestOfOther);
  }

  /** Checks the answer to this node's greeting; fails when the connection can't be used. */
  Future<Void> onReply(HostPort address, String toNodeId, HelloReply reply) {
    return Future.all(self(), image())
        .compose(
            known -> {
              NodeStatus self = known.resultAt(0);
              NodeStatus other;
              try {
                other = Forms.status(reply.getStatus());
              } catch (IllegalArgumentException unreadable) {
                return Future.failedFuture(
                    new ApiException(
                        ErrorCode.INVALID_REQUEST, address + ": " + unreadable.getMessage()));
              }
              if (isSameCluster(self, other)
                  && Recovery.generationOf(other.recovery())
                      > Recovery.generationOf(self.recovery())
                  && isAddressOfCluster(address, self, known.resultAt(1))) {
                bus.announce(RaftAddresses.QUORUM_REPLACED, other);
              }
              HelloRequest greeting = asIfGreeted(reply);
              Optional<Refusal> refusal =
                  reply.hasRefusal() && speaksSame(greeting)
                      ? Optional.of(reply.getRefusal())
                      : refusal(
                          self, known.resultAt(1), other, greeting); // In this release's words.
              if (refusal.isEmpty() && !toNodeId.isEmpty() && !toNodeId.equals(other.nodeId())) {
                refusal =
                    Optional.of(
                        Refusals.of(
                            ErrorCode.INVALID_REQUEST,
                            "node %s expects node %s at this address, but finds node %s"
                                .formatted(self.nodeId(), toNodeId, other.nodeId())));
              }
              if (refusal.isEmpty()) {
                otherReleases.remove(other.nodeId());
                return Future.succeededFuture();
              }
              log("No connection: {} (from {} at {})", refusal.get(), other.nodeId(), address);
              return Future.failedFuture(Refusals.read(refusal.get()));
            });
  }

  private static HelloRequest asIfGreeted(HelloReply reply) {
    return HelloRequest.newBuilder()
        .setLeastVersion(reply.getLeastVersion())
        .setVersion(reply.getVersion())
        .build();
  }

  /**
   * A node of an incompatible release retries until it is stopped. Both sides log that once, and
   * again when the message changes.
   */
  private void log(String form, Refusal refusal, String nodeId, Object where) {
    if (refusal.getErrorCode() == ErrorCode.UNSUPPORTED_VERSION.code()) {
      if (!refusal.getMessage().equals(otherReleases.put(nodeId, refusal.getMessage()))) {
        LOG.warn("{}", refusal.getMessage());
      }
      return;
    }
    long nowMs = Clock.SYSTEM.nowMs();
    Long before = told.get(refusal.getMessage());
    if (before == null || nowMs - before >= REPEAT_MS) {
      told.remove(refusal.getMessage());
      told.put(refusal.getMessage(), nowMs);
      LOG.warn(form, refusal.getMessage(), nodeId, where);
    }
  }
}
