package io.gofka.log.shard.work;

import io.gofka.platform.bus.Loop;
import java.util.function.BooleanSupplier;

/** Delays replication or a directory move until the broker's quota allows it. */
public final class ThrottledTransfer {
  /**
   * Interval for checking again whether the transfer has to wait: meanwhile rates may change, and
   * the transfer may be cancelled.
   */
  public static final long LOOK_MS = 1_000;

  private ThrottledTransfer() {}

  /**
   * @param bytes that were transferred
   * @param throttled whether the transfer is subject to the quota; called repeatedly
   * @param released called when a waiting transfer may continue, never within this call
   * @return whether the transfer has to wait
   */
  public static boolean hold(
      Loop loop,
      TransferThrottles throttles,
      TransferThrottles.Side side,
      long bytes,
      BooleanSupplier throttled,
      Runnable released) {
    long place = throttles.reserve(side, bytes, loop.nowMs());
    long waitMs = throttles.waitMs(side, place, loop.nowMs());
    if (waitMs == 0) {
      return false;
    }
    lookLater(loop, throttles, side, place, waitMs, throttled, released);
    return true;
  }

  private static void lookLater(
      Loop loop,
      TransferThrottles throttles,
      TransferThrottles.Side side,
      long place,
      long waitMs,
      BooleanSupplier throttled,
      Runnable released) {
    loop.after(
        Math.min(waitMs, LOOK_MS), () -> waitOn(loop, throttles, side, place, throttled, released));
  }

  private static void waitOn(
      Loop loop,
      TransferThrottles throttles,
      TransferThrottles.Side side,
      long place,
      BooleanSupplier throttled,
      Runnable released) {
    long waitMs = throttles.waitMs(side, place, loop.nowMs());
    if (waitMs == 0 || !throttled.getAsBoolean()) {
      released.run();
    } else {
      lookLater(loop, throttles, side, place, waitMs, throttled, released);
    }
  }
}
