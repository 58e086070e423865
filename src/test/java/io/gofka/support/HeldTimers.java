package io.gofka.support;

import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.VertxWrapper;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A Vert.x whose one-shot timers wait while the test holds them. A short timeout then expires only
 * after the steps that must precede it, however slow the machine is.
 */
public final class HeldTimers extends VertxWrapper {
  private final Set<Long> due = ConcurrentHashMap.newKeySet();
  private volatile Promise<Void> released = Promise.promise();
  private volatile long minHeldDelayMs;

  /** Timers run as usual until {@link #hold}. */
  public HeldTimers(Vertx vertx) {
    super((VertxInternal) vertx);
    release();
  }

  public void hold() {
    holdFrom(0);
  }

  /** Holds only timers of at least this delay, so that the short pauses between steps still end. */
  public void holdFrom(long delayMs) {
    minHeldDelayMs = delayMs;
    if (released.future().isComplete()) {
      released = Promise.promise();
    }
  }

  /** Runs the timers that became due and were not cancelled, each on its own context. */
  public void release() {
    released.tryComplete();
  }

  @Override
  public long setTimer(long delayMs, Handler<Long> handler) {
    return super.setTimer(delayMs, delayMs < minHeldDelayMs ? handler : id -> onDue(id, handler));
  }

  private void onDue(long id, Handler<Long> handler) {
    Context context = Vertx.currentContext();
    Handler<Void> unlessCancelled =
        turn -> {
          if (due.remove(id)) {
            handler.handle(id);
          }
        };
    due.add(id);
    released.future().onSuccess(now -> context.runOnContext(unlessCancelled));
  }

  @Override
  public boolean cancelTimer(long id) {
    return super.cancelTimer(id) || due.remove(id);
  }
}
