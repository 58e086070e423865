package io.gofka.dashboard.area.message;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits what all pages of this node together read from the brokers, so that searching never slows
 * down the cluster's own work. May be used from any thread.
 */
final class ReadBudget {
  private static final long MS_PER_S = 1_000;
  private static final long BUSY_BYTES_PER_SECOND = 20_000_000;
  private static final long IDLE_BYTES_PER_SECOND = 200_000_000;

  /** A cluster to which clients send less is idle. */
  private static final long IDLE_TRAFFIC_BYTES_PER_SECOND = 1_000_000;

  private volatile long bytesPerSecond = BUSY_BYTES_PER_SECOND;

  /** When all that was read so far is paid for. */
  private final AtomicLong paidAtMs = new AtomicLong();

  void onTraffic(double producedBytesPerSecond) {
    bytesPerSecond =
        producedBytesPerSecond < IDLE_TRAFFIC_BYTES_PER_SECOND
            ? IDLE_BYTES_PER_SECOND
            : BUSY_BYTES_PER_SECOND;
  }

  /** How long to wait before reading more, after so many bytes. */
  long spend(long bytes, long nowMs) {
    long costMs = bytes * MS_PER_S / bytesPerSecond;
    return paidAtMs.updateAndGet(paid -> Math.max(paid, nowMs) + costMs) - nowMs;
  }
}
