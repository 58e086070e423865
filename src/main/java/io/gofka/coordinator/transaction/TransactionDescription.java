package io.gofka.coordinator.transaction;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import java.util.List;

/**
 * A transactional id and its latest transaction.
 *
 * @param startTimestampMs wall clock; -1 when the producer has not begun a transaction yet
 * @param lastUpdateTimestampMs wall clock
 * @param partitions of the open transaction, sorted; while it ends, those without their marker
 * @param client client id and address of the producer; empty when it started at another coordinator
 */
public record TransactionDescription(
    String transactionalId,
    TransactionState state,
    ProducerIdAndEpoch producer,
    int timeoutMs,
    long startTimestampMs,
    long lastUpdateTimestampMs,
    List<TopicPartition> partitions,
    String client) {
  public TransactionDescription {
    partitions = List.copyOf(partitions);
  }
}
