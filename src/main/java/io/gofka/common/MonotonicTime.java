package io.gofka.common;

import java.util.function.LongSupplier;

/**
 * Turns {@link System#nanoTime}, which may be negative, into milliseconds that are never negative.
 *
 * @param originNanos no later than any reading of {@code nanoTime}
 */
record MonotonicTime(LongSupplier nanoTime, long originNanos) {
  static MonotonicTime of(LongSupplier nanoTime) {
    return new MonotonicTime(nanoTime, Math.min(0, nanoTime.getAsLong()));
  }

  long nowMs() {
    return (nanoTime.getAsLong() - originNanos) / 1_000_000;
  }
}
