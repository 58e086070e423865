package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import io.gofka.log.partition.CopyRules;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.SegmentRewrite;
import io.gofka.log.partition.SegmentRewrite.Filled;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.cleaning.SegmentHolds;
import io.gofka.log.shard.damage.RepairDecisions.Request;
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
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One attempt to repair one segment. It controls the steps of a {@link SegmentRewrite}, and starts
 * a {@link CopySearch} for each damaged range. The segment is replaced only if all its damage is
 * repaired. Otherwise {@link Patching} repairs the other ranges in the old segment.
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
   * No source has a copy that fits the beginning of a range.
   *
   * @param silent the sources that didn't answer
   * @param undamaged the sources that have answered, and know of no damage in their log
   * @param unfitting the sources that have the offsets, but with another history or compaction
   * @param guides the unfitting sources with which a {@link GuidedRepair} may succeed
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
    /** This outcome after all its guides have failed. Its patches are already reported. */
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
  private final DamagedSegment damaged;
  private final RepairCalls calls;
  private final Optional<GivenUp> givenUp;
  private final List<OffsetRange> gaps = new ArrayList<>();
  private Purpose purpose = Purpose.REPAIR;
  // Present while the new segment and all earlier segments have no record that the guide lacks.
  private Optional<Guide> guide = Optional.empty();
  private long patchOffset;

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
    this.rules = new CopyRules(log.compaction().firstDirtyOffset());
    this.givenUp = givenUp;
    this.ended = ended;
    this.damaged = new DamagedSegment(parts, log, segment, rewrite, rules, givenUp);
    var markers = new MarkerCheck(parts, partition, segment.baseOffset(), rewrite.awaited());
    this.calls = new RepairCalls(parts, partition, markers, this::discard);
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
        .ifPresentOrElse(range -> search(range, CopySearch.Purpose.PROBE), this::copyIntact);
  }

  /** Repairs the segment. All earlier segments must have followed the guide. */
  void startGuided(Guide ahead) {
    purpose = Purpose.GUIDED_REPAIR;
    guide = Optional.of(ahead);
    copyIntact();
  }

  /** Lets a segment before the damage follow the guide, as all earlier segments have. */
  void startCompacting(Guide ahead) {
    purpose = Purpose.COMPACTION;
    guide = Optional.of(ahead);
    copyIntact();
  }

  private void copyIntact() {
    if (rewrite.isAtEnd() && purpose == Purpose.COMPACTION && !rules.hasRemovals()) {
      discard(new Repaired(rewrite.offsets(), List.of()));
    } else if (rewrite.isAtEnd()) {
      calls.onWorker(rewrite::complete, this::install);
    } else if (guide.isPresent()) {
      calls.onWorker(rewrite::next, this::onNext);
    } else if (purpose == Purpose.COMPACTION) {
      discard(new Unguided());
    } else {
      calls.onWorker(
          rewrite::copyIntact, damage -> damage.ifPresentOrElse(this::onDamage, this::copyIntact));
    }
  }

  private void onNext(SegmentRewrite.Next next) {
    OffsetRange range = next.offsets();
    if (!next.isIntact()) {
      onDamage(range);
    } else if (range.endOffset() <= log.logStartOffset()) {
      calls.onWorker(rewrite::copyNext, copied -> copyIntact());
    } else {
      calls.ask(
          guide.orElseThrow().source(),
          range,
          Request.WITHOUT_ABORTED,
          answer -> onGuideAnswer(range, answer));
    }
  }

  private void onGuideAnswer(OffsetRange range, Optional<Copy> answer) {
    long start = range.startOffset();
    Optional<Copy> usable = answer.filter(damaged.decisionsAt(start, guide)::followsGuide);
    if (usable.isEmpty()) {
      guide = Optional.empty();
      copyIntact();
      return;
    }
    calls.onWorker(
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
      search(range, CopySearch.Purpose.TAKE);
    } else { // The records are deleted anyway.
      var nothing = new Copy(end, end, Unpooled.EMPTY_BUFFER, -1, Source.UNCOMPACTED);
      calls.onWorker(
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

  private void search(OffsetRange range, CopySearch.Purpose why) {
    new CopySearch(damaged, calls, guide, range, why, result -> onSearched(range, result)).start();
  }

  private void onSearched(OffsetRange range, CopySearch.Result result) {
    switch (result) {
      case CopySearch.Taken taken -> onTaken(range, taken);
      case CopySearch.Lost(Copy gap) -> leaveGap(gap);
      case CopySearch.NotFound notFound -> patchOtherRanges(range, notFound);
      case CopySearch.WorthAnAttempt _ -> {
        // The probe has passed.
        copyIntact();
      }
    }
  }

  private void onTaken(OffsetRange range, CopySearch.Taken taken) {
    if (taken.filled() == Filled.EQUIVALENT) {
      rules.onTaken(range.startOffset(), taken.copy());
      noteCopiedGap(taken.copy());
    }
    guide = guide.filter(ahead -> ahead.hasGiven(taken.source(), taken.copy()));
    copyIntact();
  }

  /**
   * Notes offsets that the source has given up. A compacted log can't tell them from compaction.
   */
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

  private void leaveGap(Copy gap) {
    guide = Optional.empty();
    calls.onWorker(
        () -> {
          rewrite.fillGap(gap);
          return new OffsetRange(gap.startOffset(), gap.endOffset());
        },
        offsets -> {
          gaps.add(offsets);
          rules.onTaken(gap.startOffset(), gap);
          copyIntact();
        });
  }

  /** Ends the attempt, because no copy of this range fits. */
  private void patchOtherRanges(OffsetRange range, CopySearch.NotFound search) {
    List<OffsetRange> others =
        log.damage().ranges().stream()
            .filter(each -> purpose == Purpose.REPAIR) // A guided repair comes after the patches.
            .filter(each -> each.countBetween(segment.baseOffset(), segment.endOffset()) > 0)
            .filter(each -> !each.contains(range.startOffset()))
            .map(
                each ->
                    new OffsetRange(
                        Math.max(each.startOffset(), segment.baseOffset()),
                        Math.min(each.endOffset(), segment.endOffset())))
            .toList();
    Consumer<Patching.Result> patched =
        patches ->
            discard(
                new Uncopied(
                    range,
                    search.silent(),
                    search.undamaged(),
                    search.unfitting(),
                    search.guides(),
                    patches));
    new Patching(damaged, calls, patched).start(others, patchOffset);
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
    calls.cancel();
    rewrite.close();
    ended.accept(outcome);
    calls.release();
  }
}
