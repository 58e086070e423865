package io.gofka.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Clock;
import io.gofka.system.process.Await;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tasks that an executor doesn't begin are run by the client: once, and in their order. */
class HostExecutorsTest {
  private final Vertx vertx = ClientThreads.ownVertx();
  private final Queue<Runnable> held = new ConcurrentLinkedQueue<>();
  private final Queue<Integer> ran = new ConcurrentLinkedQueue<>();
  private volatile long nowMs;

  private final Clock clock =
      new Clock() {
        @Override
        public long nowMs() {
          return nowMs;
        }

        @Override
        public long timestampMs() {
          return 0;
        }
      };

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void executorThatBeginsTooLateRunsNothingAgain() {
    assertTakenOver(held::add);
  }

  @Test
  void managedExecutorNeedNotTellWhetherItIsShutDown() {
    assertTakenOver(
        new ForkJoinPool() {
          @Override
          public void execute(Runnable task) {
            held.add(task);
          }

          @Override
          public boolean isShutdown() {
            throw new IllegalStateException("the container owns the life cycle");
          }
        });
  }

  @Test
  void executorThatIsShutDownIsNotWaitedFor() {
    ForkJoinPool dropping =
        new ForkJoinPool() {
          @Override
          public void execute(Runnable task) {
            held.add(task);
          }
        };
    new HostExecutors(() -> dropping, vertx.getOrCreateContext(), clock)
        .capture()
        .execute(() -> ran.add(1));
    dropping.shutdown();
    Await.until("the task has run while the clock stands still", () -> ran.contains(1));
  }

  private void assertTakenOver(Executor executor) {
    UserContext context =
        new HostExecutors(() -> executor, vertx.getOrCreateContext(), clock).capture();
    List<Integer> tasks = List.of(1, 2, 3);
    tasks.forEach(task -> context.execute(() -> ran.add(task)));
    assertEquals(List.of(), List.copyOf(ran));

    nowMs = HostExecutors.MAX_WAIT_MS;
    Await.until("the tasks have run", () -> ran.size() >= tasks.size());
    CompletableFuture.runAsync(held.remove()).join();

    assertEquals(tasks, List.copyOf(ran));
  }
}
