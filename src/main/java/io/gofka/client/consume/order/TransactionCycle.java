package io.gofka.client.consume.order;

import io.gofka.client.consume.order.CycleEffect.Abort;
import io.gofka.client.consume.order.CycleEffect.Begin;
import io.gofka.client.consume.order.CycleEffect.Commit;
import io.gofka.client.consume.order.CycleEffect.Dispatch;
import io.gofka.client.consume.order.CycleEffect.Rewind;
import io.gofka.client.consume.order.CycleEffect.Settled;
import io.gofka.client.consume.order.Dispatcher.Gate;
import io.gofka.common.Backoff;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which handler calls share a transaction, when it is committed, and where the partitions
 * go on after an abort. Takes events with the monotonic time (ms); {@link #next} says what to do.
 * Confined to one thread, without I/O or clock.
 *
 * <p>The rule behind it: a transaction is committed only while no handler runs, and only if the
 * records handled in it are exactly those below the offsets that it commits.
 *
 * <ul>
 *   <li>PAUSED → BEGINNING → READY when a transaction is open
 *   <li>READY → HANDLING with the first handler, or → DRAINING for a commit of offsets alone
 *   <li>HANDLING → DRAINING after {@link #INTERVAL_MS}
 *   <li>DRAINING: running handlers finish; only records before handled ones still start →
 *       COMMITTING, or → ABORTING if the rule can't be met
 *   <li>COMMITTING → PAUSED
 *   <li>ABORTING → REWINDING, which is also reached when a transaction fails by itself
 *   <li>REWINDING: waits for the failures of running handlers, then goes back → PAUSED
 * </ul>
 */
public final class TransactionCycle {
  /** How long handlers start in one transaction. */
  static final int INTERVAL_MS = 100;

  /** How long a rewind waits for handlers of the aborted transaction. */
  static final int LATE_HANDLERS_MS = 5_000;

  private static final int FIRST_PAUSE_MS = 100;
  private static final int MAX_PAUSE_MS = 5_000;
  private static final long NEVER = Long.MAX_VALUE;

  private enum State {
    PAUSED,
    BEGINNING,
    READY,
    HANDLING,
    DRAINING,
    COMMITTING,
    ABORTING,
    REWINDING
  }

  private final Consumption consumption;
  private final int maxOpenMs;
  private final Backoff pauses = Backoff.withoutJitter(FIRST_PAUSE_MS, MAX_PAUSE_MS);

  /** The stays of which handlers have got records in this transaction, and the first offsets. */
  private final Map<PartitionStay, Long> handled = new LinkedHashMap<>();

  private List<CycleEffect> effects = new ArrayList<>();
  private Map<PartitionStay, Long> committing = Map.of();
  private State state;
  private long dueMs;
  private long openedMs;
  private long pauseMs;
  private boolean isCommitWanted;

  /**
   * @param maxOpenMs after this time, a transaction whose handlers still run is aborted
   */
  public TransactionCycle(Consumption consumption, int maxOpenMs) {
    this.consumption = consumption;
    this.maxOpenMs = maxOpenMs;
    become(State.PAUSED, Long.MIN_VALUE);
  }

  /** The transaction is open. */
  public void onBegun() {
    become(State.READY, NEVER);
    effects.add(new Dispatch());
  }

  /** Follows each call of {@link Consumption#start}. */
  public void onStarted(List<HandlerTask> tasks, long nowMs) {
    for (HandlerTask task : tasks) {
      for (PendingRecord record : task.records) {
        handled.computeIfAbsent(record.stay, stay -> stay.first().orElseThrow().offset);
      }
    }
    if (state == State.READY && !tasks.isEmpty()) {
      openedMs = nowMs;
      become(State.HANDLING, nowMs + INTERVAL_MS);
    } else if (state == State.DRAINING && !consumption.isRunning()) {
      commit();
    }
  }

  private void commit() {
    if (!isIntact()) {
      abort(
          "a partition has moved, or its position has changed, before its records were committed");
    } else if (consumption.hasGap()) {
      abort("records were handled behind one with another key that is not done");
    } else {
      committing = consumption.uncommitted();
      become(State.COMMITTING, NEVER);
      effects.add(new Commit(committing));
    }
  }

  /** Whether the member still has all partitions of the transaction, at the same positions. */
  public boolean isIntact() {
    return handled.keySet().stream().allMatch(consumption::isKnown)
        && committing.keySet().stream().allMatch(consumption::isKnown);
  }

  /**
   * A handler call of this transaction has failed, and {@link Consumption} knows that.
   *
   * @param hasSent whether the call has sent records, which must not be committed
   */
  public void onFailed(HandlerTask task, int done, NextStep next, boolean hasSent, long nowMs) {
    PendingRecord record = task.records.get(done);
    if (next == NextStep.ONE_BY_ONE) {
      task.records.forEach(each -> each.stay.setBack(each));
    }
    record.isSkipped = next == NextStep.SKIP;
    if (next == NextStep.TRY_AGAIN) {
      // Counted from the rewind, so that other records are committed before it aborts them again.
      record.pauseAfterRewindMs = hasSent ? record.pauseMs : 0;
    }
    record.stay.setBack(record);
    if (hasSent && isHandling()) {
      abort("a handler has failed after it had sent records");
    }
  }

  /** A handler call has failed by no fault of its record: the transaction can't be committed. */
  public void onSendsFailed(String reason) {
    if (isHandling()) {
      abort(reason);
      pauseMs = pauses.nextMs();
    }
  }

  private boolean isHandling() {
    return state == State.HANDLING || state == State.DRAINING;
  }

  private void abort(String reason) {
    become(State.ABORTING, NEVER);
    effects.add(new Abort(reason));
  }

  /** Asks for a commit of what is done, as soon as possible; {@link Settled} is the answer. */
  public void requestCommit() {
    isCommitWanted = true;
  }

  /** The transaction and its offsets are committed. */
  public void onCommitted() {
    committing.forEach(PartitionStay::onCommitted);
    pauses.reset();
    end(Long.MIN_VALUE);
  }

  /** The transaction is certainly not committed, or could not begin. */
  public void onAborted(long nowMs) {
    if (state != State.ABORTING) {
      pauseMs = pauses.nextMs();
    }
    become(State.REWINDING, nowMs + LATE_HANDLERS_MS);
  }

  /** No handler starts any more. No other event may follow. */
  public void stop() {
    consumption.pause(); // So that moving partitions don't wait for a list that never starts.
    become(State.PAUSED, NEVER);
  }

  private void rewind(long nowMs) {
    // Fewer records at a time may fit into a transaction.
    boolean wasSlow = nowMs - openedMs >= maxOpenMs;
    Map<PartitionStay, Long> offsets = new LinkedHashMap<>();
    handled.forEach(
        (stay, offset) -> {
          if (wasSlow) {
            stay.setBackAll();
          } else if (stay.hasGap()) {
            stay.first().ifPresent(stay::setBack);
          }
          consumption.restart(stay, nowMs).ifPresent(next -> offsets.put(next, offset));
        });
    if (!offsets.isEmpty()) {
      effects.add(new Rewind(offsets));
    }
    isCommitWanted = false;
    effects.add(new Settled());
    end(nowMs + pauseMs);
  }

  private void end(long nextBeginMs) {
    handled.clear();
    committing = Map.of();
    pauseMs = 0;
    become(State.PAUSED, nextBeginMs);
  }

  private void become(State next, long nextDueMs) {
    state = next;
    dueMs = nextDueMs;
    consumption.gate(
        switch (next) {
          case READY, HANDLING -> Gate.OPEN;
          case DRAINING -> Gate.GAPS_ONLY;
          default -> Gate.CLOSED;
        });
  }

  /** What to do now. */
  public List<CycleEffect> next(long nowMs) {
    if (state == State.REWINDING && (nowMs >= dueMs || !consumption.isRunning())) {
      rewind(nowMs);
    }
    if (isCommitWanted && isBetweenTransactions() && consumption.uncommitted().isEmpty()) {
      isCommitWanted = false;
      effects.add(new Settled());
    }
    if (state == State.PAUSED && nowMs >= dueMs) {
      become(State.BEGINNING, NEVER);
      effects.add(new Begin());
    } else if (state == State.READY && isCommitWanted) {
      openedMs = nowMs;
      drain();
    } else if (state == State.HANDLING && (isCommitWanted || nowMs >= dueMs)) {
      drain();
    } else if (state == State.DRAINING && nowMs >= dueMs) {
      abort("handlers have run for almost transaction.timeout.ms");
    }
    List<CycleEffect> now = effects;
    effects = new ArrayList<>();
    return now;
  }

  /** Whether no handler has got a record since the last transaction has ended. */
  public boolean isBetweenTransactions() {
    return state == State.PAUSED || state == State.BEGINNING || state == State.READY;
  }

  private void drain() {
    become(State.DRAINING, openedMs + maxOpenMs);
    effects.add(new Dispatch());
  }

  /** When {@link #next} has something to do if nothing else happens before. */
  public long nextMs() {
    return dueMs;
  }
}
