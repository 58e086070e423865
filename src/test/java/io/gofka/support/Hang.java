package io.gofka.support;

import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The limits that end a test which hangs. They are generous, so that a busy machine fails no test.
 * A test about time moves a clock or waits for the event instead.
 */
public final class Hang {
  /** For an answer or an event. */
  public static final Duration LIMIT = Duration.ofMinutes(2);

  public static final int LIMIT_MS = (int) LIMIT.toMillis();

  /** For a whole test, a build, or work on much data. */
  public static final Duration LONG_LIMIT = LIMIT.multipliedBy(10);

  /** For a timeout of the product that must not expire: a test that waits for it fails first. */
  public static final int NEVER_MS = 3_600_000;

  private Hang() {}

  /** The future's result. Its failure is the cause of the {@link ExecutionException}. */
  public static <T> T await(Future<T> future)
      throws ExecutionException, InterruptedException, TimeoutException {
    return future.toCompletionStage().toCompletableFuture().get(LIMIT_MS, TimeUnit.MILLISECONDS);
  }

  public static <T> T await(Uni<T> result) {
    return result.await().atMost(LIMIT);
  }

  /**
   * Checks a bound on real time. Only the long run does so, and the test class needs {@link Alone}.
   *
   * @param startNanos from {@link System#nanoTime}
   */
  public static void assertWithin(Duration bound, long startNanos, String what) {
    Duration taken = Duration.ofNanos(System.nanoTime() - startNanos);
    if (!Alone.Guard.isDeclared()) {
      throw new IllegalStateException("A test class with a bound on real time needs @Alone.");
    }
    if (Alone.Guard.isInForce() && taken.compareTo(bound) > 0) {
      throw new AssertionError(
          what + " took " + taken.toMillis() + " ms; the bound is " + bound.toMillis() + " ms");
    }
  }
}
