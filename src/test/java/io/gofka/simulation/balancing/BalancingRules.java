package io.gofka.simulation.balancing;

import com.google.errorprone.annotations.FormatMethod;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.BrokerDirectories;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.simulation.balancing.ModelBroker.Decided;
import io.gofka.tools.balance.DiskUsage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What the manual promises of self-balancing, checked against what has really happened. */
final class BalancingRules {
  static final long SETTLE_MS = 20_000;
  static final long DEAD_MS = 60_000;
  static final String LEADER_LIST = "leader.replication.throttled.replicas";
  static final String FOLLOWER_LIST = "follower.replication.throttled.replicas";
  static final String RATE = "follower.replication.throttled.rate";

  /**
   * @param restart false if a process has only fallen silent or come back. The controller keeps no
   *     trace of a silence that is over, so only a balancer that has seen it must wait.
   */
  private record BrokerChange(int id, long atMs, long offset, boolean restart) {}

  private record Setting(ConfigResource resource, String key) {}

  private final ModelCluster cluster;
  private final int maxDead;
  private final List<BrokerChange> changes = new ArrayList<>();
  private final Set<TopicPartition> ofOperator = new HashSet<>();
  private final Map<Setting, String> operatorSettings = new HashMap<>();

  BalancingRules(ModelCluster cluster, int maxDead) {
    this.cluster = cluster;
    this.maxDead = maxDead;
  }

  void onBrokerChange(int id, boolean restart, long nowMs) {
    changes.add(new BrokerChange(id, nowMs, cluster.image().metadataOffset(), restart));
  }

  void onOperatorMove(TopicPartition partition) {
    ofOperator.add(partition);
  }

  void onOperatorSetting(ConfigResource resource, String key, String value) {
    operatorSettings.put(new Setting(resource, key), value);
  }

  /** The operator's reassignments that are under way. */
  Set<TopicPartition> operatorMoves() {
    ofOperator.removeIf(partition -> !cluster.state(partition).isReassigning());
    return Set.copyOf(ofOperator);
  }

  /** A replica has caught up, which may have completed a move. */
  void checkCatchUp(TopicPartition partition, PartitionImage before) {
    // An operator may choose a move that shrinks the ISR.
    if (!ofOperator.contains(partition)) {
      checkIsr(partition, before, cluster.state(partition));
    }
  }

  private static void checkIsr(TopicPartition name, PartitionImage before, PartitionImage after) {
    require(
        after.isr().size() >= before.isr().size(),
        "the ISR of %s has shrunk: %s to %s",
        name,
        before,
        after);
  }

  /**
   * @param operatorMoves before the step
   */
  void checkStep(
      Decided decided, ClusterImage before, Set<TopicPartition> operatorMoves, long nowMs) {
    Map<Integer, Long> incoming = new HashMap<>();
    ModelCluster.partitionsOf(before)
        .forEach(
            (partition, was) -> {
              PartitionImage is = cluster.state(partition);
              if (!is.equals(was)) {
                require(!operatorMoves.contains(partition), "changed an operator's %s", partition);
                require(was.hasLeader(), "changed %s, which has no leader: %s", partition, was);
                require(is.replicationFactor() == was.replicationFactor(), "resized %s", partition);
                checkIsr(partition, was, is);
                require(
                    completeLogs(is) >= Math.min(completeLogs(was), was.replicationFactor()),
                    "dropped an eligible leader replica of %s: %s",
                    partition,
                    was);
                require(
                    takesWrites(partition, is) || !takesWrites(partition, was),
                    "made %s refuse writes: %s",
                    partition,
                    is);
                for (int id : is.addingReplicas()) {
                  checkTarget(partition, id);
                  incoming.merge(id, sizeIn(decided.disks().orElseThrow(), partition), Long::sum);
                }
              }
            });
    incoming.forEach(
        (id, bytes) ->
            require(bytes <= room(decided.disks().orElseThrow(), id), "fills the disk of %s", id));
    if (!decided.step().starts().isEmpty()) {
      require(operatorMoves.isEmpty(), "started moves during an operator's %s", operatorMoves);
      require(isEnabled(before), "started moves while it is switched off");
      checkCalm(before, decided.view().metadataOffset(), nowMs);
    }
    operatorSettings.forEach(
        (setting, value) -> {
          String now = cluster.image().overrides(setting.resource()).get(setting.key());
          require((now + ",").startsWith(value + ","), "changed %s to %s", setting, now);
        });
  }

  private static int completeLogs(PartitionImage state) {
    return state.isr().size() + state.elr().size();
  }

  /** With acks=all, by the leader's rule. */
  private boolean takesWrites(TopicPartition partition, PartitionImage state) {
    var settings = cluster.image().overrides(ConfigResource.topic(partition.topic()));
    int minIsr = Integer.parseInt(settings.get("min.insync.replicas"));
    return state.isr().size() >= Math.min(minIsr, state.replicas().size());
  }

