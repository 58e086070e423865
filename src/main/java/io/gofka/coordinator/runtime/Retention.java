package io.gofka.coordinator.runtime;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a time is over that may have begun under an earlier coordinator: the retention of
 * an unused offset, for example.
 *
 * <p>Wall clocks may be wrong, both that of the broker that stored the time and that of this one.
 * The time since this coordinator was loaded is reliable, because it is measured with the monotonic
 * clock. If only stored times are known, {@link #MAX_CLOCK_ERROR_MS} is added to the retention
 * time. So a clock that jumps by up to an hour makes nothing expire early, but possibly late.
 */
public final class Retention {
  /** The difference between two clocks that are wrong by at most an hour each. */
  public static final long MAX_CLOCK_ERROR_MS = TimeUnit.HOURS.toMillis(2);

  /** The monotonic time of everything that happened before this coordinator was loaded. */
  public static final long BEFORE_LOADING = Long.MIN_VALUE;

  private long loadedMs;

  /** Time that tests have skipped in total, by the monotonic time of each skip. */
  private final TreeMap<Long, Long> skippedMs = new TreeMap<>();

  /** The coordinator is loaded: from now on it can measure the time itself. */
  public void onLoaded(long nowMs) {
    loadedMs = nowMs;
  }

  public void onTimeSkipped(long nowMs, long byMs) {
    skippedMs.put(nowMs, totalSkippedMs() + byMs);
  }

  private long totalSkippedMs() {
    return skippedMs.isEmpty() ? 0 : skippedMs.lastEntry().getValue();
  }

  private long skippedSinceMs(long nowMs) {
    Map.Entry<Long, Long> before = skippedMs.lowerEntry(nowMs);
    return totalSkippedMs() - (before == null ? 0 : before.getValue());
  }

  /**
   * When the time began.
   *
   * @param nowMs monotonic; {@link #BEFORE_LOADING} when this coordinator doesn't know
   * @param timestampMs wall clock, as stored
   */
  public record Since(long nowMs, long timestampMs) {
    /** The later of both. */
    public Since or(Since other) {
      return new Since(Math.max(nowMs, other.nowMs), Math.max(timestampMs, other.timestampMs));
    }
  }

  public boolean isOver(long retentionMs, Since since, Moment moment) {
    long watchedFromMs = Math.max(since.nowMs(), loadedMs);
    long watchedMs = moment.nowMs() - watchedFromMs + skippedSinceMs(watchedFromMs);
    if (watchedMs >= retentionMs) {
      return true;
    }
    long storedMs = Math.max(0, Math.min(since.timestampMs(), moment.timestampMs()));
    // In this order nothing overflows, however long the retention is.
    return moment.timestampMs() - storedMs - MAX_CLOCK_ERROR_MS >= retentionMs;
  }
}
