package io.gofka.log;

import io.gofka.log.partition.LogConfig;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.TopicConfig;
import java.util.Map;

/**
 * The base settings of tests that step a shard or a log by hand. With {@code gofka.durability=os},
 * an append ends without a sync. A topic's own setting wins.
 */
public final class OsDurability {
  private static final BrokerConfig BROKER = BrokerConfig.of(Map.of("gofka.durability", "os"));

  /** All other settings have their defaults. */
  public static final LogConfig LOG =
      log(Map.of(), BROKER.get(BrokerLogKeys.PRODUCER_ID_EXPIRATION_MS));

  private OsDurability() {}

  /** Producers never expire. */
  public static LogConfig log(Map<String, String> topicSettings) {
    return log(topicSettings, Long.MAX_VALUE);
  }

  public static LogConfig log(Map<String, String> topicSettings, long producerIdExpirationMs) {
    return LogConfig.of(TopicConfig.of(BROKER, topicSettings), producerIdExpirationMs);
  }
}
