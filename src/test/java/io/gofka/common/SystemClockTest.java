package io.gofka.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemClockTest {
  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, -3_000_000, 0, 7_000_000_000L})
  void monotonicTimeIsNeverNegativeAndKeepsDurations(long firstNanos) {
    var nanos = new AtomicLong(firstNanos);
    Clock clock = SystemClock.of(nanos::get);
    long firstMs = clock.nowMs();

    nanos.addAndGet(5_000_000);

    assertTrue(firstMs >= 0, () -> "the clock begins at " + firstMs);
    assertEquals(firstMs + 5, clock.nowMs());
  }
}
