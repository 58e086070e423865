package io.gofka.streams.query;

import io.gofka.streams.access.Threads;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;

/** Lets only so many jobs be under way at a time. Confined to the loop. */
final class Slots {
  private final Threads threads;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int free;

  /** The caller bounds the number of jobs that wait. */
  Slots(Threads threads, int count) {
    this.threads = threads;
    this.free = count;
  }

  <T> Future<T> run(Supplier<Future<T>> job) {
    Promise<T> done = Promise.promise();
    waiting.add(() -> job.get().andThen(any -> onEnded()).onComplete(done));
    maybeStart();
    return done.future();
  }

  /** Not at once: thousands of jobs that end without waiting would overflow the stack. */
  private void onEnded() {
    free++;
    if (!waiting.isEmpty()) {
      threads.onLoop(this::maybeStart);
    }
  }

  private void maybeStart() {
    if (free > 0 && !waiting.isEmpty()) {
      free--;
      waiting.remove().run();
    }
  }
}
