package io.gofka.broker.network;

import java.util.Arrays;

/**
 * How many requests took how long. Times are sorted into steps that differ by at most an eighth, so
 * that memory doesn't depend on the number of requests.
 */
public final class Latencies {
  private static final int STEP_BITS = 3;

  /** Steps from one time to its double. */
  private static final int STEPS = 1 << STEP_BITS;

  /** Enough for two minutes; longer times count as that. */
  private static final int SIZE = 25 * STEPS;

  private static final int NANOS_PER_MICRO = 1_000;
  private static final double MICROS_PER_MS = 1_000;

  private final long[] counts;
  private long sumMicros;

  Latencies() {
    this(new long[SIZE], 0);
  }

  private Latencies(long[] counts, long sumMicros) {
    this.counts = counts;
    this.sumMicros = sumMicros;
  }

  void add(long nanos) {
    long micros = nanos / NANOS_PER_MICRO;
    counts[stepOf(micros)]++;
    sumMicros += micros;
  }

  private static int stepOf(long micros) {
    if (micros < STEPS) {
      return (int) Math.max(0, micros);
    }
    int doublings = Long.SIZE - 1 - Long.numberOfLeadingZeros(micros) - STEP_BITS;
    int step = (doublings << STEP_BITS) + (int) (micros >>> doublings);
    return Math.min(step, SIZE - 1);
  }

  /** The shortest time that is longer than those of the step. */
  private static long endMicros(int step) {
    if (step < STEPS) {
      return step + 1L;
    }
    int doublings = (step >>> STEP_BITS) - 1;
    return (long) (step - (doublings << STEP_BITS) + 1) << doublings;
  }

  Latencies copy() {
    return new Latencies(counts.clone(), sumMicros);
  }

  public Latencies plus(Latencies other) {
    long[] sum = counts.clone();
    for (int i = 0; i < SIZE; i++) {
      sum[i] += other.counts[i];
    }
    return new Latencies(sum, sumMicros + other.sumMicros);
  }

  /** Those that were added after {@code earlier} was copied. */
  public Latencies since(Latencies earlier) {
    long[] added = counts.clone();
    for (int i = 0; i < SIZE; i++) {
      added[i] -= earlier.counts[i];
    }
    return new Latencies(added, sumMicros - earlier.sumMicros);
  }

  /** The number of requests. */
  public long count() {
    return Arrays.stream(counts).sum();
  }

  /** The number of requests that took less than this time; exact for a power of two. */
  public long countBelow(long micros) {
    return Arrays.stream(counts, 0, stepOf(micros)).sum();
  }

  /** The time of all requests together. */
  public long sumMicros() {
    return sumMicros;
  }

  /**
   * The time within which a share of the requests was answered, in milliseconds; 0 without any.
   *
   * @param share such as 0.99
   */
  public double withinMs(double share) {
    long wanted = (long) Math.ceil(count() * share);
    long seen = 0;
    for (int i = 0; i < SIZE; i++) {
      seen += counts[i];
      if (seen >= wanted && seen > 0) {
        return endMicros(i) / MICROS_PER_MS;
      }
    }
    return 0;
  }
}
