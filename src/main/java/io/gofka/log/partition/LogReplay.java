package io.gofka.log.partition;

import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.partition.DamagedPlace.Kind;
import io.gofka.log.segment.HeaderWalk;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.Span;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives {@link LogRecovery} the verified batches from which it restores producers, leader epochs
 * and aborted transactions; for a worker.
 *
 * <p>A damaged header or marker prevents the opening, so that the replica gets a good copy. A
 * partition's only replica skips the batch instead, unless it may be the marker of an open
 * transaction: the producer's next marker could then commit aborted records.
 */
final class LogReplay {
  private final TopicIdPartition partition;
  private final int indexIntervalBytes;
  private final long skipsBelowOffset;
  private final boolean stopsAtDamage;
  private final List<OffsetRange> skipped = new ArrayList<>();

  /**
   * @param skipsBelowOffset damage is skipped in spans that begin below it
   * @param stopsAtDamage whether damage that isn't skipped is located for a repair
   */
  LogReplay(
      TopicIdPartition partition,
      int indexIntervalBytes,
      long skipsBelowOffset,
      boolean stopsAtDamage) {
    this.stopsAtDamage = stopsAtDamage;
    this.partition = partition;
    this.indexIntervalBytes = indexIntervalBytes;
    this.skipsBelowOffset = skipsBelowOffset;
  }

  List<OffsetRange> skipped() {
    return skipped;
  }

  /**
   * @param producers the state that the visitor updates, from the snapshot's offset on
   */
  void over(Segment segment, Span span, LogSnapshots.Found producers, HeaderWalk.Visitor visitor)
      throws IOException {
    var check = new SegmentCheck(partition, segment, indexIntervalBytes);
    DiskFile file = segment.openAnother();
    try {
      List<Span> parts =
          span.offsets().startOffset() < skipsBelowOffset
              ? check.runFrom(file, span.from())
              : List.of(span);
      for (Span part : parts) {
        if (part.isIntact() || hasIntactHeaders(file, segment, part)) {
          HeaderWalk.over(file, segment.path(), part, visitor);
        } else if (part.offsets().endOffset() <= producers.offset()
            || producers.state().openTransactions() == 0) {
          skipped.add(part.offsets());
        } else {
          throw stopAt(segment, part, Kind.IN_TRANSACTION);
        }
      }
    } catch (LogCorruptException | UnreadableException damage) {
      if (stopsAtDamage) {
        for (Span part : check.runFrom(file, span.from())) {
          if (!part.isIntact() && !hasIntactHeaders(file, segment, part)) {
            throw stopAt(segment, part, Kind.CHANGED);
          }
        }
      }
      throw damage;
    } finally {
      file.release();
    }
  }

  private DamagedPlaceException stopAt(Segment segment, Span damaged, Kind kind) {
    long offset = damaged.offsets().startOffset();
    var cut = new LogCut(offset, segment.baseOffset(), damaged.from(), offset);
    return new DamagedPlaceException(
        new DamagedPlace(partition, cut, LeaderEpochs.NONE, segment.endOffset(), kind));
  }

  private static boolean hasIntactHeaders(DiskFile file, Segment segment, Span span)
      throws IOException {
    try {
      HeaderWalk.over(file, segment.path(), span, batch -> {});
      return true;
    } catch (LogCorruptException | UnreadableException damaged) {
      return false;
    }
  }
}
