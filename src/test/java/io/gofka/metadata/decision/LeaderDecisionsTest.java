package io.gofka.metadata.decision;

import static io.gofka.metadata.record.Images.cluster;
import static io.gofka.metadata.record.Images.withTopic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandInSync;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandPartition;
import io.gofka.protocol.message.AlterPartitionReply;
import io.gofka.protocol.message.ElectLeadersResponse;
import io.gofka.protocol.message.ElectLeadersResponse.PartitionResult;
import io.gofka.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.PartitionChangeRecord;
import io.gofka.protocol.message.ReplicasFailedCommand;
import io.gofka.protocol.message.ReplicasFailedCommand.ReplicasFailedCommandPartition;
import io.gofka.support.Requests;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class LeaderDecisionsTest {
  private static final LeaderRecoveryState RECOVERED = LeaderRecoveryState.RECOVERED;
  private static final LeaderRecoveryState RECOVERING = LeaderRecoveryState.RECOVERING;

  private final TopicRules topicRules = new TopicRules(new ClusterConfig(BrokerConfig.DEFAULTS));
  private final LeaderDecisions decisions =
      new LeaderDecisions(topicRules, new LogElections(topicRules));

  /** Brokers 1 to 4, of which 4 is fenced; topic t on 1, 2, 3, led by 1 in epoch 3. */
  private static ClusterImage image() {
    ClusterImage image = withTopic(cluster(1, 2, 3, 4), "t", 2, 1, 2, 3);
    image = Images.apply(image, ToRecord.brokerChange(image.brokers().get(4), true, false));
    return Images.apply(
        image, change(0, new PartitionImage(List.of(1, 2, 3), List.of(1, 2), 1, 3, 5)));
  }

  private static PartitionChangeRecord change(int partition, PartitionImage state) {
    return ToRecord.partitionChange(Images.id("t"), partition, state);
  }

  private static long epoch(ClusterImage image, int broker) {
    return image.broker(broker).orElseThrow().epoch();
  }

  private static List<AlterPartitionCommandInSync> inSync(ClusterImage image, int... ids) {
    List<AlterPartitionCommandInSync> isr = new ArrayList<>();
    for (int id : ids) {
      isr.add(new AlterPartitionCommandInSync().brokerId(id).brokerEpoch(epoch(image, id)));
    }
    return isr;
  }

  private static AlterPartitionCommandPartition request(
      UUID topicId,
      int partition,
      int leaderEpoch,
      int partitionEpoch,
      List<AlterPartitionCommandInSync> isr,
      LeaderRecoveryState recovery) {
    return new AlterPartitionCommandPartition()
        .topicId(topicId)
        .partition(partition)
        .leaderEpoch(leaderEpoch)
        .partitionEpoch(partitionEpoch)
        .isr(isr)
        .leaderRecoveryState(recovery.code());
  }

  private static AlterPartitionCommandPartition wanted(
      int leaderEpoch, int partitionEpoch, LeaderRecoveryState recovery, int... isr) {
    return request(Images.id("t"), 0, leaderEpoch, partitionEpoch, inSync(image(), isr), recovery);
  }

  private Decision<AlterPartitionReply> alter(
      int broker, AlterPartitionCommandPartition... changes) {
    ClusterImage image = image();
    return decisions.alter(
        image,
        new AlterPartitionCommand()
            .brokerId(broker)
            .brokerEpoch(epoch(image, broker))
            .partitions(List.of(changes)),
        follower -> false);
  }

  @Test
  void leaderTakesAFollowerIntoItsIsr() {
    var decision = alter(1, wanted(3, 5, RECOVERED, 1, 2, 3));
    var expected = new PartitionImage(List.of(1, 2, 3), List.of(1, 2, 3), 1, 3, 6);
    assertEquals(List.of(change(0, expected)), decision.records());
    var result = decision.reply().partitions().get(0);
    assertEquals(ErrorCode.NONE.code(), result.errorCode());
    assertEquals(6, result.partitionEpoch());
    assertEquals(List.of(1, 2, 3), result.isr());
  }

  /** What a leader has asked for and heard nothing of must not be taken after this. */
  @Test
  void isrThatIsSoAlreadyMakesEarlierAttemptsVoid() {
    var decision = alter(1, wanted(3, 5, RECOVERED, 1, 2));
    assertEquals(6, decision.reply().partitions().get(0).partitionEpoch());
    ClusterImage image = Images.apply(image(), decision.records().get(0));
    AlterPartitionCommandPartition earlier = wanted(3, 5, RECOVERED, 1, 2, 3);
    var late =
        decisions.alter(
            image,
            new AlterPartitionCommand()
                .brokerId(1)
                .brokerEpoch(epoch(image, 1))
                .partitions(List.of(earlier)),
            follower -> false);
    assertEquals(
        ErrorCode.INVALID_UPDATE_VERSION.code(), late.reply().partitions().get(0).errorCode());
  }

  static Stream<Arguments> refusals() {
    ClusterImage image = image();
    AlterPartitionCommandPartition otherTopic =
        request(Images.id("u"), 0, 3, 5, List.of(), RECOVERED);
    AlterPartitionCommandPartition otherPartition =
        request(Images.id("t"), 2, 3, 5, List.of(), RECOVERED);
    AlterPartitionCommandPartition staleProcess =
        request(
            Images.id("t"),
            0,
            3,
            5,
            List.of(
                new AlterPartitionCommandInSync().brokerId(1).brokerEpoch(epoch(image, 1)),
                new AlterPartitionCommandInSync().brokerId(3).brokerEpoch(epoch(image, 3) - 1)),
            RECOVERED);
    return Stream.of(
        Arguments.of(1, otherTopic, ErrorCode.UNKNOWN_TOPIC_ID),
        Arguments.of(1, otherPartition, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
        Arguments.of(1, wanted(4, 5, RECOVERED, 1), ErrorCode.NOT_CONTROLLER),
        Arguments.of(1, wanted(3, 6, RECOVERED, 1), ErrorCode.NOT_CONTROLLER),
        Arguments.of(1, wanted(2, 5, RECOVERED, 1), ErrorCode.FENCED_LEADER_EPOCH),
        Arguments.of(2, wanted(3, 5, RECOVERED, 1, 2), ErrorCode.INVALID_REQUEST),
        Arguments.of(1, wanted(3, 4, RECOVERED, 1), ErrorCode.INVALID_UPDATE_VERSION),
        Arguments.of(1, wanted(3, 5, RECOVERED, 2), ErrorCode.INVALID_REQUEST),
        Arguments.of(1, wanted(3, 5, RECOVERED, 1, 1), ErrorCode.INVALID_REQUEST),
        Arguments.of(1, wanted(3, 5, RECOVERED, 1, 4), ErrorCode.INVALID_REQUEST),
        Arguments.of(1, wanted(3, 5, RECOVERING, 1), ErrorCode.INVALID_REQUEST),
        Arguments.of(1, staleProcess, ErrorCode.INELIGIBLE_REPLICA));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void refusedIsrChangesNothing(
      int broker, AlterPartitionCommandPartition change, ErrorCode error) {
    var decision = alter(broker, change);
    assertEquals(error.code(), decision.reply().partitions().get(0).errorCode());
    assertEquals(List.of(), decision.records());
  }

  /** KIP-841 */
  @Test
  void fencedBrokerIsNotTakenIntoAnIsr() {
    ClusterImage image =
        Images.apply(image(), ToRecord.brokerChange(image().brokers().get(3), true, false));
    var decision =
        decisions.alter(
            image,
            new AlterPartitionCommand()
                .brokerId(1)
                .brokerEpoch(epoch(image, 1))
                .partitions(
                    List.of(request(Images.id("t"), 0, 3, 5, inSync(image, 1, 2, 3), RECOVERED))),
            follower -> false);
    assertEquals(
        ErrorCode.INELIGIBLE_REPLICA.code(), decision.reply().partitions().get(0).errorCode());
  }

  @Test
  void earlierProcessOfABrokerIsNotHeard() {
    ClusterImage image = image();
    AlterPartitionCommand stale =
        new AlterPartitionCommand()
            .brokerId(1)
            .brokerEpoch(epoch(image, 1) - 1)
            .partitions(List.of());
    AlterPartitionCommand unknown =
        new AlterPartitionCommand().brokerId(9).brokerEpoch(1).partitions(List.of());
    assertEquals(
        ErrorCode.STALE_BROKER_EPOCH,
        assertThrows(ApiException.class, () -> decisions.alter(image, stale, follower -> false))
            .errorCode());
    assertEquals(
        ErrorCode.BROKER_ID_NOT_REGISTERED,
        assertThrows(ApiException.class, () -> decisions.alter(image, unknown, follower -> false))
            .errorCode());
  }

  private Decision<Void> fail(ClusterImage image, int broker, int... partitions) {
    List<ReplicasFailedCommandPartition> replicas = new ArrayList<>();
    for (int partition : partitions) {
      replicas.add(
          new ReplicasFailedCommandPartition().topicId(Images.id("t")).partition(partition));
    }
    return decisions.giveUp(
        image,
        new ReplicasFailedCommand()
            .brokerId(broker)
            .brokerEpoch(epoch(image, broker))
            .partitions(replicas));
  }

  /** Its process lives, so nobody fences it. */
  @Test
  void leaderWhoseDiskFailsIsFollowedByAnotherInSync() {
    var expected = new PartitionImage(List.of(1, 2, 3), List.of(2), 2, 4, 6);
    assertEquals(List.of(change(0, expected)), fail(image(), 1, 0, 0, 7).records());
  }

  @Test
  void followerWhoseDiskFailsIsNotWaitedFor() {
    var expected = new PartitionImage(List.of(1, 2, 3), List.of(1), 1, 3, 6);
    assertEquals(List.of(change(0, expected)), fail(image(), 2, 0).records());
  }

  @Test
  void lastReplicaInSyncIsGivenUpByNobody() {
    ClusterImage alone = ledBy(1, 1);
    assertEquals(List.of(), fail(alone, 1, 0).records());
    assertEquals(List.of(), fail(alone, 2, 0).records(), "it isn't in sync");
    ClusterImage image =
        Images.apply(image(), ToRecord.brokerChange(image().brokers().get(2), true, false));
    assertEquals(List.of(), fail(image, 1, 0).records(), "the other one is fenced");
  }

  /** It was eligible, and came to lead alone, though its disk had failed already. */
  @Test
  void leaderWhoseDiskFailsIsFollowedByAnotherThatIsEligible() {
    PartitionImage state =
        new PartitionImage(
            List.of(1, 2, 3),
            List.of(2),
            List.of(1),
            List.of(),
            2,
            4,
            6,
            List.of(),
            List.of(),
            LeaderRecoveryState.RECOVERED);
    ClusterImage alone =
        Images.apply(
            image(),
            new FeatureLevelRecord().feature(Features.ELIGIBLE_LEADER_REPLICAS).level((short) 1),
            change(0, state));
    PartitionImage next =
        new PartitionChange(state, new ElectionRules(id -> true, id -> true, true, 2, false, false))
            .withUnusable(2)
            .result()
            .orElseThrow();
    assertEquals(1, next.leader());
    assertEquals(List.of(1), next.isr());
    assertEquals(List.of(2), next.elr(), "it still has all that is committed");
    assertEquals(1, fail(alone, 2, 0).records().size());
    ClusterImage gone =
        Images.apply(alone, ToRecord.brokerChange(alone.brokers().get(1), true, false));
    assertEquals(List.of(), fail(gone, 2, 0).records(), "there is nobody else");
  }

  private Steps.Step<ElectLeadersResponse> elect(
      ClusterImage image, ElectionType type, TopicPartition... partitions) {
    return decisions
        .elect(Requests.elect(type.code(), partitions))
        .next(image, image.metadataOffset() + 1);
  }

  private static ErrorCode errorOf(Steps.Step<ElectLeadersResponse> step) {
    return Requests.error(step.reply());
  }

  @Test
  void unknownElectionTypeIsRefused() {
    ApiException refused =
        assertThrows(ApiException.class, () -> decisions.elect(Requests.elect(2)));
    assertEquals(ErrorCode.INVALID_REQUEST, refused.errorCode());
  }

  private static ClusterImage ledBy(int leader, Integer... isr) {
    return Images.apply(
        image(), change(0, new PartitionImage(List.of(1, 2, 3), List.of(isr), leader, 7, 7)));
  }

  @Test
  void preferredLeaderIsElectedWhenItIsInSync() {
    TopicPartition zero = new TopicPartition("t", 0);
    var elected = elect(ledBy(2, 2, 1), ElectionType.PREFERRED, zero);
    assertEquals(ErrorCode.NONE, errorOf(elected));
    assertEquals(1, ((PartitionChangeRecord) elected.records().get(0)).leader());
    assertEquals(
        ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE,
        errorOf(elect(ledBy(2, 2, 3), ElectionType.PREFERRED, zero)));
    assertEquals(
        ErrorCode.ELECTION_NOT_NEEDED, errorOf(elect(image(), ElectionType.PREFERRED, zero)));
    assertEquals(
        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
        errorOf(elect(image(), ElectionType.PREFERRED, new TopicPartition("t", 2))));
    assertEquals(
        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
        errorOf(elect(image(), ElectionType.PREFERRED, new TopicPartition("u", 0))));
  }

  @Test
  void uncleanElectionNeedsAPartitionWithoutLeaderAndAReplicaThatLives() {
    TopicPartition zero = new TopicPartition("t", 0);
    assertEquals(
        ErrorCode.ELECTION_NOT_NEEDED, errorOf(elect(image(), ElectionType.UNCLEAN, zero)));
    ClusterImage image = ledBy(PartitionImage.NO_LEADER, 1);
    image = Images.apply(image, ToRecord.brokerChange(image.brokers().get(1), true, false));
    var elected = elect(image, ElectionType.UNCLEAN, zero);
    assertEquals(ErrorCode.NONE, errorOf(elected));
    var state = (PartitionChangeRecord) elected.records().get(0);
    assertEquals(2, state.leader());
    assertEquals(List.of(2), state.isr());
    assertEquals(RECOVERING.code(), state.leaderRecoveryState());
    for (int id = 2; id <= 3; id++) {
      image = Images.apply(image, ToRecord.brokerChange(image.brokers().get(id), true, false));
    }
    assertEquals(
        ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
        errorOf(elect(image, ElectionType.UNCLEAN, zero)));
  }

  @Test
  void electionEverywherePassesOverThoseThatNeedNone() {
    var elected = elect(ledBy(2, 2, 1), ElectionType.PREFERRED);
    ReplicaElectionResult only = new ReplicaElectionResult().topic("t");
    only.partitionResult().add(new PartitionResult().partitionId(0).errorMessage(null));
    assertEquals(List.of(only), elected.reply().replicaElectionResults());
    assertEquals(1, elected.records().size());
  }

  @Test
  void leadIsGivenBackToPreferredLeadersThatAreInSync() {
    PartitionSweep sweep = decisions.preferredLeaders(broker -> true);
    List<MetadataRecord> records = sweep.next(ledBy(2, 2, 1));
    assertEquals(1, ((PartitionChangeRecord) records.get(0)).leader());
    assertEquals(List.of(), decisions.preferredLeaders(broker -> true).next(ledBy(2, 2, 3)));
    assertEquals(List.of(), decisions.preferredLeaders(broker -> broker != 1).next(ledBy(2, 2, 1)));
  }
}
