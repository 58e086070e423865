package io.gofka.dashboard.area.move;

import io.gofka.client.Gofka;
import io.gofka.common.Loggers;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.BalanceRun;
import io.gofka.tools.removal.RemovalPlan;
import io.gofka.tools.removal.RemovalRun;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;

/** Carries out one job on a thread of its own, which takes minutes or hours. Thread-safe. */
final class RunShell implements BalanceRun.Listener, RemovalRun.Listener {
  private static final Logger LOG = Loggers.of(RunShell.class);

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
   * @param step the current step of a node's removal
   * @param notes what the user should know or do after the run
   */
  record Progress(
      String plan,
      String title,
      String by,
      State state,
      int moved,
      int partitions,
      List<String> problems,
      Optional<String> throttleLeft,
      Optional<String> step,
      List<String> notes) {}

  private final String id;
  private final String title;
  private final String by;
  private final Gofka client;
  private final Job job;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private State state = State.RUNNING;
  private int partitions;
  private int begun;
  private int moved;
  private List<String> problems = List.of();
  private Optional<String> throttleLeft = Optional.empty();
  private Optional<String> step = Optional.empty();
  private List<String> notes = List.of();

  /**
   * @param partitions number of those that are to be moved
   * @param client acts as the user; closed at the end
   * @param job makes a job that tells this shell its progress
   */
  RunShell(
      String id,
      String title,
      String by,
      int partitions,
      Gofka client,
      Function<RunShell, Job> job) {
    this.id = id;
    this.title = title;
    this.by = by;
    this.partitions = partitions;
    this.client = client;
    this.job = job.apply(this);
  }

  void start() {
    LOG.info("{}: {} starts to change {} partitions", title, by, progress().partitions());
    Thread thread = new Thread(this::carryOut, "gofka-moves");
    thread.setDaemon(true);
    thread.start();
  }

  private void carryOut() {
    try (client) {
      end(job.carryOut());
    } catch (RuntimeException | InterruptedException failure) {
      List<String> why = List.of("" + failure.getMessage());
      end(new Job.Ending(State.FAILED, progress().moved(), why, List.of()));
    } finally {
      ended.complete(null);
    }
  }

  private synchronized void end(Job.Ending ending) {
    state = ending.state();
    moved = ending.moved();
    problems = ending.problems();
    notes = ending.notes();
    step = Optional.empty();
    LOG.info("{}: {} after {} of {} partitions {}", title, state, moved, partitions, problems);
  }

  /** Completes when the moves under way are cancelled, and the throttle is removed. */
  synchronized CompletionStage<Void> stop() {
    state = state == State.RUNNING ? State.STOPPING : state;
    job.stop();
    return ended;
  }

  synchronized boolean isActive() {
    return state == State.RUNNING || state == State.STOPPING;
  }

  synchronized Progress progress() {
    return new Progress(
        id, title, by, state, moved, partitions, problems, throttleLeft, step, notes);
  }

  @Override
  public synchronized void onStep(RemovalPlan plan) {
    step = Optional.of(plan.text(plan.next()));
    moved = begun;
    partitions = begun + plan.drain().plan().moves().size();
    LOG.info("{}: {}", title, step.get());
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
