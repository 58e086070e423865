package io.gofka.coordinator.runtime;

import io.gofka.common.ErrorCode;

/**
 * What the result of an append means for the coordinator that sent the records.
 *
 * @param error the error for the requests that wait for the append: a retriable one where another
 *     attempt may succeed
 */
record AppendOutcome(Fate fate, ErrorCode error) {
  enum Fate {
    /** The records are in the log for good. */
    COMMITTED,
    /** The records are not in the log and never will be. */
    REFUSED,
    /** The records may be in the log, now or after the next change of leader. */
    UNKNOWN
  }

  /** Whether the log's state of a producer forbids a transactional batch or a marker. */
  static boolean isAboutProducer(ErrorCode error) {
    return switch (error) {
      case INVALID_PRODUCER_EPOCH,
          TRANSACTION_COORDINATOR_FENCED,
          CONCURRENT_TRANSACTIONS,
          INVALID_TXN_STATE,
          POLICY_VIOLATION ->
          true;
      default -> false;
    };
  }

  static AppendOutcome of(ErrorCode error) {
    if (isAboutProducer(error)) {
      return new AppendOutcome(Fate.REFUSED, error);
    }
    return switch (error) {
      case NONE -> new AppendOutcome(Fate.COMMITTED, ErrorCode.NONE);
      case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE ->
          new AppendOutcome(Fate.REFUSED, ErrorCode.MESSAGE_TOO_LARGE);
      case OFFSET_OUT_OF_RANGE -> new AppendOutcome(Fate.REFUSED, error);
      // Too few replicas are in sync, or no shard serves the log: nothing was written.
      case NOT_ENOUGH_REPLICAS, COORDINATOR_NOT_AVAILABLE ->
          new AppendOutcome(Fate.REFUSED, ErrorCode.COORDINATOR_NOT_AVAILABLE);
      case CORRUPT_MESSAGE,
          INVALID_RECORD,
          INVALID_TIMESTAMP,
          INVALID_REQUIRED_ACKS,
          INVALID_TOPIC_EXCEPTION,
          UNSUPPORTED_COMPRESSION_TYPE,
          UNSUPPORTED_FOR_MESSAGE_FORMAT ->
          new AppendOutcome(Fate.REFUSED, ErrorCode.UNKNOWN_SERVER_ERROR);
      // Leadership may have been lost before the append or while it waited for the replicas.
      case NOT_LEADER_OR_FOLLOWER,
          FENCED_LEADER_EPOCH,
          UNKNOWN_LEADER_EPOCH,
          UNKNOWN_TOPIC_OR_PARTITION,
          UNKNOWN_TOPIC_ID,
          KAFKA_STORAGE_ERROR ->
          new AppendOutcome(Fate.UNKNOWN, ErrorCode.NOT_COORDINATOR);
      default -> new AppendOutcome(Fate.UNKNOWN, ErrorCode.COORDINATOR_NOT_AVAILABLE);
    };
  }
}
