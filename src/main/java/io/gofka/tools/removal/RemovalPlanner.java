package io.gofka.tools.removal;

import io.gofka.client.connection.Fault;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.Counts;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.ClusterDescription.Controller;
import io.gofka.tools.admin.ClusterDescription.ControllerRole;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.balance.BalancePlanner;
import io.gofka.tools.balance.ClusterLoad;
import io.gofka.tools.balance.ClusterLoad.Member;
import io.gofka.tools.balance.ClusterLoad.Participation;
import io.gofka.tools.balance.ClusterLoad.Placement;
import io.gofka.tools.balance.Destinations.Blocked;
import io.gofka.tools.balance.Proposal;
import io.gofka.tools.removal.Refusal.Code;
import io.gofka.tools.removal.RemovalPlan.Step;
import io.gofka.tools.removal.RemovalSurvey.TopicFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Derives from the state of a cluster what is left to do to remove a node, and why that must not be
 * done. All steps are checked before the first step, so that no node is drained in vain.
 *
 * <p>Pure; takes up to some seconds in a large cluster.
 */
public final class RemovalPlanner {
  /** A voter that has not fetched for this time doesn't count as running. */
  static final long VOTER_SILENCE_MS = 3_000;

  private static final int SMALLEST_SAFE_QUORUM = 3;

  private final RemovalSurvey survey;
  private final int id;
  private final Node node;
  private final List<PartitionLayout> onNode;
  private final List<Step> steps = new ArrayList<>();
  private final List<Refusal> refusals = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  private RemovalPlanner(RemovalSurvey survey) {
    this.survey = survey;
    this.id = survey.nodeId();
    this.node =
        survey
            .cluster()
            .node(id)
            .orElse(new Node(id, Optional.empty(), Optional.empty(), Optional.empty()));
    this.onNode = survey.partitions().stream().filter(it -> it.replicas().contains(id)).toList();
  }

  public static RemovalPlan plan(RemovalSurvey survey) {
    return new RemovalPlanner(survey).plan();
  }

  private RemovalPlan plan() {
    Set<String> throttled =
        survey.topics().keySet().stream()
            .filter(topic -> survey.topics().get(topic).throttled())
            .collect(Collectors.toSet());
    Proposal drain = proposeDrain();
    planCordon();
    planEarlierMoves(!throttled.isEmpty());
    planDrain(drain);
    planVote();
    if (node.broker().isPresent()) {
      steps.add(Step.UNREGISTER_BROKER);
    }
    steps.add(Step.UNREGISTER_CONTROLLER);
    boolean running =
        isUnfenced(node) || node.controller().filter(RemovalPlanner::fetches).isPresent();
    Optional<Refusal> unknown = steps.size() == 1 ? Optional.of(unknownNode()) : Optional.empty();
    if (unknown.isPresent() && node.controller().isEmpty()) {
      warnings.add(
          unknown.get().message()
              + " Only a stopped controller without a vote could still be registered with this id.");
    }
    return new RemovalPlan(
        id,
        unknown,
        running,
        isUnfenced(node),
        survey.ownCordon(),
        steps,
        drain,
        throttled,
        refusals,
        warnings);
  }

  private Refusal unknownNode() {
    return new Refusal(
        Code.UNKNOWN_NODE,
        "Node %s is not in the cluster, which has the nodes %s."
            .formatted(id, others().stream().map(Node::id).toList()));
  }

  // ---- The cordon

