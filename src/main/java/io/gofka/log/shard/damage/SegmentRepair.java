package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import io.gofka.log.partition.CopyRules;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.SegmentRewrite;
import io.gofka.log.partition.SegmentRewrite.Filled;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.cleaning.SegmentHolds;
import io.gofka.log.shard.cleaning.SegmentHolds.Hold;
import io.gofka.log.shard.damage.CopySources.Holder;
import io.gofka.log.shard.damage.GuidedRepair.Guide;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardAborts;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One attempt to repair one segment: controls the steps of its {@link SegmentRewrite}, and starts a
 * {@link CopySearch} for each damaged range. The segment is replaced only if all its damage is
 * repaired. Otherwise {@link Patching} repairs the other ranges in the old segment.
 *
 * <p>A copy that doesn't fit the {@link CopyRules} is made to fit, by a {@link CopyCompaction} or a
 * {@link GuidedRepair}.
 */
final class SegmentRepair {
  /** How an attempt has ended. */
  sealed interface Outcome {}

  /**
   * @param givenUp the offsets that are a gap now
   */
  record Repaired(OffsetRange offsets, List<OffsetRange> givenUp) implements Outcome {}

  /** The log was needed for something else. */
  record Interrupted() implements Outcome {}

  /** The guide has changed, is damaged itself, or doesn't answer. */
  record Unguided() implements Outcome {}

  record Failed(Throwable cause) implements Outcome {}

  /**
   * No source has a usable copy of the beginning of a range.
   *
   * @param silent the sources that didn't answer
   * @param undamaged the sources that have answered, and know of no damage in their log
   * @param unfitting the sources that have the offsets, but with another history or compaction
   * @param guides those of them with which a {@link GuidedRepair} may succeed
   * @param patches what was repaired nevertheless
   */
  record Uncopied(
      OffsetRange range,
      Set<Integer> silent,
      Set<Integer> undamaged,
      Set<Integer> unfitting,
      List<Guide> guides,
      Patching.Result patches)
      implements Outcome {
    /** The same after the guides are tried, and the patches are noted. */
    Uncopied exhausted() {
      var noted = new Patching.Result(List.of(), patches.nextOffset());
      return new Uncopied(range, silent, undamaged, unfitting, List.of(), noted);
    }
  }

  /** The parts of the shard that a repair uses. */
  record Parts(
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      SegmentHolds holds,
      ShardAborts aborts,
      CopySources sources,
      Supplier<UUID> uniqueIds) {}

  private enum Purpose {
    REPAIR,
    GUIDED_REPAIR,
    /** Only removes what the guide lacks, from a segment before the damage. */
    COMPACTION
  }

  private final Parts parts;
  private final ShardPartition partition;
  private final PartitionLog log;
  private final Segment segment;
  private final SegmentRewrite rewrite;
  private final CopyRules rules;
  private final Consumer<Outcome> ended;
  private final Hold hold;
  private final Optional<GivenUp> givenUp;
  private final List<OffsetRange> gaps = new ArrayList<>();
  private final MarkerCheck markers;
  private Purpose purpose = Purpose.REPAIR;
  // The log has no record up to the rewrite's place that this replica lacks.
  private Optional<Guide> guide = Optional.empty();
  private long patchOffset;
  private boolean isAsking;

  static boolean mayBegin(Parts parts, ShardPartition partition) {
    return parts.holds.mayHold(partition)
        && !partition.log().compaction().isSwapping()
        && !partition.appends().isWriting();
  }

  /** Holds the log's segments until {@code ended} is called. */
  SegmentRepair(
      Parts parts,
      ShardPartition partition,
      Segment segment,
      Optional<GivenUp> givenUp,
      Consumer<Outcome> ended)
      throws IOException {
    this.parts = parts;
    this.partition = partition;
    this.log = partition.log();
    this.segment = segment;
    this.rewrite = log.compaction().rewrite(segment);
    this.rules = new CopyRules(log);
    this.markers = new MarkerCheck(parts, partition, segment.baseOffset(), rewrite.awaited());
    this.givenUp = givenUp;
    this.ended = ended;
    this.hold = parts.holds.hold(partition, () -> parts.loop.soon(this::stopAsking));
  }

  /**
   * @param uncopied the range at which the last attempt has failed. The segment is written only if
   *     a source offers that range now.
   * @param nextPatchOffset of the last attempt's {@link Patching.Result}
   */
  void start(Optional<OffsetRange> uncopied, long nextPatchOffset) {
    patchOffset = nextPatchOffset;
    uncopied
        .filter(range -> range.endOffset() > log.logStartOffset())
        .ifPresentOrElse(range -> search(range, true).start(), this::copyIntact);
  }

  /** All earlier segments are compacted like the guide. */
  void startGuided(Guide ahead) {
    purpose = Purpose.GUIDED_REPAIR;
    guide = Optional.of(ahead);
    copyIntact();
  }

  /** The same for a segment without known damage. */
  void startCompacting(Guide ahead) {
    purpose = Purpose.COMPACTION;
    guide = Optional.of(ahead);
    copyIntact();
  }

