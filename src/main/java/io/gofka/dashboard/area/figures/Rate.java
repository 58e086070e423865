package io.gofka.dashboard.area.figures;

import java.util.Optional;

/**
 * How fast a counter grows per second. The rate changes about once a second, so that it neither
 * flickers nor is old.
 */
final class Rate {
  /** Time between two rates. */
  static final long WINDOW_MS = 1_000;

  /** A timer may be a little early. */
  private static final long LEAST_MS = WINDOW_MS - 100;

  private long count;
  private long atMs;
  private boolean begun;
  private boolean known;
  private double perSecond;

  /**
   * Returns the current rate, 0 before it is known.
   *
   * @param now value of the counter; a smaller one than before means that it has begun again
   * @param nowMs monotonic
   */
  double next(long now, long nowMs) {
    if (begun && nowMs - atMs < LEAST_MS) {
      return perSecond;
    }
    if (begun) {
      perSecond = of(Math.max(0, now - count), nowMs - atMs);
      known = true;
    }
    begun = true;
    count = now;
    atMs = nowMs;
    return perSecond;
  }

  /** As {@link #next}, but empty before the rate is known. */
  Optional<Double> nextIfKnown(long now, long nowMs) {
    double rate = next(now, nowMs);
    return known ? Optional.of(rate) : Optional.empty();
  }

  /** Rounded to one decimal. */
  static double of(long more, long durationMs) {
    return Math.round(more * 10_000.0 / durationMs) / 10.0;
  }
}