  /**
   * Only a running broker accepts its own settings. A fenced broker gets no leaderships, and the
   * controller cordons it when it is unregistered.
   */
  private void planCordon() {
    if (!isUnfenced(node)) {
      if (node.broker().isPresent()) {
        warnings.add(
            "Broker %s doesn't run. If it starts again, it joins as an empty broker."
                .formatted(id));
      }
      return;
    }
    if (others().stream().noneMatch(RemovalPlanner::isUnfenced)) {
      refuse(
          Code.LAST_BROKER,
          "Broker %s is the only running broker. Add a broker first.".formatted(id));
    } else if (others().stream()
        .filter(RemovalPlanner::isUnfenced)
        .allMatch(other -> participation(other) == Participation.CORDONED)) {
      // A cordoned broker may be the subject of another removal.
      refuse(
          Code.LAST_BROKER,
          "All running brokers besides broker %s are cordoned. Add a broker, or lift a cordon."
              .formatted(id));
    } else if (!survey.cordons().containsKey(id)) {
      refuse(
          Code.BROKER_SILENT,
          "Broker %s is not fenced, but doesn't answer at %s. Check that address, or stop the node."
              .formatted(id, node.broker().orElseThrow().address()));
    } else if (!survey.cordons().get(id)) {
      steps.add(Step.CORDON);
      survey
          .ownCordon()
          .ifPresent(
              own ->
                  warnings.add(
                      "The cordon replaces cordoned.log.dirs='%s' of broker %s. A removal that is stopped puts that value back, but a removal that is killed can't."
                          .formatted(own, id)));
      survey
          .whyNoCordon()
          .ifPresent(
              why ->
                  refuse(
                      Code.CANNOT_CORDON,
                      "Broker %s can't be cordoned (%s), so it could get new replicas. Run %s, stop the node, and remove it then."
                          .formatted(
                              id,
                              why,
                              ShellCommand.of("gofka cluster balance --drain %s", id).inQuotes())));
    }
  }

  // ---- The replicas

  /** Two runs would replace and remove each other's throttles, so other moves end first. */
  private void planEarlierMoves(boolean throttled) {
    if (!survey.adding().isEmpty() && (throttled || !onNode.isEmpty())) {
      steps.add(Step.AWAIT_MOVES);
      refuseFor(
          select(survey.partitions(), this::isStuck),
          Code.MOVE_STUCK,
          "The moves of %s can't finish, because a leader or a new replica is missing. Start the missing brokers, or run 'gofka cluster balance --cancel'.");
    }
    if (throttled) {
      steps.add(Step.REMOVE_THROTTLE);
    }
  }

  private boolean isStuck(PartitionLayout state) {
    return isMoving(state)
        && !(state.hasLeader()
            && survey.adding().get(state.partition()).stream().allMatch(this::isUnfenced));
  }

  private void planDrain(Proposal drain) {
    if (!drain.plan().moves().isEmpty()) {
      steps.add(Step.DRAIN);
      survey.destinations().warnings().forEach(warning -> warnings.add(warning + "."));
    }
    refuseFor(
        select(onNode, it -> !it.hasLeader()),
        Code.NO_LEADER,
        isUnfenced(node)
            ? "There is no leader to copy %s from. Start the brokers that have the other replicas."
            : "Broker "
                + id
                + " may have the last in-sync replica of %s. Start the missing brokers. To give up these records, delete the topic, or let another replica lead with "
                + ShellCommand.of("gofka cluster elect-leaders --without %s", id).inQuotes()
                + ".");
    checkTargets(drain);
    warnOfRefusedWrites();
    if (node.broker().isPresent()) {
      refuseFor(
          survey.logs().keySet().stream().filter(this::mayBeOnNode).toList(),
          Code.REPLICAS_LEFT,
          "Broker "
              + id
              + " may still have a replica of %s. Try again, as a user who may describe all topics.");
    }
  }

  /**
   * The list of partitions may be outdated, and lacks the topics that the user may not describe.
   * The log directories of the running brokers show both.
   */
  private boolean mayBeOnNode(TopicPartition partition) {
    boolean hidden = !survey.topics().containsKey(partition.topic());
    return isUnfenced(node)
        ? survey.logs().get(partition).containsKey(id) && (hidden || onNode.isEmpty())
        : hidden;
  }

