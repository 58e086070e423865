package io.gofka.streams.access;

import io.gofka.streams.task.Now;
import io.vertx.core.Future;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;

/** The clock and the threads of an instance. Its loop is the client's event loop. */
public interface Threads {
  Now now();

  /** From any thread. Actions run in the order in which they were handed over. */
  void onLoop(Runnable action);

  /**
   * From the loop, and on it.
   *
   * @return cancels it
   */
  Runnable later(long delayMs, Runnable action);

  /** From the loop, on which the future completes. The work may block; several run at a time. */
  <T> Future<T> onWorker(Callable<T> work);

  /** On the context or executor that has started the instance, or else on the loop. */
  void onCallersContext(Runnable action);

  /**
   * Whether the current thread may wait for the instance: it is no event loop, nor one of its
   * workers.
   */
  boolean mayWait();

  /** From any thread: where somebody who subscribes on it gets the answers. */
  default Executor ofSubscriber() {
    return Runnable::run;
  }

  /** For ids that no other instance has. */
  UUID randomId();
}
