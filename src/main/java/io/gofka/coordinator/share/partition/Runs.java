package io.gofka.coordinator.share.partition;

import io.gofka.coordinator.share.state.DeliveryState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The state of all offsets between the start offset and the end offset of a share partition, as
 * {@link Run}s without holes. Offsets below the start are done; those from the end on have never
 * been delivered. After changes, {@link #tidy} must be called before the figures are read.
 *
 * <p>A run is <i>active</i> while it is locked, waits for its dead letters, or has a change that
 * isn't committed. The work for a delivery grows only with the active runs, because tens of
 * thousands of other runs can lie behind a key that is stuck.
 */
final class Runs {
  private final TreeMap<Long, Run> runs = new TreeMap<>();
  private final TreeMap<Long, Run> active = new TreeMap<>();

  /** The offsets at which a run may have become equal to the run before it. */
  private List<Long> joinable = new ArrayList<>();

  private Optional<Consumer<Run>> observer = Optional.empty();
  private long startOffset;
  private long endOffset;
  private long committedWrite;
  private long firstAvailableOffset;
  private long lockedRecords;
  private long archivingRecords;
  private int completeRuns;
  private long nextExpiryMs;

  Runs(long startOffset) {
    this.startOffset = startOffset;
    this.endOffset = startOffset;
    this.firstAvailableOffset = startOffset;
  }

  /** The observer gets each run that is put or replaced, and must not change the runs. */
  void observe(Optional<Consumer<Run>> next) {
    observer = next;
  }

  long startOffset() {
    return startOffset;
  }

  long endOffset() {
    return endOffset;
  }

  /** The end offset when nothing before it is available. */
  long firstAvailableOffset() {
    return firstAvailableOffset;
  }

  long lockedRecords() {
    return lockedRecords;
  }

  long archivingRecords() {
    return archivingRecords;
  }

  /** {@link Long#MAX_VALUE} when no lock can expire. */
  long nextExpiryMs() {
    return nextExpiryMs;
  }

  int count() {
    return runs.size();
  }

  /** How many runs are acknowledged or archived. */
  int completeRuns() {
    return completeRuns;
  }

  Collection<Run> all() {
    return Collections.unmodifiableCollection(runs.values());
  }

  /** Ascending. */
  Collection<Run> active() {
    return Collections.unmodifiableCollection(active.values());
  }

  /** The run that has an offset, which must be between start and end. */
  Run at(long offset) {
    return runs.floorEntry(offset).getValue();
  }

  /** The runs with offsets in a range, cut to it. Offsets outside start and end are left out. */
  List<Run> within(long first, long end) {
    List<Run> found = new ArrayList<>();
    long last = Math.min(end, endOffset);
    for (long offset = Math.max(first, startOffset); offset < last; ) {
      Run run = at(offset);
      found.add(run.between(offset, Math.min(run.endOffset(), last)));
      offset = run.endOffset();
    }
    return found;
  }

  /** Moves the end offset forward, if it is lower. */
  void extendTo(long offset) {
    if (offset > endOffset) {
      store(Run.untouched(endOffset, offset));
      joinable.add(endOffset);
      endOffset = offset;
    }
  }

  /** Replaces the state of the run's offsets, which must not be below the start. */
  void put(Run run) {
    extendTo(run.endOffset());
    Run first = at(run.firstOffset());
    Run last = first;
    while (last.endOffset() < run.endOffset()) {
      last = runs.get(last.endOffset());
      remove(last);
    }
    if (first.firstOffset() < run.firstOffset()) {
      store(first.between(first.firstOffset(), run.firstOffset()));
    }
    if (last.endOffset() > run.endOffset()) {
      store(last.between(run.endOffset(), last.endOffset()));
    }
    change(run);
  }

  /** Replaces each run that matches; {@code change} must keep its offsets. */
  void replace(Predicate<Run> which, UnaryOperator<Run> change) {
    runs.values().stream().filter(which).toList().forEach(run -> change(change.apply(run)));
  }

  /** The same for the active runs. */
  void replaceActive(Predicate<Run> which, UnaryOperator<Run> change) {
    active.values().stream().filter(which).toList().forEach(run -> change(change.apply(run)));
  }

  private void change(Run run) {
    store(run);
    mayJoin(run);
    if (run.isAvailable()) {
      firstAvailableOffset = Math.min(firstAvailableOffset, run.firstOffset());
    }
    if (observer.isPresent()) {
      observer.get().accept(run);
    }
  }

  private void mayJoin(Run run) {
    joinable.add(run.firstOffset());
    joinable.add(run.endOffset());
  }

  private void store(Run run) {
    Long key = run.firstOffset();
    Run replaced = runs.put(key, run);
    completeRuns += run.state().isComplete() ? 1 : 0;
    completeRuns -= replaced != null && replaced.state().isComplete() ? 1 : 0;
    if (isActive(run)) {
      active.put(key, run);
    } else if (replaced != null && isActive(replaced)) {
      active.remove(key);
    }
  }

  private void remove(Run run) {
    runs.remove(run.firstOffset());
    completeRuns -= run.state().isComplete() ? 1 : 0;
    if (isActive(run)) {
      active.remove(run.firstOffset());
    }
  }

  private boolean isActive(Run run) {
    return run.lock().isPresent()
        || run.state() == DeliveryState.ARCHIVING
        || run.writeNumber() > committedWrite;
  }

  /** Moves the start past what is done, joins equal neighbours, and computes the figures. */
  void tidy(long nowCommitted) {
    if (nowCommitted != committedWrite) {
      onCommitted(nowCommitted);
    }
    while (!runs.isEmpty() && runs.firstEntry().getValue().state().isComplete()) {
      Run done = runs.firstEntry().getValue();
      remove(done);
      startOffset = done.endOffset();
    }
    if (!joinable.isEmpty()) {
      joinable.forEach(this::joinAt);
      joinable = new ArrayList<>();
    }
    firstAvailableOffset = firstAvailableFrom(Math.max(startOffset, firstAvailableOffset));
    lockedRecords = 0;
    archivingRecords = 0;
    nextExpiryMs = Long.MAX_VALUE;
    for (Run run : active.values()) {
      if (run.lock().isPresent()) {
        lockedRecords += run.size();
        nextExpiryMs = Math.min(nextExpiryMs, run.lock().get().expiresAtMs());
      } else if (run.state() == DeliveryState.ARCHIVING) {
        archivingRecords += run.size();
      }
    }
  }

  private void onCommitted(long write) {
    long before = committedWrite;
    committedWrite = write;
    for (Iterator<Run> each = active.values().iterator(); each.hasNext(); ) {
      Run run = each.next();
      if (run.writeNumber() > before && run.writeNumber() <= write) {
        mayJoin(run);
        if (!isActive(run)) {
          each.remove();
        }
      }
    }
  }

  private void joinAt(Long offset) {
    Run next = offset > startOffset ? runs.get(offset) : null;
    if (next != null) {
      Run run = at(offset - 1);
      if (run.canJoin(next, committedWrite)) {
        remove(next);
        store(run.between(run.firstOffset(), next.endOffset()));
      }
    }
  }

  private long firstAvailableFrom(long offset) {
    if (offset < endOffset) {
      for (Run run : runs.tailMap(at(offset).firstOffset()).values()) {
        if (run.isAvailable()) {
          return run.firstOffset();
        }
      }
    }
    return endOffset;
  }
}
