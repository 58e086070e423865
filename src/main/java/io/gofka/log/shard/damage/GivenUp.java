package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.RestoredMarkers.Marker;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Lost offsets that an operator has given up, and what a repair writes in their place: a gap as
 * compaction leaves it, with the transaction markers that other records need.
 *
 * @param leaderEpoch the decision holds only for this log in this epoch
 * @param lost also the ranges of the copies
 * @param copies take the place of the gap where they exist
 * @param compactedEndOffset compaction may have acted on lost records below this offset
 */
record GivenUp(
    PartitionLog log,
    int leaderEpoch,
    List<OffsetRange> lost,
    NavigableMap<Long, Marker> markers,
    UnfittingCopies copies,
    long compactedEndOffset) {

  boolean holdsFor(ShardPartition partition) {
    return partition.log() == log && partition.leaderEpoch() == leaderEpoch;
  }

  boolean overlaps(OffsetRange offsets) {
    return lost.stream()
        .anyMatch(range -> range.countBetween(offsets.startOffset(), offsets.endOffset()) > 0);
  }

  /** The number of lost offsets in a segment. */
  long countIn(Segment segment) {
    long start = Math.max(segment.baseOffset(), log.logStartOffset());
    return lost.stream().mapToLong(range -> range.countBetween(start, segment.endOffset())).sum();
  }

  /** Whether the beginning of a damaged range is replaced without another search for a copy. */
  boolean takesCopyOf(OffsetRange damaged) {
    return copies.contains(Math.max(damaged.startOffset(), log.logStartOffset()));
  }

  /** What replaces the beginning of a damaged range; empty if that isn't given up. */
  Optional<Copy> replacement(OffsetRange damaged) {
    long start = Math.max(damaged.startOffset(), log.logStartOffset());
    return lost.stream()
        .filter(range -> range.contains(start) && damaged.contains(start))
        .findFirst()
        .map(range -> gap(start, Math.min(range.endOffset(), damaged.endOffset())));
  }

  private Copy gap(long start, long end) {
    NavigableMap<Long, RecordBatch> all = new TreeMap<>();
    copies.between(start, end).forEach(batch -> all.put(batch.baseOffset(), batch));
    markers.subMap(start, end).forEach((offset, marker) -> add(batchOf(marker), offset, all));
    if (all.isEmpty() || all.lastEntry().getValue().nextOffset() < end) {
      // Consumers and followers get past a gap at the log's end only by a batch.
      add(Filler.withoutProducer(end - 1, end), end - 1, all);
    }
    ByteBuf batches = Unpooled.buffer();
    all.values().forEach(it -> batches.writeBytes(it.bytes(), it.start(), it.sizeInBytes()));
    if (copies.contains(start)) {
      // Nothing is known of the copies' compaction, but that it has acted on committed records.
      var unknown = new Source(0, end, Math.max(end, log.highWatermark()), end, true, 0);
      return new Copy(start, end, batches, log.epochAt(end - 1), unknown);
    }
    // A replica that is compacted less far may need tombstones and markers that this log doesn't.
    long expiredEndOffset = compactedEndOffset > start ? end : 0;
    long replacingEndOffset = compactedEndOffset > 0 ? end : 0;
    long cleanOffset = log.compaction().firstDirtyOffset();
    var source = new Source(cleanOffset, expiredEndOffset, replacingEndOffset, end, true, 0);
    return new Copy(start, end, batches, log.epochAt(end - 1), source);
  }

  private static ByteBuf batchOf(Marker marker) {
    return marker
        .content()
        .batch(
            UnpooledByteBufAllocator.DEFAULT,
            marker.producerId(),
            marker.producerEpoch(),
            marker.timestampMs());
  }

  private void add(ByteBuf batch, long offset, NavigableMap<Long, RecordBatch> all) {
    var placed = new RecordBatch(Unpooled.copiedBuffer(batch), 0);
    batch.release();
    placed.assign(offset, log.epochAt(offset));
    all.put(offset, placed);
  }
}
