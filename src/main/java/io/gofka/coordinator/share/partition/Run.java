package io.gofka.coordinator.share.partition;

import io.gofka.coordinator.share.state.DeliveryState;
import io.gofka.coordinator.share.state.StateBatch;
import java.util.Optional;

/**
 * Consecutive offsets of a share partition that are in the same state.
 *
 * @param endOffset the first offset after them
 * @param state as it is stored: records that are acquired or back off are AVAILABLE and have a lock
 * @param rejected whether a member has rejected them; tells why they are ARCHIVING
 * @param writeNumber of the first write that has their latest change
 * @param splitFrom how many records came together before they were first delivered in smaller
 *     parts; 0 until then. Not stored, and no reason to keep runs apart
 */
record Run(
    long firstOffset,
    long endOffset,
    DeliveryState state,
    int deliveryCount,
    Optional<RecordLock> lock,
    boolean rejected,
    long writeNumber,
    long splitFrom) {

  /** Offsets that have never been delivered. */
  static Run untouched(long firstOffset, long endOffset) {
    return new Run(
        firstOffset, endOffset, DeliveryState.AVAILABLE, 0, Optional.empty(), false, 0, 0);
  }

  long size() {
    return endOffset - firstOffset;
  }

  boolean isAvailable() {
    return state == DeliveryState.AVAILABLE && lock.isEmpty();
  }

  boolean backsOff() {
    return lock.isPresent() && lock.get().phase() == RecordLock.Phase.BACKOFF;
  }

  /** {@link Long#MAX_VALUE} without a lock that can expire. */
  long expiresAtMs() {
    return lock.isPresent() ? lock.get().expiresAtMs() : Long.MAX_VALUE;
  }

  boolean has(RecordLock wanted) {
    return lock.isPresent() && lock.get() == wanted;
  }

  boolean isDeliveredTo(String memberId) {
    return lock.isPresent() && lock.get().isDeliveredTo(memberId);
  }

  Run between(long first, long end) {
    return new Run(first, end, state, deliveryCount, lock, rejected, writeNumber, splitFrom);
  }

  Run lockedBy(RecordLock holder) {
    return new Run(
        firstOffset,
        endOffset,
        state,
        deliveryCount,
        Optional.of(holder),
        false,
        writeNumber,
        splitFrom);
  }

  Run unlocked() {
    return new Run(
        firstOffset,
        endOffset,
        state,
        deliveryCount,
        Optional.empty(),
        false,
        writeNumber,
        splitFrom);
  }

  Run counted(int count, long write) {
    return new Run(firstOffset, endOffset, state, count, lock, rejected, write, splitFrom);
  }

  Run finished(DeliveryState next, long write) {
    return new Run(
        firstOffset, endOffset, next, deliveryCount, Optional.empty(), false, write, splitFrom);
  }

  Run split() {
    return new Run(
        firstOffset, endOffset, state, deliveryCount, lock, rejected, writeNumber, size());
  }

  Run asRejected() {
    return new Run(
        firstOffset, endOffset, state, deliveryCount, lock, true, writeNumber, splitFrom);
  }

  /** Whether one run can stand for both, given the last write that is known to be committed. */
  boolean canJoin(Run next, long committedWrite) {
    return state == next.state
        && deliveryCount == next.deliveryCount
        && (lock.equals(next.lock) || backsOffWith(next))
        && rejected == next.rejected
        && Math.max(writeNumber, committedWrite) == Math.max(next.writeNumber, committedWrite);
  }

  private boolean backsOffWith(Run other) {
    return backsOff() && other.backsOff() && expiresAtMs() == other.expiresAtMs();
  }

  StateBatch stored() {
    return new StateBatch(firstOffset, endOffset - 1, state, deliveryCount);
  }
}
