package io.gofka.backup.run;

import io.gofka.protocol.record.RecordBatch;
import java.util.List;

/**
 * Compares a round's passes over one partition, for a pass that takes longer than {@code
 * delete.retention.ms}. Such a pass may have an old value, and lack the value's tombstone.
 *
 * <p>Compaction never brings a record back. So if a pass begins with all batches of the pass
 * before, the log had exactly these batches between the two passes, and they lack no deletion.
 */
final class CopyPasses {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** Stands for the batches of a pass up to an offset. */
  private record Fingerprint(long endOffset, long hash) {
    static final Fingerprint NONE = new Fingerprint(0, 0);

    Fingerprint with(RecordBatch batch) {
      return new Fingerprint(
          batch.nextOffset(), (hash * MULTIPLIER + batch.baseOffset()) * MULTIPLIER + batch.crc());
    }
  }

  private Fingerprint previous = Fingerprint.NONE;
  private Fingerprint current = Fingerprint.NONE;
  private long doubtedEndOffset;
  private long confirmedEndOffset;

  void onNextPass() {
    previous = current;
    current = Fingerprint.NONE;
    doubtedEndOffset = 0;
    confirmedEndOffset = 0;
  }

  /** Each offset that these batches lack, from {@code fromOffset} on, may have been a deletion. */
  void onDoubted(long fromOffset, List<RecordBatch> batches) {
    long expectedOffset = fromOffset;
    for (RecordBatch batch : batches) {
      if (batch.recordsCount() < batch.nextOffset() - expectedOffset) {
        doubtedEndOffset = batch.nextOffset();
      }
      expectedOffset = batch.nextOffset();
    }
  }

  void onCopied(List<RecordBatch> batches) {
    for (RecordBatch batch : batches) {
      current = current.with(batch);
      if (current.equals(previous)) {
        confirmedEndOffset = current.endOffset;
      }
    }
  }

  boolean mayLackDeletions() {
    return doubtedEndOffset > confirmedEndOffset;
  }
}
