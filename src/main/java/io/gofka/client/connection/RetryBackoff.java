package io.gofka.client.connection;

import io.gofka.client.connection.ClientSettings.Pauses;
import java.util.OptionalInt;

/**
 * The pauses between attempts that the user has set. Each kind of request has its own defaults.
 *
 * @param firstMs {@code retry.backoff.ms}
 * @param maxMs {@code retry.backoff.max.ms}
 */
public record RetryBackoff(OptionalInt firstMs, OptionalInt maxMs) {
  public static final RetryBackoff UNSET =
      new RetryBackoff(OptionalInt.empty(), OptionalInt.empty());

  static final Pauses KAFKA_DEFAULTS = new Pauses(100, 1_000);

  /**
   * The user's pauses, or else these defaults. As in Kafka, the maximum also limits the first
   * pause.
   */
  public Pauses or(int defaultFirstMs, int defaultMaxMs) {
    int longestMs = maxMs.orElse(firstMs.isPresent() ? KAFKA_DEFAULTS.longestMs() : defaultMaxMs);
    return new Pauses(Math.min(firstMs.orElse(defaultFirstMs), longestMs), longestMs);
  }

  /** The length of a pause that doesn't grow; at least 1 ms, as timers require. */
  public int constantMs(int defaultMs) {
    return Math.max(1, or(defaultMs, defaultMs).shortestMs());
  }
}
