package io.gofka.coordinator.share.partition;

import io.gofka.coordinator.share.state.DeliveryState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The state of all offsets between the start offset and the end offset of a share partition, as
 * {@link Run}s without holes. Offsets below the start are done; those from the end on have never
 * been delivered. After changes, {@link #tidy} must be called before the figures are read.
 */
final class Runs {
  private final TreeMap<Long, Run> runs = new TreeMap<>();
  private long startOffset;
  private long endOffset;
  private long firstAvailableOffset;
  private long lockedRecords;
  private long archivingRecords;
  private long nextExpiryMs;

  Runs(long startOffset) {
    this.startOffset = startOffset;
    this.endOffset = startOffset;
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

  Collection<Run> all() {
    return Collections.unmodifiableCollection(runs.values());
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
      runs.put(endOffset, Run.untouched(endOffset, offset));
      endOffset = offset;
    }
  }

  /** Replaces the state of the run's offsets, which must not be below the start. */
  void put(Run run) {
    extendTo(run.endOffset());
    splitAt(run.firstOffset());
    splitAt(run.endOffset());
    runs.subMap(run.firstOffset(), run.endOffset()).clear();
    runs.put(run.firstOffset(), run);
  }

  /** Replaces each run that matches; {@code change} must keep its offsets. */
  void replace(Predicate<Run> which, UnaryOperator<Run> change) {
    runs.replaceAll((first, run) -> which.test(run) ? change.apply(run) : run);
  }

  private void splitAt(long offset) {
    if (offset < endOffset) {
      Run run = at(offset);
      if (run.firstOffset() < offset) {
        runs.put(run.firstOffset(), run.between(run.firstOffset(), offset));
        runs.put(offset, run.between(offset, run.endOffset()));
      }
    }
  }

  /** Moves the start past what is done, joins equal neighbours, and computes the figures. */
  void tidy(long committedWrite) {
    while (!runs.isEmpty() && runs.firstEntry().getValue().state().isComplete()) {
      startOffset = runs.pollFirstEntry().getValue().endOffset();
    }
    join(committedWrite);
    firstAvailableOffset = endOffset;
    lockedRecords = 0;
    archivingRecords = 0;
    nextExpiryMs = Long.MAX_VALUE;
    for (Run run : runs.values()) {
      if (run.lock().isPresent()) {
        lockedRecords += run.size();
        nextExpiryMs = Math.min(nextExpiryMs, run.lock().get().expiresAtMs());
      } else if (run.isAvailable()) {
        firstAvailableOffset = Math.min(firstAvailableOffset, run.firstOffset());
      } else if (run.state() == DeliveryState.ARCHIVING) {
        archivingRecords += run.size();
      }
    }
  }

  private void join(long committedWrite) {
    for (long offset = startOffset; offset < endOffset; ) {
      Run run = runs.get(offset);
      Run next = runs.get(run.endOffset());
      if (next != null && run.canJoin(next, committedWrite)) {
        runs.remove(next.firstOffset());
        runs.put(offset, run.between(offset, next.endOffset()));
      } else {
        offset = run.endOffset();
      }
    }
  }
}
