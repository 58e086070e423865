package io.gofka.metadata.decision;

import io.gofka.common.Counts;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What must hold for a broker to stop without harm. */
public final class StopRules {
  private static final int MAX_NAMED_PARTITIONS = 20;

  private StopRules() {}

  /** Names the partitions that are offline while a node is down; empty if there are none. */
  public static String harm(ClusterImage image, String nodeId) {
    List<Integer> alone = List.of(image.numericId(nodeId).orElse(PartitionImage.NO_LEADER));
    List<String> named = new ArrayList<>();
    int count = 0;
    for (TopicImage topic : image.topicsByName().values()) {
      for (int i = 0; i < topic.partitions().size(); i++) {
        PartitionImage partition = topic.partitions().get(i);
        if (partition.replicationFactor() == 1
            && partition.isr().equals(alone)
            && ++count <= MAX_NAMED_PARTITIONS) {
          named.add(topic.name() + "-" + i);
        }
      }
    }
    return count == 0
        ? ""
        : "it has the only replica of %s, offline until it is back: %s%s"
            .formatted(
                Counts.of(count, "partition"),
                String.join(", ", named),
                count > named.size() ? " and " + (count - named.size()) + " more" : "");
  }

  /**
   * Why a broker should not stop now, as a sentence without the full stop: one of its in-sync
   * replicas belongs to a partition whose other replicas aren't all in sync. Copies that a
   * reassignment still has to make don't count.
   *
   * @param leaving other brokers that are about to stop
   */
  public static Optional<String> obstacle(ClusterImage image, int brokerId, Set<Integer> leaving) {
    for (TopicImage topic : image.topicsByName().values()) {
      int index = 0;
      for (PartitionImage partition : topic.partitions()) {
        if (partition.isr().contains(brokerId)) {
          for (int other : partition.replicas()) {
            boolean stops = leaving.contains(other) || !isActive(image, other);
            boolean inSync = partition.isr().contains(other) && !stops;
            if (other != brokerId && !inSync && !partition.addingReplicas().contains(other)) {
              return Optional.of(
                  "partition "
                      + topic.name()
                      + "-"
                      + index
                      + (partition.isr().contains(other)
                          ? " also has a replica on broker " + other + ", which is about to stop"
                          : " has a replica that is not in sync, on broker " + other));
            }
          }
        }
        index++;
      }
    }
    return Optional.empty();
  }

  /**
   * A broker that is being stopped leaves the in-sync replicas of one partition after the other.
   */
  private static boolean isActive(ClusterImage image, int brokerId) {
    return image.broker(brokerId).filter(BrokerImage::isActive).isPresent();
  }
}
