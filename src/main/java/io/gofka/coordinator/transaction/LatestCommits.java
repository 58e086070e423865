package io.gofka.coordinator.transaction;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The partitions of the last transaction that each of the most recent producers has committed, so
 * that a lost marker can be written again. The record of a completed transaction doesn't have them.
 * Only transactions with an epoch of their own are kept: no other can be recognised in a partition.
 */
final class LatestCommits {
  /** Of all transactions together; the oldest ones are forgotten. */
  static final int MAX_PARTITIONS = 2_000;

  private record Commit(short epoch, Set<TopicPartition> partitions) {}

  private final Map<Long, Commit> byProducerId = new LinkedHashMap<>();
  private int numPartitions;

  /** Takes each state that is stored. */
  void onStored(TransactionMetadata metadata) {
    if (metadata.state() != TransactionState.PREPARE_COMMIT || metadata.previous().isEmpty()) {
      return;
    }
    ProducerIdAndEpoch writer = metadata.previous().get();
    Commit replaced = byProducerId.remove(writer.producerId());
    byProducerId.put(writer.producerId(), new Commit(writer.epoch(), metadata.partitions()));
    numPartitions +=
        metadata.partitions().size() - (replaced == null ? 0 : replaced.partitions.size());
    for (Iterator<Commit> oldest = byProducerId.values().iterator();
        numPartitions > MAX_PARTITIONS;
        oldest.remove()) {
      numPartitions -= oldest.next().partitions.size();
    }
  }

  boolean contains(ProducerIdAndEpoch writer, TopicPartition partition) {
    Commit commit = byProducerId.get(writer.producerId());
    return commit != null
        && commit.epoch == writer.epoch()
        && commit.partitions.contains(partition);
  }
}
