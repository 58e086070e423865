package io.gofka.client.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.value.Place;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.support.Hang;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member and its requests, with a scripted coordinator for a group of one. */
class GroupMemberTest {
  private static final TopicPartition FIRST = new TopicPartition("orders", 0);
  private static final TopicPartition SECOND = new TopicPartition("orders", 1);

  private final Vertx vertx = Vertx.vertx();
  private final ClientLoop loop = new ClientLoop(vertx, vertx.getOrCreateContext());
  private final Map<TopicPartition, Long> positions = new ConcurrentHashMap<>();
  private ScriptedCluster nodes;
  private ScriptedGroup coordinator;
  private GroupMember member;
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private boolean failureIsExpected;
  private Cluster cluster;
  private Optional<String> instanceId = Optional.empty();
  private final Map<TopicPartition, StartingPoint> points = new ConcurrentHashMap<>();
  private GroupSettings settings = new GroupSettings(Hang.NEVER_MS, 200, Hang.NEVER_MS);
  private String topic = "orders";
  private Place ifNoOffset = new Place.Earliest();
  private final Set<TopicPartition> everAssigned = ConcurrentHashMap.newKeySet();

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 2, (id, asked) -> coordinator.answer(id, asked));
    nodes.create("orders", 2);
    coordinator = new ScriptedGroup(nodes);
  }

  @AfterEach
  void stop() throws Exception {
    TestLoop.await(vertx.close());
    assertEquals(failureIsExpected, failure.get() != null, () -> "failure: " + failure);
  }

  private void join() {
    begin();
    awaitPositions(Map.of(FIRST, 7L, SECOND, 0L));
  }

  private void begin() {
    cluster = new Cluster(loop, nodes.addresses(), ClientSettings.defaults());
    Membership membership =
        new Membership("billing", instanceId, new Subscription.ToTopic(topic), ifNoOffset, "");
    MemberListener listener =
        new MemberListener() {
          @Override
          public void onAssigned(Map<TopicPartition, StartingPoint> assigned) {
            points.putAll(assigned);
            everAssigned.addAll(assigned.keySet());
            // Last, because tests wait for these and then look at the others.
            assigned.forEach((partition, point) -> positions.put(partition, point.offset()));
          }

          @Override
          public Future<Void> onRevoked(Set<TopicPartition> partitions, String reason) {
            positions.keySet().removeAll(partitions);
            return Future.succeededFuture();
          }

          @Override
          public void onLost(Set<TopicPartition> partitions, String reason) {
            if (failureIsExpected) {
              throw new IllegalStateException("test");
            }
            positions.keySet().removeAll(partitions);
          }

          @Override
          public void onFailed(Throwable cause) {
            failure.set(cause);
          }
        };
    member = new GroupMember(cluster, GroupMemberTest::beginning, membership, settings, listener);
    loop.run(member::join);
  }

  private static Future<Map<TopicPartition, Long>> beginning(
      Collection<TopicPartition> partitions, Place place) {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    partitions.forEach(
        partition -> offsets.put(partition, place instanceof Place.Latest ? 10L : 0L));
    return Future.succeededFuture(offsets);
  }

  private void awaitPositions(Map<TopicPartition, Long> expected) {
    Await.until(() -> positions + " become " + expected, () -> positions.equals(expected));
  }

  private Future<Void> commit(Map<TopicPartition, Long> offsets) {
    Map<TopicPartition, StartingPoint> next = new HashMap<>();
    offsets.forEach(
        (partition, offset) ->
            next.put(partition, new StartingPoint(offset, 2, points.get(partition).topicId())));
    return loop.call(() -> member.commit(next));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void memberSpeaksTheVersionsOfOldAndNewBrokers(boolean old) throws Exception {
    if (old) {
      nodes.offerAsKafka21();
    }
    coordinator.committed.put(FIRST, 7L);
    join();
    TestLoop.await(commit(Map.of(FIRST, 9L, SECOND, 3L)));
    assertEquals(Map.of(FIRST, 9L, SECOND, 3L), coordinator.committed);
    TestLoop.await(loop.call(member::leave));
    assertEquals(1, nodes.received(ApiKey.LEAVE_GROUP).size());
    assertThrows(ApiException.class, () -> TestLoop.await(commit(Map.of(FIRST, 10L))));
  }

  /** Its next owner would skip as many records of the new topic. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void offsetOfADeletedTopicIsNotCommittedForANewOneOfTheSameName(boolean classic)
      throws Exception {
    settings = classic ? settings : GroupSettings.defaults();
    coordinator.committed.put(FIRST, 7L);
    join();
    UUID deleted = nodes.topicId("orders");
    nodes.create("orders", 2);

    TestLoop.await(commit(Map.of(FIRST, 8L))); // Before the client knows: the broker can tell.
    TestLoop.await(loop.call(() -> cluster.refresh("orders")));
    TestLoop.await(commit(Map.of(FIRST, 9L)));

    for (var received : nodes.received(ApiKey.OFFSET_COMMIT)) {
      var sent = ((OffsetCommitRequest) received.asked().request()).topics().get(0);
      assertEquals(deleted, sent.topicId());
      assertEquals(8, sent.partitions().get(0).committedOffset());
    }
    assertThrows(
        ApiException.class,
        () -> TestLoop.await(loop.call(() -> Future.succeededFuture(member.committer(points)))));
  }

  /** Commits name topics by id since Kafka 4.2. */
  @Test
  void offsetOfADeletedTopicIsNotCommittedByItsName() throws Exception {
    nodes.offer(ApiKey.OFFSET_FETCH, 1, 9);
    nodes.offer(ApiKey.OFFSET_COMMIT, 2, 9);
    coordinator.committed.put(FIRST, 7L);
    join();
    TestLoop.await(commit(Map.of(FIRST, 8L)));
    nodes.create("orders", 2);

    TestLoop.await(commit(Map.of(FIRST, 9L)));

    assertEquals(8L, coordinator.committed.get(FIRST));
  }

  /** Metadata has topic ids since Kafka 2.8. */
  @Test
  void memberNamesTopicsWhileTheClusterIsUpgraded() throws Exception {
    nodes.offer(ApiKey.METADATA, 0, 9);
    coordinator.committed.put(FIRST, 7L);
    join();
    TestLoop.await(commit(Map.of(FIRST, 9L)));
    for (ApiKey key : List.of(ApiKey.OFFSET_FETCH, ApiKey.OFFSET_COMMIT)) {
      assertEquals(9, nodes.received(key).get(0).asked().version(), key::apiName);
    }
  }

  /** KIP-320: so a truncated log is noticed. */
  @Test
  void committedOffsetsComeWithTheirLeaderEpochs() throws Exception {
    coordinator.committed.put(FIRST, 7L);
    join();
    assertEquals(ScriptedGroup.LEADER_EPOCH, points.get(FIRST).leaderEpoch());
    assertEquals(-1, points.get(SECOND).leaderEpoch());
  }

  @Test
  void commitsAreAnsweredWhileTheMemberWaitsForOthersToJoin() throws Exception {
    coordinator.committed.put(FIRST, 7L);
    join();
    coordinator.parksJoins = true;
    coordinator.heartbeatError = ErrorCode.REBALANCE_IN_PROGRESS;
    int joins = nodes.received(ApiKey.JOIN_GROUP).size();
    Await.until("it joins again", () -> nodes.received(ApiKey.JOIN_GROUP).size() > joins);
    TestLoop.await(commit(Map.of(FIRST, 8L)));
    assertEquals(8L, coordinator.committed.get(FIRST));
  }

  @Test
  void commitFindsTheCoordinatorThatHasTakenOver() throws Exception {
    coordinator.committed.put(FIRST, 7L);
    join();
    coordinator.nodeId = 2;
    TestLoop.await(commit(Map.of(FIRST, 8L)));
    assertEquals(8L, coordinator.committed.get(FIRST));
    assertEquals(List.of(FIRST, SECOND), positions.keySet().stream().sorted().toList());
    assertTrue(nodes.received(ApiKey.FIND_COORDINATOR).size() >= 2);
  }

  /** KIP-814; before, a leader that is back isn't told that it is one. */
  @ParameterizedTest
  @ValueSource(ints = {8, 9})
  void staticLeaderFindsPartitionsThatWereAddedWhileItWasAway(int joinVersion) throws Exception {
    nodes.offer(ApiKey.JOIN_GROUP, 0, joinVersion);
    instanceId = Optional.of("i1");
    begin();
    awaitPositions(Map.of(FIRST, 0L, SECOND, 0L));
    TestLoop.await(loop.call(member::leave));
    positions.clear();
    nodes.create("orders", 3);
    begin();
    awaitPositions(Map.of(FIRST, 0L, SECOND, 0L, new TopicPartition("orders", 2), 0L));
  }

  /** The coordinator keeps the old assignment of a static member that is back in time. */
  @Test
  void staticMemberWithAnotherSubscriptionGetsNoPartitionsOfTheOldOne() throws Exception {
    instanceId = Optional.of("i1");
    begin();
    awaitPositions(Map.of(FIRST, 0L, SECOND, 0L));
    TestLoop.await(loop.call(member::leave));
    positions.clear();
    everAssigned.clear();
    nodes.create("bills", 1);
    topic = "bills";
    begin();
    awaitPositions(Map.of(new TopicPartition("bills", 0), 0L));
    assertEquals(Set.of(new TopicPartition("bills", 0)), everAssigned);
  }

  @Test
  void staticLeaderThatComesBackRebalancesNothingWhenNothingHasChanged() throws Exception {
    instanceId = Optional.of("i1");
    begin();
    awaitPositions(Map.of(FIRST, 0L, SECOND, 0L));
    TestLoop.await(loop.call(member::leave));
    positions.clear();
    begin();
    awaitPositions(Map.of(FIRST, 0L, SECOND, 0L));
    int heartbeats = nodes.received(ApiKey.HEARTBEAT).size();
    Await.until("heartbeats go on", () -> nodes.received(ApiKey.HEARTBEAT).size() > heartbeats + 3);
    assertEquals(2, nodes.received(ApiKey.JOIN_GROUP).size());
  }

  @Test
  void groupThatBeganBeforeItsTopicWasCreatedSkipsNothing() throws Exception {
    topic = "bills";
    ifNoOffset = new Place.Latest();
    begin();
    Await.until("it has joined", () -> !nodes.received(ApiKey.HEARTBEAT).isEmpty());
    nodes.create("bills", 1);
    coordinator.heartbeatError = ErrorCode.REBALANCE_IN_PROGRESS; // Before it looks for topics.
    int joins = nodes.received(ApiKey.JOIN_GROUP).size();
    Await.until("it joins again", () -> nodes.received(ApiKey.JOIN_GROUP).size() > joins);
    coordinator.heartbeatError = ErrorCode.NONE;
    awaitPositions(Map.of(new TopicPartition("bills", 0), 0L));
  }

  @Test
  void memberThatCannotGoOnLeavesItsGroup() throws Exception {
    coordinator.fetchError = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    failureIsExpected = true;
    begin();
    Await.until("it fails", () -> failure.get() != null);
    loop.run(member::leave); // As its owner does then.
    Await.until("it leaves", () -> !nodes.received(ApiKey.LEAVE_GROUP).isEmpty());
  }

  @Test
  void memberWhoseListenerFailsDoesNotJustStopItsRequests() throws Exception {
    coordinator.committed.put(FIRST, 7L);
    join();
    failureIsExpected = true;
    coordinator.heartbeatError = ErrorCode.UNKNOWN_MEMBER_ID;
    Await.until("it fails", () -> failure.get() != null);
  }

  @Test
  void memberThatLeavesBeforeItHasJoinedStaysOut() throws Exception {
    begin();
    TestLoop.await(loop.call(member::leave));
    // Whatever the member still wants to do, it does before a later one has joined.
    coordinator.committed.put(FIRST, 7L);
    join();
    assertEquals(2, nodes.received(ApiKey.JOIN_GROUP).size(), "an id, and a generation");
  }

  @Test
  void memberUsesTheClassicProtocolWithABrokerThatHasNoOther() {
    nodes.offerAsKafka21();
    settings = GroupSettings.defaults();
    coordinator.committed.put(FIRST, 7L);

    join();

    assertFalse(nodes.received(ApiKey.JOIN_GROUP).isEmpty());
  }
}
