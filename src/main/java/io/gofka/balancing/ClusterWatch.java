package io.gofka.balancing;

import io.gofka.common.PartitionId;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.BalancingImage.Move;
import io.gofka.metadata.image.BrokerDirectories;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BalancingKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Follows the metadata, and says whether the cluster is calm enough for moves to start. All waits
 * begin with the first image, because nothing is known about the time before it.
 *
 * <p>Pure, confined to one thread; times are monotonic.
 */
final class ClusterWatch {
  /**
   * A replica that is out of sync for longer no longer counts as a part of its broker's restart.
   */
  private static final long MAX_CATCH_UP_MS = 3_600_000;

  /** How much a reason to wait matters to an operator. */
  enum Urgency {
    ROUTINE,
    NOTABLE,
    WARNING
  }

  /**
   * Why no move may start.
   *
   * @param reason a clause that can follow "because"
   */
  record Hold(String reason, Urgency urgency) {}

  private final long startMs;
  private final Map<Integer, Long> brokerChangedMs = new HashMap<>();
  private final Set<Integer> catchingUp = new TreeSet<>();
  private final Set<Integer> withReplicas = new TreeSet<>();
  private final Set<Integer> lagging = new TreeSet<>();
  private final Set<PartitionId> movedByOthers = new HashSet<>();
  private ClusterImage image = ClusterImage.EMPTY;
  private Map<PartitionId, Move> ownMoves = Map.of();
  private Set<Integer> cordoned = Set.of();
  private Set<Integer> withFullDisks = Set.of();
  private int reassignedByOthers;
  private long disturbedMs;
  private String disturbance = "";

  ClusterWatch(long nowMs) {
    this.startMs = nowMs;
    this.disturbedMs = nowMs;
  }

  /** The replicas on a full disk may never catch up, so no move waits for them. */
  void onFullDisks(Set<Integer> brokerIds) {
    withFullDisks = brokerIds;
  }

  /** As of the last reading of the disks. */
  Set<Integer> withFullDisks() {
    return withFullDisks;
  }

  void onImage(ClusterImage next, BalancingImage stored, long nowMs) {
    ClusterImage before = image;
    image = next;
    if (next.metadataOffset() != before.metadataOffset()) {
      notePartitions(before, stored, nowMs);
    }
    noteNodes(before, nowMs);
    withFullDisks = withFullDisks.stream().filter(image::isActive).collect(Collectors.toSet());
    catchingUp.removeIf(
        id ->
            !image.isActive(id)
                || !lagging.contains(id)
                || nowMs - brokerChangedMs.get(id) >= MAX_CATCH_UP_MS);
    List<Integer> awaited = catchingUp.stream().filter(id -> !withFullDisks.contains(id)).toList();
    if (!awaited.isEmpty()) {
      disturb("replicas are catching up on " + Wording.brokers(awaited), nowMs);
    }
    if (reassignedByOthers > 0) {
      disturb("partitions were reassigned", nowMs);
    }
  }

  /**
   * A broker that has come back and failed again between two images has an equal state, but not the
   * same object.
   */
  @SuppressWarnings("ReferenceEquality")
  private void noteNodes(ClusterImage before, long nowMs) {
    Set<Integer> ids = new TreeSet<>(before.brokers().keySet());
    ids.addAll(image.brokers().keySet());
    for (int id : ids) {
      if (image.brokers().get(id) != before.brokers().get(id)) {
        brokerChangedMs.put(id, nowMs);
        catchingUp.add(id);
        disturb("a broker has started or stopped", nowMs);
      }
    }
    if (image.controllerId() != before.controllerId()
        || !image.controllers().equals(before.controllers())) {
      disturb("a controller has started or stopped", nowMs);
    }
    Set<Integer> cordonedNow =
        image.brokers().values().stream()
            .filter(broker -> BrokerDirectories.areCordoned(image, broker))
            .map(BrokerImage::id)
            .collect(Collectors.toSet());
    if (!cordonedNow.equals(cordoned)) {
      cordoned = cordonedNow;
      disturb("a cordon has changed", nowMs);
    }
    if (before.metadataOffset() < 0) {
      disturb("it was just switched on, or another broker has taken it over", nowMs);
    }
  }

  private void notePartitions(ClusterImage before, BalancingImage stored, long nowMs) {
    Map<PartitionId, Move> earlierMoves = ownMoves;
    ownMoves = stored.moves().stream().collect(Collectors.toMap(Move::partition, move -> move));
    withReplicas.clear();
    lagging.clear();
    reassignedByOthers = -stored.runningIn(image).size();
    for (TopicImage topic : image.topicsByName().values()) {
      List<PartitionImage> old =
          before.topic(topic.id()).map(TopicImage::partitions).orElse(List.of());
      for (int index = 0; index < topic.partitions().size(); index++) {
        PartitionImage state = topic.partitions().get(index);
        count(state);
        if (index < old.size() && hasOtherTarget(old.get(index), state)) {
          PartitionId partition = new PartitionId(topic.id(), index);
          onReassigned(partition, BalancingImage.targetOf(state), earlierMoves, nowMs);
        }
      }
    }
  }

