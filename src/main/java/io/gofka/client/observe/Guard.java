package io.gofka.client.observe;

import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Calls a registry, exporter or propagator. What it throws is logged, at most once a minute. */
final class Guard {
  private static final Logger LOG = Loggers.of(Guard.class);
  private static final long LOG_EVERY_MS = 60_000;
  private static final AtomicLong NEXT_LOG_MS = new AtomicLong(Long.MIN_VALUE);

  private Guard() {}

  @SuppressWarnings("CatchingThrowable")
  static <T> T get(Supplier<T> call, T ifFailed) {
    try {
      return call.get();
    } catch (Throwable failure) { // Also a missing method of another version of the library.
      long nowMs = Clock.SYSTEM.nowMs();
      if (NEXT_LOG_MS.getAndUpdate(atMs -> atMs <= nowMs ? nowMs + LOG_EVERY_MS : atMs) <= nowMs) {
        LOG.warn("A metric or span can't be recorded; records are not affected", failure);
      }
      return ifFailed;
    }
  }

  static void run(Runnable call) {
    get(
        () -> {
          call.run();
          return null;
        },
        null);
  }
}
