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
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * One attempt to repair one segment: controls the steps of its {@link SegmentRewrite}, and asks the
 * sources for each damaged range. The segment is replaced only if all its damage is repaired.
 * Otherwise {@link Patching} repairs the other ranges in the old segment.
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

  record Failed(Throwable cause) implements Outcome {}

  /**
   * No source has a usable copy of the beginning of a range.
   *
   * @param silent the sources that didn't answer
   * @param undamaged the sources that have answered, and know of no damage in their log
   * @param unfitting the sources that have the offsets, but with another history or compaction
   * @param patches what was repaired nevertheless
   */
  record Uncopied(
      OffsetRange range,
      Set<Integer> silent,
      Set<Integer> undamaged,
      Set<Integer> unfitting,
      Patching.Result patches)
      implements Outcome {}

  /** The parts of the shard that a repair uses. */
  record Parts(
      Loop loop, ShardWork work, ShardFailures failures, SegmentHolds holds, CopySources sources) {}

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
  private long patchOffset;
  private boolean isAsking;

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
        .ifPresentOrElse(range -> new Search(range, true).askNext(), this::copyIntact);
  }

  private void copyIntact() {
    if (rewrite.isAtEnd()) {
      onWorker(rewrite::complete, this::install);
    } else {
      onWorker(
          rewrite::copyIntact, damage -> damage.ifPresentOrElse(this::onDamage, this::copyIntact));
    }
  }

  private void onDamage(OffsetRange range) {
    parts.failures.onDamage(partition, segment, List.of(range));
    long end = range.endOffset();
    if (end > log.logStartOffset()) {
      new Search(range, false).askNext();
    } else { // The records are deleted anyway.
      var nothing = new Copy(end, end, Unpooled.EMPTY_BUFFER, -1, Source.UNCOMPACTED);
      onWorker(() -> rewrite.fill(nothing, true), filled -> copyIntact());
    }
  }

  private void fill(Search search, Copy copy, boolean mayDiffer, Runnable refused) {
    onWorker(
        () -> rewrite.fill(copy, mayDiffer),
        filled -> {
          if (filled == Filled.REFUSED) {
            refused.run();
            return;
          }
          if (filled == Filled.EQUIVALENT) {
            rules.onTaken(search.range.startOffset(), copy);
          }
          copyIntact();
        });
  }

  private void leaveGap(Copy gap) {
    onWorker(
        () -> {
          rewrite.keepDamagedBytes();
          if (rewrite.fill(gap, true) == Filled.REFUSED) {
            throw new IOException("the restored markers don't match the segment's index");
          }
          return new OffsetRange(gap.startOffset(), gap.endOffset());
        },
        offsets -> {
          gaps.add(offsets);
          rules.onTaken(gap.startOffset(), gap);
          copyIntact();
        });
  }

  private void install(Indexed indexed) {
    long gapOffsets = gaps.stream().mapToLong(gap -> gap.endOffset() - gap.startOffset()).sum();
    if (gapOffsets > 0 && gapOffsets < givenUp.orElseThrow().countIn(segment)) {
      // A restored marker may have been planned for the offsets that have come back.
      discard(new Failed(new IOException("some of the offsets to give up are readable again")));
      return;
    }
    // Followers that are catching up can't be waited for: they wait at the damage.
    parts.holds.expire(partition, rules.removals().expiredEndOffset());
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

  private <T> void onWorker(Callable<T> step, Consumer<T> done) {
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

  private void ask(Holder source, OffsetRange range, Consumer<Optional<Copy>> answered) {
    isAsking = true;
    var request =
        new CopyBatches(partition.id(), range.startOffset(), range.endOffset(), isCompacted(range));
    parts.sources.ask(
        source, partition, request, answer -> whenAnswered(() -> answered.accept(answer)));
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

  /** Asks one source after the other for the beginning of a range. */
  private final class Search {
    private final OffsetRange range;
    // Only finds out whether an attempt is worth while.
    private final boolean isProbe;
    private final Iterator<Holder> remaining;
    private final SortedSet<Integer> silent = new TreeSet<>();
    private final SortedSet<Integer> undamaged = new TreeSet<>();
    private final SortedSet<Integer> unfitting = new TreeSet<>();
    private Holder source;

    Search(OffsetRange range, boolean isProbe) {
      this.range = range;
      this.isProbe = isProbe;
      this.remaining = parts.sources.of(partition, range.startOffset()).iterator();
    }

    void askNext() {
      if (!remaining.hasNext()) {
        onNoCopy();
        return;
      }
      source = remaining.next();
      ask(source, range, this::onAnswer);
    }

    private void onNoCopy() {
      Optional<Copy> gap = givenUp.flatMap(lost -> lost.replacement(range));
      // The markers are planned for gaps that are left in the order of the log.
      if (gap.isEmpty() || !unfitting.isEmpty() || hasEarlierDamage()) {
        patchOtherRanges();
      } else if (isProbe) {
        copyIntact();
      } else {
        leaveGap(gap.get());
      }
    }

    private void patchOtherRanges() {
      List<OffsetRange> others =
          log.damage().ranges().stream()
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
              SegmentRepair.this::ask,
              (each, copy, done) -> onWorker(() -> rewrite.patch().write(each, copy), done),
              patches -> discard(new Uncopied(range, silent, undamaged, unfitting, patches)))
          .start(others, patchOffset);
    }

    /** A set-aside log is no reason to wait, or to copy this replica again. */
    private void note(Set<Integer> sources) {
      if (!source.isSetAside()) {
        sources.add(source.id());
      }
    }

    private void onAnswer(Optional<Copy> answer) {
      if (answer.isEmpty()) {
        note(silent);
        askNext();
        return;
      }
      Copy copy = answer.get();
      if (!copy.source().isDamaged()) {
        note(undamaged);
      }
      if (copy.endOffset() > Math.max(copy.startOffset(), range.startOffset())
          && copy.startOffset() <= Math.max(range.startOffset(), log.logStartOffset())) {
        onCopy(copy);
      } else {
        askNext();
      }
    }

    private void onCopy(Copy copy) {
      boolean isAllowed = mayDiffer(copy);
      if (isProbe) {
        probe(copy, isAllowed);
      } else if (isAllowed && rules.mayLackMarkers(range.startOffset(), copy)) {
        // The very same batches need no check, which reads the whole log before them.
        fill(this, copy, false, () -> checkMarkers(copy));
      } else {
        fill(this, copy, isAllowed, this::onUnfitting);
      }
    }

    private boolean mayDiffer(Copy copy) {
      // The bucket doesn't tell how its records were compacted.
      boolean isUnknown = source.isBucket() && isCompacted(range);
      // A lagging follower would drop its log, which may have the only copy of earlier damage.
      boolean expiresTooEarly =
          CopyRules.expiredEndOffset(range.startOffset(), copy) > 0 && hasEarlierDamage();
      return !isUnknown && !expiresTooEarly && rules.allow(range.startOffset(), copy);
    }

    private boolean hasEarlierDamage() {
      return log.damage().existsBefore(segment.baseOffset());
    }

    private void probe(Copy copy, boolean mayDiffer) {
      onWorker(
          () -> mayDiffer || rewrite.patch().fits(range, copy),
          fits -> {
            if (fits) {
              copyIntact();
            } else {
              onUnfitting();
            }
          });
    }

    private void checkMarkers(Copy copy) {
      isAsking = true;
      markers.run(
          copy, hasPassed -> whenAnswered(() -> fill(this, copy, hasPassed, this::onUnfitting)));
    }

    void onUnfitting() {
      note(unfitting);
      askNext();
    }
  }
}