  private void count(PartitionImage state) {
    withReplicas.addAll(state.replicas());
    reassignedByOthers += state.isReassigning() ? 1 : 0;
    if (state.hasLeader() && state.isUnderReplicated()) {
      state.replicas().stream().filter(state::isOutOfSync).forEach(lagging::add);
    }
  }

  private static boolean hasOtherTarget(PartitionImage before, PartitionImage after) {
    return before.partitionEpoch() != after.partitionEpoch()
        && !BalancingImage.targetOf(before).equals(BalancingImage.targetOf(after));
  }

  private void onReassigned(
      PartitionId partition, List<Integer> target, Map<PartitionId, Move> earlier, long nowMs) {
    Move own = ownMoves.get(partition);
    if (own != null && own.to().equals(target)) {
      return;
    }
    Move ended = own != null ? own : earlier.get(partition);
    if (ended != null && Set.copyOf(ended.from()).equals(Set.copyOf(target))) {
      disturb("a move was cancelled", nowMs);
    } else if (ended != null && dropsOnlyADownBroker(ended, target)) {
      disturb("a move was stopped", nowMs);
    } else {
      movedByOthers.add(partition);
      disturb("partitions were reassigned", nowMs);
    }
  }

  /** That is how {@link BatchReview} ends a move that waits for a dead broker. */
  private boolean dropsOnlyADownBroker(Move move, List<Integer> target) {
    Set<Integer> dropped = new HashSet<>(move.from());
    dropped.addAll(move.to());
    boolean addsNone = dropped.containsAll(target);
    target.forEach(dropped::remove);
    return addsNone && dropped.size() == 1 && dropped.stream().noneMatch(image::isActive);
  }

  private void disturb(String reason, long nowMs) {
    disturbedMs = nowMs;
    disturbance = reason;
  }

  /** Empty if moves may start. */
  Optional<Hold> hold(BalancerSettings settings, long nowMs) {
    Set<Integer> down = down();
    String areDown = Wording.brokers(down) + (down.size() == 1 ? " is down" : " are down");
    if (!settings.enabled()) {
      return hold("it is switched off", Urgency.ROUTINE);
    }
    if (settings.recovering()) {
      return hold("gofka.recovery.hold is set", Urgency.NOTABLE);
    }
    if (down.size() > settings.maxDeadBrokers()) {
      String limit = BalancingKeys.MAX_DEAD_BROKERS.name() + " is " + settings.maxDeadBrokers();
      return hold(areDown + ", and " + limit, Urgency.WARNING);
    }
    if (!dead(settings, nowMs).equals(down)) {
      long waitMs = Math.max(settings.deadBrokerMs(), settings.settleMs());
      return hold(
          areDown + "; replicas are replaced after " + Wording.duration(waitMs), Urgency.NOTABLE);
    }
    if (reassignedByOthers > 0) {
      return hold("other reassignments are under way", Urgency.NOTABLE);
    }
    return nowMs - disturbedMs < settings.settleMs()
        ? hold(disturbance, Urgency.ROUTINE)
        : Optional.empty();
  }

  private static Optional<Hold> hold(String reason, Urgency urgency) {
    return Optional.of(new Hold(reason, urgency));
  }

  /** The brokers that have replicas and don't run, whether they are still registered or not. */
  private Set<Integer> down() {
    return withReplicas.stream().filter(id -> !image.isActive(id)).collect(Collectors.toSet());
  }

  /** The brokers whose replicas may be replaced; none during an outage of too many brokers. */
  Set<Integer> dead(BalancerSettings settings, long nowMs) {
    Set<Integer> down = down();
    return down.stream()
        .filter(id -> down.size() <= settings.maxDeadBrokers())
        .filter(id -> nowMs - brokerChangedMs.getOrDefault(id, startMs) >= settings.deadBrokerMs())
        .collect(Collectors.toSet());
  }

  Set<Integer> cordoned() {
    return cordoned;
  }

  /** Whether a running broker has a replica that is out of sync. */
  boolean hasLaggingReplicas() {
    return lagging.stream().anyMatch(image::isActive);
  }

  /** The partitions that others have reassigned since the last call. */
  Set<PartitionId> takeMovedByOthers() {
    Set<PartitionId> taken = Set.copyOf(movedByOthers);
    movedByOthers.clear();
    return taken;
  }
}
