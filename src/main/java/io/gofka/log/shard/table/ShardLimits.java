package io.gofka.log.shard.table;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.segment.OpenFiles;
import io.gofka.protocol.record.RefusedSequences;

/**
 * What all partitions of a shard share: its equal part of the node's open files and memory.
 *
 * @param heapBytes the shard's part of the heap, for all purposes
 */
public record ShardLimits(
    long heapBytes,
    OpenFiles openFiles,
    ProducerMemory producers,
    RefusedSequences<TopicIdPartition> refusedSequences) {
  /** The longest default of a producer's delivery timeout, which is librdkafka's. */
  public static final long REFUSAL_KEPT_MS = 300_000;

  public static ShardLimits of(long nodeHeapBytes, Clock clock, int shards) {
    long heapBytes = nodeHeapBytes / shards;
    return new ShardLimits(
        heapBytes,
        OpenFiles.ofShard(shards),
        ProducerMemory.ofHeap(heapBytes),
        new RefusedSequences<>(heapBytes, REFUSAL_KEPT_MS, clock::nowMs));
  }
}
