package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.shard.damage.CopySources.Holder;
import io.gofka.log.shard.work.SourceWalk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Repairs a segment's other damaged ranges when one range has no copy. It asks the sources for one
 * range after the other, and writes identical copies into the old segment with a {@link
 * io.gofka.log.partition.SegmentPatch}.
 */
final class Patching {
  /**
   * After so many ranges without a copy, the rest waits for the next attempt: a failed read is
   * slow.
   */
  private static final int MAX_UNCOPIED = 16;

  /**
   * @param nextOffset where the next attempt begins
   */
  record Result(List<OffsetRange> repaired, long nextOffset) {}

  private final DamagedSegment damaged;
  private final RepairCalls calls;
  private final Consumer<Result> ended;
  private final List<OffsetRange> repaired = new ArrayList<>();
  private Iterator<OffsetRange> ranges;
  private int uncopied;

  Patching(DamagedSegment damaged, RepairCalls calls, Consumer<Result> ended) {
    this.damaged = damaged;
    this.calls = calls;
    this.ended = ended;
  }

  /**
   * @param fromOffset earlier ranges are left to a later attempt
   */
  void start(List<OffsetRange> ascending, long fromOffset) {
    ranges = ascending.stream().filter(range -> range.endOffset() > fromOffset).iterator();
    proceed();
  }

  private void proceed() {
    if (!ranges.hasNext() || uncopied == MAX_UNCOPIED) {
      ended.accept(new Result(repaired, ranges.hasNext() ? ranges.next().startOffset() : 0));
    } else {
      new Patch(ranges.next()).start();
    }
  }

  /** The search for one range. */
  private final class Patch {
    private final OffsetRange range;
    private final SourceWalk<Holder> walk = new SourceWalk<>(this::ask, this::onNoCopy);

    Patch(OffsetRange range) {
      this.range = range;
    }

    void start() {
      walk.start(calls.sourcesOf(range));
    }

    private void ask(Holder source) {
      collect(source, range.startOffset(), Unpooled.buffer());
    }

    /** The index proves only a whole range, which may need several answers. */
    private void collect(Holder source, long offset, ByteBuf batches) {
      calls.ask(
          source,
          new OffsetRange(offset, range.endOffset()),
          damaged.decisionsAt(offset, Optional.empty()).request(),
          answer ->
              answer
                  .filter(copy -> copy.covers(offset))
                  .ifPresentOrElse(copy -> onPart(source, copy, batches), walk::next));
    }

    private void onPart(Holder source, Copy part, ByteBuf batches) {
      batches.writeBytes(part.batches().slice());
      long end = part.endOffset();
      if (end < range.endOffset() && batches.readableBytes() < CopyBatches.MAX_BYTES) {
        collect(source, end, batches);
      } else {
        var all = new Copy(range.startOffset(), end, batches, part.leaderEpoch(), part.source());
        calls.onWorker(() -> damaged.rewrite().patch().write(range, all), this::onWritten);
      }
    }

    private void onWritten(boolean isRepaired) {
      if (isRepaired) {
        repaired.add(range);
        proceed();
      } else {
        walk.next();
      }
    }

    private void onNoCopy() {
      uncopied++;
      proceed();
    }
  }
}
