package io.gofka.broker.api.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.ForwardingHandler;
import io.gofka.broker.api.ScriptedCluster;
import io.gofka.broker.api.topic.ElectLeadersHandler;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.UpgradeType;
import io.gofka.protocol.NodeNames;
import io.gofka.protocol.message.AddRaftVoterRequest;
import io.gofka.protocol.message.AddRaftVoterResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.DescribeQuorumResponse.PartitionData;
import io.gofka.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.gofka.protocol.message.DescribeQuorumResponse.TopicData;
import io.gofka.protocol.message.ElectLeadersRequest;
import io.gofka.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.gofka.protocol.message.ElectLeadersResponse;
import io.gofka.protocol.message.ElectLeadersResponse.PartitionResult;
import io.gofka.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import io.gofka.protocol.message.RemoveRaftVoterRequest;
import io.gofka.protocol.message.RemoveRaftVoterResponse;
import io.gofka.protocol.message.UnregisterBrokerRequest;
import io.gofka.protocol.message.UnregisterBrokerResponse;
import io.gofka.protocol.message.UpdateFeaturesRequest;
import io.gofka.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.gofka.protocol.message.UpdateFeaturesResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What clients hear of a cluster of three, in every version; what is decided elsewhere is scripted.
 */
class ClusterHandlersTest {
  private static final UUID DIRECTORY = new UUID(7, 7);
  private static final byte PREFERRED = 0;
  private static final byte UNCLEAN = 1;

  private ScriptedCluster cluster;

  @BeforeEach
  void start() {
    cluster = new ScriptedCluster();
  }

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  // DescribeQuorum

  private DescribeQuorumResponse describeQuorum(String topic, int partition, int version)
      throws Exception {
    DescribeQuorumRequest.TopicData asked = new DescribeQuorumRequest.TopicData().topicName(topic);
    asked.partitions().add(new DescribeQuorumRequest.PartitionData().partitionIndex(partition));
    DescribeQuorumRequest request = new DescribeQuorumRequest();
    request.topics().add(asked);
    return cluster.ask(
        new DescribeQuorumHandler(cluster.context), request, version, DescribeQuorumResponse::read);
  }

  /** As the active controller tells it. */
  private static DescribeQuorumResponse quorum() {
    PartitionData partition =
        new PartitionData()
            .errorMessage("")
            .leaderId(2)
            .leaderEpoch(9)
            .highWatermark(501)
            .currentVoters(
                List.of(
                    replica(1, DIRECTORY, 498, 1_000, 990),
                    replica(2, new UUID(8, 8), 501, 1_100, 1_100)))
            .observers(List.of(replica(3, new UUID(9, 9), -1, -1, -1)));
    TopicData topic = new TopicData().topicName("__cluster_metadata");
    topic.partitions().add(partition);
    DescribeQuorumResponse response = new DescribeQuorumResponse().errorMessage("");
    response.topics().add(topic);
    return response.unknownTaggedFields(
        List.of(NodeNames.field(Map.of(1, "n1", 2, "n2", 3, "n3"))));
  }

  private static ReplicaState replica(
      int id, UUID directoryId, long logEndOffset, long fetchedMs, long caughtUpMs) {
    return new ReplicaState()
        .replicaId(id)
        .replicaDirectoryId(directoryId)
        .logEndOffset(logEndOffset)
        .lastFetchTimestamp(fetchedMs)
        .lastCaughtUpTimestamp(caughtUpMs);
  }

  @Test
  void quorumIsToldInEveryVersionWithWhatItHasRoomFor() throws Exception {
    cluster.answer(Commands.DESCRIBE_QUORUM, ClusterHandlersTest::quorum);
    for (int version = 0; version <= 2; version++) {
      DescribeQuorumResponse response = describeQuorum("__cluster_metadata", 0, version);
      assertEquals(0, response.errorCode());
      var partition = response.topics().get(0).partitions().get(0);
      assertEquals("", response.errorMessage());
      assertEquals("", partition.errorMessage());
      assertEquals(2, partition.leaderId());
      assertEquals(9, partition.leaderEpoch());
      assertEquals(501, partition.highWatermark());
      assertEquals(List.of(1, 2), ids(partition.currentVoters()));
      assertEquals(List.of(3), ids(partition.observers()));
      ReplicaState first = partition.currentVoters().get(0);
      assertEquals(498, first.logEndOffset());
      assertEquals(version >= 1 ? 1_000 : -1, first.lastFetchTimestamp());
      assertEquals(version >= 1 ? 990 : -1, first.lastCaughtUpTimestamp());
      assertEquals(version >= 2 ? DIRECTORY : Uuids.ZERO, first.replicaDirectoryId());
      assertEquals(version >= 2 ? 2 : 0, response.nodes().size());
      assertEquals(Map.of(1, "n1", 2, "n2", 3, "n3"), NodeNames.in(response.unknownTaggedFields()));
    }
    var listeners = describeQuorum("__cluster_metadata", 0, 2).nodes().get(1).listeners();
    assertEquals("CONTROLLER", listeners.get(0).name());
    assertEquals("host2", listeners.get(0).host());
    assertEquals("GRPC", listeners.get(1).name());
    assertEquals(42069, listeners.get(1).port());
  }

