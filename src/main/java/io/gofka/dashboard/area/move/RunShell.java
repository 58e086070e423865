package io.gofka.dashboard.area.move;

import io.gofka.client.Gofka;
import io.gofka.common.Loggers;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.BalancePlan;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.BalanceRun;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;

/** Carries out one plan on a thread of its own, which takes minutes or hours. Thread-safe. */
final class RunShell implements BalanceRun.Listener {
  private static final Logger LOG = Loggers.of(RunShell.class);
  private static final int MAX_PROBLEMS_SHOWN = 20;

  /** A run goes from RUNNING, through STOPPING if it is cancelled, to one of the others. */
  enum State {
    RUNNING,
    STOPPING,
    DONE,
    STOPPED,
    FAILED
  }

  /**
   * @param moved of {@code partitions}; while it runs, including those that were refused
   * @param problems the first partitions that were not moved, or why the run has failed
   * @param throttleLeft why a throttle may not have been removed
   */
  record Progress(
      String plan,
      String title,
      String by,
      State state,
      int moved,
      int partitions,
      List<String> problems,
      Optional<String> throttleLeft) {}

  private final String id;
  private final String title;
  private final String by;
  private final BalancePlan plan;
  private final Gofka client;
  private final BalanceRun run;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private State state = State.RUNNING;
  private int begun;
  private int moved;
  private List<String> problems = List.of();
  private Optional<String> throttleLeft = Optional.empty();

  /**
   * @param client acts as the user; closed at the end
   */
  RunShell(
      String id,
      String title,
      String by,
      BalancePlan plan,
      BalanceRun.Settings settings,
      Gofka client) {
    this.id = id;
    this.title = title;
    this.by = by;
    this.plan = plan;
    this.client = client;
    this.run = new BalanceRun(Tools.of(client), settings, this);
  }

  void start() {
    LOG.info("{}: {} starts to change {} partitions", title, by, plan.moves().size());
    Thread thread = new Thread(this::carryOut, "gofka-moves");
    thread.setDaemon(true);
    thread.start();
  }

  private void carryOut() {
    try (client) {
      BalanceRun.Outcome outcome = run.carryOut(plan);
      end(
          outcome.stopped() ? State.STOPPED : State.DONE,
          outcome.moved(),
          outcome.refused().entrySet().stream()
              .limit(MAX_PROBLEMS_SHOWN)
              .map(each -> each.getKey() + ": " + each.getValue())
              .toList());
    } catch (RuntimeException | InterruptedException failure) {
      end(State.FAILED, progress().moved(), List.of("" + failure.getMessage()));
    } finally {
      ended.complete(null);
    }
  }

  private synchronized void end(State last, int changed, List<String> why) {
    state = last;
    moved = changed;
    problems = why;
    LOG.info("{}: {} after {} of {} partitions {}", title, last, moved, plan.moves().size(), why);
  }

  /** Completes when the moves under way are cancelled, and the throttle is removed. */
  synchronized CompletionStage<Void> stop() {
    state = state == State.RUNNING ? State.STOPPING : state;
    run.stop();
    return ended;
  }

  synchronized boolean isActive() {
    return state == State.RUNNING || state == State.STOPPING;
  }

  synchronized Progress progress() {
    return new Progress(id, title, by, state, moved, plan.moves().size(), problems, throttleLeft);
  }

  @Override
  public synchronized void onBatch(int number, int count, List<Move> batch) {
    moved = begun;
    begun += batch.size();
  }

  @Override
  public synchronized void onWaiting(int complete, int all) {
    moved = begun - all + complete;
  }

  @Override
  public void onCancelling(int partitions) {}

  @Override
  public synchronized void onThrottleLeft(String why) {
    throttleLeft = Optional.of(why);
    LOG.warn("A throttle may still be set: {}. 'gofka cluster balance --cancel' removes it", why);
  }
}
