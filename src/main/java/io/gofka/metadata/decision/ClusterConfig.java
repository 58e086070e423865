package io.gofka.metadata.decision;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import java.util.Map;

/**
 * The settings that apply to all brokers: this node's static configuration, overridden by the
 * dynamic settings of the whole cluster. Cached until those change, because creating it reads every
 * setting.
 */
public final class ClusterConfig {
  private final BrokerConfig beforeStart;
  private Map<String, String> overrides = Map.of();
  private BrokerConfig holds;

  public ClusterConfig(BrokerConfig beforeStart) {
    this.beforeStart = beforeStart;
    this.holds = beforeStart;
  }

  BrokerConfig under(ClusterImage image) {
    Map<String, String> current = image.overrides(ConfigResource.ALL_BROKERS);
    if (!current.equals(overrides)) {
      overrides = current;
      holds = beforeStart.withDynamic(current, Map.of());
    }
    return holds;
  }
}
