package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import org.junit.jupiter.api.Test;

class BrokerDecisionsTest {
  private static ClusterImage after(ClusterImage image, Decision<?> decision) {
    return ImageUpdate.apply(image, image.metadataOffset() + 1, decision.records()).image();
  }

  @Test
  void clusterIsNamedOnce() {
    var first = BrokerDecisions.createCluster(ClusterImage.EMPTY, "one", BrokerConfig.DEFAULTS);
    ClusterImage image = after(ClusterImage.EMPTY, first);
    assertEquals("one", image.clusterId());
    assertEquals(
        Decision.unchanged("one"),
        BrokerDecisions.createCluster(image, "two", BrokerConfig.DEFAULTS));
  }

  @Test
  void producerIdBlocksFollowEachOther() {
    ClusterImage image = Images.cluster(1, 2);
    var first =
        BrokerDecisions.allocateProducerIds(image, new AllocateProducerIdsRequest().brokerId(1));
    assertEquals(0, first.reply().producerIdStart());
    assertEquals(1000, first.reply().producerIdLen());
    image = after(image, first);
    var second =
        BrokerDecisions.allocateProducerIds(image, new AllocateProducerIdsRequest().brokerId(2));
    assertEquals(1000, second.reply().producerIdStart());
    assertEquals(1000, second.reply().producerIdLen());
    ClusterImage held = image;
    assertEquals(
        ErrorCode.BROKER_ID_NOT_REGISTERED,
        assertThrows(
                ApiException.class,
                () ->
                    BrokerDecisions.allocateProducerIds(
                        held, new AllocateProducerIdsRequest().brokerId(3)))
            .errorCode());
  }
}
