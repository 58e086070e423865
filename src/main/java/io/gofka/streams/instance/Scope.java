package io.gofka.streams.instance;

import io.gofka.client.GofkaException;
import io.gofka.common.Backoff;
import io.gofka.streams.access.Threads;
import io.gofka.streams.task.Now;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Something that goes on for a while on the loop, such as one opening of a task. Once it has ended,
 * nothing that it has waited for is run. A failure in it stops the instance.
 */
final class Scope {
  private static final long FIRST_PAUSE_MS = 50;
  private static final long LONGEST_PAUSE_MS = 2_000;

  /** A topic that has just been created needs a moment, which is worth no warning. */
  private static final int QUIET_TRIES = 2;

  private final Threads threads;
  private final Warnings warnings;
  private final Scope outer;
  private final Consumer<Throwable> stopInstance;

  /** Each ends a part of this scope: a timer, a scope inside it, or a reading. */
  private final Set<Runnable> parts = new LinkedHashSet<>();

  private boolean hasEnded;

  Scope(Threads threads, Warnings warnings, Consumer<Throwable> stopInstance) {
    this(threads, warnings, null, stopInstance);
  }

  private Scope(Threads threads, Warnings warnings, Scope outer, Consumer<Throwable> stopInstance) {
    this.threads = threads;
    this.warnings = warnings;
    this.outer = outer;
    this.stopInstance = stopInstance;
  }

  /** A scope that ends with this one, if not before. */
  Scope inner() {
    return inner(stopInstance);
  }

  /** The same, but its failures go to a handler, and don't stop the instance. */
  Scope inner(Consumer<Throwable> onFailure) {
    Scope inner = new Scope(threads, warnings, this, onFailure);
    Runnable end = inner::end;
    inner.atEnd(() -> parts.remove(end));
    atEnd(end);
    return inner;
  }

  void atEnd(Runnable action) {
    if (hasEnded) {
      action.run();
    } else {
      parts.add(action);
    }
  }

  void end() {
    hasEnded = true;
    List<Runnable> all = List.copyOf(parts);
    parts.clear();
    all.forEach(Runnable::run);
  }

  boolean hasEnded() {
    return hasEnded || (outer != null && outer.hasEnded());
  }

  Now now() {
    return threads.now();
  }

  void stopInstance(Throwable cause) {
    stopInstance.accept(cause);
  }

  void run(Runnable action) {
    try {
      if (!hasEnded()) {
        action.run();
      }
    } catch (RuntimeException | OutOfMemoryError failure) {
      stopInstance(failure);
    }
  }

  <T> void when(Future<T> future, Consumer<T> next) {
    when(future, next, this::stopInstance);
  }

  <T> void when(Future<T> future, Consumer<T> next, Consumer<Throwable> onFailure) {
    future.onComplete(
        result -> run(() -> next.accept(result)), cause -> run(() -> onFailure.accept(cause)));
  }

  /** Repeats the call for as long as it fails with {@code Unavailable}. */
  <T> void ask(Supplier<Future<T>> call, Consumer<T> next) {
    ask(call, next, Backoff.withoutJitter(FIRST_PAUSE_MS, LONGEST_PAUSE_MS));
  }

  private <T> void ask(Supplier<Future<T>> call, Consumer<T> next, Backoff pauses) {
    when(
        call.get(),
        next,
        cause -> {
          if (cause instanceof GofkaException.Unavailable) {
            if (pauses.tries() >= QUIET_TRIES) {
              warnings.warn(
                  Scope.class,
                  "Waiting, and trying again: " + cause.getMessage(),
                  Optional.empty());
            }
            later(pauses.nextMs(), () -> ask(call, next, pauses));
          } else {
            stopInstance(cause);
          }
        });
  }

  /** Goes on when the future has completed, in whatever way, or when the time is over. */
  void waitFor(Future<?> future, long limitMs, Runnable next) {
    Scope waiting = inner();
    Runnable once =
        () -> {
          waiting.end();
          next.run();
        };
    waiting.later(limitMs, once);
    future.onComplete(any -> waiting.run(once));
  }

  void later(long delayMs, Runnable action) {
    Scope waiting = inner();
    waiting.atEnd(
        threads.later(
            delayMs,
            () -> {
              waiting.run(action);
              waiting.end();
            }));
  }

  void every(long intervalMs, Runnable action) {
    later(
        intervalMs,
        () -> {
          every(intervalMs, action);
          action.run();
        });
  }
}
