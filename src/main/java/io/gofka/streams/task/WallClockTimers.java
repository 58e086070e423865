package io.gofka.streams.task;

import io.gofka.streams.operator.Operator;
import io.gofka.streams.operator.Times;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.TimedEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Chooses when a task's wall-clock timers fire. Timers and other steps take turns, so that neither
 * starves the other.
 */
final class WallClockTimers {
  private record Owner(Stage stage, Operator.Expiry expiry) {}

  private record Identity(Stage stage, Bytes key) {}

  private final TaskContext task;
  private final StepRunner steps;
  private final JoinOrder joins;
  private final Predicate<Stage> mayRun;
  private final List<Owner> owners = new ArrayList<>();
  private boolean hasJustFired;

  /** The timer that has been chosen, until it has fired or is given up. */
  private Timer chosen;

  WallClockTimers(
      TaskContext task,
      StepRunner steps,
      JoinOrder joins,
      List<Stage> stages,
      Predicate<Stage> mayRun) {
    this.task = task;
    this.steps = steps;
    this.joins = joins;
    this.mayRun = mayRun;
    stages.forEach(
        stage -> stage.wallClockExpiry().ifPresent(expiry -> owners.add(new Owner(stage, expiry))));
  }

  /**
   * A timer that is due, or else the other step. No timer fires while another step fails.
   *
   * @param other may be {@code null}
   */
  Step orElse(Step other) {
    if (hasJustFired && other != null) {
      // Input may be waiting for the timer's own call, and keeps its turn.
      hasJustFired = other instanceof CallQueue.Entry;
      return other;
    }
    Timer due = firstBefore(task.now().timestampMs() + 1);
    if (chosen != null && (due == null || !due.identity().equals(chosen.identity()))) {
      steps.forget(chosen.identity()); // The answer of a call has moved or cancelled it.
      chosen = null;
    }
    if (!isReady(due) || joins.wouldOvertakeCalls(due)) {
      return other;
    }
    chosen = due;
    // At a join, the wall clock's timestamp would hold back the older records behind the results.
    task.chosen = due;
    task.chosenPlace = Lane.Place.of(Times.NONE, task.now());
    return due;
  }

  /** Whether a timer has its turn and waits for open calls, to which more input would add. */
  boolean awaitsCalls() {
    Timer due = hasJustFired ? null : firstBefore(task.now().timestampMs() + 1);
    return isReady(due) && joins.wouldOvertakeCalls(due);
  }

  private boolean isReady(Timer due) {
    return due != null
        && mayRun.test(due.stage())
        && !steps.hasRetry(failed -> !failed.equals(due.identity()));
  }

  /** When the next timer becomes due. A timer that is due already waits for another event. */
  long wakeAtMs() {
    Timer next = firstBefore(Long.MAX_VALUE);
    long leftMs = next == null ? 0 : next.atMs - task.now().timestampMs();
    return leftMs > 0 ? task.now().nowMs() + leftMs : Long.MAX_VALUE;
  }

  private Timer firstBefore(long timestampMs) {
    Timer first = null;
    for (int i = 0; i < owners.size(); i++) {
      Owner owner = owners.get(i);
      TimedEntry entry =
          owner
              .stage()
              .timedState()
              .firstBefore(owner.expiry().kind(), first == null ? timestampMs : first.atMs);
      first = entry == null ? first : new Timer(owner, entry);
    }
    return first;
  }

  private final class Timer extends Stage.Due {
    private final long atMs;
    private final Identity identity;

    Timer(Owner owner, TimedEntry entry) {
      owner.stage().super(owner.expiry(), entry);
      this.atMs = entry.key().timeMs();
      this.identity = new Identity(owner.stage(), entry.key().bytes());
    }

    @Override
    public Object identity() {
      return identity;
    }

    @Override
    public void finish() {
      hasJustFired = true;
      chosen = null;
    }
  }
}
