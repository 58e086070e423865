package io.gofka.client.connection;

import io.gofka.common.internals.VertxWorkers;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.spi.VertxThreadFactory;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Worker threads of the client. It uses none of the worker pool of its Vert.x, since that may be
 * full of users' code that waits for the client. The threads begin when they are needed, end when
 * they are idle, and keep no program alive.
 */
public final class ClientThreads {
  private static final long IDLE_SECONDS = 10;

  /** How long the event loop stays for the result of a worker that ignores its interrupt. */
  private static final long MAX_WORKER_WAIT_MS = 5_000;

  private ClientThreads() {}

  /** One event loop is enough for a client, and it reads no files from jars. */
  public static Vertx ownVertx() {
    Vertx vertx =
        Vertx.vertx(
            new VertxOptions()
                .setEventLoopPoolSize(1)
                .setUseDaemonThread(true)
                .setFileSystemOptions(
                    new FileSystemOptions()
                        .setFileCachingEnabled(false)
                        .setClassPathResolvingEnabled(false)));
    VertxWorkers.awaitAtClose(vertx, MAX_WORKER_WAIT_MS);
    return vertx;
  }

  /** At most so many threads; further tasks wait in their order. */
  public static ExecutorService atMost(int threads, String name) {
    return atMost(threads, Integer.MAX_VALUE, name);
  }

  /** The same, but a task is rejected while so many tasks wait. */
  static ExecutorService atMost(int threads, int waiting, String name) {
    var pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(waiting),
            named(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** No task waits for a thread. The caller has to limit how many run at once. */
  public static ExecutorService oneForEachTask(String name) {
    return new ThreadPoolExecutor(
        0,
        Integer.MAX_VALUE,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        named(name));
  }

  /** Calls on one of the threads. After the time, it fails and interrupts the work. */
  @SuppressWarnings("CatchingThrowable")
  static <T> CompletableFuture<T> callWithin(ExecutorService threads, long ms, Callable<T> work) {
    CompletableFuture<T> done = new CompletableFuture<>();
    Future<?> task =
        threads.submit(
            () -> {
              try {
                done.complete(work.call());
              } catch (Throwable failure) { // Whatever it is: somebody waits for the outcome.
                done.completeExceptionally(failure);
              }
            });
    var _ =
        done.orTimeout(ms, TimeUnit.MILLISECONDS)
            .whenComplete((result, failure) -> task.cancel(failure instanceof TimeoutException));
    return done;
  }

  private static ThreadFactory named(String name) {
    AtomicInteger count = new AtomicInteger();
    return work -> {
      Thread thread =
          VertxThreadFactory.INSTANCE.newVertxThread(
              work, name + "-" + count.getAndIncrement(), true, 0, TimeUnit.SECONDS);
      thread.setDaemon(true);
      return thread;
    };
  }
}
