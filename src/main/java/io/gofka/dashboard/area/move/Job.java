package io.gofka.dashboard.area.move;

import io.gofka.dashboard.area.move.RunShell.State;
import io.gofka.tools.balance.BalancePlan;
import io.gofka.tools.balance.BalanceRun;
import io.gofka.tools.removal.Refusal;
import io.gofka.tools.removal.RemovalRun;
import java.util.List;

/** What a {@link RunShell} carries out. */
sealed interface Job {
  /**
   * @param moved number of partitions that were moved
   * @param notes what the user should know or do now
   */
  record Ending(State state, int moved, List<String> problems, List<String> notes) {}

  Ending carryOut() throws InterruptedException;

  /** From any thread. */
  void stop();

  /** The moves of a plan. */
  record Moves(BalanceRun run, BalancePlan plan) implements Job {
    private static final int MAX_PROBLEMS_SHOWN = 20;

    @Override
    public Ending carryOut() throws InterruptedException {
      BalanceRun.Outcome outcome = run.carryOut(plan);
      return new Ending(
          outcome.stopped() ? State.STOPPED : State.DONE,
          outcome.moved(),
          outcome.refused().entrySet().stream()
              .limit(MAX_PROBLEMS_SHOWN)
              .map(each -> each.getKey() + ": " + each.getValue())
              .toList(),
          List.of());
    }

    @Override
    public void stop() {
      run.stop();
    }
  }

  /** The removal of a node. */
  record Removal(RemovalRun run) implements Job {
    @Override
    public Ending carryOut() throws InterruptedException {
      RemovalRun.Outcome outcome = run.carryOut();
      return new Ending(
          switch (outcome.end()) {
            case REMOVED -> State.DONE;
            case STOPPED -> State.STOPPED;
            case NOT_FOUND, REFUSED -> State.FAILED;
          },
          outcome.moved(),
          outcome.refusals().stream().map(Refusal::message).toList(),
          outcome.notes());
    }

    @Override
    public void stop() {
      run.stop();
    }
  }
}
