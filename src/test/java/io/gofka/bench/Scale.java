package io.gofka.bench;

import java.time.Duration;

/** Multiplies the sizes and durations of benchmarks by {@code GOFKA_BENCH_SCALE}. */
final class Scale {
  static final double FACTOR =
      Comparison.positiveNumber("GOFKA_BENCH_SCALE").orElse(1.0).doubleValue();

  private Scale() {}

  /** At least 1. */
  static int of(int usual) {
    return Math.toIntExact(of((long) usual));
  }

  /** At least 1. */
  static long of(long usual) {
    return Math.max(1, Math.round(usual * FACTOR));
  }

  /** Whole seconds, at least 1. */
  static Duration of(Duration usual) {
    return Duration.ofSeconds(of(usual.toSeconds()));
  }

  /** A multiple of 100, as {@link ManyTopics} needs it. */
  static int hundreds(int usual) {
    return of(usual / 100) * 100;
  }
}
