package io.gofka.coordinator.share.partition;

import io.gofka.coordinator.runtime.LogBatch;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Range;
import io.gofka.coordinator.share.state.DeliveryState;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the records that one member gets from one read of the log, and reserves them. Offsets
 * without a record to deliver are archived on the way.
 *
 * <p>A consumer that fails because of one record loses all records of the same answer, and each of
 * them uses up a delivery. So records that near their limit are delivered in smaller and smaller
 * parts, apart from others, and alone in their last delivery: only the record that causes the
 * failures reaches the limit.
 */
final class Acquisition {
  private final Runs runs;
  private final ShareRules rules;
  private final Allowance allowance;
  private final RecordLock lock;
  private final long writeNumber;
  private final List<Range> ranges = new ArrayList<>();
  private long locksLeft;
  private long suspectsLeft = -1;
  private int firstPosition;
  private int endPosition;
  private long endOffset;
  private boolean stopped;
  private boolean archived;

  Acquisition(
      Runs runs,
      ShareRules rules,
      Allowance allowance,
      RecordLock lock,
      long locksLeft,
      long writeNumber) {
    this.runs = runs;
    this.rules = rules;
    this.allowance = allowance;
    this.lock = lock;
    this.locksLeft = locksLeft;
    this.writeNumber = writeNumber;
  }

  RecordLock lock() {
    return lock;
  }

  /** With the delivery counts that the records have once they are delivered. */
  List<Range> ranges() {
    return ranges;
  }

  /** Where the first batch with acquired records begins in the bytes that were read. */
  int firstPosition() {
    return firstPosition;
  }

  /** From there to the end of the last such batch. */
  int sizeInBytes() {
    return endPosition - firstPosition;
  }

  /** The first offset after that last batch. */
  long endOffset() {
    return endOffset;
  }

  /** Whether the records were chosen with a key order. */
  boolean isOrdered() {
    return rules.keyOrder();
  }

  boolean hasArchived() {
    return archived;
  }

  /**
   * @param readOffset where the read began: the log has no records between it and the first batch
   */
  void choose(long readOffset, List<LogBatch> batches) {
    long offset = readOffset;
    for (LogBatch batch : batches) {
      if (stopped || locksLeft <= 0 || allowance.isUsedUp() || isBeyondStateLimit(batch)) {
        break;
      }
      archive(offset, batch.deliverable() ? batch.firstOffset() : batch.endOffset());
      if (batch.deliverable()) {
        chooseFrom(batch, Math.max(offset, batch.firstOffset()));
      }
      offset = batch.endOffset();
    }
    if (suspectsLeft >= 0) {
      allowance.close();
    }
  }

  /** Reserves what a {@link KeyOrder} has chosen; the positions are those of its bytes. */
  void take(ChosenBatches chosen) {
    chosen.forEachRange(
        (first, end, areFound) -> {
          if (areFound) {
            take(first, end);
          } else {
            archive(first, end);
          }
        });
    endPosition = chosen.bytes().readableBytes();
    allowance.use(0, endPosition);
    if (chosen.isFull()) {
      allowance.close();
    }
  }

  private void take(long first, long end) {
    runs.extendTo(end);
    for (Run run : runs.within(first, end)) {
      if (run.isAvailable()) { // A later read may have found that the log start has passed it.
        runs.put(run.lockedBy(lock));
        allowance.use(run.size(), 0);
        addRange(new Range(run.firstOffset(), run.endOffset() - 1, run.deliveryCount() + 1));
        if (run.deliveryCount() >= rules.suspectFromCount()) {
          allowance.close();
        }
      }
    }
  }

  /** See {@link SharePartition#canAcquire}; the first batch always makes progress. */
  private boolean isBeyondStateLimit(LogBatch batch) {
    return (archived || !ranges.isEmpty())
        && batch.firstOffset() >= runs.endOffset()
        && runs.count() >= 2L * rules.maxRecordLocks();
  }

