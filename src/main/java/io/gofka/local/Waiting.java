package io.gofka.local;

import io.gofka.client.GofkaException;
import io.gofka.common.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Turns answers that come later into calls that block, with a limit. */
public final class Waiting {
  /** Far more than anything takes; for a machine that is overloaded. */
  public static final Duration LIMIT = Duration.ofSeconds(30);

  /** The first start of a JVM loads thousands of classes. */
  static final Duration START_LIMIT = Duration.ofMinutes(2);

  private static final long PAUSE_NANOS = 10_000_000;

  private Waiting() {}

  /**
   * Waits for an answer, which is cancelled when nobody waits for it any longer.
   *
   * @param missing what hasn't happened when the limit is reached, as a whole sentence
   */
  public static <T> T await(CompletableFuture<T> answer, Duration limit, Supplier<String> missing) {
    try {
      return answer.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException late) {
      answer.cancel(true);
      throw new AssertionError(missing.get() + " (waited " + seconds(limit) + ")", late);
    } catch (InterruptedException stopped) {
      answer.cancel(true);
      Thread.currentThread().interrupt();
      throw new IllegalStateException("The test was interrupted", stopped);
    } catch (ExecutionException failed) {
      throw asUsersKnowIt(failed.getCause());
    }
  }

  /**
   * Asks again and again until a condition holds.
   *
   * @param missing what hasn't happened when the limit is reached, as a whole sentence
   */
  public static void until(BooleanSupplier condition, Duration limit, Supplier<String> missing) {
    long deadlineMs = Clock.SYSTEM.nowMs() + limit.toMillis();
    while (!condition.getAsBoolean()) {
      if (Clock.SYSTEM.nowMs() > deadlineMs) {
        throw new AssertionError(missing.get() + " (waited " + seconds(limit) + ")");
      }
      LockSupport.parkNanos(
          PAUSE_NANOS); // Returns at once after an interrupt; the next question fails.
    }
  }

  /**
   * Waits for an end that must not be left to itself, also when the test is interrupted.
   *
   * @throws IllegalStateException when it doesn't come
   */
  static void finish(CompletableFuture<?> end) {
    boolean interrupted = Thread.interrupted();
    long deadlineMs = Clock.SYSTEM.nowMs() + LIMIT.toMillis();
    try {
      while (true) {
        try {
          end.get(Math.max(1, deadlineMs - Clock.SYSTEM.nowMs()), TimeUnit.MILLISECONDS);
          return;
        } catch (InterruptedException again) {
          interrupted = true;
        }
      }
    } catch (ExecutionException failed) {
      throw new IllegalStateException("A node didn't end in order", failed.getCause());
    } catch (TimeoutException late) {
      throw new IllegalStateException("A node doesn't end", late);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** The client's exceptions may have another name in the published jar. */
  private static RuntimeException asUsersKnowIt(Throwable cause) {
    if (cause instanceof GofkaException) {
      return new IllegalStateException(cause.getMessage(), cause);
    }
    return cause instanceof RuntimeException known
        ? known
        : new IllegalStateException(cause.toString(), cause);
  }

  private static String seconds(Duration limit) {
    return limit.toMillis() / 1000.0 + " s";
  }
}
