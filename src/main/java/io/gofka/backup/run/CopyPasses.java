package io.gofka.backup.run;

import io.gofka.common.ApiException;
import io.gofka.mirror.copy.RecordCursor;
import io.gofka.protocol.record.RecordBatch;
import java.util.List;

/**
 * Compares a round's passes over one partition, for a pass that takes longer than {@code
 * delete.retention.ms}. Such a pass may have an old value, and lack the value's tombstone.
 *
 * <p>Compaction never brings a record back. So if a pass begins with all records of the pass
 * before, the log had exactly these records between the two passes, and they lack no deletion.
 *
 * <p>Equal batches show that without decompression. A source may form its batches anew for each
 * fetch, so the passes after a doubted pass also compare their records.
 */
final class CopyPasses {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** Stands for the batches or the records of a pass up to an offset. */
  private record Fingerprint(long endOffset, long hash) {
    static final Fingerprint NONE = new Fingerprint(0, 0);

    Fingerprint with(long offset, long content, long nextOffset) {
      return new Fingerprint(nextOffset, (hash * MULTIPLIER + offset) * MULTIPLIER + content);
    }

    Fingerprint with(RecordBatch batch) {
      return with(batch.baseOffset(), batch.crc(), batch.nextOffset());
    }
  }

  private Fingerprint previousBatches = Fingerprint.NONE;
  private Fingerprint batches = Fingerprint.NONE;
  private Fingerprint previousRecords = Fingerprint.NONE;
  private Fingerprint records = Fingerprint.NONE;

  /** This pass's records before the end of the previous pass. */
  private Fingerprint repeatedRecords = Fingerprint.NONE;

  private boolean readsRecords;
  private long doubtedEndOffset;
  private long confirmedEndOffset;

  void onNextPass() {
    readsRecords |= mayLackDeletions();
    previousBatches = batches;
    previousRecords = records;
    batches = Fingerprint.NONE;
    records = Fingerprint.NONE;
    repeatedRecords = Fingerprint.NONE;
    doubtedEndOffset = 0;
    confirmedEndOffset = 0;
  }

  /** Each offset that these batches lack, from {@code fromOffset} on, may have been a deletion. */
  void onDoubted(long fromOffset, List<RecordBatch> doubted) {
    long expectedOffset = fromOffset;
    for (RecordBatch batch : doubted) {
      if (batch.recordsCount() < batch.nextOffset() - expectedOffset) {
        doubtedEndOffset = batch.nextOffset();
      }
      expectedOffset = batch.nextOffset();
    }
  }

  void onCopied(List<RecordBatch> copied) {
    for (RecordBatch batch : copied) {
      batches = batches.with(batch);
      if (readsRecords) {
        readRecords(batch);
      }
      if (batches.equals(previousBatches) || hasRepeatedAllRecords()) {
        confirmedEndOffset = previousBatches.endOffset;
      }
    }
  }

  private void readRecords(RecordBatch batch) {
    try (var cursor = new RecordCursor(List.of(batch).iterator(), 0, RecordCursor.END)) {
      for (long offset = cursor.next(); offset != RecordCursor.END; offset = cursor.next()) {
        addRecord(offset, cursor.contentHash());
      }
    } catch (ApiException unreadable) {
      addRecord(batch.baseOffset(), batch.crc()); // No source can form this batch anew.
    }
  }

  private void addRecord(long offset, long content) {
    records = records.with(offset, content, offset + 1);
    if (offset < previousBatches.endOffset) {
      repeatedRecords = records;
    }
  }

  private boolean hasRepeatedAllRecords() {
    return !previousRecords.equals(Fingerprint.NONE)
        && batches.endOffset >= previousBatches.endOffset
        && repeatedRecords.equals(previousRecords);
  }

  boolean mayLackDeletions() {
    return doubtedEndOffset > confirmedEndOffset;
  }
}
