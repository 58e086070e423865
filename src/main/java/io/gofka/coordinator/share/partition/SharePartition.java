package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.runtime.LogBatch;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.MeasureShares.Event;
import io.gofka.coordinator.share.state.DeliveryState;
import io.gofka.coordinator.share.state.StateBatch;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The records of one partition as one share group sees them, for one leader epoch and one state
 * epoch (KIP-932). Confined to one thread, without I/O or clock; times are monotonic ms.
 *
 * <pre>
 * available → acquired → acknowledged                 accepted
 *                      → backoff → available          released, or the lock has expired
 *                      → archiving → archived         rejected, or released at the delivery limit
 * available → archived                                no record there, or none to deliver
 * </pre>
 *
 * Archiving is skipped for a record that gets no dead letter. Without {@code
 * gofka.share.retry.backoff.ms}, the backoff is skipped. A backoff isn't stored, so a new leader
 * begins it again.
 *
 * <p>With {@code gofka.share.key.order}, a {@link KeyOrder} says which available records may be
 * acquired.
 *
 * <p>Changes take effect in memory at once, and are never taken back because a write fails: each
 * {@link #nextWrite} has everything that isn't known to be committed. The share coordinator merges
 * writes so that repeated and late ones do no harm. The owner must wait for a write that began
 * after {@link #acknowledge} before it answers, and for one after {@link #count} before it calls
 * {@link #deliver}.
 */
final class SharePartition {
  /** The changes that are not known to be committed; {@code number} is for {@link #onWritten}. */
  record Write(long number, long startOffset, List<StateBatch> batches) {}

  private static final int MIN_WAIT_MS = 2;
  private static final int WAITS_PER_AGE = 4;

  private final Runs runs;
  private final RecordCounts counts;
  private final SharePartitionCount memory;
  private ShareRules rules;
  private Optional<KeyOrder> keyOrder = Optional.empty();
  private long nextWrite = 1;
  private long committedWrite;
  private long lastChangeWrite;

  /**
   * @param batches as stored: sorted, and none below the start offset
   */
  SharePartition(
      long startOffset,
      List<StateBatch> batches,
      ShareRules rules,
      RecordCounts counts,
      SharePartitionCount memory,
      long nowMs) {
    this.runs = new Runs(startOffset);
    this.counts = counts;
    this.memory = memory;
    this.rules = rules;
    for (StateBatch batch : batches) {
      Run run =
          Run.untouched(batch.firstOffset(), batch.lastOffset() + 1)
              .counted(batch.deliveryCount(), 0)
              .finished(batch.deliveryState(), 0);
      // The reason isn't stored, but below the limit there is only one.
      boolean rejected =
          run.state() == DeliveryState.ARCHIVING
              && run.deliveryCount() < rules.deliveryCountLimit();
      runs.put(rejected ? run.asRejected() : run);
    }
    runs.replace(Run::isAvailable, run -> withBackoff(run, nowMs));
    onRules(rules);
  }

  /** The group's settings have changed. They also apply to backoffs that have begun. */
  void onRules(ShareRules changed) {
    ShareRules before = rules;
    rules = changed;
    if (!rules.keyOrder() || rules.isolationLevel() != before.isolationLevel()) {
      forgetKeys();
    }
    if (rules.keyOrder() && keyOrder.isEmpty()) {
      keyOrder = Optional.of(new KeyOrder(runs, memory, this::archive));
    }
    runs.replace(
        Run::backsOff,
        run ->
            withBackoff(run.unlocked(), run.expiresAtMs() - before.backoffMs(run.deliveryCount())));
    runs.replace(Run::isAvailable, this::released);
    if (!rules.keepsGivenUp()) {
      runs.replace(
          run -> run.state() == DeliveryState.ARCHIVING,
          run -> finished(run, DeliveryState.ARCHIVED));
    }
    tidy();
  }

  /** The owner must call this when it drops the partition. */
  void forgetKeys() {
    keyOrder.ifPresent(KeyOrder::close);
    keyOrder = Optional.empty();
  }

  Optional<KeyOrder> keyOrder() {
    return keyOrder;
  }

  long startOffset() {
    return runs.startOffset();
  }

  // ---- acquiring

  /** Where the next read of the log begins. */
  long nextOffset() {
    return keyOrder.isPresent() ? keyOrder.get().nextOffset() : runs.firstAvailableOffset();
  }

  /**
   * Whether the limits leave room for another record. Records that back off or wait for the
   * dead-letter topic count as locked. A record that stays locked doesn't stop the delivery of
   * later ones, until the state behind it has as many runs as there may be locks: that bounds the
   * stored state.
   */
  boolean canAcquire() {
    if (keyOrder.isPresent()) {
      return locksLeft() > 0 && (keyOrder.get().hasReady() || keyOrder.get().canLookAhead());
    }
    boolean stateIsFull = runs.count() > rules.maxRecordLocks() && nextOffset() == runs.endOffset();
    return locksLeft() > 0 && !stateIsFull;
  }

  long locksLeft() {
    return rules.maxRecordLocks() - runs.lockedRecords() - runs.archivingRecords();
  }

  /**
   * Reserves records for a member. If there are any, {@link #count} and {@link #deliver} must
   * follow, or {@link #giveBack}.
   *
   * @param batches what the log has returned for a read at {@code readOffset}
   */
  Acquisition reserve(
      String memberId, long readOffset, List<LogBatch> batches, Allowance allowance) {
    return reserve(memberId, allowance, acquisition -> acquisition.choose(readOffset, batches));
  }

  /** With a key order: see {@link KeyOrder#onKeys}. */
  void onKeys(RecordKeys keys) {
    keyOrder.orElseThrow().onKeys(keys);
    tidy();
  }

  /** With a key order: see {@link KeyOrder#choose}. */
  long[] choose(Allowance allowance) {
    return keyOrder.orElseThrow().choose(allowance, locksLeft(), rules);
  }

  /** With a key order: reserves the chosen records that the log has returned. */
  Acquisition reserve(String memberId, ChosenBatches chosen, Allowance allowance) {
    return reserve(memberId, allowance, acquisition -> acquisition.take(chosen));
  }

  private Acquisition reserve(String memberId, Allowance allowance, Consumer<Acquisition> choice) {
    Acquisition acquisition =
        new Acquisition(runs, rules, allowance, new RecordLock(memberId), locksLeft(), nextWrite);
    choice.accept(acquisition);
    if (acquisition.hasArchived()) {
      change();
    }
    tidy();
    return acquisition;
  }

  /** Raises the delivery counts of reserved records. */
  void count(RecordLock lock) {
    lock.becomeCounted();
    runs.replaceActive(run -> run.has(lock), run -> run.counted(run.deliveryCount() + 1, change()));
    tidy();
  }

  /** The records are sent to the member; their lock begins. */
  void deliver(RecordLock lock, long nowMs) {
    lock.becomeDelivered(nowMs + rules.lockDurationMs());
    tidy();
  }

  /**
   * The records are not sent. The raised count may be stored, but the next delivery has the same
   * count, so failed writes don't add up.
   */
  void giveBack(RecordLock lock) {
    int raisedBy = lock.phase() == RecordLock.Phase.RESERVED ? 0 : 1;
    runs.replaceActive(
        run -> run.has(lock),
        run -> released(run.counted(run.deliveryCount() - raisedBy, run.writeNumber())));
    tidy();
  }

  /** Records below this offset have been deleted. Those that are locked can still be accepted. */
  void onLogStart(long logStartOffset) {
    runs.extendTo(logStartOffset);
    for (Run run : runs.within(runs.startOffset(), logStartOffset)) {
      if (run.isAvailable()) {
        archive(run);
      }
    }
    keyOrder.ifPresent(order -> order.onNoRecordsBelow(logStartOffset));
    tidy();
  }

  private void archive(Run run) {
    runs.put(finished(run, DeliveryState.ARCHIVED));
  }

  /**
   * How long a member's fetch should wait for records. A client can't acknowledge while its fetch
   * waits, and with a key order, its acknowledgement may be what other records wait for. The time
   * grows with the age of the member's latest lock, so that slow work causes few empty fetches.
   */
  long maxWaitMs(String memberId, long nowMs) {
    long waitMs = Long.MAX_VALUE;
    if (keyOrder.filter(KeyOrder::hasWaitingRecords).isPresent()) {
      for (Run run : runs.active()) {
        if (run.isDeliveredTo(memberId)) {
          long ageMs = nowMs - (run.expiresAtMs() - rules.lockDurationMs());
          waitMs = Math.min(waitMs, Math.max(MIN_WAIT_MS, ageMs / WAITS_PER_AGE));
        }
      }
    }
    return waitMs;
  }

  // ---- acknowledging

  /**
   * Applies all acknowledgements or none. Those below the start offset are ignored, as in Kafka,
   * except for renewals.
   *
   * @throws ApiException INVALID_RECORD_STATE when the member doesn't hold one of the records;
   *     INVALID_REQUEST for an offset beyond all that are in flight
   */
  void acknowledge(String memberId, List<Acknowledgement> acknowledgements, long nowMs) {
    acknowledgements.forEach(one -> check(memberId, one));
    RecordLock renewed = new RecordLock(memberId);
    renewed.becomeDelivered(nowMs + rules.lockDurationMs());
    for (Acknowledgement one : acknowledgements) {
      for (Run run : runs.within(one.firstOffset(), one.endOffset())) {
        runs.put(
            switch (one.type()) {
              case ACCEPT -> finished(noted(Event.ACCEPTED, run), DeliveryState.ACKNOWLEDGED);
              case GAP -> finished(run, DeliveryState.ARCHIVED);
              case REJECT ->
                  givenUp(noted(Event.REJECTED, run), rules.deadLetterTopic().isPresent())
                      .asRejected();
              case RELEASE -> failed(noted(Event.RELEASED, run), nowMs);
              case RENEW -> run.lockedBy(renewed);
            });
      }
    }
    tidy();
  }

  private void check(String memberId, Acknowledgement one) {
    if (one.type() == AcknowledgeRecords.Type.RENEW && !rules.allowsRenew()) {
      throw new ApiException(
          ErrorCode.INVALID_RECORD_STATE,
          "locks can't be renewed: the group's share.renew.acknowledge.enable is false");
    }
    if (one.type() == AcknowledgeRecords.Type.RENEW && one.firstOffset() < runs.startOffset()) {
      throw notHeld(one.firstOffset());
    }
    if (one.endOffset() > runs.endOffset()) {
      throw new ApiException(
          runs.count() == 0 ? ErrorCode.INVALID_RECORD_STATE : ErrorCode.INVALID_REQUEST,
          "offset " + (one.endOffset() - 1) + " has not been delivered");
    }
    for (Run run : runs.within(one.firstOffset(), one.endOffset())) {
      if (!run.isDeliveredTo(memberId)) {
        throw notHeld(run.firstOffset());
      }
    }
  }

  static ApiException notHeld(long offset) {
    return new ApiException(
        ErrorCode.INVALID_RECORD_STATE,
        "The record state is invalid: this member doesn't hold offset "
            + offset
            + ": it is acknowledged already, its lock has expired, or the leader has changed");
  }

  /** Releases all records that were delivered to a member. */
  void release(String memberId, long nowMs) {
    runs.replaceActive(
        run -> run.isDeliveredTo(memberId), run -> failed(noted(Event.RELEASED, run), nowMs));
    tidy();
  }

  /** Releases the records whose locks have expired, and ends the backoffs that are over. */
  void onTime(long nowMs) {
    if (runs.nextExpiryMs() <= nowMs) {
      runs.replaceActive(
          run -> run.expiresAtMs() <= nowMs && !run.backsOff(),
          run -> failed(noted(Event.LOCK_EXPIRED, run), run.expiresAtMs()));
      runs.replaceActive(run -> run.expiresAtMs() <= nowMs, Run::unlocked);
      tidy();
    }
  }

  /** When {@link #onTime} is due; {@link Long#MAX_VALUE} for never. */
  long nextExpiryMs() {
    return runs.nextExpiryMs();
  }

  /** A delivery has ended at that time, with neither an accept nor a reject. */
  private Run failed(Run run, long endedMs) {
    return withBackoff(released(run), endedMs);
  }

  private Run withBackoff(Run run, long fromMs) {
    return needsBackoff(run)
        ? run.lockedBy(RecordLock.backoff(fromMs + rules.backoffMs(run.deliveryCount())))
        : run;
  }

  private boolean needsBackoff(Run run) {
    return run.isAvailable() && rules.backoffMs(run.deliveryCount()) > 0;
  }

  private Run released(Run run) {
    if (run.deliveryCount() < rules.deliveryCountLimit()) {
      return run.unlocked();
    }
    return givenUp(noted(Event.GIVEN_UP, run), rules.keepsGivenUp());
  }

  private Run noted(Event event, Run run) {
    counts.add(event, run.size());
    return run;
  }

  private Run givenUp(Run run, boolean getsDeadLetter) {
    return finished(run, getsDeadLetter ? DeliveryState.ARCHIVING : DeliveryState.ARCHIVED);
  }

  private Run finished(Run run, DeliveryState state) {
    return run.finished(state, change());
  }

  // ---- dead letters

  long waitingDeadLetters() {
    return runs.archivingRecords();
  }

  /**
   * The records that are due for the dead-letter topic, ascending. Only those whose state is
   * committed: any other could still be delivered and accepted under the next leader.
   */
  List<Run> deadLetters() {
    return runs.archivingRecords() == 0
        ? List.of()
        : runs.active().stream()
            .filter(run -> run.state() == DeliveryState.ARCHIVING)
            .filter(run -> run.writeNumber() <= committedWrite)
            .toList();
  }

  /** The dead letters for these runs are committed in their topic, up to an offset. */
  void onDeadLettersWritten(List<Run> asked, long endOffset) {
    for (Run one : asked) {
      for (Run run : runs.within(one.firstOffset(), Math.min(one.endOffset(), endOffset))) {
        archive(run);
      }
    }
    tidy();
  }

  // ---- writing

  /** Whether something has changed that is not known to be committed. */
  boolean needsWrite() {
    return lastChangeWrite > committedWrite;
  }

  /** Whether a new leader would do exactly the same as this one. */
  boolean isAtRest() {
    return !needsWrite()
        && runs.lockedRecords() == 0
        && runs.archivingRecords() == 0
        && !hasEndedBackoff();
  }

  /** Whether a record is available whose backoff would begin again if the state were loaded. */
  boolean hasEndedBackoff() {
    return runs.all().stream().anyMatch(this::needsBackoff);
  }

  Write nextWrite() {
    List<StateBatch> changed =
        runs.active().stream()
            .filter(run -> run.writeNumber() > committedWrite)
            .map(Run::stored)
            .toList();
    return new Write(nextWrite++, runs.startOffset(), changed);
  }

  /** A write is committed. */
  void onWritten(long number) {
    committedWrite = Math.max(committedWrite, number);
    tidy();
  }

  /** Notes a change that has to be stored, and returns the number of the write that will do it. */
  private long change() {
    lastChangeWrite = nextWrite;
    return nextWrite;
  }

  private void tidy() {
    runs.tidy(committedWrite);
  }
}