  private void archive(long first, long end) {
    runs.extendTo(end);
    for (Run run : runs.within(first, end)) {
      if (run.isAvailable()) {
        runs.put(run.finished(DeliveryState.ARCHIVED, writeNumber));
        archived = true;
      }
    }
  }

  private void chooseFrom(LogBatch batch, long first) {
    runs.extendTo(batch.endOffset());
    for (Run run : runs.within(first, batch.endOffset())) {
      if (run.isAvailable() && !stopped) {
        long size = fits(batch) ? Math.min(run.size(), mostOf(run, batch)) : 0;
        if (size > 0) {
          // As it is now: mostOf may have split it.
          reserve(
              runs.at(run.firstOffset()).between(run.firstOffset(), run.firstOffset() + size),
              batch);
        }
        stopped = size < run.size();
      }
    }
  }

  private boolean fits(LogBatch batch) {
    boolean fits = allowance.isUnused() || addedBytes(batch) <= allowance.bytesLeft();
    if (!fits) {
      allowance.close();
    }
    return fits;
  }

  private int addedBytes(LogBatch batch) {
    return ranges.isEmpty() ? batch.sizeInBytes() : batch.endPosition() - endPosition;
  }

  /** How many records of an available run may be added to the answer. */
  private long mostOf(Run run, LogBatch batch) {
    boolean isSuspect = run.deliveryCount() >= rules.suspectFromCount();
    if (isSuspect && allowance.isUnused()) {
      suspectsLeft = suspectsAtOnce(run, batch);
    }
    if (suspectsLeft >= 0) {
      boolean belongs =
          ranges.isEmpty() || ranges.get(0).deliveryCount() == run.deliveryCount() + 1;
      return belongs ? Math.min(suspectsLeft, locksLeft) : 0;
    }
    if (isSuspect) {
      allowance.close();
      return 0;
    }
    return allowance.limits().mode() == AcquireRecords.Mode.RECORD_LIMIT
        ? Math.min(locksLeft, allowance.recordsLeft())
        : locksLeft;
  }

  /** Half as many with each delivery, counted from those that came together before. */
  private long suspectsAtOnce(Run run, LogBatch batch) {
    if (run.deliveryCount() + 1 >= rules.deliveryCountLimit()) {
      return 1;
    }
    long first = run.firstOffset();
    long most =
        allowance.limits().mode() == AcquireRecords.Mode.RECORD_LIMIT
            ? allowance.recordsLeft()
            : Math.max(allowance.recordsLeft(), batch.endOffset() - first);
    Run whole = runs.at(first);
    if (whole.splitFrom() == 0) {
      whole = whole.between(first, Math.min(whole.endOffset(), first + most)).split();
      runs.put(whole);
    }
    int halvings = run.deliveryCount() - rules.suspectFromCount() + 1;
    return Math.max(1, Math.min(whole.splitFrom() >> halvings, most));
  }

  private void reserve(Run run, LogBatch batch) {
    runs.put(run.lockedBy(lock));
    allowance.use(run.size(), addedBytes(batch));
    locksLeft -= run.size();
    if (suspectsLeft >= 0) {
      suspectsLeft -= run.size();
    }
    if (ranges.isEmpty()) {
      firstPosition = batch.position();
    }
    endPosition = batch.endPosition();
    endOffset = batch.endOffset();
    addRange(new Range(run.firstOffset(), run.endOffset() - 1, run.deliveryCount() + 1));
  }

  private void addRange(Range next) {
    int last = ranges.size() - 1;
    if (last >= 0 && continues(ranges.get(last), next)) {
      ranges.set(
          last, new Range(ranges.get(last).firstOffset(), next.lastOffset(), next.deliveryCount()));
    } else {
      ranges.add(next);
    }
  }

  private boolean continues(Range range, Range next) {
    boolean isFull =
        allowance.limits().mode() == AcquireRecords.Mode.BATCH_OPTIMIZED
            && next.firstOffset() - range.firstOffset() >= allowance.limits().batchSize();
    return !isFull
        && range.lastOffset() + 1 == next.firstOffset()
        && range.deliveryCount() == next.deliveryCount();
  }
}
