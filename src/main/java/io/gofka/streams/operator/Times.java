package io.gofka.streams.operator;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** Arithmetic with times and durations that can't overflow. */
public final class Times {
  /** Before the first record. Less than every time. */
  public static final long NONE = Long.MIN_VALUE;

  /** Some million years. Sums of a few such durations and times still fit. */
  public static final long FOREVER_MS = 1L << 58;

  private static final Instant LAST = Instant.ofEpochMilli(FOREVER_MS);
  private static final Instant FIRST = Instant.ofEpochMilli(-FOREVER_MS);

  private Times() {}

  public static long minus(long timeMs, long durationMs) {
    return timeMs == NONE ? NONE : Math.max(timeMs - durationMs, -FOREVER_MS);
  }

  public static long of(Instant time) {
    return time.isAfter(LAST)
        ? FOREVER_MS
        : time.isBefore(FIRST) ? -FOREVER_MS : time.toEpochMilli();
  }

  /**
   * @param what such as "the size of a window"
   * @throws IllegalArgumentException when it is less than {@code leastMs}
   */
  public static long of(Duration duration, long leastMs, String what) {
    if (Objects.requireNonNull(duration, what).compareTo(Duration.ofMillis(leastMs)) < 0) {
      throw new IllegalArgumentException(
          what + " must be at least " + leastMs + " ms, not " + duration);
    }
    return duration.compareTo(Duration.ofMillis(FOREVER_MS)) > 0 ? FOREVER_MS : duration.toMillis();
  }

  /** In the largest unit that has it exactly, such as {@code 90m}. Windows are compared by it. */
  public static String text(long durationMs) {
    long[] unitsMs = {86_400_000, 3_600_000, 60_000, 1_000};
    for (int i = 0; i < unitsMs.length; i++) {
      if (durationMs != 0 && durationMs % unitsMs[i] == 0) {
        return durationMs / unitsMs[i] + "dhms".substring(i, i + 1);
      }
    }
    return durationMs + "ms";
  }
}
