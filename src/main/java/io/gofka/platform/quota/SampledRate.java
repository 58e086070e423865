package io.gofka.platform.quota;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * An amount per second, measured over a {@link QuotaWindow}, with the same results as in Kafka. A
 * sample begins with the first amount after the previous one has ended, and counts until a whole
 * window after its last amount.
 *
 * <p>Not thread-safe. Times are monotonic.
 */
final class SampledRate {
  private static final class Sample {
    private final long beganMs;
    private long lastMs;
    private double amount;

    private Sample(long beganMs) {
      this.beganMs = beganMs;
    }
  }

  private final QuotaWindow window;

  /** Oldest first. */
  private final Deque<Sample> samples = new ArrayDeque<>(4);

  SampledRate(QuotaWindow window) {
    this.window = window;
  }

  /** A negative amount takes back what was just added. */
  void add(double amount, long nowMs) {
    if (samples.isEmpty() || nowMs - samples.getLast().beganMs >= window.sampleMs()) {
      if (samples.size() > window.samples()) {
        samples.removeFirst();
      }
      samples.addLast(new Sample(nowMs));
    }
    Sample current = samples.getLast();
    current.amount += amount;
    current.lastMs = nowMs;
  }

  /** Whether everything that was added has left the window. */
  boolean isEmpty(long nowMs) {
    while (!samples.isEmpty() && nowMs - samples.getFirst().lastMs >= window.wholeMs()) {
      samples.removeFirst();
    }
    return samples.isEmpty();
  }

  double perSecond(long nowMs) {
    if (isEmpty(nowMs)) {
      return 0;
    }
    double sum = 0;
    for (Sample sample : samples) {
      sum += sample.amount;
    }
    return sum / (measuredMs(nowMs) / 1_000.0);
  }

  /** How long nothing may be added for the rate to fall to the limit; 0 if it isn't above. */
  long throttleMs(double limit, long nowMs) {
    double excess = perSecond(nowMs) - limit;
    return excess > 0 ? Math.round(excess / limit * (double) measuredMs(nowMs)) : 0;
  }

  /** Missing samples count as empty ones; otherwise the first request would be a huge rate. */
  private long measuredMs(long nowMs) {
    long ageMs = Math.max(0, nowMs - samples.getFirst().beganMs);
    return Math.max(
        1, ageMs >= window.shortestMs() ? ageMs : window.shortestMs() + ageMs % window.sampleMs());
  }
}
