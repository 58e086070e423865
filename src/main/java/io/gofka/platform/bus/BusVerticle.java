package io.gofka.platform.bus;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.List;

/** A verticle whose addresses, listeners and periodic timers end when it stops. */
public abstract class BusVerticle extends VerticleBase {
  protected final Bus bus;
  protected final BusHandlers handlers;
  private final List<Long> periodicTimers = new ArrayList<>();
  private boolean isStopped;

  protected BusVerticle(Bus bus) {
    this.bus = bus;
    this.handlers = new BusHandlers(bus);
  }

  /** Runs {@code task} after each interval, until the stop. */
  protected final void every(long intervalMs, Runnable task) {
    periodicTimers.add(vertx.setPeriodic(intervalMs, timer -> task.run()));
  }

  /** Replies and results of workers can still arrive after the stop, and must start nothing. */
  protected final boolean isStopped() {
    return isStopped;
  }

  /** An override must call this method. */
  @Override
  public Future<?> stop() {
    isStopped = true;
    periodicTimers.forEach(timer -> vertx.cancelTimer(timer));
    return handlers.withdraw();
  }
}
