package io.gofka.node;

import java.util.ArrayDeque;
import java.util.Deque;

/** Samples of how long one thread had waited and computed in total. */
final class WaitHistory {
  /** For an event that began before the oldest sample, that sample is used. */
  private static final int MAX_SAMPLES = 64;

  /**
   * @param queuedNanos ready to run, while other threads used the processors
   * @param standstillNanos while no thread of this process ran
   * @param computedNanos on a processor; 0 where the system doesn't tell
   */
  record Waits(long queuedNanos, long standstillNanos, long computedNanos) {
    static final Waits NONE = new Waits(0, 0, 0);

    /**
     * The larger one, since the two overlap: a thread also waits while the whole process is paused.
     */
    long longestNanos() {
      return Math.max(queuedNanos, standstillNanos);
    }

    private Waits minus(Waits before) {
      // A counter that can't be read any more counts as 0.
      return new Waits(
          Math.max(0, queuedNanos - before.queuedNanos),
          standstillNanos - before.standstillNanos,
          Math.max(0, computedNanos - before.computedNanos));
    }
  }

  /**
   * @param atNanos a time of {@link System#nanoTime}
   */
  record Sample(long atNanos, Waits total) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  WaitHistory(Sample first) {
    samples.add(first);
  }

  synchronized void add(Sample sample) {
    samples.add(sample);
    if (samples.size() > MAX_SAMPLES) {
      samples.remove();
    }
  }

  /** The waits since {@code startNanos}, measured from the last sample before it. */
  synchronized Waits between(long startNanos, Sample now) {
    Sample before = samples.getFirst();
    for (Sample sample : samples) {
      if (sample.atNanos - startNanos > 0) {
        break;
      }
      before = sample;
    }
    return now.total.minus(before.total);
  }
}
