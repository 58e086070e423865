package io.gofka.broker.api;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.VoterNotFoundException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The admin requests of a cluster as Kafka's own client makes them, to a cluster of one node. */
@InCi
class ClusterAdminClientTest {
  private static final TopicPartition PARTITION = new TopicPartition("t", 0);
  private static final String ELR = "eligible.leader.replicas.version";

  @RegisterExtension static final TestNode NODE = new TestNode();

  @BeforeAll
  static void createTopic() throws Exception {
    get(NODE.admin().createTopics(List.of(new NewTopic("t", 1, (short) 1))).all());
  }

  private static void assertRefused(Class<? extends Exception> error, KafkaFuture<?> future) {
    ExecutionException failed = assertThrows(ExecutionException.class, () -> get(future));
    assertInstanceOf(error, failed.getCause());
  }

  @Test
  void featuresBeginAtTheHighestLevelsAndCanBeChanged() throws Exception {
    var features = get(NODE.admin().describeFeatures().featureMetadata());
    var supported = features.supportedFeatures();
    assertEquals(
        Set.of(
            "metadata.version",
            "kraft.version",
            ELR,
            "gofka.version",
            "transaction.version",
            "group.version",
            "share.version",
            "streams.version"),
        supported.keySet());
    features
        .finalizedFeatures()
        .forEach(
            (name, level) ->
                assertEquals(supported.get(name).maxVersion(), level.maxVersionLevel(), name));
    assertTrue(features.finalizedFeaturesEpoch().orElseThrow() > 0);

    update(ELR, 0, UpgradeType.SAFE_DOWNGRADE, true);
    assertEquals(1, level(ELR));
    update(ELR, 0, UpgradeType.SAFE_DOWNGRADE, false);
    assertEquals(0, level(ELR));
    update(ELR, 1, UpgradeType.UPGRADE, false);
    assertEquals(1, level(ELR));
    assertRefused(
        InvalidUpdateVersionException.class,
        updating("group.version", 9, UpgradeType.UPGRADE, false));
  }

  private static int level(String feature) throws Exception {
    var level =
        get(NODE.admin().describeFeatures().featureMetadata()).finalizedFeatures().get(feature);
    return level == null ? 0 : level.maxVersionLevel();
  }

  private static void update(String feature, int level, UpgradeType type, boolean validateOnly)
      throws Exception {
    get(updating(feature, level, type, validateOnly));
  }

  private static KafkaFuture<Void> updating(
      String feature, int level, UpgradeType type, boolean validateOnly) {
    return NODE.admin()
        .updateFeatures(
            Map.of(feature, new FeatureUpdate((short) level, type)),
            new UpdateFeaturesOptions().validateOnly(validateOnly))
        .all();
  }

  @Test
  void electionsAreAnsweredForEachPartition() throws Exception {
    TopicPartition unknown = new TopicPartition("t", 9);
    var results =
        get(
            NODE.admin()
                .electLeaders(ElectionType.PREFERRED, Set.of(PARTITION, unknown))
                .partitions());
    assertInstanceOf(ElectionNotNeededException.class, results.get(PARTITION).orElseThrow());
    assertInstanceOf(UnknownTopicOrPartitionException.class, results.get(unknown).orElseThrow());
    assertEquals(Map.of(), get(NODE.admin().electLeaders(ElectionType.UNCLEAN, null).partitions()));
  }

  @Test
  void reassignmentsAreAnsweredForEachPartition() throws Exception {
    get(reassigning(PARTITION, Optional.of(new NewPartitionReassignment(List.of(1)))));
    assertRefused(
        InvalidReplicaAssignmentException.class,
        reassigning(PARTITION, Optional.of(new NewPartitionReassignment(List.of(1, 7)))));
    assertRefused(
        UnknownTopicOrPartitionException.class,
        reassigning(new TopicPartition("u", 0), Optional.empty()));
    assertRefused(
        NoReassignmentInProgressException.class, reassigning(PARTITION, Optional.empty()));
    assertEquals(Map.of(), get(NODE.admin().listPartitionReassignments().reassignments()));
  }

  private static KafkaFuture<Void> reassigning(
      TopicPartition partition, Optional<NewPartitionReassignment> to) {
    return NODE.admin().alterPartitionReassignments(Map.of(partition, to)).all();
  }

  @Test
  void onlyWhoIsThereCanBeUnregisteredAddedOrRemoved() {
    assertRefused(BrokerIdNotRegisteredException.class, NODE.admin().unregisterBroker(77).all());
    Uuid directory = Uuid.randomUuid();
    assertRefused(
        InvalidRequestException.class,
        NODE.admin()
            .addRaftVoter(4, directory, Set.of(new RaftVoterEndpoint("CONTROLLER", "h", 9093)))
            .all());
    assertRefused(VoterNotFoundException.class, NODE.admin().removeRaftVoter(4, directory).all());
  }
}
