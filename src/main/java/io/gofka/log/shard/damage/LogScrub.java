package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.Span;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/**
 * One pass over the records that a log had when the pass began. It keeps only an offset, so the log
 * may be compacted, truncated or moved between two steps.
 */
final class LogScrub {
  static final int STEP_BYTES = 1 << 20;

  private final ShardPartition partition;
  private final long endOffset;
  private long offset;
  private boolean readsDeleted;
  // Keeps the index of the current segment between the steps.
  private Optional<SegmentCheck> check = Optional.empty();

  /**
   * @param partition open
   */
  LogScrub(ShardPartition partition, long fromOffset) {
    this.partition = partition;
    this.endOffset = partition.log().batchesEndOffset();
    this.offset = fromOffset;
  }

  /** A whole pass that also reads the deleted records of the first segment. */
  static LogScrub withDeletedRecords(ShardPartition partition) {
    var scrub = new LogScrub(partition, 0);
    scrub.readsDeleted = true;
    return scrub;
  }

  boolean readsDeleted() {
    return readsDeleted;
  }

  ShardPartition partition() {
    return partition;
  }

  /** Everything below it is scrubbed. */
  long offset() {
    PartitionLog log = partition.log();
    Segment first = log.segments().get(0);
    boolean isInFirst = readsDeleted && first.sizeBytes() > 0 && offset < first.endOffset();
    return Math.max(offset, isInFirst ? first.baseOffset() : log.logStartOffset());
  }

  boolean isAtEnd() {
    return offset() >= Math.min(endOffset, partition.log().batchesEndOffset());
  }

  /** An estimate. */
  long remainingBytes() {
    long from = offset();
    return partition.log().reader().segmentsFrom(from).stream()
        .filter(segment -> segment.baseOffset() < endOffset && segment.sizeBytes() > 0)
        .mapToLong(segment -> segment.estimateBytes(from, endOffset))
        .sum();
  }

  /** Requires that the scrub is not at its end. */
  Step nextStep() {
    PartitionLog log = partition.log();
    Segment segment = log.reader().segmentFor(offset());
    if (check
        .filter(last -> last.segment() == segment)
        .filter(last -> last.summary().endOffset() == segment.endOffset())
        .isEmpty()) {
      check = Optional.of(log.reader().check(segment));
    }
    return new Step(check.get(), new OffsetRange(offset(), segment.endOffset()));
  }

  /** The step's segment is still part of the log. */
  void onChecked(Checked checked) {
    offset = checked.endOffset();
  }

  /** The work of a worker. */
  record Step(SegmentCheck check, OffsetRange offsets) {
    Checked run() throws IOException {
      Segment segment = check.segment();
      try (DiskFile file = segment.openUncached()) {
        List<Span> spans = check.run(file, offsets, STEP_BYTES);
        Span last = spans.get(spans.size() - 1);
        return new Checked(
            last.to() - spans.get(0).from(), last.offsets().endOffset(), Span.damageOf(spans));
      } catch (NoSuchFileException missing) {
        var all = new OffsetRange(segment.baseOffset(), offsets.endOffset());
        return new Checked(0, all.endOffset(), List.of(all));
      }
    }
  }

  record Checked(int bytes, long endOffset, List<OffsetRange> damage) {}
}
