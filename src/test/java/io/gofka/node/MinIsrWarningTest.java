package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MinIsrWarningTest {
  private static final String MIN_ISR = "min.insync.replicas";

  private static Optional<String> warning(String ofBroker, String ofCluster) {
    return MinIsrWarning.of(
        BrokerConfig.of(Map.of(MIN_ISR, ofBroker)),
        1,
        Images.configured(
            ClusterImage.EMPTY, ConfigResource.ALL_BROKERS, Map.of(MIN_ISR, ofCluster)));
  }

  @Test
  void onlyABrokerThatAsksForMoreThanTheClusterHasIsWarned() {
    String warning = warning("2", "1").orElseThrow();
    assertTrue(warning.contains("stored 1") && warning.endsWith(MIN_ISR + "=2"), warning);
    assertEquals(Optional.empty(), warning("2", "2"));
    assertEquals(Optional.empty(), warning("1", "2"));
  }
}
