package io.gofka.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MonotonicTimeTest {
  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, -3_000_000, 0, 7_000_000_000L})
  void isNeverNegativeAndKeepsDurations(long firstNanos) {
    var nanos = new AtomicLong(firstNanos);
    MonotonicTime time = MonotonicTime.of(nanos::get);
    long firstMs = time.nowMs();

    nanos.addAndGet(5_000_000);

    assertTrue(firstMs >= 0, () -> "the time begins at " + firstMs);
    assertEquals(firstMs + 5, time.nowMs());
  }
}