  private static List<Integer> ids(List<ReplicaState> replicas) {
    return replicas.stream().map(ReplicaState::replicaId).toList();
  }

  @Test
  void nothingButTheMetadataLogHasAQuorum() throws Exception {
    for (DescribeQuorumResponse response :
        List.of(describeQuorum("t", 0, 2), describeQuorum("__cluster_metadata", 1, 2))) {
      assertEquals(0, response.errorCode());
      assertEquals(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
          response.topics().get(0).partitions().get(0).errorCode());
    }
  }

  @Test
  void quorumWithoutALeaderIsAnError() throws Exception {
    cluster.refuse(Commands.DESCRIBE_QUORUM, ErrorCode.REQUEST_TIMED_OUT);
    for (int version = 0; version <= 2; version++) {
      assertEquals(
          ErrorCode.REQUEST_TIMED_OUT.code(),
          describeQuorum("__cluster_metadata", 0, version).errorCode());
    }
  }

  // AddRaftVoter, RemoveRaftVoter

  @Test
  void voterIsAddedInEveryVersion() throws Exception {
    cluster.answer(Commands.ADD_RAFT_VOTER, () -> new AddRaftVoterResponse().errorMessage(null));
    for (int version = 0; version <= 1; version++) {
      AddRaftVoterRequest request =
          new AddRaftVoterRequest()
              .clusterId("c")
              .timeoutMs(700)
              .voterId(4)
              .voterDirectoryId(DIRECTORY)
              .ackWhenCommitted(version == 0);
      request
          .listeners()
          .add(new AddRaftVoterRequest.Listener().name("CONTROLLER").host("h").port(65_535));
      AddRaftVoterResponse response = add(request, version);
      assertEquals(0, response.errorCode());
      assertNull(response.errorMessage());
      assertEquals(request, cluster.lastAsked());
      assertEquals(700, cluster.lastTimeoutMs());
    }
  }

  private AddRaftVoterResponse add(AddRaftVoterRequest request, int version) throws Exception {
    return cluster.ask(
        ForwardingHandler.addRaftVoter(cluster.context),
        request,
        version,
        AddRaftVoterResponse::read);
  }

  @Test
  void refusalOfAVoterIsToldWithItsReason() throws Exception {
    cluster.refuse(Commands.ADD_RAFT_VOTER, ErrorCode.DUPLICATE_VOTER);
    AddRaftVoterResponse added = add(new AddRaftVoterRequest().clusterId(null), 1);
    assertEquals(ErrorCode.DUPLICATE_VOTER.code(), added.errorCode());
    assertEquals(ScriptedCluster.REASON, added.errorMessage());

    cluster.refuse(Commands.REMOVE_RAFT_VOTER, ErrorCode.VOTER_NOT_FOUND);
    RemoveRaftVoterRequest remove =
        new RemoveRaftVoterRequest().clusterId(null).voterId(4).voterDirectoryId(DIRECTORY);
    RemoveRaftVoterResponse removed =
        cluster.ask(
            ForwardingHandler.removeRaftVoter(cluster.context),
            remove,
            0,
            RemoveRaftVoterResponse::read);
    assertEquals(ErrorCode.VOTER_NOT_FOUND.code(), removed.errorCode());
    assertEquals(ScriptedCluster.REASON, removed.errorMessage());
    assertEquals(remove, cluster.lastAsked());
  }

  // UnregisterBroker

  private UnregisterBrokerResponse unregister(int brokerId) throws Exception {
    return cluster.ask(
        ForwardingHandler.unregisterBroker(cluster.context),
        new UnregisterBrokerRequest().brokerId(brokerId),
        0,
        UnregisterBrokerResponse::read);
  }

  @Test
  void brokerIsUnregistered() throws Exception {
    cluster.answer(
        Commands.UNREGISTER_BROKER, () -> new UnregisterBrokerResponse().errorMessage(null));
    UnregisterBrokerResponse response = unregister(3);
    assertEquals(0, response.errorCode());
    assertNull(response.errorMessage());
    assertEquals(new UnregisterBrokerRequest().brokerId(3), cluster.lastAsked());
  }