  private void checkTargets(Proposal drain) {
    Map<TopicPartition, List<Integer>> targets = new HashMap<>();
    drain.plan().moves().forEach(move -> targets.put(move.partition(), move.to()));
    List<TopicPartition> unplaced = new ArrayList<>();
    List<TopicPartition> belowMinIsr = new ArrayList<>();
    Set<TopicPartition> blocked = new HashSet<>();
    for (Blocked each : survey.destinations().blocked(drain.load(), drain.plan())) {
      blocked.addAll(each.partitions());
      refuse(
          each.byDisks() ? Code.NO_DISK_SPACE : Code.RETENTION_DIFFERS,
          "No broker can take %s: %s.".formatted(Fault.names(each.partitions()), each.why()));
    }
    int factor = 0;
    for (PartitionLayout state : onNode) {
      if (!isMovable(state) || blocked.contains(state.partition())) {
        continue;
      }
      List<Integer> target = targets.getOrDefault(state.partition(), state.replicas());
      if (target.contains(id)) {
        unplaced.add(state.partition());
        factor = Math.max(factor, target.size());
      } else if (target.stream().filter(this::isUnfenced).count()
          < Math.min(minIsr(state), target.size())) {
        belowMinIsr.add(state.partition());
      }
    }
    List<Integer> open = drain.load().ids(Participation.BALANCED);
    refuseFor(
        unplaced,
        Code.TOO_FEW_BROKERS,
        "Too few brokers would be left for replication factor "
            + factor
            + " of %s. "
            + (open.isEmpty()
                ? "No other broker can take replicas"
                : "The brokers that answer and are not cordoned are " + open)
            + ". To replace the node, start it again with the same ids, also with an empty disk."
            + " To remove it, add a broker, or lower the factor with 'gofka topics set-replicas'.");
    refuseFor(
        belowMinIsr,
        Code.MIN_INSYNC_REPLICAS,
        "Fewer replicas of %s would run than min.insync.replicas requires. Start the missing brokers, or lower that setting.");
  }

  /**
   * A leader never requires more in-sync replicas than the partition has replicas. During a move,
   * it counts the new replica, which is not in sync yet.
   */
  private void warnOfRefusedWrites() {
    List<TopicPartition> tooFew =
        select(onNode, it -> isMovable(it) && it.replicas().size() < minIsr(it));
    if (!tooFew.isEmpty()) {
      warnings.add(
          "Writes with acks=all to %s are refused until the new replica is in sync, because the replication factor is below min.insync.replicas. To avoid that, lower that setting for the topic first."
              .formatted(Fault.names(tooFew)));
    }
  }

  /** Only the partitions with a replica on the node move. */
  private Proposal proposeDrain() {
    List<Member> members = new ArrayList<>();
    for (Node other : others()) {
      other
          .broker()
          .ifPresent(it -> members.add(new Member(other.id(), it.rack(), participation(other))));
    }
    // Also a broker that is no longer registered can be in the assignment of a partition.
    members.add(new Member(id, node.broker().flatMap(Broker::rack), Participation.DRAINED));
    ClusterLoad load =
        new ClusterLoad(members, survey.partitions().stream().map(this::placement).toList());
    Map<TopicPartition, Integer> leaders =
        survey.partitions().stream()
            .filter(PartitionLayout::hasLeader)
            .collect(Collectors.toMap(PartitionLayout::partition, PartitionLayout::leaderId));
    return new Proposal(
        load,
        leaders,
        survey.adding().size(),
        BalancePlanner.plan(load, survey.destinations()),
        List.of(),
        List.of());
  }

  private Participation participation(Node broker) {
    if (!isUnfenced(broker) || !survey.cordons().containsKey(broker.id())) {
      return Participation.FENCED;
    }
    return survey.cordons().get(broker.id()) ? Participation.CORDONED : Participation.BALANCED;
  }

  private Placement placement(PartitionLayout state) {
    long bytes =
        survey.logs().getOrDefault(state.partition(), Map.of()).values().stream()
            .reduce(0L, Math::max);
    boolean moves = state.replicas().contains(id) && isMovable(state);
    return new Placement(state.partition(), state.replicas(), bytes, !moves);
  }

