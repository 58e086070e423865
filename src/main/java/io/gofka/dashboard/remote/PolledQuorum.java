package io.gofka.dashboard.remote;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.Role;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NoReport;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.Report;
import io.gofka.dashboard.report.ReportedRaft;
import io.gofka.dashboard.report.ReportedRaft.Replica;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.protocol.message.ListPartitionReassignmentsRequest;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ClusterDescription.Controller;
import io.gofka.tools.admin.ClusterDescription.ControllerRole;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What only the active controller tells: the quorum, and the reassignments. The controller that
 * Metadata names is of no use, because with KRaft it is a random broker.
 */
final class PolledQuorum {
  private static final long PAUSE_MS = 5_000;

  /** A running controller fetches several times in this time. */
  private static final long SILENT_MS = 3_000;

  record Reassignment(List<Integer> replicas, List<Integer> adding, List<Integer> removing) {
    static final Reassignment NONE = new Reassignment(List.of(), List.of(), List.of());
  }

  private final Source source;
  private final Poll poll;
  private final Poll reassignmentsPoll;
  private final Map<Integer, String> names = new HashMap<>();
  private final Map<Integer, Controller> controllers = new TreeMap<>();
  private final Map<Integer, Long> heardAtMs = new HashMap<>();
  private final Map<TopicPartition, Reassignment> reassignments = new HashMap<>();
  private ClusterDescription.Quorum quorum = ClusterDescription.Quorum.UNKNOWN;

  PolledQuorum(Source source) {
    this.source = source;
    this.poll = new Poll(source.clock(), "The state of the controllers is unknown.");
    this.reassignmentsPoll = new Poll(source.clock(), "The reassignments are unknown.");
  }

  Poll state() {
    return poll;
  }

  Future<Void> poll(Runnable onAnswer) {
    return poll.every(
            PAUSE_MS, () -> source.ask(tools -> tools.nodes().describe()).map(this::onQuorum))
        .andThen(done -> onAnswer.run())
        .compose(done -> pollReassignments());
  }

  /** A request in flight may have been answered before a reassignment began. */
  Future<Void> readReassignmentsNow() {
    return pollReassignments()
        .andThen(earlier -> reassignmentsPoll.hurry())
        .compose(earlier -> pollReassignments());
  }

  boolean hasReassignments() {
    return !reassignments.isEmpty();
  }

  /** Without a controller, a broker would hold the request, and all requests behind it. */
  private Future<Void> pollReassignments() {
    if (poll.gap().filter(gap -> gap.kind() != Gap.Kind.UNSUPPORTED).isPresent()) {
      reassignments.clear();
      return Future.succeededFuture();
    }
    var all = new ListPartitionReassignmentsRequest().topics(null).timeoutMs((int) PAUSE_MS);
    return reassignmentsPoll.every(
        PAUSE_MS,
        () ->
            source
                .read(parts -> parts.calls().cluster().askController(Call.of(all)))
                .map(this::onReassignments));
  }

  private Void onReassignments(ListPartitionReassignmentsResponse answer) {
    reassignments.clear();
    AdminCalls.check(answer.errorCode(), answer.errorMessage());
    for (var topic : answer.topics()) {
      for (var moving : topic.partitions()) {
        reassignments.put(
            new TopicPartition(topic.name(), moving.partitionIndex()),
            new Reassignment(
                moving.replicas(), moving.addingReplicas(), moving.removingReplicas()));
      }
    }
    return null;
  }

