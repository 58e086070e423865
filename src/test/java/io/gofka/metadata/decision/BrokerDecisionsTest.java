package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.RawTaggedField;
import io.gofka.protocol.message.UnregisterBrokerRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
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
  void controllerIsUnregisteredOnlyWithoutAVote() {
    var controller =
        new ControllerImage(
            7, "n7", new UUID(7, 7), List.of(), Optional.empty(), Features.supported());
    ClusterImage image = Images.apply(Images.cluster(1), ToRecord.controller(controller));
    assertEquals(ErrorCode.INVALID_REQUEST, refusalToUnregister(image, "n7"));

    ClusterImage without =
        after(image, BrokerDecisions.unregisterController(image, 7, Set.of("n1")));

    assertEquals(ErrorCode.CONTROLLER_ID_NOT_REGISTERED, refusalToUnregister(without, "n1"));
    assertEquals(7, without.nodeIds().get("n7"), "no other node may get its id");
  }

  @Test
  void removedBrokerIsCordonedOnlyOnRequest() {
    ClusterImage image = Images.cluster(1);

    assertEquals(
        Map.of("cordoned.log.dirs", "*"), settingsAfterRemoval(image, Flag.ONLY_IF_SAFE.fields()));
    assertEquals(Map.of(), settingsAfterRemoval(image, List.of()));
  }

  private static Map<String, String> settingsAfterRemoval(
      ClusterImage image, List<RawTaggedField> fields) {
    var request = new UnregisterBrokerRequest().brokerId(1).unknownTaggedFields(fields);
    var decision = BrokerDecisions.unregister(image, request);
    Map<String, String> settings = after(image, decision).overrides(ConfigResource.broker(1));
    assertEquals(
        !settings.isEmpty(), Flag.IS_CORDONED.isIn(decision.reply().unknownTaggedFields()));
    return settings;
  }

  private static ErrorCode refusalToUnregister(ClusterImage image, String voter) {
    return assertThrows(
            ApiException.class, () -> BrokerDecisions.unregisterController(image, 7, Set.of(voter)))
        .errorCode();
  }
}
