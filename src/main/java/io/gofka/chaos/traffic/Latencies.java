package io.gofka.chaos.traffic;

/**
 * Times from sending a record to its acknowledgement, over the last one to two seconds. {@code
 * nowMs} is monotonic.
 */
final class Latencies {
  private static final long WINDOW_MS = 1_000;

  /** Each is about a tenth longer than the one before; the last ones are minutes. */
  private static final int BUCKETS = 140;

  private static final double GROWTH = 1.1;

  private int[] current = new int[BUCKETS];
  private int[] previous = new int[BUCKETS];
  private long windowMs;

  void add(long tookMs, long nowMs) {
    turn(nowMs);
    current[bucket(tookMs)]++;
  }

  private static int bucket(long tookMs) {
    return (int) Math.min(BUCKETS - 1, Math.log((double) Math.max(1, tookMs)) / Math.log(GROWTH));
  }

  private void turn(long nowMs) {
    if (nowMs - windowMs >= WINDOW_MS) {
      previous = nowMs - windowMs < 2 * WINDOW_MS ? current : new int[BUCKETS];
      current = new int[BUCKETS];
      windowMs = nowMs;
    }
  }

  /** Milliseconds that only one of a hundred records exceeds; 0 without any. */
  long p99(long nowMs) {
    turn(nowMs);
    int all = 0;
    for (int i = 0; i < BUCKETS; i++) {
      all += current[i] + previous[i];
    }
    int slower = 0;
    for (int i = BUCKETS - 1; i >= 0; i--) {
      slower += current[i] + previous[i];
      if (slower * 100L > all) {
        return Math.round(Math.pow(GROWTH, i));
      }
    }
    return 0;
  }
}
