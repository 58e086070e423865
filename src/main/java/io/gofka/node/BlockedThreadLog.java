package io.gofka.node;

import io.gofka.common.Loggers;
import io.gofka.common.internals.VertxWarnings.LongEvent;
import io.vertx.core.VertxException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Logs which event blocks a thread. Vert.x reports a thread as blocked also when it only waits for
 * a processor, and repeats its warning with the stack trace every second. Here such waits don't
 * count, an event is reported again only when it has taken twice as long, and delays of a busy
 * machine are reported at most every ten minutes.
 */
final class BlockedThreadLog {
  private static final Logger LOG = Loggers.of(BlockedThreadLog.class);
  private static final long BUSY_MACHINE_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** How long a thread has waited for a processor since a time of {@link System#nanoTime}. */
  @FunctionalInterface
  interface WaitTimes {
    WaitHistory.Waits since(Thread thread, long startNanos);
  }

  private record Report(long atNanos, long durationNanos) {}

  private final WaitTimes waits;
  private final Map<Thread, Report> reports = new HashMap<>();

  /**
   * Time up to which the delays of each thread are counted: one event is reported several times.
   */
  private final Map<Thread, Long> delaysCounted = new HashMap<>();

  private long busyToldNanos;
  private int delays;

  BlockedThreadLog(WaitTimes waits) {
    this.waits = waits;
  }

  /** Called repeatedly while an event takes longer than allowed. */
  void onLongEvent(LongEvent event) {
    onLongEvent(event, System.nanoTime());
  }

  synchronized void onLongEvent(LongEvent event, long now) {
    Thread thread = event.thread();
    long startNanos = now - event.durationNanos();
    WaitHistory.Waits waited = waits.since(thread, startNanos);
    long blockedNanos = event.durationNanos() - waited.longestNanos();
    if (blockedNanos < event.limitNanos()) {
      if (!isBefore(startNanos, delaysCounted.put(thread, now))) {
        onDelay(waited, now);
      }
      return;
    }
    Report last = reports.get(thread);
    if (last == null
        || !isBefore(startNanos, last.atNanos)
        || blockedNanos >= 2 * last.durationNanos) {
      reports.put(thread, new Report(now, blockedNanos));
      VertxException stack = new VertxException("Thread blocked");
      stack.setStackTrace(thread.getStackTrace());
      LOG.warn(
          "Thread {} has been blocked for {} ms, time limit is {} ms{}",
          thread.getName(),
          TimeUnit.NANOSECONDS.toMillis(blockedNanos),
          TimeUnit.NANOSECONDS.toMillis(event.limitNanos()),
          computing(Math.min(blockedNanos, waited.computedNanos())),
          stack);
    }
  }

  /** In the rest of the time the thread slept, or the host of a virtual machine ran others. */
  private static String computing(long nanos) {
    return nanos == 0 ? "" : "; it computed for " + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms";
  }

  private static boolean isBefore(long nanos, Long other) {
    return other != null && nanos - other < 0;
  }

  private void onDelay(WaitHistory.Waits waited, long now) {
    delays++;
    if (delays > 1 && now - busyToldNanos < BUSY_MACHINE_PAUSE_NANOS) {
      return;
    }
    busyToldNanos = now;
    LOG.info(
        "This node is slow because {}: an event was delayed by {} ms. Delays so far: {}",
        waited.queuedNanos() >= waited.standstillNanos()
            ? "other programs use the processors"
            : "the whole process was paused, by garbage collection or because the machine was"
                + " suspended",
        TimeUnit.NANOSECONDS.toMillis(waited.longestNanos()),
        delays);
  }
}
