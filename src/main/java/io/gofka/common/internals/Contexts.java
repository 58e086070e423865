package io.gofka.common.internals;

import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.FutureInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.WorkerPool;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Chooses the context, and so the thread, on which Vert.x runs code. */
public final class Contexts {
  private Contexts() {}

  /** A new context that belongs to no verticle. Vert.x takes its event loops in turn. */
  public static Context create(Vertx vertx) {
    return ((VertxInternal) vertx).createEventLoopContext();
  }

  /** A new context on the given event loop. */
  public static Context createOn(Vertx vertx, EventLoop loop) {
    return ((VertxInternal) vertx).contextBuilder().withEventLoop(loop).build();
  }

  /** A new context that ends with a worker verticle's context, but runs on other threads. */
  public static Context createBeside(Context worker, ExecutorService threads) {
    ContextInternal original = (ContextInternal) worker;
    return original
        .owner()
        .contextBuilder()
        .withThreadingModel(original.threadingModel())
        .withCloseFuture(original.closeFuture())
        .withWorkerPool(new WorkerPool(threads, null))
        .build();
  }

  public static EventLoop eventLoop(Context context) {
    return ((ContextInternal) context).nettyEventLoop();
  }

  /** A server duplicates its context for each request; all duplicates have the same root. */
  public static Context root(Context context) {
    return ((ContextInternal) context).unwrap();
  }

  /**
   * Whether this thread runs the tasks of a context. {@link Vertx#currentContext} alone doesn't
   * tell: {@code executeBlocking} sets it for worker threads, too.
   */
  public static boolean isOn(Context context) {
    return ((ContextInternal) context).isRunningOnContext();
  }

  /** A promise whose listeners and timeouts run on the context, whichever thread completes it. */
  public static <T> Promise<T> promise(Context context) {
    return ((ContextInternal) context).promise();
  }

  /** A {@link #promise} of the caller's context, or a plain promise if the caller has none. */
  public static <T> Promise<T> callersPromise() {
    Context caller = Vertx.currentContext();
    return caller == null ? Promise.promise() : promise(caller);
  }

  /**
   * As {@link Future#timeout}, but a future without a context times out on the caller's context,
   * and not on a thread of Netty. A chain has no context if it begins with a joined or a completed
   * future.
   */
  public static <T> Future<T> timeout(Future<T> awaited, long maxWaitMs) {
    if (awaited.isComplete()
        || (awaited instanceof FutureInternal<T> own && own.context() != null)) {
      return awaited.timeout(maxWaitMs, TimeUnit.MILLISECONDS);
    }
    Promise<T> ended = callersPromise();
    awaited.onComplete(ended);
    return ended.future().timeout(maxWaitMs, TimeUnit.MILLISECONDS);
  }

  /**
   * Succeeds on the caller's context when {@code awaited} has ended, or after {@code maxWaitMs}.
   */
  public static Future<Void> waitFor(Future<?> awaited, long maxWaitMs) {
    Promise<Void> ended = callersPromise();
    awaited.onComplete(result -> ended.complete());
    return ended.future().timeout(maxWaitMs, TimeUnit.MILLISECONDS).otherwiseEmpty();
  }

  /** The start of a chain of futures whose steps all run on the context. */
  public static Future<Void> succeeded(Context context) {
    return ((ContextInternal) context).succeededFuture();
  }

  /** As {@link Vertx#setTimer}, from any thread. The timer doesn't end with a verticle. */
  public static long setTimer(Context context, long delayMs, Handler<Long> action) {
    return ((ContextInternal) context).setTimer(delayMs, action);
  }

  /** Calls at once, on this thread, with {@code context} as the current context. */
  public static <T> T callAs(Context context, Supplier<T> action) {
    ContextInternal entered = (ContextInternal) context;
    ContextInternal caller = entered.beginDispatch();
    try {
      return action.get();
    } finally {
      entered.endDispatch(caller);
    }
  }

  /** As {@link #callAs}, but an exception goes to the context's exception handler. */
  public static void runAs(Context context, Runnable action) {
    ((ContextInternal) context).dispatch(action);
  }

  /** The same with an argument, so that a frequent caller needn't allocate a lambda. */
  public static <T> void runAs(Context context, T argument, Handler<T> action) {
    ((ContextInternal) context).dispatch(argument, action);
  }
}
