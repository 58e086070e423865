package io.gofka.client.consume;

import io.gofka.client.connection.UserContext;
import io.gofka.client.consume.order.Task;
import io.gofka.client.observe.ConsumerObserver;
import io.gofka.common.Clock;
import io.smallrye.mutiny.Uni;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls a handler that returns a {@code Uni}, always on the same context. */
final class ReactiveHandlers<T> implements Handlers {
  /** Then others get their turn on the context. */
  private static final long MAX_TURN_MS = 10;

  private final UserContext context;
  private final Supplier<Function<? super T, ? extends Uni<?>>> handlers;
  private final Items<T> items;
  private final Consumer<Outcome> outcomes;
  private final ConsumerObserver observer;
  private final Relay<Job<T>> toContext;
  private final Deque<Job<T>> waiting = new ArrayDeque<>();

  private record Job<T>(Task task, Function<? super T, ? extends Uni<?>> handler) {}

  /**
   * @param handlers gives the handler for a task when that starts, on the client's event loop
   */
  ReactiveHandlers(
      UserContext context,
      Supplier<Function<? super T, ? extends Uni<?>>> handlers,
      Items<T> items,
      Consumer<Outcome> outcomes,
      ConsumerObserver observer) {
    this.observer = observer;
    this.context = context;
    this.handlers = handlers;
    this.items = items;
    this.outcomes = outcomes;
    this.toContext = new Relay<>(context, this::onTasks);
  }

  @Override
  public void begin(Task task) {
    toContext.pass(new Job<>(task, handlers.get()));
  }

  private void onTasks(List<Job<T>> tasks) {
    boolean idle = waiting.isEmpty();
    waiting.addAll(tasks);
    if (idle) {
      turn();
    }
  }

  private void turn() {
    long endMs = Clock.SYSTEM.nowMs() + MAX_TURN_MS;
    while (!waiting.isEmpty() && Clock.SYSTEM.nowMs() < endMs) {
      Job<T> job = waiting.removeFirst();
      CompletableFuture<?> ready = items.prepare(job.task());
      if (ready.isDone()) {
        new Run(job).proceed();
      } else { // A failure is the handler's, when it decodes.
        var _ = ready.whenComplete((any, failure) -> context.execute(() -> new Run(job).proceed()));
      }
    }
    if (!waiting.isEmpty()) {
      context.execute(() -> turn());
    }
  }

  /** The calls of one task, each after the one before has completed. */
  private final class Run {
    private final TaskCalls<T> calls;
    private final Function<? super T, ? extends Uni<?>> handler;
    private boolean calling;
    private boolean answered;
    private boolean failed;

    Run(Job<T> job) {
      this.calls = new TaskCalls<>(job.task(), items, observer);
      this.handler = job.handler();
    }

    /** A loop instead of a recursion, for handlers that complete at once. */
    void proceed() {
      do {
        if (!calls.hasNext()) {
          outcomes.accept(calls.over());
          return;
        }
        answered = false;
        calling = true;
        call();
        calling = false;
      } while (answered);
    }

    @SuppressWarnings("CatchingThrowable")
    private void call() {
      try {
        T item = calls.next();
        calls
            .span()
            .around(
                () ->
                    Objects.requireNonNull(
                        handler.apply(item), "the handler has returned null instead of a Uni"))
            .subscribe()
            .with(done -> onContext(this::onDone), failure -> onContext(() -> onFailed(failure)));
      } catch (Throwable failure) { // Without an outcome, the record would be forgotten.
        onFailed(failure);
      }
    }

    private void onFailed(Throwable failure) {
      if (!failed) {
        failed = true;
        outcomes.accept(calls.failed(failure));
      }
    }

    /** A Uni may complete on any thread. */
    private void onContext(Runnable task) {
      if (context.isCurrent()) {
        task.run();
      } else {
        context.execute(task);
      }
    }

    private void onDone() {
      calls.onDone();
      answered = true;
      if (!calling) {
        proceed();
      }
    }
  }
}
