package io.gofka.platform.bus;

import io.gofka.common.Clock;
import io.gofka.common.ClockMoves;
import io.gofka.common.internals.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The {@link Loop} of a verticle, which closes it at the end of its stop. */
public final class VertxLoop implements Loop {
  /** How long {@link #close} waits for background work. */
  static final long MAX_CLOSING_MS = 5_000;

  /** Vert.x warns about work that takes longer. A recovery may read many gigabytes. */
  private static final long MAX_WORK_MINUTES = 60;

  private final Context context;
  private final Vertx vertx;
  private final Bus bus;
  private final Clock clock;
  private final Map<String, Workers> pools = new LinkedHashMap<>();
  private volatile boolean closed;

  public VertxLoop(Context context, Bus bus, Clock clock) {
    this.context = context;
    this.vertx = context.owner();
    this.bus = bus;
    this.clock = clock;
  }

  @Override
  public long nowMs() {
    return clock.nowMs();
  }

  @Override
  public long timestampMs() {
    return clock.timestampMs();
  }

  @Override
  public ClockMoves moves() {
    return clock.moves();
  }

  @Override
  public long after(long delayMs, Runnable action) {
    return Contexts.setTimer(
        context,
        Math.max(1, delayMs),
        id -> {
          if (!closed) {
            action.run();
          }
        });
  }

  @Override
  public void cancel(long timer) {
    vertx.cancelTimer(timer);
  }

  @Override
  public void soon(Runnable action) {
    context.runOnContext(v -> action.run());
  }

  @Override
  public <T> void work(Pool pool, Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    if (closed) {
      return;
    }
    Workers workers = pools.get(pool.name());
    if (workers == null || workers.pool.threads() != pool.threads()) {
      if (workers != null) {
        workers.closeWhenIdle();
      }
      workers = new Workers(pool);
      pools.put(pool.name(), workers);
    }
    if (pool.kind() == Pool.Kind.BACKGROUND) {
      deliver(workers.run(() -> runUnlessClosed(work, done)), Runnable::run, failed);
    } else {
      deliver(workers.run(work), done, failed);
    }
  }

  /** Returns the callback for the loop. */
  private <T> Runnable runUnlessClosed(Callable<T> work, Consumer<T> done) throws Exception {
    if (closed) {
      return () -> {};
    }
    T result = work.call();
    return () -> done.accept(result);
  }

  @Override
  public <Q, R> void ask(
      Address<Q, R> address, Q message, Consumer<R> answered, Consumer<Throwable> failed) {
    deliver(bus.request(address, message), answered, failed);
  }

  @Override
  public <T> void announce(Announcement<T> announcement, T event) {
    bus.announce(announcement, event);
  }

  /** From now on, no timer fires and new work is dropped. Releases the pools. */
  public Future<Void> close() {
    closed = true;
    return Future.join(pools.values().stream().map(Workers::close).toList()).mapEmpty();
  }

  private <T> void deliver(Future<T> outcome, Consumer<T> done, Consumer<Throwable> failed) {
    Call call = new Call();
    outcome.onComplete(
        result -> call.afterReturn(() -> done.accept(result)),
        failure -> call.afterReturn(() -> failed.accept(failure)));
    call.returned = true;
  }

  /** Moves a callback to a later turn if its result is there before the call has returned. */
  private final class Call {
    private boolean returned;

    void afterReturn(Runnable callback) {
      if (returned) {
        callback.run();
      } else {
        soon(callback);
      }
    }
  }

  /** This loop's use of a pool. The threads end when the last loop has released the pool. */
  private final class Workers {
    private final Pool pool;
    private final WorkerExecutor executor;
    private final Promise<Void> drained = Contexts.promise(context);
    private int outstanding;
    private boolean draining;

    Workers(Pool pool) {
      this.pool = pool;
      this.executor =
          vertx.createSharedWorkerExecutor(
              pool.threadName(), pool.threads(), MAX_WORK_MINUTES, TimeUnit.MINUTES);
    }

    <T> Future<T> run(Callable<T> work) {
      outstanding++;
      return executor
          .executeBlocking(work, pool.kind() == Pool.Kind.ORDERED)
          .onComplete(
              ended -> {
                if (--outstanding == 0 && draining) {
                  drained.tryComplete();
                }
              });
    }

    void closeWhenIdle() {
      drain().onComplete(idle -> executor.close());
    }

    Future<Void> close() {
      if (pool.kind() != Pool.Kind.BACKGROUND || outstanding == 0) {
        return executor.close();
      }
      return Contexts.timeout(drain(), MAX_CLOSING_MS).transform(ended -> executor.close());
    }

    private Future<Void> drain() {
      draining = true;
      return outstanding == 0 ? Future.succeededFuture() : drained.future();
    }
  }
}
