package io.gofka.log.replica;

import io.gofka.common.TopicIdPartition;
import java.util.List;

/**
 * All replicas that a shard can't use because their disk has failed. Each message replaces the one
 * before; an empty one reports that all replicas are usable again.
 */
public record ReplicasUnusable(int shard, List<TopicIdPartition> partitions) {
  public ReplicasUnusable {
    partitions = List.copyOf(partitions);
  }
}
