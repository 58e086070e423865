package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gofka.common.ClockMoves;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicLogConfigsTest {
  private final TopicLogConfigs configs =
      new TopicLogConfigs(1, BrokerConfig.DEFAULTS, changed -> {}, ClockMoves.NONE);
  private ClusterImage image = ClusterImage.EMPTY;

  @Test
  void topicsWithoutSettingsShareWhatWasRead() {
    assertSame(configs.of(image, "a"), configs.of(image, "b"));
  }

  @Test
  void topicHasItsOwnSettingsWhoeverWasAskedForBefore() {
    set(ConfigResource.topic("a"), "1000");
    set(ConfigResource.topic("b"), "2000");
    long byDefault = retentionMs("other");

    assertEquals(1_000, retentionMs("a"));
    assertEquals(2_000, retentionMs("b"));
    assertEquals(byDefault, retentionMs("other"));
    assertEquals(1_000, retentionMs("a"));
  }

  @Test
  void settingsThatChangeAreReadAgain() {
    retentionMs("a");

    set(ConfigResource.topic("a"), "1000");
    assertEquals(1_000, retentionMs("a"));

    image =
        Images.configured(image, ConfigResource.ALL_BROKERS, Map.of("log.retention.ms", "3000"));
    assertEquals(1_000, retentionMs("a"));
    assertEquals(3_000, retentionMs("other"));
  }

  @Test
  void brokersDefaultReachesTopicsThatWereReadBefore() {
    retentionMs("a");

    image =
        Images.configured(image, ConfigResource.ALL_BROKERS, Map.of("log.retention.ms", "3000"));

    assertEquals(3_000, retentionMs("a"));
  }

  private void set(ConfigResource topic, String retentionMs) {
    image = Images.configured(image, topic, Map.of("retention.ms", retentionMs));
  }

  private long retentionMs(String topic) {
    return configs.of(image, topic).retentionMs();
  }
}