  private boolean isMovable(PartitionLayout state) {
    return state.hasLeader() && !isMoving(state);
  }

  private boolean isMoving(PartitionLayout state) {
    return survey.adding().containsKey(state.partition());
  }

  private int minIsr(PartitionLayout state) {
    TopicFacts topic = survey.topics().get(state.partition().topic());
    return topic == null ? 1 : topic.minIsr();
  }

  // ---- The vote

  private void planVote() {
    if (!hasVote(node)) {
      return;
    }
    steps.add(Step.REMOVE_VOTE);
    List<Node> left = others().stream().filter(RemovalPlanner::hasVote).toList();
    List<Integer> missing = left.stream().filter(it -> !votes(it)).map(Node::id).toList();
    if (left.isEmpty()) {
      refuse(
          Code.LAST_VOTER,
          "Controller %s is the last voter. Give another controller a vote with 'gofka cluster add-controller'."
              .formatted(id));
    } else if (isQuorumStatic()) {
      refuse(
          Code.STATIC_QUORUM,
          "Controller %s is a voter of a static quorum. Upgrade the feature kraft.version to 1."
              .formatted(id));
    } else if (2 * missing.size() >= left.size()) {
      refuse(
          Code.NO_MAJORITY,
          "Without controller %s, no majority of the voters %s would run: %s can't vote. Start these controllers, or remove them first."
              .formatted(id, left.stream().map(Node::id).toList(), missing));
    } else if (left.size() < SMALLEST_SAFE_QUORUM) {
      warnings.add(
          "With %s left, the quorum survives no failure."
              .formatted(Counts.of(left.size(), "voter")));
    } else if (2 * (missing.size() + 1) >= left.size()) {
      warnings.add(
          "The quorum survives no failure while the controllers %s can't vote.".formatted(missing));
    }
  }

  /** Kafka's voters have no directory ids before KIP-853. */
  private boolean isQuorumStatic() {
    return survey.cluster().nodes().stream()
        .filter(RemovalPlanner::hasVote)
        .allMatch(voter -> voter.controller().orElseThrow().directoryId().equals(Uuids.ZERO));
  }

  private static boolean hasVote(Node node) {
    return node.controller()
        .filter(it -> it.role() != ControllerRole.OBSERVER || it.lostVote().isPresent())
        .isPresent();
  }

  /** A node that dies is fenced before its last fetch is old. */
  private static boolean votes(Node voter) {
    Controller controller = voter.controller().orElseThrow();
    return controller.role() == ControllerRole.LEADER
        || (controller.lostVote().isEmpty()
            && fetches(controller)
            && voter.broker().filter(Broker::fenced).isEmpty());
  }

  private static boolean fetches(Controller controller) {
    return controller.role() == ControllerRole.LEADER
        || controller.lastFetchAgoMs().orElse(Long.MAX_VALUE) < VOTER_SILENCE_MS;
  }

  // ---- Helpers

  private List<Node> others() {
    return survey.cluster().nodes().stream().filter(other -> other.id() != id).toList();
  }

  private boolean isUnfenced(int brokerId) {
    return survey.cluster().node(brokerId).filter(RemovalPlanner::isUnfenced).isPresent();
  }

  private static boolean isUnfenced(Node node) {
    return node.broker().filter(broker -> !broker.fenced()).isPresent();
  }

  private static List<TopicPartition> select(
      List<PartitionLayout> partitions, Predicate<PartitionLayout> which) {
    return partitions.stream().filter(which).map(PartitionLayout::partition).toList();
  }

  /**
   * Refuses if there are such partitions.
   *
   * @param message with {@code %s} for their names
   */
  private void refuseFor(Collection<TopicPartition> partitions, Code code, String message) {
    if (!partitions.isEmpty()) {
      refusals.add(new Refusal(code, message.replace("%s", Fault.names(partitions))));
    }
  }

  private void refuse(Code code, String message) {
    refusals.add(new Refusal(code, message));
  }
}
