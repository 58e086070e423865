package io.gofka.mirror.copy;

import io.gofka.common.ApiException;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.TimestampType;
import java.util.Arrays;
import java.util.Iterator;

/**
 * Walks through the records and markers in a range of offsets, whatever batches they are in. A
 * batch may begin with records of the batch before. Keeps one record. Confined to one thread.
 */
public final class RecordCursor implements AutoCloseable {
  /** The offset after the last record. */
  public static final long END = Long.MAX_VALUE;

  private final Iterator<RecordBatch> batches;
  private final long startOffset;
  private final long endOffset;
  private RecordBatch batch;
  private RawRecords records; // Null between two batches.
  private long offset = -1;

  /** The cursor begins before the first record. */
  public RecordCursor(Iterator<RecordBatch> batches, long startOffset, long endOffset) {
    this.batches = batches;
    this.startOffset = startOffset;
    this.endOffset = endOffset;
  }

  /**
   * Moves to the next record, and returns its offset, or {@link #END}.
   *
   * @throws ApiException INVALID_RECORD if a batch's records can't be read
   */
  public long next() {
    while (offset != END && (records != null || batches.hasNext())) {
      if (records == null) {
        batch = batches.next();
        records = batch.recordsCount() == 0 ? null : new RawRecords(batch);
      } else if (!records.next()) {
        close();
      } else if (records.offset() >= Math.max(startOffset, offset + 1)) {
        offset = records.offset() < endOffset ? records.offset() : END;
        return offset;
      }
    }
    offset = END;
    return offset;
  }

  public boolean isAtMarker() {
    return batch.isControl();
  }

  /**
   * Whether consumers can't tell the two current records apart. A producer id counts only if both
   * batches have one, because a source that forms its batches anew may leave it out.
   */
  public boolean isSameAs(RecordCursor other) {
    return timestampMs() == other.timestampMs()
        && batch.timestampType() == other.batch.timestampType()
        && batch.isControl() == other.batch.isControl()
        && batch.isTransactional() == other.batch.isTransactional()
        && (batch.producerId() == other.batch.producerId()
            || !batch.hasProducerId()
            || !other.batch.hasProducerId())
        && Arrays.deepEquals(records.fields().toArray(), other.records.fields().toArray());
  }

  /** A hash of the current record, equal for records that are {@link #isSameAs the same}. */
  public int contentHash() {
    return Arrays.deepHashCode(
        new Object[] {
          timestampMs(), batch.isControl(), batch.isTransactional(), records.fields().toArray()
        });
  }

  private long timestampMs() {
    return batch.timestampType() == TimestampType.LOG_APPEND_TIME
        ? batch.maxTimestamp()
        : batch.baseTimestamp() + records.timestampDelta();
  }

  @Override
  public void close() {
    if (records != null) {
      records.close();
      records = null;
    }
  }
}
