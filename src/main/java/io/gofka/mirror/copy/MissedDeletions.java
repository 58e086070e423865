package io.gofka.mirror.copy;

import io.gofka.protocol.record.RecordBatch;
import java.util.List;

/**
 * Decides whether the source's cleaner may have removed a tombstone or a transaction marker before
 * it was copied. That takes two things: the fetched batches lack an offset, and the copy has been
 * behind for {@code delete.retention.ms}. Times are monotonic.
 */
final class MissedDeletions {
  private long deleteRetentionMs = Long.MAX_VALUE;
  private long storedAtMs;
  private long completeAtMs = Long.MIN_VALUE;

  void onTopic(long retentionMs, long accountedUntilMs) {
    deleteRetentionMs = retentionMs;
    storedAtMs = accountedUntilMs;
  }

  /** At this time, the source had no deletion that the local log still needs. */
  void onComplete(long atMs) {
    completeAtMs = Math.max(completeAtMs, atMs);
  }

  boolean arePossible(long logEndOffset, List<RecordBatch> batches, long nowMs) {
    return nowMs - Math.max(storedAtMs, completeAtMs) >= deleteRetentionMs
        && batches.stream().mapToLong(RecordBatch::recordsCount).sum()
            < batches.get(batches.size() - 1).nextOffset() - logEndOffset;
  }
}
