package io.gofka.dashboard.admission;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The time for one transfer: a fixed time, and a second more for each 32 KiB. */
final class Deadline {
  private static final long BYTES_PER_SECOND = 32 << 10;

  private final ScheduledExecutorService loop;
  private final long fixedMs;
  private final Runnable onLate;
  private Future<?> timer;

  Deadline(ScheduledExecutorService loop, long fixedMs, Runnable onLate) {
    this.loop = loop;
    this.fixedMs = fixedMs;
    this.onLate = onLate;
  }

  /**
   * Does nothing while the time runs.
   *
   * @param bytes of the transfer; is asked again when their time is over
   */
  void start(LongSupplier bytes) {
    if (timer == null) {
      extend(0, bytes);
    }
  }

  private void extend(long grantedMs, LongSupplier bytes) {
    long earnedMs = fixedMs + bytes.getAsLong() / BYTES_PER_SECOND * 1_000;
    if (earnedMs > grantedMs) {
      Runnable again = () -> extend(earnedMs, bytes);
      timer = loop.schedule(again, earnedMs - grantedMs, TimeUnit.MILLISECONDS);
    } else {
      timer = null;
      onLate.run();
    }
  }

  void stop() {
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
  }
}
