package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ValidationKeys;
import java.util.Map;

/** Checks the {@link ValidationKeys} of a topic. */
final class ValidationSettings {
  private ValidationSettings() {}

  /**
   * @throws ApiException INVALID_CONFIG
   */
  static void check(String topic, Map<String, String> overrides) {
    if (!ValidationKeys.read(overrides).isEmpty()
        && (TopicImage.isInternal(topic) || topic.equals(TopicImage.SCHEMAS))) {
      throw new ApiException(
          ErrorCode.INVALID_CONFIG,
          "Topic '" + topic + "' can't have schema validation: brokers write its records");
    }
  }
}
