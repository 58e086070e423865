package io.gofka.log.shard;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.segment.OpenFiles;
import io.gofka.protocol.record.RefusedSequences;

/**
 * What all partitions of a shard share: its equal part of the node's open files and memory.
 *
 * @param heapBytes the shard's part of the heap, for all purposes
 */
record ShardLimits(
    long heapBytes,
    OpenFiles openFiles,
    ProducerMemory producers,
    RefusedSequences<TopicIdPartition> refusedSequences) {
  static ShardLimits of(long nodeHeapBytes, int shards) {
    long heapBytes = nodeHeapBytes / shards;
    return new ShardLimits(
        heapBytes,
        OpenFiles.ofShard(shards),
        ProducerMemory.ofHeap(heapBytes),
        new RefusedSequences<>(heapBytes));
  }
}
