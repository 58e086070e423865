package io.gofka.node;

import static io.gofka.platform.config.BrokerClusterKeys.MIN_INSYNC_REPLICAS;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.platform.config.BrokerConfig;
import java.util.Locale;
import java.util.Optional;

/**
 * Says that a broker's own min.insync.replicas promises more than holds. The first controller
 * stores its value for the whole cluster (KIP-966), also when it is only the default.
 */
final class MinIsrWarning {
  private MinIsrWarning() {}

  /**
   * @param own of the broker's file and environment
   */
  static Optional<String> of(BrokerConfig own, int brokerId, ClusterImage image) {
    int holds = new EffectiveConfigs(own, brokerId).broker(image).get(MIN_INSYNC_REPLICAS);
    if (holds >= own.get(MIN_INSYNC_REPLICAS)) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "This broker's min.insync.replicas=%1$d has no effect: the controllers have stored %2$d"
                + " for the whole cluster. To change that: kafka-configs.sh --alter --entity-type"
                + " brokers --entity-default --add-config min.insync.replicas=%1$d",
            own.get(MIN_INSYNC_REPLICAS),
            holds));
  }
}
