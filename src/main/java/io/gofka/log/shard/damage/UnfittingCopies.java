package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Other replicas' batches that an operator accepts in place of damaged batches, although a deleted
 * key may come back by that. They stay in memory until the segment is written.
 */
final class UnfittingCopies {
  static final int MAX_BYTES = 64 << 20;

  private final List<OffsetRange> ranges;
  private final NavigableMap<Long, RecordBatch> batches = new TreeMap<>();
  private long sizeBytes;

  /**
   * @param ranges ascending
   */
  UnfittingCopies(List<OffsetRange> ranges) {
    this.ranges = ranges;
  }

  List<OffsetRange> ranges() {
    return ranges;
  }

  boolean contains(long offset) {
    return ranges.stream().anyMatch(range -> range.contains(offset));
  }

  boolean isTooLarge() {
    return sizeBytes > MAX_BYTES;
  }

  /** Keeps the batch if it is in the ranges. An empty batch leaves its offsets to markers. */
  void onBatch(RecordBatch batch) {
    if (batch.recordsCount() > 0 && contains(batch.lastOffset()) && !isTooLarge()) {
      sizeBytes += batch.sizeInBytes();
      ByteBuf bytes =
          Unpooled.copiedBuffer(batch.bytes().slice(batch.start(), batch.sizeInBytes()));
      batches.put(batch.baseOffset(), new RecordBatch(bytes, 0));
    }
  }

  /** Removes a producer's transactional records. */
  void remove(long producerId, OffsetRange offsets) {
    between(offsets.startOffset(), offsets.endOffset())
        .removeIf(batch -> batch.producerId() == producerId && !batch.isControl());
  }

  /** The offsets of the ranges that no batch takes, ascending. */
  List<OffsetRange> gaps() {
    List<OffsetRange> gaps = new ArrayList<>();
    for (OffsetRange range : ranges) {
      long offset = range.startOffset();
      for (RecordBatch batch : between(offset, range.endOffset())) {
        if (offset < batch.baseOffset()) {
          gaps.add(new OffsetRange(offset, batch.baseOffset()));
        }
        offset = batch.nextOffset();
      }
      if (offset < range.endOffset()) {
        gaps.add(new OffsetRange(offset, range.endOffset()));
      }
    }
    return gaps;
  }

  Collection<RecordBatch> between(long startOffset, long endOffset) {
    return batches.subMap(startOffset, endOffset).values();
  }
}