  @Test
  void unknownBrokerIsNotUnregistered() throws Exception {
    cluster.refuse(Commands.UNREGISTER_BROKER, ErrorCode.BROKER_ID_NOT_REGISTERED);
    UnregisterBrokerResponse response = unregister(33);
    assertEquals(ErrorCode.BROKER_ID_NOT_REGISTERED.code(), response.errorCode());
    assertEquals(ScriptedCluster.REASON, response.errorMessage());
  }

  // UpdateFeatures

  private UpdateFeaturesResponse update(UpdateFeaturesRequest request, int version)
      throws Exception {
    return cluster.ask(
        new UpdateFeaturesHandler(cluster.context), request, version, UpdateFeaturesResponse::read);
  }

  private static UpdateFeaturesRequest one(FeatureUpdateKey update) {
    UpdateFeaturesRequest request = new UpdateFeaturesRequest().timeoutMs(800);
    request.featureUpdates().add(update.feature("group.version").maxVersionLevel((short) 1));
    return request;
  }

  @Test
  void featureIsUpdatedInEveryVersionInItsOwnWords() throws Exception {
    cluster.answer(Commands.UPDATE_FEATURES, () -> new UpdateFeaturesResponse().errorMessage(null));
    for (boolean downgrade : new boolean[] {false, true}) {
      assertEquals(0, update(one(new FeatureUpdateKey().allowDowngrade(downgrade)), 0).errorCode());
      assertEquals(
          update(downgrade ? UpgradeType.SAFE_DOWNGRADE : UpgradeType.UPGRADE), lastUpdate());
    }
    for (int version = 1; version <= 2; version++) {
      for (UpgradeType type : UpgradeType.values()) {
        UpdateFeaturesResponse response =
            update(
                one(new FeatureUpdateKey().upgradeType(type.code())).validateOnly(true), version);
        assertEquals(0, response.errorCode());
        assertEquals(version == 1 ? 1 : 0, response.results().size());
        assertEquals(update(type), lastUpdate());
        assertTrue(((UpdateFeaturesRequest) cluster.lastAsked()).validateOnly());
        assertEquals(800, cluster.lastTimeoutMs());
      }
    }
  }

  private static FeatureUpdateKey update(UpgradeType type) {
    return new FeatureUpdateKey()
        .feature("group.version")
        .maxVersionLevel((short) 1)
        .upgradeType(type.code());
  }

  private FeatureUpdateKey lastUpdate() {
    return ((UpdateFeaturesRequest) cluster.lastAsked()).featureUpdates().get(0);
  }

  @Test
  void refusedFeatureIsAnErrorOfTheWholeRequest() throws Exception {
    cluster.refuse(Commands.UPDATE_FEATURES, ErrorCode.INVALID_UPDATE_VERSION);
    for (int version = 0; version <= 2; version++) {
      UpdateFeaturesResponse response = update(one(new FeatureUpdateKey()), version);
      assertEquals(ErrorCode.INVALID_UPDATE_VERSION.code(), response.errorCode());
      assertTrue(response.errorMessage().endsWith(": " + ScriptedCluster.REASON));
    }
  }

  // ElectLeaders

  private ElectLeadersResponse elect(ElectLeadersRequest request, int version) throws Exception {
    return cluster.ask(
        new ElectLeadersHandler(cluster.context), request, version, ElectLeadersResponse::read);
  }

  private static ElectLeadersRequest elections(int version, byte type) {
    ElectLeadersRequest request = new ElectLeadersRequest().timeoutMs(900);
    request.topicPartitions().add(new TopicPartitions().topic("t").partitions(List.of(0, 1)));
    request.topicPartitions().add(new TopicPartitions().topic("u").partitions(List.of(5)));
    return version >= 1 ? request.electionType(type) : request;
  }

  @Test
  void electionsAreToldByTopicInEveryVersion() throws Exception {
    ReplicaElectionResult t = new ReplicaElectionResult().topic("t");
    t.partitionResult().add(new PartitionResult().partitionId(0).errorMessage(null));
    t.partitionResult()
        .add(
            new PartitionResult()
                .partitionId(1)
                .errorCode(ErrorCode.ELECTION_NOT_NEEDED.code())
                .errorMessage("leads"));
    ReplicaElectionResult u = new ReplicaElectionResult().topic("u");
    u.partitionResult().add(new PartitionResult().partitionId(5).errorMessage(null));
    cluster.answer(
        Commands.ELECT_LEADERS,
        () -> new ElectLeadersResponse().replicaElectionResults(List.of(t, u)));
    for (int version = 0; version <= 2; version++) {
      ElectLeadersResponse response = elect(elections(version, UNCLEAN), version);
      assertEquals(0, response.errorCode());
      assertEquals(2, response.replicaElectionResults().size());
      var results = response.replicaElectionResults().get(0).partitionResult();
      assertEquals(ErrorCode.NONE.code(), results.get(0).errorCode());
      assertNull(results.get(0).errorMessage());
      assertEquals(ErrorCode.ELECTION_NOT_NEEDED.code(), results.get(1).errorCode());
      assertEquals("leads", results.get(1).errorMessage());
      assertEquals(elections(version, UNCLEAN), cluster.lastAsked());
      assertEquals(900, cluster.lastTimeoutMs());
    }
  }

