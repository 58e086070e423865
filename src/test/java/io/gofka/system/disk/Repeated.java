package io.gofka.system.disk;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;

/** A client's work, which a thread of its own repeats until it fails or is ended. */
final class Repeated implements AutoCloseable {
  /** Leaves processor time to the nodes, and limits the data on a fast machine. */
  private static final int PAUSE_MS = 10;

  private final String name;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final AtomicLong successes = new AtomicLong();
  private volatile Throwable failure;

  /**
   * @param step returns whether the broker has acknowledged something
   */
  Repeated(String name, Callable<Boolean> step) {
    this.name = name;
    thread.scheduleWithFixedDelay(() -> run(step), 0, PAUSE_MS, MILLISECONDS);
  }

  private void run(Callable<Boolean> step) {
    try {
      if (step.call()) {
        successes.incrementAndGet();
      }
    } catch (Exception | AssertionError failed) {
      failure = failed;
      thread.shutdown();
    }
  }

  long successes() {
    return successes.get();
  }

  void awaitSuccesses(long count) {
    await("makes progress", () -> successes.get() >= count);
  }

  /** Ends early if a step fails. */
  void await(String what, Callable<Boolean> condition) {
    Await.until(name + " " + what, () -> failure != null || condition.call());
    assertNoFailure();
  }

  /** Waits for the end of the current step. */
  void finish() throws InterruptedException {
    thread.shutdown();
    assertTrue(thread.awaitTermination(Hang.LIMIT_MS, MILLISECONDS), name + " hangs");
    assertNoFailure();
  }

  private void assertNoFailure() {
    if (failure != null) {
      throw new AssertionError(name + " has failed", failure);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    thread.close();
  }
}
