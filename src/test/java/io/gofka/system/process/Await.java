package io.gofka.system.process;

import io.gofka.support.Hang;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waiting for a condition, never for a duration. */
public final class Await {
  private static final long POLL_NANOS = 10_000_000;
  private static final long SLOW_POLL_NANOS = 250_000_000;

  private Await() {}

  /**
   * Waits until the condition holds.
   *
   * @throws AssertionError naming {@code what} when it does not hold in time; the condition's last
   *     failure is the cause
   */
  public static void until(String what, Callable<Boolean> condition) {
    until(() -> what, condition);
  }

  /** The description is made when the wait has failed, so that it can show the last state seen. */
  public static void until(Supplier<String> what, Callable<Boolean> condition) {
    until(what, Hang.LIMIT, condition);
  }

  /** For a wait that needs {@link Hang#LONG_LIMIT}. */
  public static void until(String what, Duration limit, Callable<Boolean> condition) {
    until(() -> what, limit, condition);
  }

  public static void until(Supplier<String> what, Duration limit, Callable<Boolean> condition) {
    poll(what, limit, POLL_NANOS, condition);
  }

  /**
   * For a condition that takes much processor time, such as a command: it is checked less often.
   */
  public static void slowlyUntil(Supplier<String> what, Callable<Boolean> condition) {
    slowlyUntil(what, Hang.LIMIT, condition);
  }

  public static void slowlyUntil(
      Supplier<String> what, Duration limit, Callable<Boolean> condition) {
    poll(what, limit, SLOW_POLL_NANOS, condition);
  }

  private static void poll(
      Supplier<String> what, Duration limit, long pauseNanos, Callable<Boolean> condition) {
    long start = System.nanoTime();
    Exception last = null;
    do {
      try {
        if (condition.call()) {
          return;
        }
        last = null;
      } catch (Exception notYet) {
        last = notYet;
      }
      LockSupport.parkNanos(pauseNanos);
      if (Thread.currentThread().isInterrupted()) {
        throw new AssertionError("interrupted while waiting until " + what.get());
      }
    } while (System.nanoTime() - start < limit.toNanos());
    throw new AssertionError("not within " + limit.toSeconds() + " s: " + what.get(), last);
  }
}
