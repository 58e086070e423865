package io.gofka.metadata.node;

import io.gofka.common.TopicPartition;
import io.gofka.metadata.decision.InternalTopics;
import io.gofka.metadata.image.BrokerDirectories;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds replicas to internal topics when brokers join the cluster. These topics are created with at
 * most as many replicas as there are brokers, so that a single node works with default settings.
 * After the cluster has grown, a single disk failure must not lose the groups' offsets.
 *
 * <p>Each broker checks the partitions that it leads: when it becomes their leader, also after its
 * own start, and when a new broker registers. It checks a partition until no replica has to be
 * added and no broker is missing, and then ignores it. So if an administrator reduces the replicas
 * of a partition, this lasts until one of the two events; to reduce them permanently, the
 * configured replication factor must be lowered.
 *
 * <p>This state is not stored: if a leader fails before its reassignment is committed, the next
 * leader repeats the check.
 *
 * <p>Pure, confined to one thread.
 */
final class InternalTopicGrowth {
  /**
   * @param replicas the new replicas, the preferred leader first
   */
  record Move(TopicPartition partition, List<Integer> replicas) {}

  private final int brokerId;

  /** Configured replication factors by topic. */
  private final Map<String, Integer> replicationFactors;

  private Set<Integer> knownBrokers = Set.of();

  /** Partitions led by this broker that need no further check. */
  private final Set<TopicPartition> settled = new HashSet<>();

  InternalTopicGrowth(int brokerId, Map<String, Integer> replicationFactors) {
    this.brokerId = brokerId;
    this.replicationFactors = Map.copyOf(replicationFactors);
  }

  /** The reassignments to request for this image; mostly none. */
  List<Move> onImage(ClusterImage image) {
    Set<Integer> brokers = image.brokers().keySet();
    if (!knownBrokers.containsAll(brokers)) {
      settled.clear();
    }
    if (!knownBrokers.equals(brokers)) {
      knownBrokers = Set.copyOf(brokers);
    }
    List<Move> moves = new ArrayList<>();
    for (Map.Entry<String, Integer> wanted : replicationFactors.entrySet()) {
      Optional<TopicImage> topic =
          image
              .topic(wanted.getKey())
              .filter(
                  found ->
                      !found.name().equals(TopicImage.SCHEMAS)
                          || InternalTopics.hasOwnSchemasTopic(image));
      if (topic.isEmpty()) {
        settled.removeIf(partition -> partition.topic().equals(wanted.getKey()));
      } else if (anyIsToBeSeenTo(topic.get())) {
        add(topic.get(), wanted.getValue(), image, moves);
      }
    }
    return moves;
  }

  private boolean anyIsToBeSeenTo(TopicImage topic) {
    boolean any = false;
    for (int index = 0; index < topic.partitions().size(); index++) {
      TopicPartition partition = new TopicPartition(topic.name(), index);
      if (topic.partitions().get(index).leader() != brokerId) {
        settled.remove(partition);
      } else {
        any |= !settled.contains(partition);
      }
    }
    return any;
  }

  private void add(TopicImage topic, int wanted, ClusterImage image, List<Move> moves) {
    List<BrokerImage> active =
        BrokerDirectories.openBrokers(image).stream().filter(BrokerImage::isActive).toList();
    boolean allAreThere = active.size() == image.brokers().size();
    Map<Integer, Integer> load = new HashMap<>();
    for (PartitionImage partition : topic.partitions()) {
      partition.replicas().forEach(id -> load.merge(id, 1, Integer::sum));
    }
    for (int index = 0; index < topic.partitions().size(); index++) {
      PartitionImage partition = topic.partitions().get(index);
      TopicPartition name = new TopicPartition(topic.name(), index);
      if (partition.leader() != brokerId || partition.isReassigning() || settled.contains(name)) {
        continue;
      }
      List<Integer> grown = grown(partition, wanted, active, load);
      if (grown.size() > partition.replicas().size()) {
        moves.add(new Move(name, grown)); // Repeated until an image includes it.
      } else if (allAreThere || partition.replicas().size() >= wanted) {
        settled.add(name);
      }
    }
  }

  /**
   * The current replicas, then the brokers with the fewest partitions of the topic, preferably in
   * other racks.
   */
  private static List<Integer> grown(
      PartitionImage partition, int wanted, List<BrokerImage> active, Map<Integer, Integer> load) {
    List<Integer> replicas = new ArrayList<>(partition.replicas());
    Set<Optional<String>> racks = new HashSet<>();
    active.stream()
        .filter(broker -> replicas.contains(broker.id()))
        .forEach(broker -> racks.add(broker.rack()));
    List<BrokerImage> candidates = new ArrayList<>(active);
    candidates.removeIf(broker -> replicas.contains(broker.id()));
    while (replicas.size() < wanted && !candidates.isEmpty()) {
      BrokerImage chosen =
          candidates.stream()
              .min(
                  Comparator.<BrokerImage, Boolean>comparing(
                          broker -> racks.contains(broker.rack()))
                      .thenComparing(broker -> load.getOrDefault(broker.id(), 0))
                      .thenComparingInt(BrokerImage::id))
              .orElseThrow();
      candidates.remove(chosen);
      racks.add(chosen.rack());
      load.merge(chosen.id(), 1, Integer::sum);
      replicas.add(chosen.id());
    }
    return replicas;
  }
}
