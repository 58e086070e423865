package io.gofka.coordinator.group;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.CoordinatorNode.BROKER;
import static io.gofka.coordinator.group.CoordinatorNode.await;
import static io.gofka.coordinator.group.Joins.bytes;
import static io.gofka.coordinator.group.Joins.sync;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.DeleteGroups;
import io.gofka.coordinator.group.message.DeleteOffsets;
import io.gofka.coordinator.group.message.DescribeGroups;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.ListGroups;
import io.gofka.coordinator.group.message.SyncGroupResult;
import io.gofka.log.message.LogDirs;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.replica.LeadershipVerticle;
import io.gofka.log.shard.LogShardVerticle;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The coordinator on a real log shard. */
class GroupCoordinatorVerticleTest {
  @TempDir Path directory;
  private final CoordinatorNode node = new CoordinatorNode();

  @BeforeEach
  void start() {
    await(
        node.vertx.deployVerticle(
            new LogShardVerticle(
                node.bus,
                0,
                new LogShards(1),
                BROKER,
                LogDirs.of(directory.toString()),
                BrokerConfig.of(Map.of()))));
    await(node.vertx.deployVerticle(new LeadershipVerticle(node.bus, new LogShards(1), 0)));
    node.startCoordinator();
    node.offsetsLedBy(BROKER, 0);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void offsetsAndMembersSurviveARestart() {
    JoinGroupResult joined = node.join(Joins.newcomer());
    String member = joined.memberId();
    SyncGroupResult synced =
        node.request(GroupAddresses.GROUP_SYNC, sync(1, member, Map.of(member, "all")));
    assertEquals(bytes("all"), synced.assignment());
    CommitOffsets commit = CoordinatorDriver.commitOf("t", 5, 1, member);
    assertEquals(
        List.of(ErrorCode.NONE), node.request(GroupAddresses.GROUP_COMMIT_OFFSETS, commit));

    node.restartCoordinator();

    assertEquals(
        ErrorCode.NONE,
        node.request(
            GroupAddresses.GROUP_HEARTBEAT,
            new Heartbeat(GROUP, 1, member, java.util.Optional.empty())));
    assertEquals(5, node.committed("t"));
    assertEquals(
        bytes("all"),
        node.request(GroupAddresses.GROUP_SYNC, sync(1, member, Map.of())).assignment());
  }

  @Test
  void offsetsOfCommittedAbortedAndOpenTransactionsAreLoaded() {
    TestProducer committing = new TestProducer(1, 0);
    TestProducer aborting = new TestProducer(2, 0);
    TestProducer open = new TestProducer(3, 0);
    node.commitNow("first", 1); // Loaded from here on.
    // Sent together, so that they would share a batch if they could.
    await(
        Future.all(
            List.of(
                node.bus.request(
                    GroupAddresses.GROUP_COMMIT_OFFSETS, CoordinatorNode.commit("a", 1)),
                node.bus.request(
                    GroupAddresses.GROUP_COMMIT_OFFSETS, CoordinatorNode.commit("b", 2)),
                node.bus.request(
                    GroupAddresses.GROUP_COMMIT_IN_TRANSACTION, committing.sends("c", 3)),
                node.bus.request(
                    GroupAddresses.GROUP_COMMIT_IN_TRANSACTION, committing.sends("d", 4)),
                node.bus.request(
                    GroupAddresses.GROUP_COMMIT_IN_TRANSACTION, aborting.sends("e", 5)),
                node.bus.request(GroupAddresses.GROUP_COMMIT_IN_TRANSACTION, open.sends("f", 6)),
                node.bus.request(
                    GroupAddresses.GROUP_COMMIT_OFFSETS, CoordinatorNode.commit("g", 7)))));
    assertEquals(
        8, node.request(GroupAddresses.GROUP_END_TRANSACTION, committing.commits()).offset());
    assertEquals(9, node.request(GroupAddresses.GROUP_END_TRANSACTION, aborting.aborts()).offset());

    node.restartCoordinator();

    assertEquals(
        List.of(1L, 2L, 3L, 4L, -1L, -1L, 7L),
        Stream.of("a", "b", "c", "d", "e", "f", "g").map(node::committed).toList());
    node.request(GroupAddresses.GROUP_END_TRANSACTION, aborting.commits());
    node.request(GroupAddresses.GROUP_END_TRANSACTION, open.commits());
    assertEquals(-1, node.committed("e"));
    assertEquals(6, node.committed("f"));
  }

  @Test
  void logRefusesOffsetsAndMarkersOfAFencedProducerWithoutAReload() {
    TestProducer fenced = new TestProducer(1, 0);
    TestProducer successor = new TestProducer(1, 1);
    // A reload would lose this member, because its generation has no record yet.
    String member = node.join(Joins.newcomer()).memberId();
    node.request(GroupAddresses.GROUP_COMMIT_IN_TRANSACTION, successor.sends("t", 5));

    assertEquals(
        List.of(ErrorCode.INVALID_PRODUCER_EPOCH),
        node.request(GroupAddresses.GROUP_COMMIT_IN_TRANSACTION, fenced.sends("t", 4)));
    assertEquals(
        ErrorCode.INVALID_PRODUCER_EPOCH,
        node.request(GroupAddresses.GROUP_END_TRANSACTION, fenced.aborts()).error());

    node.request(GroupAddresses.GROUP_END_TRANSACTION, successor.commits());
    assertEquals(5, node.committed("t"));
    assertEquals(
        ErrorCode.NONE, node.request(GroupAddresses.GROUP_SYNC, sync(1, member, Map.of())).error());
  }

  @Test
  void overtakenMarkerDoesNotEndTheNextTransaction() {
    TestProducer producer = new TestProducer(1, 0);
    String member = node.join(Joins.newcomer()).memberId(); // A reload would lose it.
    node.request(GroupAddresses.GROUP_END_TRANSACTION, producer.abortsInAttempt(2));
    node.request(GroupAddresses.GROUP_COMMIT_IN_TRANSACTION, producer.sends("t", 5));

    assertEquals(
        ErrorCode.CONCURRENT_TRANSACTIONS,
        node.request(GroupAddresses.GROUP_END_TRANSACTION, producer.abortsInAttempt(1)).error());

    node.request(GroupAddresses.GROUP_END_TRANSACTION, producer.commits());
    assertEquals(5, node.committed("t"));
    assertEquals(
        ErrorCode.NONE, node.request(GroupAddresses.GROUP_SYNC, sync(1, member, Map.of())).error());
  }

  @Test
  void markerForAnotherLeaderEpochIsRefused() {
    PartitionMarker marker = new TestProducer(1, 0).commits().inLeaderEpoch(1);
    ApiException refused =
        assertThrows(
            ApiException.class, () -> node.request(GroupAddresses.GROUP_END_TRANSACTION, marker));
    assertEquals(ErrorCode.NOT_COORDINATOR, refused.errorCode());
    node.offsetsLedBy(BROKER, 1);
    assertEquals(
        ErrorCode.NONE, node.request(GroupAddresses.GROUP_END_TRANSACTION, marker).error());
  }

  @Test
  void manyRecordsAreLoadedInSeveralReads() {
    List<Future<List<ErrorCode>>> commits = new ArrayList<>();
    assertEquals(ErrorCode.NONE, node.commitNow("first", 1)); // Loaded from here on.
    for (int i = 0; i < 5_000; i++) {
      commits.add(
          node.bus.request(
              GroupAddresses.GROUP_COMMIT_OFFSETS, CoordinatorNode.commit("topic-" + i % 100, i)));
      if (i % 100 == 99) {
        await(Future.all(commits));
        commits.clear();
      }
    }

    node.restartCoordinator();

    for (int i = 0; i < 100; i++) {
      int topic = i;
      assertEquals(4_900 + topic, node.committed("topic-" + topic));
    }
  }

  @Test
  void brokerThatDoesNotLeadIsNotTheCoordinator() {
    node.commitNow("t", 5);
    node.offsetsLedBy(2, 1);
    node.until(() -> node.fetch("t").error() == ErrorCode.NOT_COORDINATOR);
    ApiException refused = assertThrows(ApiException.class, () -> node.commitNow("t", 6));
    assertEquals(ErrorCode.NOT_COORDINATOR, refused.errorCode());
    assertEquals(
        ErrorCode.NOT_COORDINATOR,
        node.request(GroupAddresses.GROUP_DESCRIBE, new DescribeGroups(List.of(GROUP)))
            .get(0)
            .error());
    assertEquals(
        List.of(ErrorCode.NOT_COORDINATOR),
        node.request(GroupAddresses.GROUP_DELETE, new DeleteGroups(List.of(GROUP))));
  }

  @Test
  void whoWaitsWhenTheLeadershipGoesIsSentToTheNextCoordinator() {
    String leader = node.join(Joins.newcomer()).memberId();
    Future<JoinGroupResult> waiting =
        node.bus.request(GroupAddresses.GROUP_JOIN, Joins.newcomer().toJoin());
    node.until(
        () ->
            node.request(GroupAddresses.GROUP_DESCRIBE, new DescribeGroups(List.of(GROUP)))
                    .get(0)
                    .members()
                    .size()
                == 2);
    node.offsetsLedBy(2, 1);
    ApiException refused = assertThrows(ApiException.class, () -> await(waiting));
    assertEquals(ErrorCode.NOT_COORDINATOR, refused.errorCode());
    assertTrue(leader.startsWith("client-"));
  }

  @Test
  void brokerThatTheControllersHaveFencedDoesNotTellOffsetsThatMayBeOld() {
    node.commitNow("t", 5);
    node.bus.announce(ImageAddresses.BROKER_LEASE, BrokerLease.NONE);
    node.until(() -> node.fetch("t").error() == ErrorCode.NOT_COORDINATOR);
    long nowMs = Clock.SYSTEM.nowMs();
    node.bus.announce(ImageAddresses.BROKER_LEASE, new BrokerLease(nowMs + 600_000));
    node.until(() -> node.fetch("t").error() == ErrorCode.NONE);
    assertEquals(5, node.committed("t"));
  }

  // Found by the simulator: that there is nothing to delete, may be old as well.
  @Test
  void brokerThatTheControllersHaveFencedDoesNotSayThatNothingIsLeftToDelete() {
    node.commitNow("t", 5);
    DeleteOffsets unknown = new DeleteOffsets(GROUP, List.of(new TopicPartition("u", 0)));
    node.bus.announce(ImageAddresses.BROKER_LEASE, BrokerLease.NONE);
    node.until(() -> node.fetch("t").error() == ErrorCode.NOT_COORDINATOR);
    assertEquals(
        List.of(ErrorCode.NOT_COORDINATOR),
        node.request(GroupAddresses.GROUP_DELETE, new DeleteGroups(List.of("other"))));
    ApiException refused =
        assertThrows(
            ApiException.class,
            () -> await(node.bus.request(GroupAddresses.GROUP_DELETE_OFFSETS, unknown)));
    assertEquals(ErrorCode.NOT_COORDINATOR, refused.errorCode());
  }

  @Test
  void groupsAreListedDescribedAndDeletedTogether() {
    node.commitNow("t", 5);
    assertEquals(
        List.of(GROUP),
        node
            .request(GroupAddresses.GROUP_LIST, new ListGroups(Set.of(), Set.of()))
            .groups()
            .stream()
            .map(ListGroups.Listed::groupId)
            .toList());
    assertEquals(
        List.of(GroupState.EMPTY, GroupState.DEAD),
        node
            .request(GroupAddresses.GROUP_DESCRIBE, new DescribeGroups(List.of(GROUP, "other")))
            .stream()
            .map(DescribeGroups.Described::state)
            .toList());
    assertEquals(
        List.of(ErrorCode.GROUP_ID_NOT_FOUND, ErrorCode.NONE),
        node.request(GroupAddresses.GROUP_DELETE, new DeleteGroups(List.of("other", GROUP))));
    node.restartCoordinator();
    assertEquals(-1, node.committed("t"));
  }

  @Test
  void offsetsGoWithTheirTopic() {
    UUID id = new UUID(3, 3);
    node.commitNow("t", 5);
    TopicImage offsets =
        new TopicImage(
            CoordinatorNode.OFFSETS_TOPIC,
            TopicImage.CONSUMER_OFFSETS,
            List.of(new PartitionImage(List.of(BROKER, 2), List.of(BROKER), BROKER, 0, 0)));
    node.announce(List.of(offsets), List.of(new TopicImage(id, "t", List.of())));
    node.until(() -> node.committed("t") == -1);
  }

  @Test
  void nobodyIsServedWithoutTheTopic() {
    node.announce(List.of(), List.of());
    node.until(() -> node.fetch("t").error() == ErrorCode.NOT_COORDINATOR);
  }
}
