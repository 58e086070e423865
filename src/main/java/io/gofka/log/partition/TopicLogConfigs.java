package io.gofka.log.partition;

import static io.gofka.platform.config.BrokerLogKeys.PRODUCER_ID_EXPIRATION_MS;

import io.gofka.common.ClockMoves;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The settings of topics. The broker's are computed again only when they change, those of a topic
 * once for all of its partitions: one change of the image may contain thousands.
 */
public final class TopicLogConfigs {
  /** With these settings, nothing is deleted or compacted. The lag is a century. */
  private static final Map<String, String> ON_HOLD =
      Map.of(
          TopicConfigs.RETENTION_MS.name(), "-1",
          TopicConfigs.RETENTION_BYTES.name(), "-1",
          TopicConfigs.MIN_COMPACTION_LAG_MS.name(), "3155760000000",
          TopicConfigs.MAX_COMPACTION_LAG_MS.name(), Long.toString(Long.MAX_VALUE));

  private final Consumer<BrokerConfig> onBrokerConfig;
  private final ClockMoves moves;
  private final EffectiveConfigs configs;
  private Map<String, String> ofTopic = Map.of();
  private BrokerConfig current;
  private long lastOffset = ClusterImage.EMPTY.metadataOffset();
  private String lastTopic = "";
  private LogConfig last;

  public TopicLogConfigs(
      int brokerId,
      BrokerConfig staticConfig,
      Consumer<BrokerConfig> onBrokerConfig,
      ClockMoves moves) {
    this.onBrokerConfig = onBrokerConfig;
    this.moves = moves;
    this.configs = new EffectiveConfigs(staticConfig, brokerId);
    this.current = staticConfig;
  }

  public LogConfig of(ClusterImage image, String topic) {
    if (image.metadataOffset() != lastOffset || !topic.equals(lastTopic)) {
      last = read(image, topic);
      lastOffset = image.metadataOffset();
      lastTopic = topic;
    }
    return last;
  }

  private LogConfig read(ClusterImage image, String topic) {
    BrokerConfig broker = configs.broker(image);
    boolean sameBroker = broker == current;
    if (!sameBroker) {
      current = broker;
      onBrokerConfig.accept(current);
    }
    Map<String, String> overrides = InternalDurability.overrides(image, topic);
    if (broker.get(BrokerLogKeys.GOFKA_RECOVERY_HOLD) && !TopicImage.isInternal(topic)) {
      overrides = new HashMap<>(overrides);
      overrides.putAll(ON_HOLD);
    }
    if (last != null && sameBroker && overrides.equals(ofTopic)) {
      // Thousands of topics may be created at once, most of them without settings of their own.
      return last;
    }
    ofTopic = overrides;
    return LogConfig.of(
        TopicConfig.of(current, overrides), current.get(PRODUCER_ID_EXPIRATION_MS), moves);
  }
}
