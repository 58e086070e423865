package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ValidationKeys;
import io.gofka.protocol.message.MetadataRecord;
import java.util.List;
import java.util.Map;

/** Keeps nodes that would accept invalid records out of a cluster whose topics validate. */
final class ValidationSettings {
  private ValidationSettings() {}

  /**
   * The records to write with a topic's new overrides.
   *
   * @throws ApiException INVALID_CONFIG; UNSUPPORTED_VERSION while a node runs an earlier release
   */
  static List<MetadataRecord> following(
      ClusterImage image, String topic, Map<String, String> overrides) {
    if (ValidationKeys.read(overrides).isEmpty()) {
      return List.of();
    }
    if (TopicImage.isInternal(topic) || topic.equals(TopicImage.SCHEMAS)) {
      throw new ApiException(
          ErrorCode.INVALID_CONFIG,
          "Topic '" + topic + "' can't have schema validation: brokers write its records");
    }
    return FeatureDecisions.allowing(
        image, "schema validation", Features.FIRST_GOFKA_VERSION_WITH_VALIDATION);
  }
}
