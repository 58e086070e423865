package io.gofka.coordinator.group;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.CoordinatorNode.BROKER;
import static io.gofka.coordinator.group.CoordinatorNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.consumer.ConsumerHeartbeat;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.message.DeleteGroups;
import io.gofka.coordinator.group.message.DeleteOffsets;
import io.gofka.coordinator.group.message.DescribeGroups;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.log.message.LogDirs;
import io.gofka.log.message.LogShards;
import io.gofka.log.replica.FindLeaderEpochs;
import io.gofka.log.replica.LeadershipVerticle;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.shard.LogShardVerticle;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.ToBroker;
import io.gofka.platform.config.BrokerConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A coordinator that no controller answers, on a real log shard; another broker has a replica. */
class GroupsWithoutControllersTest {
  private static final int OTHER = 2;
  private static final int LEADER_EPOCH = 0;
  private static final Future<List<Integer>> SILENCE =
      Future.failedFuture(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "it doesn't answer"));

  @TempDir Path directory;
  private final CoordinatorNode node = new CoordinatorNode();
  private volatile Function<ToBroker<FindLeaderEpochs>, Future<List<Integer>>> other =
      asked -> Future.succeededFuture(List.of(LEADER_EPOCH));

  @BeforeEach
  void start() {
    LogShards shards = new LogShards(1);
    await(
        node.vertx.deployVerticle(
            new LogShardVerticle(
                node.bus,
                0,
                shards,
                BROKER,
                LogDirs.of(directory.toString()),
                BrokerConfig.of(Map.of()))));
    await(node.vertx.deployVerticle(new LeadershipVerticle(node.bus, shards, 0)));
    Promise<Void> served = Promise.promise();
    node.vertx
        .getOrCreateContext()
        .runOnContext(
            v ->
                node.bus
                    .serve(
                        ReplicaAddresses.FIND_LEADER_EPOCHS.elsewhere(),
                        asked -> other.apply(asked))
                    .onComplete(served));
    await(served.future());
    node.startCoordinator();
    node.offsetsLedBy(BROKER, LEADER_EPOCH);
    assertEquals(ErrorCode.NONE, node.commitNow("t", 5));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void loseControllers() {
    node.bus.announce(ImageAddresses.BROKER_LEASE, new BrokerLease(Clock.SYSTEM.nowMs()));
  }

  /** The other replica is in sync from now on, so that it could be elected. */
  private void otherIsInSync() {
    TopicImage topic =
        new TopicImage(
            CoordinatorNode.OFFSETS_TOPIC,
            TopicImage.CONSUMER_OFFSETS,
            List.of(
                new PartitionImage(
                    List.of(BROKER, OTHER), List.of(BROKER, OTHER), BROKER, LEADER_EPOCH, 1)));
    node.announce(List.of(topic), List.of());
  }

  @Test
  void offsetsAreToldWhereNobodyElseCanHaveBeenElected() {
    other = asked -> SILENCE;
    loseControllers();
    for (int i = 0; i < 100; i++) {
      assertEquals(5, node.committed("t"));
    }
  }

  @Test
  void offsetsAreToldOnceTheOtherReplicaSaysThatItDoesNotLead() {
    otherIsInSync();
    other = asked -> SILENCE;
    loseControllers();
    node.until(() -> node.fetch("t").error() == ErrorCode.NOT_COORDINATOR);
    other = asked -> Future.succeededFuture(List.of(LEADER_EPOCH));
    assertEquals(5, node.committed("t"));
  }

  // The controllers may move a leadership away from a healthy broker, which learns of that later.
  @Test
  void replacedCoordinatorTellsNoStableOffsetsAlthoughItHasALease() {
    otherIsInSync();
    var stable = new FetchOffsets(List.of(new FetchOffsets.Query("g", Optional.empty(), true)));
    Supplier<ErrorCode> fetch =
        () -> await(node.bus.request(GroupAddresses.GROUP_FETCH_OFFSETS, stable)).get(0).error();
    assertEquals(ErrorCode.NONE, fetch.get());
    other = asked -> Future.succeededFuture(List.of(LEADER_EPOCH + 1));
    node.until(() -> fetch.get() == ErrorCode.NOT_COORDINATOR);
  }

  // It fences a member that has a later epoch from its successor, and that member joins again.
  @Test
  void replacedCoordinatorGivesNoOldEpochToAMemberThatJoinsAgain() {
    var client = new Profile.Client(Optional.empty(), Optional.empty(), "c", "/127.0.0.1");
    var join =
        new ConsumerHeartbeat(
            "modern",
            new MemberHeartbeat<>("m", 0, Optional.empty(), Optional.of(Set.of())),
            client,
            OptionalInt.of(60_000),
            Optional.of(List.of("t")),
            Optional.empty(),
            Optional.empty(),
            topic -> true);
    Supplier<ErrorCode> joinAgain =
        () ->
            await(
                node.bus
                    .request(GroupAddresses.CONSUMER_HEARTBEAT, join)
                    .map(ErrorCode.NONE)
                    .otherwise(cause -> ((ApiException) cause).errorCode()));
    assertEquals(ErrorCode.NONE, joinAgain.get());
    otherIsInSync();
    assertEquals(ErrorCode.NONE, joinAgain.get());
    other = asked -> Future.succeededFuture(List.of(LEADER_EPOCH + 1));
    node.until(() -> joinAgain.get() == ErrorCode.NOT_COORDINATOR);
  }

  @Test
  void replacedCoordinatorAnswersNoSyncGroup() {
    otherIsInSync();
    var sync =
        new SyncGroup("g", 1, "m", Optional.empty(), Optional.empty(), Optional.empty(), Map.of());
    Supplier<ErrorCode> ask =
        () ->
            await(
                node.bus
                    .request(GroupAddresses.GROUP_SYNC, sync)
                    .map(result -> result.error())
                    .otherwise(cause -> ((ApiException) cause).errorCode()));
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, ask.get());
    other = asked -> Future.succeededFuture(List.of(LEADER_EPOCH + 1));
    node.until(() -> ask.get() == ErrorCode.NOT_COORDINATOR);
  }

  // What it says may be old: that there is nothing to delete, and who is in a group.
  @Test
  void whatOnlyTheCoordinatorMayTellWaitsForTheOtherReplica() {
    otherIsInSync();
    other = asked -> SILENCE;
    loseControllers();
    node.until(() -> node.fetch("t").error() == ErrorCode.NOT_COORDINATOR);
    assertEquals(
        List.of(ErrorCode.NOT_COORDINATOR),
        node.request(GroupAddresses.GROUP_DELETE, new DeleteGroups(List.of("other"))));
    assertEquals(
        ErrorCode.NOT_COORDINATOR,
        node.request(GroupAddresses.GROUP_DESCRIBE, new DescribeGroups(List.of(GROUP)))
            .get(0)
            .error());
    DeleteOffsets unknown = new DeleteOffsets(GROUP, List.of(new TopicPartition("u", 0)));
    ApiException refused =
        assertThrows(
            ApiException.class,
            () -> await(node.bus.request(GroupAddresses.GROUP_DELETE_OFFSETS, unknown)));
    assertEquals(ErrorCode.NOT_COORDINATOR, refused.errorCode());
  }

  @Test
  void membersGoOnWhileTheOtherReplicaIsSilent() {
    String member = node.join(Joins.newcomer()).memberId();
    otherIsInSync();
    other = asked -> SILENCE;
    loseControllers();
    node.until(() -> node.fetch("t").error() == ErrorCode.NOT_COORDINATOR);
    Heartbeat heartbeat = new Heartbeat(GROUP, 1, member, Optional.empty());
    assertEquals(ErrorCode.NONE, node.request(GroupAddresses.GROUP_HEARTBEAT, heartbeat));
  }

  @Test
  void membersLookForTheOtherCoordinatorAsSoonAsOneReplicaKnowsOfIt() {
    String member = node.join(Joins.newcomer()).memberId();
    Future<JoinGroupResult> waiting =
        node.bus.request(GroupAddresses.GROUP_JOIN, Joins.newcomer().toJoin());
    otherIsInSync();
    other = asked -> Future.succeededFuture(List.of(LEADER_EPOCH + 1));
    loseControllers();
    Heartbeat heartbeat = new Heartbeat(GROUP, 1, member, Optional.empty());
    node.until(
        () -> {
          try {
            await(node.bus.request(GroupAddresses.GROUP_HEARTBEAT, heartbeat));
            return false;
          } catch (ApiException refused) {
            return refused.errorCode() == ErrorCode.NOT_COORDINATOR;
          }
        });
    ApiException refused = assertThrows(ApiException.class, () -> await(waiting));
    assertEquals(ErrorCode.NOT_COORDINATOR, refused.errorCode());
    assertEquals(ErrorCode.NOT_COORDINATOR, node.fetch("t").error());
  }
}