  void copyIntact() {
    if (rewrite.isAtEnd() && purpose == Purpose.COMPACTION && !rules.hasRemovals()) {
      discard(new Repaired(rewrite.offsets(), List.of()));
    } else if (rewrite.isAtEnd()) {
      onWorker(rewrite::complete, this::install);
    } else if (guide.isPresent()) {
      onWorker(rewrite::next, this::onNext);
    } else if (purpose == Purpose.COMPACTION) {
      discard(new Unguided());
    } else {
      onWorker(
          rewrite::copyIntact, damage -> damage.ifPresentOrElse(this::onDamage, this::copyIntact));
    }
  }

  private CopySearch search(OffsetRange range, boolean isProbe) {
    var subject = new CopySearch.Subject(partition, log, segment, rewrite, rules, givenUp);
    return new CopySearch(this, parts, subject, range, isProbe);
  }

  Optional<Guide> guide() {
    return guide;
  }

  private void onNext(SegmentRewrite.Next next) {
    OffsetRange range = next.offsets();
    if (!next.isIntact()) {
      onDamage(range);
    } else if (range.endOffset() <= log.logStartOffset()) {
      onWorker(rewrite::copyNext, copied -> copyIntact());
    } else {
      askCommitted(guide.orElseThrow().source(), range, answer -> onGuideAnswer(range, answer));
    }
  }

  private void onGuideAnswer(OffsetRange range, Optional<Copy> answer) {
    Guide ahead = guide.orElseThrow();
    long start = range.startOffset();
    Optional<Copy> usable =
        answer
            .filter(copy -> copy.covers(Math.max(start, log.logStartOffset())))
            .filter(copy -> ahead.hasGiven(ahead.source(), copy) && rules.hasSameHistory(copy))
            // From there on, the guide's copies lack no tombstone.
            .filter(copy -> CopyRules.expiredEndOffset(start, copy) > 0);
    if (usable.isEmpty()) {
      guide = Optional.empty();
      copyIntact();
      return;
    }
    onWorker(
        () -> rewrite.copySurviving(usable.get()),
        hasRemoved -> {
          if (hasRemoved) {
            rules.onRemoved(start, usable.get());
          }
          copyIntact();
        });
  }

  private void onDamage(OffsetRange range) {
    parts.failures.onDamage(partition, segment, List.of(range));
    long end = range.endOffset();
    if (end > log.logStartOffset() && purpose == Purpose.COMPACTION) {
      discard(new Interrupted()); // This damage is repaired first.
    } else if (end > log.logStartOffset()) {
      search(range, false).start();
    } else { // The records are deleted anyway.
      var nothing = new Copy(end, end, Unpooled.EMPTY_BUFFER, -1, Source.UNCOMPACTED);
      onWorker(
          () -> rewrite.fill(nothing, true),
          filled -> {
            if (filled == Filled.REFUSED) {
              discard(new Failed(new IOException("its aborted transactions can't be read")));
            } else {
              copyIntact();
            }
          });
    }
  }

  void fill(
      OffsetRange range, Holder source, Copy copy, Callable<Filled> filling, Runnable refused) {
    onWorker(
        filling,
        filled -> {
          if (filled == Filled.REFUSED) {
            refused.run();
            return;
          }
          if (filled == Filled.EQUIVALENT) {
            rules.onTaken(range.startOffset(), copy);
            noteCopiedGap(copy);
          }
          guide = guide.filter(ahead -> ahead.hasGiven(source, copy));
          copyIntact();
        });
  }

  /** In a compacted log, offsets that the source has given up look like compacted offsets. */
  private void noteCopiedGap(Copy copy) {
    long start = Math.max(copy.startOffset(), log.logStartOffset());
    if (givenUp.isEmpty() && !log.config().compact() && start < copy.endOffset()) {
      List<RecordBatch> batches = copy.verifiedBatches().orElseThrow();
      long records = batches.stream().mapToLong(RecordBatch::recordsCount).sum();
      if (records < copy.endOffset() - start && batches.stream().noneMatch(Filler::is)) {
        gaps.add(new OffsetRange(start, copy.endOffset()));
      }
    }
  }

  void leaveGap(Copy gap) {
    guide = Optional.empty();
    onWorker(
        () -> {
          rewrite.keepDamagedBytes();
          if (rewrite.fill(gap, true) == Filled.REFUSED) {
            throw new IOException(
                "its index of aborted transactions is damaged, or doesn't match the restored markers");
          }
          return new OffsetRange(gap.startOffset(), gap.endOffset());
        },
        offsets -> {
          gaps.add(offsets);
          rules.onTaken(gap.startOffset(), gap);
          copyIntact();
        });
  }

