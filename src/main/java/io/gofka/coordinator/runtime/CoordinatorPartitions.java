package io.gofka.coordinator.runtime;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import java.util.OptionalInt;

/**
 * Computes which partition of the internal topic has the records of a group, a transactional id or
 * a share-group partition, in the same way as Kafka.
 */
public final class CoordinatorPartitions {
  private CoordinatorPartitions() {}

  /**
   * @param key the group id, for example
   * @param numPartitions of the internal topic, at least 1
   */
  public static int of(String key, int numPartitions) {
    int hash = key.hashCode();
    // The one hash without an absolute value counts as 0.
    return (hash == Integer.MIN_VALUE ? 0 : Math.abs(hash)) % numPartitions;
  }

  /**
   * The broker that coordinates a key; empty while the topic or that partition's leader is missing.
   */
  public static OptionalInt leader(ClusterImage image, String topic, String key) {
    int leader =
        image
            .topic(topic)
            .map(known -> known.partitions().get(of(key, known.partitions().size())).leader())
            .orElse(PartitionImage.NO_LEADER);
    return leader == PartitionImage.NO_LEADER ? OptionalInt.empty() : OptionalInt.of(leader);
  }
}
