package io.gofka.cluster.rpc.replica;

import io.gofka.common.TopicIdPartition;
import java.util.function.ToIntFunction;

/**
 * How this broker's partitions are distributed over its log shards.
 *
 * @param count number of log shards
 * @param of the shard of a partition
 */
public record ReplicaShards(int count, ToIntFunction<TopicIdPartition> of) {}