  /** Ends the attempt, which has no copy of the range. */
  void patchOtherRanges(OffsetRange range, Function<Patching.Result, Uncopied> outcome) {
    List<OffsetRange> others =
        log.damage().ranges().stream()
            .filter(each -> purpose == Purpose.REPAIR) // A guided repair follows the patches.
            .filter(each -> each.countBetween(segment.baseOffset(), segment.endOffset()) > 0)
            .filter(each -> !each.contains(range.startOffset()))
            .map(
                each ->
                    new OffsetRange(
                        Math.max(each.startOffset(), segment.baseOffset()),
                        Math.min(each.endOffset(), segment.endOffset())))
            .toList();
    new Patching(
            each -> parts.sources.of(partition, each.startOffset()),
            this::ask,
            (each, copy, done) -> onWorker(() -> rewrite.patch().write(each, copy), done),
            patches -> discard(outcome.apply(patches)))
        .start(others, patchOffset);
  }

  void checkMarkers(Copy copy, Runnable passed, Runnable failed) {
    isAsking = true;
    markers.run(copy, hasPassed -> whenAnswered(hasPassed ? passed : failed));
  }

  void checkCommitMarkers(Copy copy, Runnable passed, Runnable failed) {
    isAsking = true;
    markers.runForCommitted(copy, hasPassed -> whenAnswered(hasPassed ? passed : failed));
  }

  private void install(Indexed indexed) {
    long gapOffsets = gaps.stream().mapToLong(gap -> gap.endOffset() - gap.startOffset()).sum();
    if (gapOffsets > 0 && gapOffsets < givenUp.map(lost -> lost.countIn(segment)).orElse(0L)) {
      // A restored marker may have been planned for the offsets that have come back.
      discard(new Failed(new IOException("some of the offsets to give up are readable again")));
      return;
    }
    // Followers that are catching up can't be waited for: they wait at the damage.
    parts.holds.expire(partition, rules.removals().continuableFrom());
    try {
      rewrite.install(indexed, rules);
    } catch (IOException failure) {
      discard(new Failed(failure));
      return;
    }
    parts.work.runDiskTasks(
        partition,
        () -> end(new Repaired(rewrite.offsets(), gaps)),
        () -> {
          if (log.compaction().isSwapping()) {
            // The swap is completed when the disk works again.
            parts.loop.soon(() -> end(new Interrupted()));
          } else {
            discard(new Interrupted());
          }
        });
  }

  <T> void onWorker(Callable<T> step, Consumer<T> done) {
    parts.loop.work(
        ShardPools.REPAIR,
        step,
        result -> {
          if (hold.mustEnd()) {
            discard(new Interrupted());
          } else {
            done.accept(result);
          }
        },
        failure -> discard(hold.mustEnd() ? new Interrupted() : new Failed(failure)));
  }

  void ask(Holder source, OffsetRange range, Consumer<Optional<Copy>> answered) {
    if (isCompacted(range) || guide.isPresent()) {
      askCommitted(source, range, answered);
    } else if (mayHaveGaps(range)) {
      new CopyBesideGaps(log, stepsWith(source), range, answered).start();
    } else {
      ask(source, range, false, answered);
    }
  }

  private CopyBesideGaps.Steps stepsWith(Holder source) {
    return new CopyBesideGaps.Steps() {
      @Override
      public void ask(
          OffsetRange range, boolean emptiesAborted, Consumer<Optional<Copy>> answered) {
        SegmentRepair.this.ask(source, range, emptiesAborted, answered);
      }

      @Override
      public void loadAborted(long offset, Runnable then) {
        isAsking = true;
        parts.aborts.load(partition, offset, () -> whenAnswered(then));
      }
    };
  }

  void askCommitted(Holder source, OffsetRange range, Consumer<Optional<Copy>> answered) {
    ask(source, range, true, answered);
  }

  private void ask(
      Holder source, OffsetRange range, boolean emptiesAborted, Consumer<Optional<Copy>> answered) {
    isAsking = true;
    var request =
        new CopyBatches(partition.id(), range.startOffset(), range.endOffset(), emptiesAborted);
    parts.sources.ask(
        source, partition, request, answer -> whenAnswered(() -> answered.accept(answer)));
  }

  boolean mayHaveGaps(OffsetRange range) {
    return isCompacted(range)
        || (log.compaction().mayHaveChanged(segment)
            && log.compaction().removals().givenUpEndOffset() > range.startOffset());
  }

  private boolean isCompacted(OffsetRange range) {
    return log.compaction().mayHaveChanged(segment)
        && log.compaction().removals().replacingEndOffset() > range.startOffset();
  }

  private void whenAnswered(Runnable action) {
    if (hold.mustEnd()) {
      stopAsking();
    } else if (isAsking) {
      isAsking = false;
      action.run();
    }
  }

  /** A truncation or the stop must not wait for a source. */
  private void stopAsking() {
    if (isAsking) {
      isAsking = false;
      discard(new Interrupted());
    }
  }

  /** The next start removes a file that can't be removed now. */
  private void discard(Outcome outcome) {
    parts.loop.work(
        ShardPools.REPAIR,
        () -> {
          rewrite.discard();
          return true;
        },
        discarded -> end(outcome),
        failure -> end(outcome));
  }

  private void end(Outcome outcome) {
    markers.cancel();
    rewrite.close();
    ended.accept(outcome);
    parts.holds.release(hold);
  }
}
