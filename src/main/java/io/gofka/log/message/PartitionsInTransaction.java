package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import java.util.List;

/**
 * Asks the coordinator of a transaction whether these partitions are part of it, or adds them. No
 * partition accepts the first records of a transaction without that: the coordinator would never
 * write a marker there, and the transaction would stay open for ever. Answered with one {@link
 * ErrorCode} for each partition, in the same order, when the coordinator's state is committed.
 *
 * <p>Errors: TRANSACTION_ABORTABLE when a verified partition is not part of the transaction;
 * PRODUCER_FENCED for another epoch than the current one; INVALID_PRODUCER_ID_MAPPING for another
 * producer id; POLICY_VIOLATION for too many partitions. All others are retriable. Source: KIP-890.
 */
public record PartitionsInTransaction(
    String transactionalId,
    ProducerIdAndEpoch producer,
    List<TopicIdPartition> partitions,
    Mode mode) {

  public enum Mode {
    /** Changes nothing: in transaction versions 0 and 1, the producer adds partitions itself. */
    VERIFY,
    /** Adds the partitions, and begins a transaction if none is open. */
    ADD
  }

  public PartitionsInTransaction {
    partitions = List.copyOf(partitions);
  }

  /** The answer that has the same error for all partitions. */
  public List<ErrorCode> forAll(ErrorCode error) {
    return partitions.stream().map(partition -> error).toList();
  }
}
