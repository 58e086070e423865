package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.partition.CopyRules;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.SegmentRewrite;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.damage.CopySources.Holder;
import io.gofka.log.shard.damage.GuidedRepair.Guide;
import io.gofka.log.shard.damage.SegmentRepair.Parts;
import io.gofka.log.shard.damage.SegmentRepair.Uncopied;
import io.gofka.log.shard.table.ShardPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Asks one source after the other for the beginning of a damaged range, and lets the {@link
 * SegmentRepair} go on with the first copy that fits.
 */
final class CopySearch implements CopyCompaction.Steps {
  /** The segment that is repaired, and what its repair knows. */
  record Subject(
      ShardPartition partition,
      PartitionLog log,
      Segment segment,
      SegmentRewrite rewrite,
      CopyRules rules,
      Optional<GivenUp> givenUp) {}

  private final SegmentRepair repair;
  private final Parts parts;
  private final PartitionLog log;
  private final Segment segment;
  private final SegmentRewrite rewrite;
  private final CopyRules rules;
  private final Optional<GivenUp> givenUp;
  private final OffsetRange range;
  // Only finds out whether an attempt is worth while.
  private final boolean isProbe;
  private final Iterator<Holder> remaining;
  private final SortedSet<Integer> silent = new TreeSet<>();
  private final SortedSet<Integer> undamaged = new TreeSet<>();
  private final SortedSet<Integer> unfitting = new TreeSet<>();
  private final List<Guide> guides = new ArrayList<>();
  private Holder source;

  CopySearch(
      SegmentRepair repair, Parts parts, Subject subject, OffsetRange range, boolean isProbe) {
    this.repair = repair;
    this.parts = parts;
    this.log = subject.log();
    this.segment = subject.segment();
    this.rewrite = subject.rewrite();
    this.rules = subject.rules();
    this.givenUp = subject.givenUp();
    this.range = range;
    this.isProbe = isProbe;
    this.remaining =
        parts.sources().of(subject.partition(), range.startOffset()).stream()
            .sorted(
                Comparator.comparing(
                    it -> !repair.guide().map(Guide::source).equals(Optional.of(it))))
            .iterator();
  }

  void start() {
    if (givenUp.filter(lost -> lost.takesCopyOf(range)).isPresent()) {
      onNoCopy();
    } else {
      askNext();
    }
  }

  private void askNext() {
    if (!remaining.hasNext()) {
      onNoCopy();
      return;
    }
    source = remaining.next();
    repair.ask(source, range, this::onAnswer);
  }

  private void onNoCopy() {
    Optional<Copy> gap = givenUp.flatMap(lost -> lost.replacement(range));
    // The markers are planned for gaps that are left in the order of the log.
    if (gap.isEmpty() || !unfitting.isEmpty() || hasEarlierDamage()) {
      repair.patchOtherRanges(
          range, patches -> new Uncopied(range, silent, undamaged, unfitting, guides, patches));
    } else if (isProbe) {
      repair.copyIntact();
    } else {
      repair.leaveGap(gap.get());
    }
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
      probe(copy, isAllowed || mayBeMadeToFit(copy));
    } else if (isAllowed && rules.mayLackMarkers(range.startOffset(), copy)) {
      // The very same batches need no check, which reads the whole log before them.
      fill(copy, false, () -> fillIfMarked(copy));
    } else if (isAllowed && mayHaveMovedMarkers(copy)) {
      fill(copy, false, () -> fillIfCommitsAreMarked(copy));
    } else {
      fill(copy, isAllowed, () -> makeFit(copy));
    }
  }

  /** While this log gives records up, its markers are planned for the copies. */
  private boolean mayHaveMovedMarkers(Copy copy) {
    return givenUp.isEmpty() && rules.mayHaveMovedMarkers(range.startOffset(), copy);
  }

  private void fill(Copy copy, boolean mayDiffer, Runnable refused) {
    repair.fill(range, source, copy, () -> rewrite.fill(copy, mayDiffer), refused);
  }

  private boolean mayDiffer(Copy copy) {
    // The bucket doesn't tell how its records were compacted, or what was given up.
    boolean isUnknown = source.isBucket() && repair.mayHaveGaps(range);
    return !isUnknown && !expiresTooEarly(copy) && rules.allow(range.startOffset(), copy);
  }

  /** A lagging follower would drop its log, which may have the only copy of earlier damage. */
  private boolean expiresTooEarly(Copy copy) {
    return mayLackExpired(copy) && hasEarlierDamage();
  }

  private boolean mayLackExpired(Copy copy) {
    return CopyRules.expiredEndOffset(range.startOffset(), copy) > 0;
  }

  private boolean mayBeMadeToFit(Copy copy) {
    return !source.isBucket()
        && !source.isSetAside()
        && !expiresTooEarly(copy)
        && rules.hasSameHistory(copy)
        && (rules.mayBringBack(range.startOffset(), copy)
            ? CopyCompaction.isAllowed(log, copy, parts.loop().timestampMs())
            : mayLackExpired(copy));
  }

  private void makeFit(Copy copy) {
    if (!mayBeMadeToFit(copy)) {
      onUnfitting();
    } else if (rules.mayBringBack(range.startOffset(), copy)) {
      new CopyCompaction(
              log, rules, this, copy, rest -> rest.ifPresentOrElse(this::onCopy, this::onUnfitting))
          .start(parts.uniqueIds().get());
    } else if (repair.guide().filter(ahead -> ahead.hasGiven(source, copy)).isPresent()) {
      // A guide that has given records up may have its markers at other offsets.
      repair.checkMarkers(
          copy,
          () ->
              repair.fill(
                  range, source, copy, () -> rewrite.fillAfterSurviving(copy), this::onUnfitting),
          this::onUnfitting);
    } else {
      guides.add(new Guide(source, copy.source().segmentsHash()));
      onUnfitting();
    }
  }

  @Override
  public void askCommitted(OffsetRange later, Consumer<Optional<Copy>> answered) {
    repair.askCommitted(source, later, answered);
  }

  @Override
  public <T> void onWorker(Callable<T> step, Consumer<T> done) {
    repair.onWorker(step, done);
  }

  private boolean hasEarlierDamage() {
    return log.damage().existsBefore(segment.baseOffset());
  }

  private void probe(Copy copy, boolean mayDiffer) {
    onWorker(
        () -> mayDiffer || rewrite.patch().fits(range, copy),
        fits -> {
          if (fits) {
            repair.copyIntact();
          } else {
            onUnfitting();
          }
        });
  }

  private void fillIfMarked(Copy copy) {
    repair.checkMarkers(copy, () -> fill(copy, true, () -> makeFit(copy)), () -> makeFit(copy));
  }

  private void fillIfCommitsAreMarked(Copy copy) {
    repair.checkCommitMarkers(
        copy, () -> fill(copy, true, () -> makeFit(copy)), () -> makeFit(copy));
  }

  private void onUnfitting() {
    note(unfitting);
    askNext();
  }
}
