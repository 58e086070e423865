package io.gofka.log.segment;

import io.gofka.protocol.record.RecordBatch;
import java.nio.ByteBuffer;

/**
 * An aborted transaction in one partition, as stored in the index of the segment that has its
 * marker.
 *
 * @param firstOffset of its first record
 * @param lastOffset of its marker
 * @param lastStableOffset when this transaction ended, the first offset of the oldest transaction
 *     that was still open, or the offset after the marker if there was none. All transactions with
 *     records before it have ended by then, so a search for a range that ends there needs no later
 *     markers
 */
public record AbortedTransaction(
    long producerId, long firstOffset, long lastOffset, long lastStableOffset) {
  /** The size of its stored form. */
  public static final int BYTES = 4 * Long.BYTES;

  /** False for the marker. */
  public boolean contains(RecordBatch batch) {
    return batch.isTransactional()
        && !batch.isControl()
        && producerId == batch.producerId()
        && firstOffset <= batch.lastOffset()
        && batch.lastOffset() < lastOffset;
  }

  public static AbortedTransaction read(ByteBuffer in) {
    return new AbortedTransaction(in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }

  public void write(ByteBuffer out) {
    out.putLong(producerId).putLong(firstOffset).putLong(lastOffset).putLong(lastStableOffset);
  }
}
