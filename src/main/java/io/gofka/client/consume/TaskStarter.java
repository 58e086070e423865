package io.gofka.client.consume;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.consume.order.Consumption;
import io.gofka.client.consume.order.HandlerFailure;
import io.gofka.client.consume.order.HandlerTask;
import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.common.Clock;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gives handlers what {@link Consumption} decides, and tells it how that ends. Confined to the
 * client's event loop, except for {@link #outcomes}.
 */
final class TaskStarter {
  private static final long NO_TIMER = -1;

  private final ClientLoop loop;
  private final Consumption consumption;
  private final Committing commits;
  private final Waits waits;
  private final Consumer<HandlerFailure> onFailure;
  private final Consumer<Throwable> onBug;
  private final Relay<Outcome> outcomes;
  private Handlers handlers;
  private Handlers deadLetters;
  private boolean isScheduled;
  private long timer = NO_TIMER;
  private long timerAtMs;

  /**
   * @param onBug after an exception that nobody expects, the consumer must not just stand still
   */
  TaskStarter(
      ClientLoop loop,
      Consumption consumption,
      Committing commits,
      Waits waits,
      Consumer<HandlerFailure> onFailure,
      Consumer<Throwable> onBug) {
    this.loop = loop;
    this.consumption = consumption;
    this.commits = commits;
    this.waits = waits;
    this.onFailure = onFailure;
    this.onBug = onBug;
    this.outcomes = new Relay<>(loop.own(), all -> guard(() -> onOutcomes(all)));
  }

  /** Where handlers report, from any thread. */
  Consumer<Outcome> outcomes() {
    return outcomes::pass;
  }

  void begin(Handlers forRecords, Handlers forDeadLetters) {
    handlers = forRecords;
    deadLetters = forDeadLetters;
  }

  /**
   * Something has changed. Starts what may start once the whole turn of the event loop is known.
   */
  void schedule() {
    if (!isScheduled) {
      isScheduled = true;
      loop.context().runOnContext(v -> guard(this::start));
    }
  }

  @SuppressWarnings("CatchingThrowable")
  private void guard(Runnable task) {
    try {
      task.run();
    } catch (Throwable bug) { // Too little memory, for instance: records may have got lost by it.
      onBug.accept(bug);
    }
  }

  private void start() {
    isScheduled = false;
    long nowMs = Clock.SYSTEM.nowMs();
    List<HandlerTask> tasks = consumption.start(nowMs);
    for (HandlerTask task : tasks) {
      (task.kind() == Kind.DEAD_LETTER ? deadLetters : handlers).begin(task);
    }
    commits.onStarted(tasks, nowMs);
    if (tasks.size() == Consumption.MAX_STARTS) {
      schedule();
    }
    consumption.nextMs().ifPresent(atMs -> wakeUp(atMs, nowMs));
    waits.check();
  }

  private void wakeUp(long atMs, long nowMs) {
    if (timer == NO_TIMER || atMs < timerAtMs) {
      close();
      timerAtMs = atMs;
      timer =
          loop.vertx()
              .setTimer(
                  Math.max(1, atMs - nowMs),
                  id -> {
                    timer = NO_TIMER;
                    schedule();
                  });
    }
  }

  private void onOutcomes(List<Outcome> all) {
    long nowMs = Clock.SYSTEM.nowMs();
    for (Outcome outcome : all) {
      if (outcome.failure().isEmpty()) {
        consumption.onOver((HandlerTask) outcome.task(), outcome.done(), nowMs);
      } else {
        commits
            .onFailed((HandlerTask) outcome.task(), outcome.done(), outcome.failure().get(), nowMs)
            .ifPresent(onFailure);
      }
    }
    start();
  }

  /** Stops the timer. */
  void close() {
    if (timer != NO_TIMER) {
      loop.vertx().cancelTimer(timer);
      timer = NO_TIMER;
    }
  }
}
