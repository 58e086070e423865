package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import java.util.List;
import java.util.Optional;

/**
 * The result of appending to one partition.
 *
 * @param baseOffset offset of the first record; -1 on error. For a duplicate, the offset of the
 *     original.
 * @param logAppendTimeMs wall clock time written into the records, -1 under create time
 * @param recordErrors the invalid records of the batch, when known
 */
public record AppendResult(
    TopicIdPartition partition,
    ErrorCode error,
    Optional<String> errorMessage,
    long baseOffset,
    long lastOffset,
    long logAppendTimeMs,
    long logStartOffset,
    List<RecordError> recordErrors) {

  /** One invalid record, by its index within the batch. */
  public record RecordError(int batchIndex, String message) {}

  public AppendResult {
    recordErrors = List.copyOf(recordErrors);
  }

  /** The result of this append and the one that has followed it. */
  public AppendResult through(AppendResult next) {
    return new AppendResult(
        partition,
        error,
        errorMessage,
        baseOffset,
        next.lastOffset,
        logAppendTimeMs,
        next.logStartOffset,
        recordErrors);
  }

  /** The records were refused; nothing was written. */
  public static AppendResult refused(
      TopicIdPartition partition, ErrorCode error, String message, long logStartOffset) {
    return new AppendResult(
        partition, error, Optional.of(message), -1, -1, -1, logStartOffset, List.of());
  }
}
