package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.shard.damage.CopySources.Holder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Asks the sources for one damaged range after the other, and has each copy written as a {@link
 * io.gofka.log.partition.SegmentPatch}. For one repair.
 */
final class Patching {
  /** The next attempt continues after so many ranges without a copy: a failed read takes long. */
  private static final int MAX_UNCOPIED = 16;

  /**
   * @param nextOffset where the next attempt begins
   */
  record Result(List<OffsetRange> repaired, long nextOffset) {}

  /** Doesn't answer once the repair is interrupted. */
  interface Asking {
    void ask(Holder source, OffsetRange range, Consumer<Optional<Copy>> answered);
  }

  /** Doesn't answer once the repair is interrupted or has failed. */
  interface Writing {
    void write(OffsetRange range, Copy copy, Consumer<Boolean> isRepaired);
  }

  private final Function<OffsetRange, List<Holder>> sources;
  private final Asking asking;
  private final Writing writing;
  private final Consumer<Result> ended;
  private final List<OffsetRange> repaired = new ArrayList<>();
  private int uncopied;

  Patching(
      Function<OffsetRange, List<Holder>> sources,
      Asking asking,
      Writing writing,
      Consumer<Result> ended) {
    this.sources = sources;
    this.asking = asking;
    this.writing = writing;
    this.ended = ended;
  }

  /**
   * @param fromOffset earlier ranges are left to a later attempt
   */
  void start(List<OffsetRange> ascending, long fromOffset) {
    proceed(ascending.stream().filter(range -> range.endOffset() > fromOffset).iterator());
  }

  private void proceed(Iterator<OffsetRange> ranges) {
    if (!ranges.hasNext() || uncopied == MAX_UNCOPIED) {
      ended.accept(new Result(repaired, ranges.hasNext() ? ranges.next().startOffset() : 0));
      return;
    }
    OffsetRange range = ranges.next();
    askNext(range, sources.apply(range).iterator(), () -> proceed(ranges));
  }

  private void askNext(OffsetRange range, Iterator<Holder> remaining, Runnable done) {
    if (!remaining.hasNext()) {
      uncopied++;
      done.run();
      return;
    }
    Consumer<Boolean> onResult =
        isRepaired -> {
          if (isRepaired) {
            repaired.add(range);
            done.run();
          } else {
            askNext(range, remaining, done);
          }
        };
    collect(remaining.next(), range, range.startOffset(), Unpooled.buffer(), onResult);
  }

  /** The index proves only a whole range, which may need several answers. */
  private void collect(
      Holder source, OffsetRange range, long offset, ByteBuf batches, Consumer<Boolean> onResult) {
    asking.ask(
        source,
        new OffsetRange(offset, range.endOffset()),
        answer -> {
          if (answer.isEmpty() || !answer.get().covers(offset)) {
            onResult.accept(false);
            return;
          }
          Copy last = answer.get();
          batches.writeBytes(last.batches().slice());
          long end = last.endOffset();
          if (end < range.endOffset() && batches.readableBytes() < CopyBatches.MAX_BYTES) {
            collect(source, range, end, batches, onResult);
          } else {
            var all =
                new Copy(range.startOffset(), end, batches, last.leaderEpoch(), last.source());
            writing.write(range, all, onResult);
          }
        });
  }
}
