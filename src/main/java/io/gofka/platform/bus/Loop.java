package io.gofka.platform.bus;

import io.gofka.common.Clock;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * An event loop with its clocks, timers, worker threads and bus, for classes that don't know
 * Vert.x. {@link VertxLoop} implements it in nodes and in simulations.
 *
 * <p>Callbacks run on the loop, and never within the call that passed them. Other threads may only
 * read the clocks and call {@link #soon}.
 */
public interface Loop extends Clock {
  /**
   * Runs the action after the delay, which is at least 1 ms.
   *
   * @return the id for {@link #cancel}, which is not negative
   */
  long after(long delayMs, Runnable action);

  /** Does nothing if the timer has fired. */
  void cancel(long timer);

  /** Runs the action after the current turn. */
  void soon(Runnable action);

  /** Runs blocking work on a thread of the pool. */
  <T> void work(Pool pool, Callable<T> work, Consumer<T> done, Consumer<Throwable> failed);

  /** Sends a request, as {@link Bus#request} does. */
  <Q, R> void ask(
      Address<Q, R> address, Q message, Consumer<R> answered, Consumer<Throwable> failed);

  /** Sends an event, as {@link Bus#announce} does. */
  <T> void announce(Announcement<T> announcement, T event);
}
