package io.gofka.coordinator.share.partition;

import io.gofka.coordinator.runtime.LogBatch;
import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.BatchThinning.Horizon;
import io.gofka.protocol.record.BatchThinning.Outcome;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Collects the record batches for chosen offsets from several reads of the log. A batch loses the
 * records that aren't chosen, as in compaction. If most of its records are chosen, it is copied
 * whole, because members skip the records that they haven't acquired.
 *
 * <p>Used by one thread at a time.
 */
final class ChosenBatches {
  /** The garbage collector frees these buffers, so an answer that fails needn't release them. */
  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  private final long[] offsets;
  private final long maxBytes;
  private final boolean needsOneBatch;
  private final ByteBuf bytes = HEAP.heapBuffer();
  private final BatchThinning thinning = new BatchThinning(HEAP.heapBuffer(), HEAP.heapBuffer());

  /** By the index in the offsets. */
  private final BitSet found = new BitSet();

  /** The offsets before this index are either found, or known to have no record. */
  private int next;

  /** Of the batches for those offsets. */
  private int sizeBytes;

  private boolean full;

  /**
   * @param offsets ascending
   * @param needsOneBatch whether the first batch is taken even if it exceeds {@code maxBytes}
   */
  ChosenBatches(long[] offsets, long maxBytes, boolean needsOneBatch) {
    this.offsets = offsets;
    this.maxBytes = maxBytes;
    this.needsOneBatch = needsOneBatch;
  }

  boolean wantsMore() {
    return !full && next < offsets.length;
  }

  /** Where the next read begins. */
  long nextOffset() {
    return offsets[next];
  }

  /** How many offsets a read has to cover for the chosen offsets up to the next longer gap. */
  long nextSpan(long maxGap) {
    int last = next;
    while (last + 1 < offsets.length && offsets[last + 1] - offsets[last] <= maxGap) {
      last++;
    }
    return offsets[last] - offsets[next] + 1;
  }

  /**
   * May inflate records, so it belongs on a worker thread.
   *
   * @param batches what the log has returned for a read at {@link #nextOffset}
   * @param roomBytes by how much the batches may grow, apart from the one that is needed
   */
  void add(ByteBuf read, List<LogBatch> batches, long roomBytes) {
    long limitBytes = Math.min(maxBytes, sizeBytes + roomBytes);
    for (LogBatch batch : batches) {
      next = indexOf(batch.firstOffset());
      int end = indexOf(batch.endOffset());
      if (batch.deliverable() && end > next) {
        addBatch(new RecordBatch(read, batch.position()), end);
        if (bytes.writerIndex() > limitBytes && (sizeBytes > 0 || !needsOneBatch)) {
          full = true;
          return;
        }
        sizeBytes = bytes.writerIndex();
      }
      next = end;
    }
  }

  /** The index of the first remaining offset from this offset on. */
  private int indexOf(long offset) {
    int index = Arrays.binarySearch(offsets, next, offsets.length, offset);
    return index < 0 ? -index - 1 : index;
  }

  private void addBatch(RecordBatch batch, int end) {
    boolean hasAllOffsets = batch.recordsCount() == batch.lastOffsetDelta() + 1;
    if (hasAllOffsets && 2L * (end - next) > batch.recordsCount()) {
      bytes.writeBytes(batch.bytes(), batch.start(), batch.sizeInBytes());
      found.set(next, end);
      return;
    }
    Outcome outcome =
        thinning.thin(batch, record -> find(record.offset(), end), Horizon.NEVER, 0, bytes);
    if (outcome == Outcome.UNREADABLE) {
      found.set(next, end);
    }
  }

  private boolean find(long offset, int end) {
    int index = Arrays.binarySearch(offsets, next, end, offset);
    if (index >= 0) {
      found.set(index);
    }
    return index >= 0;
  }

  /** Whether a batch was left out because of its size. */
  boolean isFull() {
    return full;
  }

  int sizeBytes() {
    return sizeBytes;
  }

  ByteBuf bytes() {
    return bytes.slice(0, sizeBytes);
  }

  /** Receives consecutive offsets. */
  interface Ranges {
    /**
     * @param areFound false if the log has no records to deliver there any more
     */
    void accept(long firstOffset, long endOffset, boolean areFound);
  }

  /** Passes on the chosen offsets that the reads have covered, ascending. */
  void forEachRange(Ranges receiver) {
    int first = 0;
    for (int i = 1; i <= next; i++) {
      if (i == next || offsets[i] != offsets[i - 1] + 1 || found.get(i) != found.get(first)) {
        receiver.accept(offsets[first], offsets[i - 1] + 1, found.get(first));
        first = i;
      }
    }
  }
}
