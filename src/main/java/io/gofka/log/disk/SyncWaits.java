package io.gofka.log.disk;

/**
 * Counts the syncs for which a shard's appends wait in one log directory, and decides whether its
 * disk is too slow for its load. A sync's time includes its wait for a worker and for the journal.
 *
 * <p>Confined to the shard's thread, without clock.
 */
public final class SyncWaits {
  /** A period is slow if the syncs that end in it take longer than this on average. */
  static final long SLOW_MEAN_MS = 100;

  static final long PERIOD_MS = 10_000;

  /** The last minute. */
  private static final int PERIODS = 6;

  /** A single pause of the disk ends all its syncs within one period, or two. */
  private static final int MIN_SLOW_PERIODS = 4;

  /** What is synced. */
  public enum Target {
    JOURNAL,
    SEGMENT
  }

  /**
   * Since the start.
   *
   * @param bytes of the record batches that have waited
   */
  public record Totals(long count, long durationMs, long bytes) {
    public static final Totals NONE = new Totals(0, 0, 0);

    public Totals plus(Totals other) {
      return new Totals(count + other.count, durationMs + other.durationMs, bytes + other.bytes);
    }
  }

  private static final class Sum {
    private long count;
    private long durationMs;
    private long bytes;

    void add(long syncMs, long syncedBytes) {
      count++;
      durationMs += syncMs;
      bytes += syncedBytes;
    }
  }

  private final Sum journal = new Sum();
  private final Sum segment = new Sum();
  // A ring with the number and the sum of each recent period; null for a slot that was never used.
  private final long[] periodNumbers = new long[PERIODS];
  private final Sum[] periods = new Sum[PERIODS];

  /**
   * A sync has succeeded.
   *
   * @param bytes 0 if no append has waited, as after a recovery; such a sync doesn't count
   */
  public void onSynced(Target target, long bytes, long beganMs, long nowMs) {
    if (bytes == 0) {
      return;
    }
    long number = Math.floorDiv(nowMs, PERIOD_MS);
    int slot = Math.floorMod(number, PERIODS);
    if (periods[slot] == null || periodNumbers[slot] != number) {
      periods[slot] = new Sum();
      periodNumbers[slot] = number;
    }
    periods[slot].add(nowMs - beganMs, bytes);
    sumOf(target).add(nowMs - beganMs, bytes);
  }

  public Totals totals(Target target) {
    Sum sum = sumOf(target);
    return new Totals(sum.count, sum.durationMs, sum.bytes);
  }

  private Sum sumOf(Target target) {
    return switch (target) {
      case JOURNAL -> journal;
      case SEGMENT -> segment;
    };
  }

  /** If most of the last minute's periods were slow, the mean time of their syncs; otherwise 0. */
  public long slowMeanMs(long nowMs) {
    long oldest = Math.floorDiv(nowMs, PERIOD_MS) - PERIODS + 1;
    int slowPeriods = 0;
    long count = 0;
    long durationMs = 0;
    for (int slot = 0; slot < PERIODS; slot++) {
      Sum period = periods[slot];
      if (period != null
          && periodNumbers[slot] >= oldest
          && period.durationMs > SLOW_MEAN_MS * period.count) {
        slowPeriods++;
        count += period.count;
        durationMs += period.durationMs;
      }
    }
    return slowPeriods < MIN_SLOW_PERIODS ? 0 : durationMs / count;
  }
}
