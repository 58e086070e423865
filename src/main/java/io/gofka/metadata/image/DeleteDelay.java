package io.gofka.metadata.image;

import io.gofka.platform.config.RemoteConfig;

/**
 * How long objects stay in the bucket after the cluster has stopped using them. Each broker
 * registers its setting, and the longest delay counts.
 */
public record DeleteDelay(long ms) {
  private static final long LONGEST_ROUND_INTERVAL_MS = 60_000;
  private static final int LEAST_ROUNDS = 10;

  public static DeleteDelay of(ClusterImage image) {
    return new DeleteDelay(
        image.brokers().values().stream()
            .flatMap(broker -> broker.facts().deleteDelay().stream())
            .mapToLong(DeleteDelay::ms)
            .max()
            .orElse(RemoteConfig.DEFAULT_DELETE_DELAY_MS));
  }

  /** Also the most time that one round adds to {@link BucketOwnership#quietMs}. */
  public long roundIntervalMs() {
    return Math.min(LONGEST_ROUND_INTERVAL_MS, ms / LEAST_ROUNDS);
  }
}