  @Test
  void nullAsksForAllPartitions() throws Exception {
    cluster.answer(Commands.ELECT_LEADERS, ElectLeadersResponse::new);
    for (int version = 0; version <= 2; version++) {
      ElectLeadersRequest request = new ElectLeadersRequest().topicPartitions(null);
      assertEquals(0, elect(request, version).errorCode());
      assertNull(((ElectLeadersRequest) cluster.lastAsked()).topicPartitions());
    }
  }

  @Test
  void failedElectionsAreToldWhereTheVersionHasRoom() throws Exception {
    cluster.refuse(Commands.ELECT_LEADERS, ErrorCode.REQUEST_TIMED_OUT);
    short timedOut = ErrorCode.REQUEST_TIMED_OUT.code();
    for (int version = 0; version <= 2; version++) {
      ElectLeadersResponse response = elect(elections(version, PREFERRED), version);
      assertEquals(version >= 1 ? timedOut : 0, response.errorCode());
      assertEquals(
          timedOut, response.replicaElectionResults().get(1).partitionResult().get(0).errorCode());
    }
  }

  // AlterPartitionReassignments

  private AlterPartitionReassignmentsResponse reassign(
      AlterPartitionReassignmentsRequest request, int version) throws Exception {
    return cluster.ask(
        ForwardingHandler.alterPartitionReassignments(cluster.context),
        request,
        version,
        AlterPartitionReassignmentsResponse::read);
  }

  private static AlterPartitionReassignmentsRequest moves(boolean mayChangeFactor) {
    ReassignableTopic t = new ReassignableTopic().name("t");
    t.partitions().add(new ReassignablePartition().partitionIndex(0).replicas(List.of(2, 3)));
    t.partitions().add(new ReassignablePartition().partitionIndex(1).replicas(null));
    AlterPartitionReassignmentsRequest request =
        new AlterPartitionReassignmentsRequest()
            .timeoutMs(600)
            .allowReplicationFactorChange(mayChangeFactor);
    request.topics().add(t);
    return request;
  }

  private static AlterPartitionReassignmentsResponse halfCancelled(boolean mayChangeFactor) {
    ReassignableTopicResponse t = new ReassignableTopicResponse().name("t");
    t.partitions().add(new ReassignablePartitionResponse().partitionIndex(0).errorMessage(null));
    t.partitions()
        .add(
            new ReassignablePartitionResponse()
                .partitionIndex(1)
                .errorCode(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS.code())
                .errorMessage("nothing to cancel"));
    return new AlterPartitionReassignmentsResponse()
        .errorMessage(null)
        .allowReplicationFactorChange(mayChangeFactor)
        .responses(List.of(t));
  }

  @Test
  void movesAndCancellationsAreToldByTopic() throws Exception {
    for (int version = 0; version <= 1; version++) {
      boolean mayChangeFactor = version == 0;
      cluster.answer(Commands.ALTER_PARTITION_REASSIGNMENTS, () -> halfCancelled(mayChangeFactor));
      AlterPartitionReassignmentsResponse response = reassign(moves(mayChangeFactor), version);
      assertEquals(0, response.errorCode());
      assertNull(response.errorMessage());
      assertEquals(mayChangeFactor, response.allowReplicationFactorChange());
      var results = response.responses().get(0).partitions();
      assertEquals(0, results.get(0).errorCode());
      assertEquals(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS.code(), results.get(1).errorCode());
      assertEquals(moves(mayChangeFactor), cluster.lastAsked());
      assertEquals(600, cluster.lastTimeoutMs());
    }
  }

  @Test
  void refusedMovesAreAnErrorOfTheWholeRequest() throws Exception {
    cluster.refuse(Commands.ALTER_PARTITION_REASSIGNMENTS, ErrorCode.REQUEST_TIMED_OUT);
    for (int version = 0; version <= 1; version++) {
      AlterPartitionReassignmentsResponse response = reassign(moves(true), version);
      assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), response.errorCode());
      assertEquals(ScriptedCluster.REASON, response.errorMessage());
    }
  }

  @Test
  void requestThatNobodyServesIsRefused() throws Exception {
    UnregisterBrokerResponse response = unregister(1);
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE.code(), response.errorCode());
  }
}
