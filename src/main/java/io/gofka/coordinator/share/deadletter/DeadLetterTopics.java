package io.gofka.coordinator.share.deadletter;

import static io.gofka.platform.config.ModernGroupKeys.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX;
import static io.gofka.platform.config.TopicConfigs.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;

/**
 * Which topics may get dead letters. The broker writes them without a client's permissions, so both
 * the topic's name and its own setting have to allow it.
 */
final class DeadLetterTopics {
  private DeadLetterTopics() {}

  /**
   * @throws ApiException INVALID_TOPIC_EXCEPTION when the name isn't allowed
   */
  static void checkName(String topic, BrokerConfig broker) {
    String prefix = broker.get(ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX);
    if (!topic.startsWith(prefix)) {
      throw new ApiException(
          ErrorCode.INVALID_TOPIC_EXCEPTION,
          "the name %s doesn't begin with '%s', the broker's %s; choose another topic"
              .formatted(topic, prefix, ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX.name()));
    }
  }

  /**
   * @throws ApiException when the topic is missing or may not get dead letters
   */
  static TopicImage usable(String topic, ClusterImage image, BrokerConfig broker) {
    checkName(topic, broker);
    TopicImage found =
        image
            .topic(topic)
            .orElseThrow(
                () ->
                    new ApiException(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        "topic %s doesn't exist; create it with %s=true"
                            .formatted(topic, ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.name())));
    TopicWriters.of(image, found.id()).check(TopicWriters.CLIENTS, topic);
    if (!config(topic, image, broker).get(TopicConfigs.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE)) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "topic %s doesn't allow dead letters; set its %s to true"
              .formatted(topic, ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.name()));
    }
    return found;
  }

  static TopicConfig config(String topic, ClusterImage image, BrokerConfig broker) {
    return TopicConfig.of(broker, image.overrides(ConfigResource.topic(topic)));
  }
}
