package io.gofka.bench;

import java.util.Arrays;

/** Arithmetic that the benchmarks share. */
final class Figures {
  private Figures() {}

  /** The middle value, or the mean of the two middle values. */
  static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  /** The milliseconds since a value of {@link System#nanoTime}. */
  static double sinceMs(long beginNanos) {
    return (System.nanoTime() - beginNanos) / 1e6;
  }
}
