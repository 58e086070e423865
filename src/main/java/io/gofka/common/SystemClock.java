package io.gofka.common;

import java.util.function.LongSupplier;

/**
 * The JVM's clocks. {@link System#nanoTime} may be negative, which {@link Clock#nowMs} must not be.
 *
 * @param originNanos no later than any reading of {@code nanoTime}
 */
record SystemClock(LongSupplier nanoTime, long originNanos) implements Clock {
  static SystemClock of(LongSupplier nanoTime) {
    return new SystemClock(nanoTime, Math.min(0, nanoTime.getAsLong()));
  }

  @Override
  public long nowMs() {
    return (nanoTime.getAsLong() - originNanos) / 1_000_000;
  }

  @Override
  public long timestampMs() {
    return System.currentTimeMillis();
  }
}
