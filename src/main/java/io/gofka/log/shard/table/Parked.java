package io.gofka.log.shard.table;

import io.gofka.common.ErrorCode;
import io.gofka.log.producer.ProducerState.Duplicate;
import io.gofka.protocol.record.RecordBatch;
import java.util.Optional;

/**
 * An append that is in the leader's log and will be answered when it is committed.
 *
 * @param lastOffset has to be committed before the answer
 * @param logAppendTimeMs wall clock time written into the records, -1 for none
 * @param first the earlier append that this one repeats, if any
 * @param stamped whether that one has log append time
 */
public record Parked(
    QueuedAppend append,
    long lastOffset,
    long logAppendTimeMs,
    Optional<Duplicate> first,
    boolean stamped) {
  public static Parked written(QueuedAppend append, long logAppendTimeMs) {
    return new Parked(
        append, append.lastBatch().lastOffset(), logAppendTimeMs, Optional.empty(), false);
  }

  public static Parked repeated(QueuedAppend append, Duplicate first, boolean stamped) {
    return new Parked(
        append, first.lastOffset(), RecordBatch.NO_TIMESTAMP, Optional.of(first), stamped);
  }

  public void succeed(long logStartOffset) {
    if (first.isPresent()) {
      append.succeedAs(first.get(), stamped, logStartOffset);
    } else {
      append.succeed(logAppendTimeMs, logStartOffset);
    }
  }

  public void refuse(ErrorCode error, String message) {
    append.refuse(error, message);
  }
}
