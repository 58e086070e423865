package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.shard.damage.CopySources.Holder;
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
    asking.ask(
        remaining.next(),
        range,
        answer ->
            answer
                .filter(copy -> copy.covers(range.startOffset()))
                .ifPresentOrElse(
                    copy -> writing.write(range, copy, onResult), () -> onResult.accept(false)));
  }
}