  private void checkTarget(TopicPartition partition, int id) {
    ClusterImage image = cluster.image();
    require(isOpen(id), "moves %s to %s, which is down or cordoned", partition, id);
    String list =
        image.overrides(ConfigResource.topic(partition.topic())).getOrDefault(FOLLOWER_LIST, "");
    require(
        List.of(list.split(",", -1)).contains(partition.partition() + ":" + id)
            && image.overrides(ConfigResource.ALL_BROKERS).containsKey(RATE),
        "moves %s without a throttle",
        partition);
  }

  private void checkCalm(ClusterImage image, long seenOffset, long nowMs) {
    Set<Integer> down = down(image);
    require(down.size() <= maxDead, "started moves during an outage of %s", down);
    for (BrokerChange change : changes) {
      if (change.restart() || change.offset() <= seenOffset) {
        long waitMs = down.contains(change.id()) ? DEAD_MS : SETTLE_MS;
        require(nowMs - change.atMs() >= waitMs, "started moves at %s after %s", nowMs, change);
      }
    }
  }

  /** Whether a move between running brokers is copying although a broker has just gone down. */
  boolean copiesDuringARestart(long nowMs) {
    Set<Integer> down = down(cluster.image());
    return changes.stream().anyMatch(it -> down.contains(it.id()) && nowMs - it.atMs() < DEAD_MS)
        && cluster.partitions().entrySet().stream()
            .filter(it -> !ofOperator.contains(it.getKey()))
            .map(Map.Entry::getValue)
            // A cancellation must not drop an eligible leader replica.
            .filter(it -> it.isReassigning() && it.hasLeader() && it.elr().isEmpty())
            .anyMatch(
                it ->
                    !it.isr().containsAll(it.addingReplicas())
                        && it.removingReplicas().stream().noneMatch(down::contains));
  }

  void checkAtRest() {
    ClusterImage image = cluster.image();
    Set<TopicPartition> operatorMoves = operatorMoves();
    Set<Integer> down = down(image);
    boolean replaces = isEnabled(image) && down.size() <= maxDead && operatorMoves.isEmpty();
    DiskUsage disks = cluster.disks();
    boolean isMoving = false;
    for (var entry : cluster.partitions().entrySet()) {
      PartitionImage state = entry.getValue();
      if (state.isReassigning() && !operatorMoves.contains(entry.getKey())) {
        isMoving = true;
        // The balancer touches no partition without a leader, and may wait during an outage.
        require(!state.hasLeader() || down.size() > maxDead, "left the move %s", entry);
      } else if (replaces && state.hasLeader() && state.isUnderReplicated()) {
        for (int id : cluster.activeBrokers()) {
          require(
              state.replicas().contains(id)
                  || !isOpen(id)
                  || room(disks, id) < cluster.size(entry.getKey()),
              "has not moved a dead replica to %s: %s",
              id,
              entry);
        }
      }
    }
    if (!isMoving) {
      checkThrottlesAreTheOperators(image);
    }
  }

  private void checkThrottlesAreTheOperators(ClusterImage image) {
    Map<Setting, String> throttles = new HashMap<>();
    image
        .configs()
        .forEach(
            (resource, settings) ->
                settings.keySet().stream()
                    .filter(key -> key.contains(".throttled."))
                    .forEach(key -> throttles.put(new Setting(resource, key), settings.get(key))));
    require(throttles.equals(operatorSettings), "left the throttles %s", throttles);
  }

  private boolean isOpen(int id) {
    ClusterImage image = cluster.image();
    return image.isActive(id) && !BrokerDirectories.areCordoned(image, image.brokers().get(id));
  }

  private static boolean isEnabled(ClusterImage image) {
    return "true".equals(image.overrides(ConfigResource.ALL_BROKERS).get("gofka.balance.enable"));
  }

  private static Set<Integer> down(ClusterImage image) {
    return image.topicsByName().values().stream()
        .flatMap(topic -> topic.partitions().stream())
        .flatMap(state -> state.replicas().stream())
        .filter(id -> !image.isActive(id))
        .collect(Collectors.toSet());
  }

  /** Until the disk is 80% full. */
  private static long room(DiskUsage disks, int id) {
    return disks.brokers().get(id).get(0).usableBytes() - ModelCluster.DISK_BYTES / 5;
  }

  private static long sizeIn(DiskUsage disks, TopicPartition partition) {
    return disks.brokers().values().stream()
        .mapToLong(directories -> directories.get(0).sizes().getOrDefault(partition, 0L))
        .max()
        .orElseThrow();
  }

  @FormatMethod
  static void require(boolean condition, String violation, Object... values) {
    if (!condition) {
      throw new AssertionError("Self-balancing: " + violation.formatted(values));
    }
  }
}
