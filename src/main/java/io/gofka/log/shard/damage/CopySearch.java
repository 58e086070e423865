package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.partition.SegmentRewrite;
import io.gofka.log.partition.SegmentRewrite.Filled;
import io.gofka.log.shard.damage.CopySources.Holder;
import io.gofka.log.shard.work.SourceWalk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Asks one source after the other for the beginning of a damaged range, and carries out the {@link
 * RepairStep} for each answer. It ends when a copy is in the new segment, or no source is left.
 */
final class CopySearch {
  enum Purpose {
    TAKE,
    /** Writes nothing, and only finds out whether the segment is worth writing anew. */
    PROBE
  }

  sealed interface Result {}

  /** The copy is in the new segment. */
  record Taken(Holder source, Copy copy, Filled filled) implements Result {}

  /** No source has the offsets, and an operator has given them up. */
  record Lost(Copy gap) implements Result {}

  /** A probe has found that a repair could succeed now. */
  record WorthAnAttempt() implements Result {}

  /** See {@link SegmentRepair.Uncopied}. */
  record NotFound(
      Set<Integer> silent, Set<Integer> undamaged, Set<Integer> unfitting, List<Guide> guides)
      implements Result {}

  private final DamagedSegment damaged;
  private final SegmentRewrite rewrite;
  private final RepairCalls calls;
  private final Optional<Guide> guide;
  private final OffsetRange range;
  private final Purpose purpose;
  private final Consumer<Result> ended;
  private final SourceWalk<Holder> walk = new SourceWalk<>(this::ask, this::onNoCopy);
  private final List<Holder> refused = new ArrayList<>();
  private final List<Guide> guides = new ArrayList<>();

  /**
   * @param guide is asked first
   */
  CopySearch(
      DamagedSegment damaged,
      RepairCalls calls,
      Optional<Guide> guide,
      OffsetRange range,
      Purpose purpose,
      Consumer<Result> ended) {
    this.damaged = damaged;
    this.rewrite = damaged.rewrite();
    this.calls = calls;
    this.guide = guide;
    this.range = range;
    this.purpose = purpose;
    this.ended = ended;
  }

  void start() {
    if (damaged.givenUp().filter(lost -> lost.takesCopyOf(range)).isPresent()) {
      onNoCopy();
      return;
    }
    Optional<Holder> first = guide.map(Guide::source);
    walk.start(
        calls.sourcesOf(range).stream()
            .sorted(Comparator.comparing(source -> !first.equals(Optional.of(source))))
            .toList());
  }

  private RepairDecisions decisions() {
    return damaged.decisionsAt(range.startOffset(), guide);
  }

  private void ask(Holder source) {
    calls.ask(
        source,
        range,
        decisions().request(),
        answer -> walk.onAnswer(answer, copy -> onCopy(source, copy)));
  }

  private void onCopy(Holder source, Copy copy) {
    RepairStep step = decisions().onCopy(source, copy);
    if (purpose == Purpose.PROBE && step != RepairStep.SKIP) {
      probe(source, copy);
    } else {
      perform(step, source, copy);
    }
  }

  private void perform(RepairStep step, Holder source, Copy copy) {
    Runnable refuse = () -> refuse(source);
    Runnable notTaken = () -> perform(decisions().onNotTaken(source, copy), source, copy);
    Runnable take = () -> fill(source, copy, () -> rewrite.fill(copy, true), notTaken);
    switch (step) {
      case SKIP -> walk.next();
      case TAKE -> take.run();
      case TAKE_IF_IDENTICAL -> takeIfIdentical(source, copy, notTaken);
      // An identical copy saves the check, which reads the whole log before the damage.
      case CHECK_MARKERS ->
          takeIfIdentical(source, copy, () -> calls.checkMarkers(copy, take, notTaken));
      case CHECK_COMMIT_MARKERS ->
          takeIfIdentical(source, copy, () -> calls.checkCommitMarkers(copy, take, notTaken));
      case COMPACT_COPY -> compact(source, copy);
      case FOLLOW_GUIDE -> {
        guides.add(new Guide(source, copy.source().segmentsHash()));
        refuse.run();
      }
      // A guide that has given records up may have its markers at other offsets.
      case TAKE_FROM_GUIDE ->
          calls.checkMarkers(
              copy,
              () -> fill(source, copy, () -> rewrite.fillAfterSurviving(copy), refuse),
              refuse);
      case REFUSE -> refuse.run();
    }
  }

  private void takeIfIdentical(Holder source, Copy copy, Runnable otherwise) {
    fill(source, copy, () -> rewrite.fill(copy, false), otherwise);
  }

  private void fill(Holder source, Copy copy, Callable<Filled> filling, Runnable otherwise) {
    calls.onWorker(
        filling,
        filled -> {
          if (filled == Filled.REFUSED) {
            otherwise.run();
          } else {
            ended.accept(new Taken(source, copy, filled));
          }
        });
  }

  private void compact(Holder source, Copy copy) {
    Consumer<Optional<Copy>> compacted =
        rest -> rest.ifPresentOrElse(it -> onCopy(source, it), () -> refuse(source));
    new CopyCompaction(damaged.log(), damaged.rules(), calls, source, copy, compacted)
        .start(damaged.parts().uniqueIds().get());
  }

  private void probe(Holder source, Copy copy) {
    boolean mayDiffer = decisions().isWorthAnAttempt(source, copy);
    calls.onWorker(
        () -> mayDiffer || rewrite.patch().fits(range, copy),
        mayFit -> {
          if (mayFit) {
            ended.accept(new WorthAnAttempt());
          } else {
            refuse(source);
          }
        });
  }

  private void refuse(Holder source) {
    refused.add(source);
    walk.next();
  }

  private void onNoCopy() {
    Set<Integer> unfitting = idsOf(refused);
    Optional<Copy> gap = damaged.givenUp().flatMap(lost -> lost.replacement(range));
    if (gap.isPresent() && decisions().mayLeaveGap(!unfitting.isEmpty())) {
      ended.accept(purpose == Purpose.PROBE ? new WorthAnAttempt() : new Lost(gap.get()));
    } else {
      ended.accept(new NotFound(idsOf(walk.silent()), idsOf(walk.undamaged()), unfitting, guides));
    }
  }

  /** Leaves out set-aside logs, which are no reason to wait, or to copy this replica again. */
  private static Set<Integer> idsOf(Collection<Holder> sources) {
    return sources.stream()
        .filter(source -> !source.isSetAside())
        .map(Holder::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
