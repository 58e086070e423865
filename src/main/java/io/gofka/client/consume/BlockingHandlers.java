package io.gofka.client.consume;

import io.gofka.client.ConsumerBuilder.BlockingHandler;
import io.gofka.client.connection.UserContext;
import io.gofka.client.consume.order.Task;
import io.gofka.client.observe.Span;
import io.gofka.client.send.ForgottenSends;
import java.util.concurrent.Executor;

/** Calls a handler that may block: each running task has a worker thread of the client. */
final class BlockingHandlers<T> implements Handlers {
  /** Threads of a consumer without a concurrency, which otherwise has one for each partition. */
  static final int MAX_PARTITION_THREADS = 100;

  /** The handlers of which this thread runs one. */
  private static final ThreadLocal<BlockingHandlers<?>> RUNNING = new ThreadLocal<>();

  private final Executor threads;
  private final UserContext context;
  private final BlockingHandler<? super T> handler;
  private final Items<T> items;
  private final Shell consumer;

  BlockingHandlers(
      Executor threads,
      UserContext context,
      BlockingHandler<? super T> handler,
      Items<T> items,
      Shell consumer) {
    this.threads = threads;
    this.context = context;
    this.handler = handler;
    this.items = items;
    this.consumer = consumer;
  }

  /** Whether this thread runs a handler of it, which would wait for itself. */
  @SuppressWarnings("ReferenceEquality") // The very consumer.
  static boolean isHandlerOf(Shell consumer) {
    return RUNNING.get() != null && RUNNING.get().consumer == consumer;
  }

  /** Whether this thread is one of these, and runs a handler. */
  @SuppressWarnings("ReferenceEquality") // The very executor.
  static boolean isHandlerOn(Executor threads) {
    return RUNNING.get() != null && RUNNING.get().threads == threads;
  }

  @Override
  public void begin(Task task) {
    if (consumer.closed().isComplete()) {
      return; // The threads may be gone.
    }
    threads.execute(
        () ->
            context.dispatch(() -> report(run(new TaskCalls<>(task, items, consumer.observer())))));
  }

  private void report(Outcome outcome) {
    if (!consumer.closed().isComplete()) { // Afterwards, the event loop may be gone.
      consumer.outcomes().accept(outcome);
    }
  }

  @SuppressWarnings("CatchingThrowable")
  private Outcome run(TaskCalls<T> calls) {
    RUNNING.set(this);
    try {
      while (calls.hasNext()) {
        T item = calls.next();
        ForgottenSends watch = ForgottenSends.watch();
        Span.Scope span = calls.span().enter();
        try (span) {
          handler.handle(item);
        } finally {
          watch.close();
        }
        calls.onDone();
      }
      return calls.over();
    } catch (Throwable failure) { // Whatever it is: without an outcome, the record would be lost.
      return calls.failed(failure);
    } finally {
      RUNNING.remove();
    }
  }
}
