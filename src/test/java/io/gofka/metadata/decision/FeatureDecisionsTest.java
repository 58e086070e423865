package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.UpgradeType;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.BrokerChangeRecord;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.PartitionChangeRecord;
import io.gofka.protocol.message.UpdateFeaturesRequest;
import io.gofka.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.gofka.protocol.message.UpdateFeaturesResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class FeatureDecisionsTest {
  private static final String ELR = Features.ELIGIBLE_LEADER_REPLICAS;

  private final TopicRules rules = new TopicRules(new ClusterConfig(BrokerConfig.DEFAULTS));
  private final FeatureDecisions decisions = new FeatureDecisions(rules);

  private static ClusterImage cluster() {
    ClusterImage image = Images.cluster(1, 2);
    return ImageUpdate.apply(image, image.metadataOffset() + 1, FeatureDecisions.firstLevels())
        .image();
  }

  private Decision<UpdateFeaturesResponse> update(
      ClusterImage image, boolean validateOnly, FeatureUpdateKey... updates) {
    return decisions.update(
        image,
        new UpdateFeaturesRequest().featureUpdates(List.of(updates)).validateOnly(validateOnly));
  }

  private static FeatureUpdateKey update(String feature, int level, UpgradeType type) {
    return new FeatureUpdateKey()
        .feature(feature)
        .maxVersionLevel((short) level)
        .upgradeType(type.code());
  }

  @Test
  void oldControllerLacksALevelThatAllBrokersHave() {
    var old =
        new ControllerImage(
            9, "n9", new UUID(9, 9), List.of(), Optional.empty(), Images.featuresUpTo(3));
    ClusterImage image = Images.apply(Images.cluster(1, 2), ToRecord.controller(old));

    assertTrue(Features.anyNodeLacks(image, (short) 4));
    assertFalse(Features.anyNodeLacks(image, (short) 3));
  }

  @Test
  void newClusterHasTheHighestLevels() {
    ClusterImage image = cluster();
    var expected = new TreeMap<String, Short>();
    Features.supported().forEach((feature, range) -> expected.put(feature, range.max()));
    assertEquals(expected, image.featureLevels());
    assertTrue(TopicRules.isElrEnabled(image));
  }

  static Stream<Arguments> refusals() {
    return Stream.of(
        Arguments.of("no.such.version", 1, UpgradeType.UPGRADE, "does not support"),
        Arguments.of(ELR, 2, UpgradeType.UPGRADE, "only supports the levels 0-1"),
        Arguments.of(ELR, -1, UpgradeType.UPGRADE, "0 or more"),
        Arguments.of(ELR, 0, UpgradeType.UPGRADE, "downgrade"),
        Arguments.of(Features.KRAFT_VERSION, 0, UpgradeType.SAFE_DOWNGRADE, "be downgraded"),
        Arguments.of(Features.GOFKA_VERSION, 4, UpgradeType.UNSAFE_DOWNGRADE, "be downgraded"),
        Arguments.of(Features.METADATA_VERSION, 25, UpgradeType.UNSAFE_DOWNGRADE, "unsafe"),
        Arguments.of(Features.METADATA_VERSION, 22, UpgradeType.SAFE_DOWNGRADE, "needs"));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void refusalNamesTheFeatureAndTheReason(
      String feature, int level, UpgradeType type, String reason) {
    ApiException refused =
        assertThrows(
            ApiException.class, () -> update(cluster(), false, update(feature, level, type)));
    assertEquals(ErrorCode.INVALID_UPDATE_VERSION, refused.errorCode());
    assertTrue(refused.getMessage().contains(reason), refused.getMessage());
  }

  @Test
  void registrationOfAnOldBrokerHoldsBackNoLevel() {
    ClusterImage image = Images.apply(Images.cluster(1), Images.broker(2, Images.featuresUpTo(1)));

    assertEquals(List.of(level(5)), FeatureDecisions.requiredLevel(image));
    assertEquals(List.of(level(6)), FeatureDecisions.allowing(image, "x", (short) 6));
    var share = update(Features.SHARE_VERSION, 2, UpgradeType.UPGRADE);
    assertEquals(1, update(image, false, share).records().size());
  }

  @Test
  void higherLevelWaitsForTheNodesThatLackIt() {
    var controller =
        new ControllerImage(
            7, "n7", new UUID(7, 7), List.of(), Optional.empty(), Images.featuresUpTo(5));
    ClusterImage mixed =
        Images.apply(
            cluster(),
            Images.broker(1, Images.featuresUpTo(6)),
            Images.broker(2, Images.featuresUpTo(5)),
            ToRecord.controller(controller));

    ApiException refused =
        assertThrows(ApiException.class, () -> FeatureDecisions.allowing(mixed, "x", (short) 6));

    assertEquals(ErrorCode.UNSUPPORTED_VERSION, refused.errorCode());
    assertEquals(
        "these nodes run a release without x; upgrade or remove them first: n2, n7",
        refused.getMessage());
    assertEquals(List.of(), FeatureDecisions.allowing(mixed, "x", (short) 5));
  }

  @Test
  void storedEntryWithSeveralLevelsOfGofkaVersionKeepsTheHighest() {
    assertEquals(
        Map.of(Features.GOFKA_VERSION, (short) 3),
        Images.apply(ClusterImage.EMPTY, level(3), level(2)).featureLevels());
  }

  private static FeatureLevelRecord level(int gofkaVersion) {
    return new FeatureLevelRecord().feature(Features.GOFKA_VERSION).level((short) gofkaVersion);
  }

  @Test
  void unknownUpgradeTypeIsRefused() {
    FeatureUpdateKey unknown = update(ELR, 1, UpgradeType.UPGRADE).upgradeType((byte) 4);
    ApiException refused =
        assertThrows(ApiException.class, () -> update(cluster(), false, unknown));
    assertEquals(ErrorCode.INVALID_UPDATE_VERSION, refused.errorCode());
  }

  @Test
  void levelsThatHangTogetherMayChangeTogether() {
    var decision =
        update(
            cluster(),
            false,
            update(Features.METADATA_VERSION, 22, UpgradeType.SAFE_DOWNGRADE),
            update(ELR, 0, UpgradeType.SAFE_DOWNGRADE));
    assertEquals(2, decision.records().size());
  }

  @Test
  void levelThatHoldsAlreadyIsNotWrittenAgainAndValidationChangesNothing() {
    assertEquals(
        List.of(), update(cluster(), false, update(ELR, 1, UpgradeType.UPGRADE)).records());
    assertEquals(
        List.of(), update(cluster(), true, update(ELR, 0, UpgradeType.SAFE_DOWNGRADE)).records());
  }

  @Test
  void nobodyIsEligibleAnyMoreWhenThatIsSwitchedOff() {
    ClusterImage image = Images.withTopic(cluster(), "t", 1, 1, 2);
    image = Images.apply(image, changed(List.of(1), List.of(2), 1));
    long epoch = image.broker(2).orElseThrow().epoch();
    image =
        Images.apply(
            image,
            new BrokerChangeRecord()
                .brokerId(2)
                .brokerEpoch(epoch)
                .fenced(true)
                .inControlledShutdown(false));
    var decision = update(image, false, update(ELR, 0, UpgradeType.SAFE_DOWNGRADE));
    ClusterImage after =
        ImageUpdate.apply(image, image.metadataOffset() + 1, decision.records()).image();
    PartitionImage state = after.topic("t").orElseThrow().partitions().get(0);
    assertEquals(List.of(), state.elr());
    assertEquals(List.of(1), state.isr());
  }

  @Test
  void partitionThatHasNobodyElseKeepsEligibleReplicasOn() {
    ClusterImage image =
        Images.apply(
            Images.withTopic(cluster(), "t", 1, 1, 2),
            changed(List.of(), List.of(2), PartitionImage.NO_LEADER));
    ApiException refused =
        assertThrows(
            ApiException.class,
            () -> update(image, false, update(ELR, 0, UpgradeType.UNSAFE_DOWNGRADE)));
    assertEquals(ErrorCode.FEATURE_UPDATE_FAILED, refused.errorCode());
  }

  private static PartitionChangeRecord changed(List<Integer> isr, List<Integer> elr, int leader) {
    return ToRecord.partitionChange(
        Images.id("t"),
        0,
        new PartitionImage(
            List.of(1, 2),
            isr,
            elr,
            List.of(),
            leader,
            1,
            1,
            List.of(),
            List.of(),
            LeaderRecoveryState.RECOVERED));
  }
}
