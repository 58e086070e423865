package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.MetadataRecord;
import java.util.List;
import java.util.Map;

/**
 * Keeps nodes that would ignore {@code max.decompressed.message.bytes} out of a cluster that sets
 * it.
 */
final class RecordLimit {
  private RecordLimit() {}

  /**
   * The records to write with the new overrides of a topic or of brokers.
   *
   * @throws ApiException UNSUPPORTED_VERSION while a node runs an earlier release
   */
  static List<MetadataRecord> following(
      ClusterImage image, ConfigResource resource, Map<String, String> overrides) {
    ConfigKey<Integer> key = TopicConfigs.MAX_DECOMPRESSED_MESSAGE_BYTES;
    String limit = overrides.get(key.name());
    if (limit == null
        || limit.equals(key.defaultText().orElseThrow())
        || limit.equals(image.overrides(resource).get(key.name()))) {
      return List.of();
    }
    return FeatureDecisions.allowing(
        image, key.name(), Features.FIRST_GOFKA_VERSION_WITH_KAFKA_4_4);
  }
}
