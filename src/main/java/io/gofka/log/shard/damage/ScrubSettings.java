package io.gofka.log.shard.damage;

/**
 * How a shard scrubs in the background.
 *
 * @param intervalMs from the end of a log's scrub until the log is due again
 * @param bytesPerSecond the shard's share of the broker's rate
 */
public record ScrubSettings(long intervalMs, long bytesPerSecond) {
  private static final long MAX_CHECK_INTERVAL_MS = 600_000;

  /** How often to look for logs that are due. The first look is that long after the start. */
  public long checkIntervalMs() {
    return Math.min(intervalMs, MAX_CHECK_INTERVAL_MS);
  }

  long pauseMs(long bytes) {
    return Math.max(1, bytes * 1_000 / Math.max(1, bytesPerSecond));
  }
}
