package io.gofka.bench.mixed;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Repeats kinds of work side by side, each in a thread, and reports the first failure. */
public final class MixedLoad implements AutoCloseable {
  private final Map<String, AtomicLong> turns = new LinkedHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CompletableFuture<Void> failure = new CompletableFuture<>();
  private final Runnable closeShared;
  private volatile boolean finishing;

  /**
   * @param closeShared closes what the kinds share, after they have ended
   */
  MixedLoad(Map<String, Work> kinds, Runnable closeShared) {
    this.closeShared = closeShared;
    kinds.forEach(
        (kind, work) -> {
          var count = new AtomicLong();
          turns.put(kind, count);
          threads.execute(() -> repeat(kind, work, count));
        });
  }

  /** The {@link BasicWork} on a cluster without logins, as fast as it goes. */
  public static MixedLoad atFullSpeed(String bootstrap, int nodes) {
    var clients = new Clients(bootstrap, Map.of());
    var admin = new AdminCalls(clients, nodes);
    var basic = new BasicWork(clients, admin, Integer.MAX_VALUE, turn -> BasicWork.RETENTION);
    return new MixedLoad(basic.kinds(Work.inSequence()), admin::close);
  }

  private void repeat(String kind, Work work, AtomicLong count) {
    try {
      do {
        work.turn(count.get());
        count.incrementAndGet();
      } while (!finishing);
      work.finish();
    } catch (Throwable failed) {
      if (failure.completeExceptionally(new AssertionError(kind + ", turn " + count, failed))) {
        System.err.println(kind + " has failed: " + failed); // The caller may be busy for minutes.
      }
    } finally {
      Thread.interrupted(); // Kafka's clients don't close in an interrupted thread.
      work.close();
    }
  }

  /** Returns after that time, or throws as soon as some work fails. */
  public void runFor(Duration duration) throws ExecutionException, InterruptedException {
    try {
      failure.get(duration.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException allIsWell) {
      // The load goes on.
    }
  }

  /** How many turns each kind has ended. */
  public Map<String, Long> turns() {
    var counts = new LinkedHashMap<String, Long>();
    turns.forEach((kind, count) -> counts.put(kind, count.get()));
    return counts;
  }

  /** Waits until each kind has ended a turn since it had these {@link #turns}. */
  public void awaitTurnsSince(Map<String, Long> before)
      throws ExecutionException, InterruptedException {
    await(
        "each kind ends a turn after " + before,
        () -> before.keySet().stream().allMatch(kind -> turns.get(kind).get() > before.get(kind)));
  }

  /** Lets each kind end its turn and do its last checks. */
  public void finish() throws ExecutionException, InterruptedException {
    finishing = true;
    threads.shutdown();
    await("the load has finished", threads::isTerminated);
  }

  private void await(String what, BooleanSupplier condition)
      throws ExecutionException, InterruptedException {
    Await.until(
        () -> what + "; the turns are " + turns(),
        Hang.LONG_LIMIT,
        () -> failure.isDone() || condition.getAsBoolean());
    runFor(Duration.ZERO);
  }

  @Override
  public void close() {
    finishing = true;
    threads.shutdownNow(); // After finish, none is at work.
    Await.until("the load has ended", threads::isTerminated);
    closeShared.run();
  }
}
