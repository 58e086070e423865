package io.gofka.coordinator.group.streams;

import static io.gofka.coordinator.group.streams.topology.Topologies.subtopology;
import static io.gofka.coordinator.group.streams.topology.Topologies.topology;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.streams.StreamsHeartbeat.EndpointPartitions;
import io.gofka.coordinator.group.streams.StreamsProfile.Endpoint;
import io.gofka.coordinator.group.streams.topology.Status;
import io.gofka.coordinator.group.streams.topology.Status.Code;
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StreamsGroupTest extends StreamsGroupFixture {
  private final StreamThread a = thread("a-1");
  private final StreamThread b = thread("b-1");

  @Test
  void groupIsNotReadyUntilAllTopicsExist() {
    assertEquals(List.of(Code.MISSING_SOURCE_TOPICS), a.statuses());
    assertEquals("NotReady", described().state());

    driver.topic("in", 2);
    assertEquals(List.of(Code.MISSING_INTERNAL_TOPICS), a.statuses());
    assertEquals(
        List.of(new InternalTopic("store", 2, (short) 3, Map.of("cleanup.policy", "compact"))),
        a.beat().missingTopics());
    assertEquals(
        a.beat().missingTopics(),
        described().topology().orElseThrow().subtopologies().get(0).changelogs());

    driver.topic("store", 2);
    settle(a);
    assertEquals(List.of(), a.statuses());
    assertEquals(Set.of(active(0), active(1)), a.owned);
  }

  @Test
  void memberWithoutItsSourceTopicGetsTheConfiguredHeartbeatInterval() {
    assertEquals(5_000, a.beat().heartbeatIntervalMs());
    topics(1);
    assertTrue(a.beat().heartbeatIntervalMs() < 5_000);
  }

  @Test
  void tasksAreRevokedWhenTheTopicsNoLongerFit() {
    topics(2);
    settle(a);
    driver.topic("in", 3);
    assertEquals(List.of(Code.INCORRECTLY_PARTITIONED_TOPICS), a.statuses());
    a.obey();
    assertEquals(Set.of(), a.owned);

    driver.topic("store", 3);
    settle(a);
    assertEquals(3, a.owned.size());
  }

  @Test
  void firstAssignmentWaitsForMoreMembersEachTimeTheGroupWasEmpty() {
    topics(2);
    driver.configure(Map.of("streams.initial.rebalance.delay.ms", "3000"));
    for (int round = 0; round < 2; round++) {
      assertEquals(List.of(Code.ASSIGNMENT_DELAYED), a.statuses());
      driver.advance(2_999);
      assertEquals(Optional.of(Set.of()), b.beat().tasks());
      assertEquals("Assigning", described().state());
      driver.advance(1);
      assertEquals(Optional.of(Set.of(active(0))), a.beat().tasks());
      assertEquals(List.of(), b.statuses());
      for (StreamThread thread : List.of(a, b)) {
        thread.leave();
        thread.reset();
      }
    }
  }

  @Test
  void activeTaskMovesOnlyAfterItsOwnerHasClosedIt() {
    topics(2);
    settle(a);
    assertEquals(Optional.of(Set.of()), b.beat().tasks());
    assertEquals(Optional.of(Set.of(active(0))), a.beat().tasks());
    b.beatAndObey();
    assertEquals(Set.of(), b.owned);
    assertEquals("Reconciling", described().state());

    a.obey();
    a.beat();
    assertEquals(Optional.of(Set.of(active(1))), b.beat().tasks());
  }

  @Test
  void changedNumberOfStandbysStartsARebalance() {
    topics(2);
    settle(a, b);
    standbys(1);
    settle(a, b);
    assertEquals(Set.of(active(0), standby(1)), a.owned);
    assertEquals(Set.of(active(1), standby(0)), b.owned);
    assertTrue(
        driver.reports().stream()
            .anyMatch(line -> line.contains("streams.num.standby.replicas is 1")));
    standbys(0);
    settle(a, b);
    assertEquals(Set.of(active(0)), a.owned);
  }

  @Test
  void taskBecomesActiveOnlyAfterAnotherThreadOfItsProcessHasClosedTheStandby() {
    topics(2);
    standbys(1);
    settle(a, b);
    b.leave();
    StreamThread second = thread("a-2");
    second.beatAndObey();
    assertEquals(Set.of(), second.owned);
    a.beatAndObey();
    a.beat();
    second.beatAndObey();
    assertEquals(Set.of(active(1)), second.owned);
  }

  @Test
  void standbyBecomesActiveInOneStepEvenIfTheAnswerIsLost() {
    topics(2);
    standbys(1);
    settle(a, b);
    b.leave();
    a.sendInVain();
    assertEquals(Optional.of(Set.of(active(0), active(1))), a.beat().tasks());
  }

  @Test
  void activeTaskBecomesAStandbyInOneStep() {
    topics(2);
    standbys(1);
    settle(a);
    b.beat();
    assertEquals(Optional.of(Set.of(active(0), standby(1))), a.beat().tasks());
    b.beatAndObey();
    assertEquals(Set.of(standby(0)), b.owned);
  }

  @Test
  void tasksAreRepeatedUntilTheMemberHasReportedThem() {
    topics(2);
    settle(a);
    b.beat();
    a.beatAndObey();
    a.beat();
    b.send(); // The answer with its task, in the epoch that it knows, is lost.
    assertEquals(Optional.of(Set.of(active(1))), b.beat().tasks());
    b.obey();
    assertEquals(Optional.empty(), b.beat().tasks());
    assertEquals(Optional.empty(), b.beat().tasks());
  }

  @Test
  void memberWithAnotherTopologyIsRefusedUnlessItsEpochIsOlder() {
    topics(1);
    new StreamThread(driver, "a-1", new Topology(2, TOPOLOGY.subtopologies())).beat();
    var other = topology(subtopology("0", "in")).subtopologies();
    assertRefused(
        ErrorCode.INVALID_REQUEST, new StreamThread(driver, "b-1", new Topology(2, other))::beat);
    assertRefused(
        ErrorCode.INVALID_REQUEST,
        new StreamThread(driver, "b-1", new Topology(3, TOPOLOGY.subtopologies()))::beat);
    assertEquals(1, described().members().size());

    StreamThread stale = new StreamThread(driver, "b-1", new Topology(1, other));
    stale.beat();
    assertEquals(List.of(Code.STALE_TOPOLOGY), stale.statuses());
  }

  /** Its permissions were checked for its own topology only. */
  @Test
  void memberWithAnOlderTopologyNeitherCreatesNorLearnsTheTopicsOfTheGroup() {
    driver.topic("in", 1);
    var current = new StreamThread(driver, "a-1", new Topology(2, TOPOLOGY.subtopologies()));
    current.endpoint = Optional.of(new StreamsProfile.Endpoint("a", 1));
    assertEquals(1, current.beat().missingTopics().size());
    var stale = new StreamThread(driver, "b-1", topology(subtopology("0", "other")));
    StreamsHeartbeat.Result result = stale.beat();
    assertEquals(List.of(), result.missingTopics());
    assertEquals(List.of(Code.STALE_TOPOLOGY, Code.MISSING_INTERNAL_TOPICS), stale.statuses());
    assertFalse(result.toString().contains("store"), result::toString);

    driver.topic("store", 1);
    settle(current, stale);
    assertEquals(1, current.endpoints.size());
    assertEquals(List.of(), stale.endpoints);
  }

  @Test
  void memberThatIsRefusedLeavesNoTopology() {
    topics(1);
    var refused =
        new StreamThread(driver, "a-" + "1".repeat(2_000), topology(subtopology("0", "other")));
    assertRefused(ErrorCode.INVALID_REQUEST, refused::beat);
    settle(a);
  }

  @Test
  void taskThatTheTopologyDoesNotHaveIsRefusedUnlessTheMemberWasGivenIt() {
    topics(2);
    settle(a);
    topics(1);
    a.onFailure();
    assertEquals(Optional.of(Set.of(active(0))), a.beat().tasks());

    for (Task unknown : List.of(active(2), active(-1), new Task(Task.Role.STANDBY, "9", 0))) {
      a.owned = Set.of(unknown);
      assertRefused(ErrorCode.INVALID_REQUEST, a::beat);
    }
  }

  @Test
  void requestToShutDownReachesAllMembersUntilTheGroupIsEmpty() {
    topics(2);
    settle(a, b);
    a.shutdown = true;
    a.leave();
    assertEquals(List.of(Code.SHUTDOWN_APPLICATION), b.statuses());
    b.shutdown = true;
    b.leave();
    assertEquals(List.of(), thread("c-1").statuses());
  }

  @Test
  void membersLearnThePartitionsOfEachEndpointOnceForEachChange() {
    topics(2);
    standbys(1);
    Endpoint first = new Endpoint("first", 1);
    Endpoint second = new Endpoint("second", 2);
    StreamThread a2 = thread("a-2");
    a.endpoint = Optional.of(first);
    a2.endpoint = Optional.of(first);
    b.endpoint = Optional.of(second);
    settle(a, a2);
    assertEquals(
        List.of(new EndpointPartitions(first, Map.of("in", List.of(0, 1)), Map.of())), a.endpoints);

    a2.leave();
    settle(a, b);
    var zero = Map.of("in", List.of(0));
    var one = Map.of("in", List.of(1));
    assertEquals(
        List.of(
            new EndpointPartitions(first, zero, one), new EndpointPartitions(second, one, zero)),
        a.endpoints);
    driver.failOver();
    assertEquals(Optional.empty(), a.beat().endpoints());
    b.leave();
    assertEquals(1, a.beat().endpoints().orElseThrow().size());
  }

  @Test
  void endpointHasOnlyPartitionsThatExist() {
    driver.topic("small", 1);
    driver.topic("large", 2);
    StreamThread merging =
        new StreamThread(driver, "a-1", topology(subtopology("0", "small", "large")));
    merging.endpoint = Optional.of(new Endpoint("first", 1));
    settle(merging);
    assertEquals(
        Map.of("small", List.of(0), "large", List.of(0, 1)), merging.endpoints.get(0).active());
  }

  @Test
  void nextCoordinatorHasTheSameGroupAndStartsNoRebalance() {
    topics(3);
    standbys(1);
    settle(a, b);
    thread("c-1").beat();
    a.beat();
    var before = described();
    driver.failOver();
    assertEquals(before, described());
    a.beat();
    assertEquals(before, described());
  }

  @Test
  void answerWaitsUntilTheTopologyIsCommittedAndAJoinOutlivesItsLoss() {
    topics(1);
    driver.holdAppends();
    long join = a.send();
    driver.commitAppend(); // The group.
    driver.commitAppend(); // The member.
    assertFalse(driver.answered(join));
    driver.failOver();
    driver.releaseAppends();
    assertEquals("NotReady", described().state());
    settle(a);
    assertEquals(Set.of(active(0)), a.owned);
  }

  @Test
  void standbyTakesOverWhenASessionExpires() {
    topics(2);
    standbys(1);
    settle(a, b);
    driver.advance(44_000);
    a.beat();
    driver.advance(1_000);
    settle(a);
    assertEquals(Set.of(active(0), active(1)), a.owned);
    assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, b::beat);
  }

  @Test
  void memberIsToldThatItLacksClientTags() {
    topics(1);
    driver.configure(Map.of("streams.rack.aware.assignment.tags", "zone"));
    assertEquals(List.of(Status.Code.MISSING_CLIENT_TAGS), thread("a-1").statuses());
  }
}
