package io.gofka.client.send;

import io.gofka.common.WarningInterval;
import java.util.Optional;

/**
 * Limits the log lines about problems that can come with each record: one a second, with the number
 * of those that were not logged. Reads no clock. Thread-safe.
 */
final class LogPace {
  private static final long PAUSE_MS = 1_000;

  private final WarningInterval interval = new WarningInterval(PAUSE_MS);
  private long unlogged;

  /** The line to log now, if any. */
  synchronized Optional<String> line(long nowMs, String message) {
    if (!interval.tryBegin(nowMs)) {
      unlogged++;
      return Optional.empty();
    }
    String line = unlogged == 0 ? message : message + " (and " + unlogged + " more before it)";
    unlogged = 0;
    return Optional.of(line);
  }
}
