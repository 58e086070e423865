package io.gofka.common.internals;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.ExecutorServiceFactory;
import io.vertx.core.spi.transport.Transport;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Access to the worker threads, for which {@link Vertx#close} doesn't wait. */
public final class VertxWorkers {
  private VertxWorkers() {}

  /** A Vert.x instance that gets all its worker pools from {@code pools}. */
  public static Vertx createVertx(
      VertxOptions options, Transport transport, ExecutorServiceFactory pools) {
    return VertxBootstrap.create()
        .options(options)
        .executorServiceFactory(pools)
        .init()
        .transport(transport)
        .vertx();
  }

  /** Makes {@link Vertx#close} first interrupt the common worker pool, and wait for its end. */
  public static void awaitAtClose(Vertx vertx, long maxWaitMs) {
    VertxInternal internal = (VertxInternal) vertx;
    ExecutorService workers = internal.workerPool().executor();
    internal.addCloseHook(
        closed -> {
          workers.shutdownNow();
          internal
              .executeBlockingInternal(
                  () -> workers.awaitTermination(maxWaitMs, TimeUnit.MILLISECONDS))
              .onComplete(ended -> closed.succeed());
        });
  }
}
