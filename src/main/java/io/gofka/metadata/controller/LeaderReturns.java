package io.gofka.metadata.controller;

import io.gofka.metadata.controller.BrokerLiveness.Follower;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerClusterKeys;
import io.gofka.platform.config.BrokerConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides when a broker that is back leads its partitions again: once it has been active for {@link
 * #FIRST_WAIT_MS}, has the latest metadata, and all its replicas are in sync. Each time that it
 * fails again soon, the wait doubles, so that a broker that flaps takes no leaders down with it.
 * What this leaves out, such as a broker with a failed disk, is left to the periodic check.
 *
 * <p>Pure, confined to one thread; times are monotonic. A new active controller can't know which
 * brokers were away, so it treats all as back.
 */
final class LeaderReturns {
  static final long FIRST_WAIT_MS = 3_000;
  static final long MAX_WAIT_MS = 300_000;

  /** A broker flaps if it fails within this time after its wait. */
  static final long FLAP_MS = 60_000;

  /** How often the ISRs are read while a broker waits for its leaders. */
  static final long CHECK_INTERVAL_MS = 1_000;

  /** What is known of a broker since it last became active. */
  private static final class Uptime {
    private long epoch;
    private boolean active;
    private long lastActiveMs;
    private long dueMs;
    private boolean waits;

    /** Its wait if it fails soon again. */
    private long flapWaitMs = FIRST_WAIT_MS;
  }

  private final long sessionTimeoutMs;
  private final Map<Integer, Uptime> uptimes = new HashMap<>();
  private long nextCheckMs;

  LeaderReturns(long sessionTimeoutMs) {
    this.sessionTimeoutMs = sessionTimeoutMs;
  }

  /** A user who sets the interval of the periodic check decides with it when leaders move. */
  static boolean isEnabled(BrokerConfig config) {
    return config.get(BrokerClusterKeys.AUTO_LEADER_REBALANCE_ENABLE)
        && !config.isSet(BrokerClusterKeys.LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS);
  }

  /** This controller has become the active one. */
  void onActive(long nowMs) {
    uptimes.clear();
    nextCheckMs = nowMs;
  }

  /** The leaders could not be moved to these brokers; they are due again at the next check. */
  void onFailed(Set<Integer> brokerIds) {
    uptimes.forEach((id, uptime) -> uptime.waits |= brokerIds.contains(id));
  }

  /**
   * To be called several times a second.
   *
   * @param image that includes all proposed records
   * @return the brokers that get their leaders now
   */
  Set<Integer> onTick(ClusterImage image, List<Follower> followers, long nowMs) {
    noteStates(image, nowMs);
    Set<Integer> due = new TreeSet<>();
    if (nowMs < nextCheckMs) {
      return due;
    }
    nextCheckMs = nowMs + CHECK_INTERVAL_MS;
    for (Follower follower : followers) {
      Uptime uptime = uptimes.get(follower.brokerId());
      boolean waits = uptime != null && uptime.active && uptime.waits;
      if (waits && nowMs >= uptime.dueMs && hasLatestMetadata(follower, nowMs)) {
        due.add(follower.brokerId());
      }
    }
    removeThoseOutOfSync(due, image);
    due.forEach(id -> uptimes.get(id).waits = false);
    return due;
  }

  private void noteStates(ClusterImage image, long nowMs) {
    uptimes.keySet().retainAll(image.brokers().keySet());
    Set<Integer> back = new TreeSet<>();
    for (BrokerImage broker : image.brokers().values()) {
      Uptime uptime = uptimes.computeIfAbsent(broker.id(), id -> new Uptime());
      if (broker.isActive() && (!uptime.active || uptime.epoch != broker.epoch())) {
        back.add(broker.id());
      }
      uptime.epoch = broker.epoch();
      uptime.active = broker.isActive();
    }
    Set<Integer> displaced = back.isEmpty() ? Set.of() : displacedLeaders(image);
    back.forEach(id -> onBack(uptimes.get(id), displaced.contains(id), nowMs));
    uptimes.values().stream().filter(one -> one.active).forEach(one -> one.lastActiveMs = nowMs);
  }

  private static void onBack(Uptime uptime, boolean displaced, long nowMs) {
    boolean flaps = uptime.lastActiveMs < uptime.dueMs + FLAP_MS;
    long waitMs = flaps ? uptime.flapWaitMs : FIRST_WAIT_MS;
    uptime.waits = displaced;
    if (displaced) {
      uptime.dueMs = nowMs + waitMs;
      uptime.flapWaitMs = Math.min(2 * waitMs, MAX_WAIT_MS);
    }
  }

  /** The preferred leaders of the partitions that another broker leads. */
  private static Set<Integer> displacedLeaders(ClusterImage image) {
    Set<Integer> brokerIds = new TreeSet<>();
    for (TopicImage topic : image.topicsByName().values()) {
      for (PartitionImage partition : topic.partitions()) {
        if (partition.leader() != partition.preferredLeader()) {
          brokerIds.add(partition.preferredLeader());
        }
      }
    }
    return brokerIds;
  }

  /** Also false for a broker that is silent and not fenced yet. */
  private boolean hasLatestMetadata(Follower follower, long nowMs) {
    return follower.lastCaughtUpMs() != BrokerLiveness.NEVER
        && nowMs - follower.lastCaughtUpMs() < sessionTimeoutMs / 2;
  }

  /** A replica can't catch up without a leader, and one that is being added has not been away. */
  private static void removeThoseOutOfSync(Set<Integer> brokerIds, ClusterImage image) {
    for (TopicImage topic : image.topicsByName().values()) {
      if (brokerIds.isEmpty()) {
        return;
      }
      for (PartitionImage partition : topic.partitions()) {
        if (partition.hasLeader() && partition.isUnderReplicated()) {
          brokerIds.removeIf(partition::isOutOfSync);
        }
      }
    }
  }
}
