package io.gofka.coordinator.share.deadletter;

import static io.gofka.platform.config.ModernGroupKeys.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX;
import static io.gofka.platform.config.TopicConfigs.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.GroupConfigs;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DeadLetterTopicsTest {
  private static final Map<String, String> ENABLED =
      Map.of(ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.name(), "true");

  @Test
  void topicNeedsBothThePrefixAndItsOwnSetting() {
    assertEquals(ErrorCode.NONE, verdict("dlq.jobs", with("dlq.jobs", ENABLED)));
    assertEquals(ErrorCode.POLICY_VIOLATION, verdict("dlq.jobs", with("dlq.jobs", Map.of())));
    assertEquals(ErrorCode.INVALID_TOPIC_EXCEPTION, verdict("orders", with("orders", ENABLED)));
    assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, verdict("dlq.jobs", ClusterImage.EMPTY));
  }

  @ParameterizedTest
  @CsvSource({
    "dlq., dlq.jobs, 0",
    "dlq., '', 0",
    "dlq., jobs, 1",
    "dlq., dlq.a b, 1",
    "'', jobs, 0",
    "'', __consumer_offsets, 1"
  })
  void groupCanOnlyNameATopicThatTheBrokerAllows(String prefix, String topic, int errors) {
    BrokerConfig broker =
        BrokerConfig.of(Map.of(ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX.name(), prefix));
    assertEquals(
        errors,
        GroupConfigs.validate(Map.of("errors.deadletterqueue.topic.name", topic), broker).size());
  }

  @ParameterizedTest
  @EnumSource(State.class)
  void mirroredTopicGetsDeadLettersOnlyOnceItIsPromoted(State state) {
    ClusterImage image = Images.mirrored(with("dlq.jobs", ENABLED), "dlq.jobs", state);
    assertEquals(
        state == State.PROMOTED ? ErrorCode.NONE : ErrorCode.POLICY_VIOLATION,
        verdict("dlq.jobs", image));
  }

  private static ClusterImage with(String topic, Map<String, String> settings) {
    var partition = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    return Images.with(
        ClusterImage.EMPTY, new TopicImage(new UUID(1, 1), topic, List.of(partition)), settings);
  }

  private static ErrorCode verdict(String topic, ClusterImage image) {
    try {
      DeadLetterTopics.usable(topic, image, BrokerConfig.DEFAULTS);
      return ErrorCode.NONE;
    } catch (ApiException refused) {
      return refused.errorCode();
    }
  }
}