  private Void onQuorum(ClusterDescription described) {
    if (described.quorum().leaderId().isEmpty()) {
      throw Fault.noController().failure();
    }
    quorum = described.quorum();
    names.clear();
    controllers.clear();
    for (ClusterDescription.Node node : described.nodes()) {
      node.name().ifPresent(name -> names.put(node.id(), name));
      // Apache Kafka lists its brokers as observers, too.
      node.controller()
          .filter(role -> role.role() != ControllerRole.OBSERVER || node.name().isPresent())
          .ifPresent(role -> controllers.put(node.id(), role));
    }
    heardAtMs.keySet().retainAll(controllers.keySet());
    long nowMs = source.clock().timestampMs();
    controllers.forEach(
        (id, role) ->
            role.lastFetchAgoMs()
                .ifPresentOrElse(
                    agoMs -> heardAtMs.put(id, nowMs - agoMs),
                    () -> heardAtMs.putIfAbsent(id, nowMs)));
    return null;
  }

  /** A reassignment counts only while the partition has the replicas that it names. */
  Reassignment reassignment(PartitionLayout partition) {
    Reassignment known = reassignments.getOrDefault(partition.partition(), Reassignment.NONE);
    return known.replicas().equals(partition.replicas()) ? known : Reassignment.NONE;
  }

  /** Only Gofka's nodes have names of their own. */
  String nameOf(int id) {
    return names.getOrDefault(id, "node-" + id);
  }

  /** -1 while it is unknown. */
  int leaderId() {
    return poll.gap().isPresent() ? -1 : quorum.leaderId().orElse(-1);
  }

  /** Empty while the quorum is unknown. */
  PSortedMap<Integer, ControllerImage> controllers() {
    Set<Integer> ids = poll.gap().isPresent() ? Set.of() : controllers.keySet();
    return TreePMap.from(ids.stream().collect(Collectors.toMap(id -> id, this::image)));
  }

  private ControllerImage image(int id) {
    return new ControllerImage(
        id, nameOf(id), Uuids.ZERO, List.of(), Optional.empty(), new TreeMap<>());
  }

  /**
   * @param broker the same node as a broker, if it is both
   */
  NodeState node(int id, Optional<NodeState> broker) {
    Report report = broker.map(NodeState::report).orElseGet(Report::new);
    Optional<NoReport> silence = silence(controllers.get(id));
    // A fenced broker has no time of its own, and without a time its controller would look well.
    Optional<Long> brokerHeardAtMs =
        broker.map(NodeState::heardAtMs).filter(atMs -> atMs > 0 || silence.isEmpty());
    return new NodeState(
        nameOf(id),
        id,
        broker.isPresent() ? Set.of(Role.BROKER, Role.CONTROLLER) : Set.of(Role.CONTROLLER),
        Optional.empty(),
        brokerHeardAtMs.orElse(heardAtMs.get(id)),
        broker.map(NodeState::lost).orElse(silence),
        report.with(ReportedRaft.SECTION, raft(id)));
  }

  private static Optional<NoReport> silence(Controller role) {
    boolean silent =
        role.role() != ControllerRole.LEADER
            && (role.logEndOffset().isEmpty() || role.lastFetchAgoMs().orElse(0) > SILENT_MS);
    return silent ? Optional.of(NoReport.SILENCE) : Optional.empty();
  }

  /** Every controller reports the leader's view, since the leader's broker may be out of reach. */
  private ReportedRaft raft(int reporterId) {
    Map<String, Replica> voters = new TreeMap<>();
    Map<String, Replica> observers = new TreeMap<>();
    controllers.forEach(
        (id, role) ->
            (role.role() == ControllerRole.OBSERVER ? observers : voters)
                .put(
                    nameOf(id),
                    new Replica(
                        boxed(role.logEndOffset()),
                        boxed(role.lastFetchAgoMs()),
                        boxed(role.lastCaughtUpAgoMs()))));
    String leader = nameOf(leaderId());
    return new ReportedRaft(
        reporterId == leaderId() ? "leader" : "follower",
        quorum.term(),
        leader,
        0,
        voters.getOrDefault(leader, Replica.UNKNOWN).end().orElse(quorum.highWatermark()),
        quorum.highWatermark(),
        0,
        voters,
        List.of(),
        observers);
  }

  private static Optional<Long> boxed(OptionalLong value) {
    return value.stream().boxed().findFirst();
  }
}
