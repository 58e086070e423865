package io.gofka.node.metrics;

import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.watch.DiskAddresses;
import io.gofka.platform.disk.watch.DiskStates;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.Function;

/** Lets metrics and health checks answer while a stalled disk blocks the data loops. */
final class DiskStallShell {
  /** How often a late answer makes the shell look for a stalled disk. */
  private static final long PATIENCE_MS = 2_000;

  private final Vertx vertx;
  private final Bus bus;

  DiskStallShell(Vertx vertx, Bus bus) {
    this.vertx = vertx;
    this.bus = bus;
  }

  /** Doesn't fail. */
  Future<DiskStates> states() {
    return bus.request(DiskAddresses.DISK_STATES, new DiskAddresses.CurrentStates())
        .otherwise(DiskStates.NONE);
  }

  /** The answer, or the substitute if the answer is late while a disk is stalled. */
  <T> Future<T> unlessStalled(Future<T> answer, Function<DiskStates, T> substitute) {
    Promise<T> first = Promise.promise();
    long timer =
        vertx.setPeriodic(
            PATIENCE_MS,
            id ->
                states()
                    .onSuccess(
                        disks -> {
                          if (disks.worst().isStalled()) {
                            first.tryComplete(substitute.apply(disks));
                          }
                        }));
    answer.onComplete(first::tryComplete, first::tryFail);
    return first.future().onComplete(ended -> vertx.cancelTimer(timer));
  }
}
