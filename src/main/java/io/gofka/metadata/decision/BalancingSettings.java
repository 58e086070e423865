package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.BalancingKeys;
import io.gofka.platform.config.ConfigResource;
import java.util.Map;
import java.util.Optional;

/** Checks changes of the {@link BalancingKeys}. */
final class BalancingSettings {
  private BalancingSettings() {}

  /**
   * @param overrides the new settings of these brokers
   * @throws ApiException INVALID_REQUEST for a single broker
   */
  static void check(ClusterImage image, ConfigResource brokers, Map<String, String> overrides) {
    Optional<String> changed =
        ConfigDecisions.firstChanged(image.overrides(brokers), overrides, BalancingKeys::hasPrefix);
    if (changed.isPresent() && !brokers.equals(ConfigResource.ALL_BROKERS)) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          changed.get() + " can't be set for a single broker; set it for all brokers");
    }
  }
}
