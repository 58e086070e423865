package io.gofka.platform.quota;

/** The time over which use is measured: {@code quota.window.num} samples of the same length. */
public record QuotaWindow(int samples, long sampleMs) {
  /** Kafka's default. */
  public static final QuotaWindow DEFAULT = ofSeconds(11, 1);

  public static QuotaWindow ofSeconds(int samples, int sampleSeconds) {
    return new QuotaWindow(samples, sampleSeconds * 1_000L);
  }

  long wholeMs() {
    return samples * sampleMs;
  }

  /** The shortest time that a rate is computed over: all samples but the current one. */
  long shortestMs() {
    return wholeMs() - sampleMs;
  }
}
