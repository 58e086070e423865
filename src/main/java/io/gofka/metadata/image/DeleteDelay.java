package io.gofka.metadata.image;

import io.gofka.platform.config.RemoteConfig;
import java.util.Map;
import java.util.TreeMap;

/**
 * How long objects stay in the bucket after the cluster has stopped using them. Brokers register
 * their setting as they do their {@link BrokerBucket}, and the longest delay counts.
 */
public record DeleteDelay(long ms) {
  private static final long LONGEST_ROUND_INTERVAL_MS = 60_000;
  private static final int LEAST_ROUNDS = 10;
  private static final String FEATURE = "gofka.remote.delay.";

  public static DeleteDelay of(ClusterImage image) {
    return new DeleteDelay(
        image.brokers().values().stream()
            .flatMap(broker -> broker.features().keySet().stream())
            .filter(name -> name.startsWith(FEATURE))
            .mapToLong(name -> Long.parseLong(name.substring(FEATURE.length())))
            .max()
            .orElse(RemoteConfig.DEFAULT_DELETE_DELAY_MS));
  }

  public Map<String, VersionRange> addedTo(Map<String, VersionRange> features) {
    Map<String, VersionRange> all = new TreeMap<>(features);
    all.put(FEATURE + ms, new VersionRange((short) 1, (short) 1));
    return all;
  }

  /** Also the most time that one round adds to {@link BucketOwnership#quietMs}. */
  public long roundIntervalMs() {
    return Math.min(LONGEST_ROUND_INTERVAL_MS, ms / LEAST_ROUNDS);
  }
}
