package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.BalancingKeys;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks changes of the {@link BalancingKeys}. */
final class BalancingSettings {
  private BalancingSettings() {}

  /**
   * The records to write with new settings of brokers.
   *
   * @throws ApiException INVALID_REQUEST for a single broker; as {@link #allowing}
   */
  static List<MetadataRecord> following(
      ClusterImage image, ConfigResource brokers, Map<String, String> overrides) {
    Optional<String> changed =
        ConfigDecisions.firstChanged(image.overrides(brokers), overrides, BalancingKeys::hasPrefix);
    if (changed.isPresent() && !brokers.equals(ConfigResource.ALL_BROKERS)) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          changed.get() + " can't be set for a single broker; set it for all brokers");
    }
    String enable = overrides.getOrDefault(BalancingKeys.ENABLE.name(), "");
    return changed.isPresent() && Boolean.parseBoolean(enable.trim()) ? allowing(image) : List.of();
  }

  /**
   * Keeps out the releases that would leave moves and throttles behind when it is their turn.
   *
   * @throws ApiException UNSUPPORTED_VERSION while a node runs such a release
   */
  static List<MetadataRecord> allowing(ClusterImage image) {
    return FeatureDecisions.allowing(
        image, "self-balancing", Features.FIRST_GOFKA_VERSION_WITH_BALANCING);
  }
}
