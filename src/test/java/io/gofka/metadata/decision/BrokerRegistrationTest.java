package io.gofka.metadata.decision;

import static io.gofka.metadata.record.Images.cluster;
import static io.gofka.metadata.record.Images.withTopic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.ProducerIdBlock;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.command.RegisterBroker.Registration;
import io.gofka.metadata.decision.Steps.Step;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.BrokerRemovalRecord;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.ProducerIdsRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BrokerRegistrationTest {
  private static final TopicRules RULES = new TopicRules(new ClusterConfig(BrokerConfig.DEFAULTS));

  private ClusterImage image = cluster();
  private List<UUID> logDirs = List.of(new UUID(5, 1), new UUID(5, 2));

  private RegisterBroker command(
      String nodeId, OptionalInt id, int process, OptionalLong previousEpoch) {
    return new RegisterBroker(
        nodeId,
        id,
        Optional.of(new UUID(3, process)),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        logDirs,
        previousEpoch,
        Map.of());
  }

  private RegisterBroker first(String nodeId, OptionalInt id) {
    return command(nodeId, id, 1, OptionalLong.empty());
  }

  private Registration register(RegisterBroker command) {
    Steps<Registration> steps = new BrokerRegistration(command, RULES);
    while (true) {
      long index = image.metadataOffset() + 1;
      Step<Registration> step = steps.next(image, index);
      if (!step.records().isEmpty()) {
        image = ImageUpdate.apply(image, index, step.records()).image();
      }
      if (step.last()) {
        return step.reply();
      }
    }
  }

  private ErrorCode errorOf(RegisterBroker command) {
    return assertThrows(ApiException.class, () -> register(command)).errorCode();
  }

  private BrokerImage broker(int id) {
    return image.broker(id).orElseThrow();
  }

  private PartitionImage partition(String topic) {
    return image.topic(topic).orElseThrow().partitions().get(0);
  }

  private void activate(int... ids) {
    for (int id : ids) {
      image = Images.apply(image, ToRecord.brokerChange(broker(id), false, false));
    }
  }

  private void withElr() {
    image =
        Images.apply(
            image,
            new FeatureLevelRecord().feature(Features.ELIGIBLE_LEADER_REPLICAS).level((short) 1));
  }

  @Test
  void nodeKeepsTheIdItWasGivenFirst() {
    assertEquals(1, register(first("a", OptionalInt.empty())).brokerId());
    assertEquals(2, register(first("b", OptionalInt.empty())).brokerId());
    long epoch = broker(1).epoch();
    Registration again = register(command("a", OptionalInt.empty(), 2, OptionalLong.empty()));
    assertEquals(1, again.brokerId());
    assertEquals(broker(1).epoch(), again.brokerEpoch());
    assertTrue(again.brokerEpoch() > epoch);
    image =
        Images.apply(image, new BrokerRemovalRecord().brokerId(1).brokerEpoch(broker(1).epoch()));
    assertEquals(1, register(first("a", OptionalInt.empty())).brokerId(), "for ever");
    assertEquals(3, register(first("c", OptionalInt.empty())).brokerId());
  }

  @Test
  void configuredIdIsTakenUnlessItIsAnotherNodes() {
    assertEquals(7, register(first("a", OptionalInt.of(7))).brokerId());
    assertEquals(ErrorCode.INVALID_REGISTRATION, errorOf(first("b", OptionalInt.of(7))));
    assertEquals(ErrorCode.INVALID_REGISTRATION, errorOf(first("a", OptionalInt.of(8))));
    assertEquals(8, register(first("b", OptionalInt.empty())).brokerId());
  }

  @Test
  void newBrokerIsFencedUntilItHasCaughtUp() {
    register(first("a", OptionalInt.empty()));
    assertTrue(broker(1).fenced());
  }

  @Test
  void sameProcessThatRegistersAgainStaysAsItIs() {
    register(first("a", OptionalInt.empty()));
    activate(1);
    image = withTopic(image, "t", 1, 1);
    long epoch = broker(1).epoch();
    register(first("a", OptionalInt.empty()));
    assertFalse(broker(1).fenced());
    assertTrue(broker(1).epoch() > epoch);
    assertEquals(1, partition("t").leader());
  }

  @Test
  void startOfASingleNodeWithShareGroupsEndsTheLeaderEpochs() {
    var start = new RegisterBroker("a", OptionalInt.empty(), List.of(), Optional.empty());
    register(start);
    image = withTopic(image, "t", 1, 1);
    int leaderEpoch = partition("t").leaderEpoch();
    register(start);
    assertEquals(leaderEpoch, partition("t").leaderEpoch(), "without share groups");

    image = withTopic(image, TopicImage.SHARE_GROUP_STATE, 1, 1);
    long brokerEpoch = register(start).brokerEpoch();
    assertEquals(leaderEpoch + 1, partition("t").leaderEpoch());
    assertEquals(1, partition("t").leader());
    assertFalse(broker(1).fenced());

    register(start.after(brokerEpoch));
    assertEquals(leaderEpoch + 2, partition("t").leaderEpoch(), "after a clean stop");

    register(start.whileRunning());
    assertEquals(leaderEpoch + 2, partition("t").leaderEpoch(), "the same process");
  }

  @Test
  void startOfASingleNodeWithABucketEndsTheLeaderEpochs() {
    var start =
        new RegisterBroker(
            "a",
            OptionalInt.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            OptionalLong.empty(),
            BrokerFacts.withBucket(Features.supported(), "archive/"));
    long brokerEpoch = register(start).brokerEpoch();
    image = withTopic(image, "t", 1, 1);
    int leaderEpoch = partition("t").leaderEpoch();

    register(start.after(brokerEpoch));

    assertEquals(leaderEpoch + 1, partition("t").leaderEpoch());
  }

  @Test
  void processThatTellsOfOtherEndpointsKeepsItsEpoch() {
    register(first("a", OptionalInt.empty()));
    activate(1);
    long epoch = broker(1).epoch();
    Registration again = register(command("a", OptionalInt.empty(), 1, OptionalLong.of(epoch)));
    assertEquals(epoch, again.brokerEpoch());
    assertEquals(epoch, broker(1).epoch());
    assertFalse(broker(1).fenced());
  }

  private void threeBrokersWithATopic() {
    withElr();
    for (String node : List.of("a", "b", "c")) {
      register(first(node, OptionalInt.empty()));
    }
    activate(1, 2, 3);
    image = withTopic(image, "t", 1, 1, 2, 3);
  }

  private void onlyTheFirstOfThreeIsInSync() {
    threeBrokersWithATopic();
    image =
        Images.apply(
            image,
            ToRecord.brokerChange(broker(2), true, false),
            ToRecord.brokerChange(broker(3), true, false));
    sweep();
  }

  @Test
  void nextProcessOfAnActiveBrokerGivesUpTheLeadAndTheIsrFirst() {
    threeBrokersWithATopic();
    register(command("a", OptionalInt.empty(), 2, OptionalLong.empty()));
    assertTrue(broker(1).fenced());
    assertEquals(2, partition("t").leader());
    assertEquals(List.of(2, 3), partition("t").isr());
  }

  @Test
  void brokerThatStoppedCleanlyIsStillEligible() {
    onlyTheFirstOfThreeIsInSync();
    assertEquals(List.of(1), partition("t").isr());
    register(command("a", OptionalInt.empty(), 2, OptionalLong.of(broker(1).epoch())));
    assertEquals(List.of(), partition("t").isr());
    assertEquals(List.of(1), partition("t").elr());
    activate(1);
    sweep();
    assertEquals(1, partition("t").leader());
  }

  /** What lay there is gone, however cleanly it stopped. */
  @Test
  void brokerThatHasGivenALogDirectoryUpIsNotEligible() {
    onlyTheFirstOfThreeIsInSync();
    logDirs = List.of(new UUID(5, 2), new UUID(5, 3));
    register(command("a", OptionalInt.empty(), 2, OptionalLong.of(broker(1).epoch())));
    assertEquals(List.of(), partition("t").elr());
    assertEquals(PartitionImage.NO_LEADER, partition("t").leader());
  }

  @Test
  void brokerThatStoppedUncleanlyIsNotEligible() {
    onlyTheFirstOfThreeIsInSync();
    long staleEpoch = broker(1).epoch() - 1;
    register(command("a", OptionalInt.empty(), 2, OptionalLong.of(staleEpoch)));
    assertEquals(List.of(), partition("t").isr());
    assertEquals(List.of(), partition("t").elr());
    assertEquals(PartitionImage.NO_LEADER, partition("t").leader());
    assertEquals(List.of(1), partition("t").lastKnownElr());
  }

  /** Whoever comes back under a name that was given up may have an empty disk. */
  @Test
  void unregisteredBrokerComesBackAsOneThatStoppedUncleanly() {
    threeBrokersWithATopic();
    image =
        Images.apply(
            image,
            ToRecord.brokerChange(broker(2), true, false),
            ToRecord.brokerChange(broker(3), true, false),
            new BrokerRemovalRecord().brokerId(1).brokerEpoch(broker(1).epoch()));
    register(command("a", OptionalInt.empty(), 2, OptionalLong.of(1)));
    assertEquals(List.of(2, 3), partition("t").elr());
    assertFalse(partition("t").isr().contains(1));
  }

  // ---- lost epochs of producers

  private static final long ALLOCATED = 3_000;

  private void withTransactions(Integer... replicas) {
    image = withTopic(image, TopicImage.TRANSACTION_STATE, 1, replicas);
    image = Images.apply(image, new ProducerIdsRecord().nextProducerId(ALLOCATED));
  }

  private void threeBrokersWithTransactions(boolean elr) {
    if (elr) {
      withElr();
    }
    for (String node : List.of("a", "b", "c")) {
      register(first(node, OptionalInt.empty()));
    }
    activate(1, 2, 3);
    withTransactions(1, 2, 3);
  }

  private void restart(int id, boolean clean) {
    OptionalLong epoch = clean ? OptionalLong.of(broker(id).epoch()) : OptionalLong.empty();
    register(command(broker(id).nodeId(), OptionalInt.empty(), 2, epoch));
  }

  private void restartAll(boolean clean) {
    for (int id = 1; id <= 3; id++) {
      restart(id, clean);
    }
    activate(1, 2, 3);
    sweep();
    assertTrue(partition(TopicImage.TRANSACTION_STATE).hasLeader());
  }

  private void assertAllProducerIdsMayHaveLostEpochs() {
    assertTrue(image.firstSafeProducerId() >= ALLOCATED, "from " + image.firstSafeProducerId());
    assertEquals(image.nextProducerId(), image.firstSafeProducerId());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void uncleanRestartOfAllReplicasMayLoseEpochs(boolean elr) {
    threeBrokersWithTransactions(elr);
    restartAll(false);
    assertAllProducerIdsMayHaveLostEpochs();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void cleanRestartOfAllReplicasMayBeARestoreThatLosesEpochs(boolean elr) {
    threeBrokersWithTransactions(elr);
    restartAll(true);
    assertAllProducerIdsMayHaveLostEpochs();
  }

  /** The last node to stop has no quorum, so the backup has it as an unfenced leader. */
  @Test
  void restoreMayLoseEpochsEvenIfThePartitionAlwaysHasALeader() {
    threeBrokersWithTransactions(true);
    var topic = ConfigResource.topic(TopicImage.TRANSACTION_STATE);
    image = Images.apply(image, ToRecord.config(topic, "min.insync.replicas", Optional.of("2")));
    restart(3, true);
    restart(2, true);
    activate(2, 3);
    sweep();
    assertEquals(1, partition(TopicImage.TRANSACTION_STATE).leader());

    restart(1, false);

    assertEquals(2, partition(TopicImage.TRANSACTION_STATE).leader());
    assertAllProducerIdsMayHaveLostEpochs();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void failoverToAnInSyncReplicaLosesNoEpochs(boolean elr) {
    threeBrokersWithTransactions(elr);
    restart(1, false);
    activate(1);
    sweep();
    assertEquals(2, partition(TopicImage.TRANSACTION_STATE).leader());
    assertEquals(0, image.firstSafeProducerId());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void lostEndOfAnotherTopicLosesNoEpochs(boolean elr) {
    threeBrokersWithTransactions(elr);
    image = withTopic(image, "t", 1, 3);
    restart(3, false);
    activate(3);
    sweep();
    assertEquals(3, partition("t").leader());
    assertEquals(0, image.firstSafeProducerId());
  }

  @Test
  void everyStartOfASingleNodeMayLoseEpochs() {
    var start = new RegisterBroker("a", OptionalInt.empty(), List.of(), Optional.empty());
    register(start);
    long cleanEpoch = register(start).brokerEpoch();
    assertEquals(0, image.firstSafeProducerId(), "without transactions");
    withTransactions(1);

    register(start.after(cleanEpoch));
    assertAllProducerIdsMayHaveLostEpochs();

    image = Images.apply(image, new ProducerIdsRecord().nextProducerId(3 * ALLOCATED));
    assertEquals(ALLOCATED + ProducerIdBlock.SIZE, image.firstSafeProducerId());
    register(start);
    assertAllProducerIdsMayHaveLostEpochs();
  }

  @Test
  void runningSingleNodeLosesNoEpochsWhenItRegistersAgain() {
    var start = new RegisterBroker("a", OptionalInt.empty(), List.of(), Optional.empty());
    register(start);
    withTransactions(1);

    register(start.whileRunning());
    register(start.whileRunning());
    image =
        Images.apply(image, new BrokerRemovalRecord().brokerId(1).brokerEpoch(broker(1).epoch()));
    register(start.whileRunning());

    assertEquals(0, image.firstSafeProducerId());
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void singleNodeThatGrowsIntoAClusterLeadsAgainInNewLeaderEpochs(boolean elr, boolean clean) {
    if (elr) {
      withElr();
    }
    register(new RegisterBroker("a", OptionalInt.empty(), List.of(), Optional.empty()));
    withTransactions(1);
    image = withTopic(image, "t", 1, 1);
    int leaderEpoch = partition("t").leaderEpoch();

    restart(1, clean);
    activate(1);
    sweep();

    assertEquals(1, partition("t").leader());
    assertEquals(1, partition(TopicImage.TRANSACTION_STATE).leader());
    assertTrue(partition("t").leaderEpoch() > leaderEpoch);
    assertAllProducerIdsMayHaveLostEpochs();
  }

  @Test
  void manyPartitionsAreSeenToInSlices() {
    withElr();
    register(first("a", OptionalInt.empty()));
    activate(1);
    int partitions = 2 * PartitionSweep.MAX_CHANGES_PER_SLICE + 1;
    image = withTopic(image, "t", partitions, 1);
    Steps<Registration> steps =
        new BrokerRegistration(command("a", OptionalInt.empty(), 2, OptionalLong.empty()), RULES);
    int slices = 0;
    Step<Registration> step;
    do {
      long index = image.metadataOffset() + 1;
      step = steps.next(image, index);
      assertTrue(step.records().size() <= PartitionSweep.MAX_CHANGES_PER_SLICE + 1);
      image = ImageUpdate.apply(image, index, step.records()).image();
      slices++;
    } while (!step.last());
    assertEquals(4, slices);
    image
        .topic("t")
        .orElseThrow()
        .partitions()
        .forEach(state -> assertEquals(PartitionImage.NO_LEADER, state.leader()));
  }

  @Test
  void nodeThatCannotWorkWithTheClustersFeaturesIsRefused() {
    withElr();
    RegisterBroker old =
        new RegisterBroker(
            "a",
            OptionalInt.empty(),
            Optional.of(new UUID(3, 1)),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            OptionalLong.empty(),
            Map.of(Features.KRAFT_VERSION, new VersionRange((short) 0, (short) 1)));
    assertEquals(ErrorCode.UNSUPPORTED_VERSION, errorOf(old));
  }

  private void sweep() {
    PartitionSweep sweep = new PartitionSweep(RULES, PartitionSweep.IN_ORDER);
    while (!sweep.isDone()) {
      List<MetadataRecord> records = sweep.next(image);
      image = ImageUpdate.apply(image, image.metadataOffset() + 1, records).image();
    }
  }
}
