package io.gofka.tools.removal;

import static io.gofka.tools.removal.RemovalPlan.Step.AWAIT_MOVES;
import static io.gofka.tools.removal.RemovalPlan.Step.CORDON;
import static io.gofka.tools.removal.RemovalPlan.Step.DRAIN;
import static io.gofka.tools.removal.RemovalPlan.Step.REMOVE_THROTTLE;
import static io.gofka.tools.removal.RemovalPlan.Step.REMOVE_VOTE;
import static io.gofka.tools.removal.RemovalPlan.Step.UNREGISTER_BROKER;
import static io.gofka.tools.removal.RemovalPlan.Step.UNREGISTER_CONTROLLER;
import static io.gofka.tools.removal.RemovalPlanner.VOTER_SILENCE_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Uuids;
import io.gofka.tools.admin.ClusterDescription.ControllerRole;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.removal.Refusal.Code;
import io.gofka.tools.removal.RemovalPlan.Step;
import io.gofka.tools.removal.RemovalSurvey.TopicFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Node 4 is the node to remove. */
class RemovalPlannerTest {
  private final Surveys cluster = new Surveys();

  private void assertSteps(Step... steps) {
    assertEquals(List.of(), cluster.plan(4).refusals());
    assertEquals(List.of(steps), cluster.plan(4).steps());
  }

  private void assertRefused(Code code, String part) {
    List<Refusal> refusals = cluster.plan(4).refusals();
    assertEquals(List.of(code), refusals.stream().map(Refusal::code).toList());
    assertTrue(refusals.get(0).message().contains(part), refusals.get(0).message());
  }

  private List<Move> moves() {
    return cluster.plan(4).drain().plan().moves();
  }

  @Test
  void stepsThatTheClusterShowsAsDoneAreLeftOut() {
    cluster.brokers(1, 2, 3, 4).voters(1, 2, 3, 4).topic("a", 4, 1, 2);
    assertSteps(CORDON, DRAIN, REMOVE_VOTE, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    cluster.cordons.put(4, true);
    assertSteps(DRAIN, REMOVE_VOTE, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    cluster.topic("a", 3, 1, 2);
    assertSteps(REMOVE_VOTE, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    cluster.controller(4, ControllerRole.OBSERVER, 0, false);
    assertSteps(UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    cluster.brokers.remove(4);
    assertSteps(UNREGISTER_CONTROLLER);
    assertTrue(cluster.plan(4).running());
    cluster.controllers.remove(4);
    assertSteps(UNREGISTER_CONTROLLER);
    assertFalse(cluster.plan(4).running());
  }

  @Test
  void onlyPartitionsOnTheNodeMoveHoweverUnevenTheOthersAre() {
    cluster.brokers(1, 2, 4).topic("a", 1).topic("b", 1).topic("c", 1).topic("d", 4);
    cluster.logs.put(Surveys.of("d"), Map.of(4, 700L));
    assertEquals(List.of(new Move(Surveys.of("d"), List.of(4), List.of(2), 700)), moves());
  }

  @Test
  void replicaGoesToTheRackThatThePartitionWouldLose() {
    cluster.broker(1, Optional.of("x")).broker(2, Optional.of("x"));
    cluster.broker(3, Optional.of("y")).broker(4, Optional.of("y"));
    cluster.topic("a", 1, 4).topic("b", 3);
    assertEquals(Set.of(1, 3), Set.copyOf(moves().get(0).to()));
  }

  @Test
  void deadNodeIsRemovedWithoutACordon() {
    cluster.brokers(1, 2, 3, 4).voters(1, 2, 3).topic("a", 1, 4).fenced(4);
    cluster.controller(4, ControllerRole.VOTER, VOTER_SILENCE_MS, false);
    assertSteps(DRAIN, REMOVE_VOTE, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    assertFalse(cluster.plan(4).running());
    assertLinesMatch(List.of("Broker 4 doesn't run.*"), cluster.plan(4).warnings());
  }

  @Test
  void replicasOfABrokerThatIsUnregisteredAlreadyAreMoved() {
    cluster.brokers(1, 2).topic("a", 1, 4);
    assertSteps(DRAIN, UNREGISTER_CONTROLLER);
    assertEquals(Set.of(1, 2), Set.copyOf(moves().get(0).to()));
  }

  @Test
  void nodeThatIsOnlyAControllerLosesItsVote() {
    cluster.brokers(7).voters(4, 1, 2).topic("a", 7);
    assertSteps(REMOVE_VOTE, UNREGISTER_CONTROLLER);
    assertLinesMatch(List.of("With 2 voters left.*no failure."), cluster.plan(4).warnings());
    cluster.voters(1, 2).controller(4, ControllerRole.OBSERVER, 0, true);
    assertSteps(REMOVE_VOTE, UNREGISTER_CONTROLLER);
  }

  @Test
  void movesAndThrottleOfAKilledRunComeBeforeNewMoves() {
    cluster.brokers(1, 2, 4).topic("a", 4, 1).topic("b", 4).cordons.put(4, true);
    cluster.adding.put(Surveys.of("a"), List.of(1));
    cluster.topics.put("a", new TopicFacts(1, true));
    assertSteps(AWAIT_MOVES, REMOVE_THROTTLE, DRAIN, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    assertEquals(List.of(Surveys.of("b")), moves().stream().map(Move::partition).toList());
    assertEquals(Set.of("a"), cluster.plan(4).throttled());
  }

  @Test
  void emptyBrokerDoesNotWaitForTheMovesOfOthers() {
    cluster.brokers(1, 2, 4).topic("a", 1, 2).adding.put(Surveys.of("a"), List.of(2));
    assertSteps(CORDON, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
  }

  @Test
  void moveToADeadBrokerIsNotAwaited() {
    cluster.brokers(1, 2, 4).topic("a", 1, 4).fenced(4).adding.put(Surveys.of("a"), List.of(4));
    assertRefused(Code.MOVE_STUCK, "a-0");
  }

  @Test
  void lastInSyncReplicaOnADeadNodeIsNotGivenUp() {
    cluster.brokers(1, 2, 4).fenced(4).topicWithoutLeader("a", 4, 1).topic("b", 1, 4);
    assertRefused(Code.NO_LEADER, "Broker 4 may have the last in-sync replica of a-0. ");
  }

  @Test
  void partitionWithoutALeaderMattersOnlyIfItIsOnTheNode() {
    cluster.brokers(1, 2, 4).fenced(2).topicWithoutLeader("a", 2);
    assertSteps(CORDON, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    cluster.topicWithoutLeader("a", 2, 4);
    assertRefused(Code.NO_LEADER, "no leader to copy a-0 from");
  }

  @Test
  void brokersThatAreCordonedSilentOrFencedTakeNoReplica() {
    cluster.brokers(1, 2, 3, 4).topic("a", 1, 2, 4).topic("b", 4).cordons.put(3, true);
    assertRefused(Code.TOO_FEW_BROKERS, "replication factor 3 of a-0. ");
    cluster.cordons.remove(3);
    assertRefused(Code.TOO_FEW_BROKERS, "[1, 2]");
    cluster.fenced(3);
    assertRefused(Code.TOO_FEW_BROKERS, "[1, 2]");
  }

  @Test
  void refusalForTooFewBrokersSaysHowToReplaceTheNode() {
    cluster.brokers(1, 2, 4).topic("a", 1, 2, 4);
    assertRefused(
        Code.TOO_FEW_BROKERS, "start it again with the same ids, also with an empty disk");
  }

  @Test
  void enoughReplicasMustRunForMinInsyncReplicas() {
    cluster.brokers(1, 2, 3, 4).fenced(2).topic("a", 1, 2, 4).topic("b", 4);
    cluster.topics.put("a", new TopicFacts(2, false));
    cluster.topics.put("b", new TopicFacts(2, false)); // Its one replica is enough, as in Kafka.
    assertSteps(CORDON, DRAIN, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    cluster.topics.put("a", new TopicFacts(3, false));
    assertRefused(Code.MIN_INSYNC_REPLICAS, "of a-0 would");
  }

  @Test
  void moveOfAPartitionWithFewerReplicasThanMinInsyncReplicasIsWarnedOf() {
    cluster.brokers(1, 2, 3, 4).topic("a", 1, 4).topic("b", 4).topic("c", 1);
    List.of("a", "b", "c").forEach(topic -> cluster.topics.put(topic, new TopicFacts(2, false)));
    assertLinesMatch(
        List.of("Writes with acks=all to b-0 are refused .*min.insync.replicas.*"),
        cluster.plan(4).warnings());
  }

  @Test
  void brokerWithALogThatNoVisiblePartitionExplainsStays() {
    cluster.brokers(1, 4).logs.put(Surveys.of("hidden"), Map.of(1, 0L));
    assertSteps(CORDON, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    cluster.logs.put(Surveys.of("hidden"), Map.of(4, 0L));
    assertRefused(Code.REPLICAS_LEFT, "hidden-0");
    cluster.fenced(4).logs.put(Surveys.of("hidden"), Map.of(1, 0L));
    assertRefused(Code.REPLICAS_LEFT, "hidden-0");
  }

  @Test
  void hiddenTopicIsRefusedBeforeTheOtherTopicsAreMoved() {
    cluster.brokers(1, 4).topic("a", 4).logs.put(Surveys.of("a"), Map.of(4, 0L));
    assertSteps(CORDON, DRAIN, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    cluster.logs.put(Surveys.of("hidden"), Map.of(4, 0L));
    assertRefused(Code.REPLICAS_LEFT, "of hidden-0. ");
  }

  @Test
  void twoRemovalsAtOnceDoNotTakeTheLastTwoBrokers() {
    cluster.brokers(1, 4).cordons.putAll(Map.of(1, true, 4, true));
    assertRefused(Code.LAST_BROKER, "cordon");
  }

  @Test
  void quorumThatWouldSurviveNoFailureIsNamedAlsoIfAVoterIsDead() {
    cluster.voters(1, 2, 3, 4);
    assertEquals(List.of(), cluster.plan(4).warnings());
    cluster.controller(3, ControllerRole.VOTER, VOTER_SILENCE_MS, false);
    assertLinesMatch(List.of(".*no failure.*3.*"), cluster.plan(4).warnings());
  }

  @Test
  void runningBrokerMustAnswerAndAcceptACordon() {
    cluster.brokers(1, 4).whyNoCordon = Optional.of("n1 runs an earlier release");
    assertRefused(Code.CANNOT_CORDON, "(n1 runs an earlier release)");
    cluster.cordons.remove(4);
    assertRefused(Code.BROKER_SILENT, "127.0.0.1:9094");
  }

  @Test
  void lastBrokerAndLastVoterStay() {
    cluster.brokers(1, 4).fenced(1);
    assertRefused(Code.LAST_BROKER, "only running broker");
    cluster.brokers(1).voters(4).controller(1, ControllerRole.OBSERVER, 0, false);
    assertRefused(Code.LAST_VOTER, "add-controller");
  }

  @Test
  void majorityOfTheRemainingVotersMustRun() {
    cluster.voters(1, 4).controller(2, ControllerRole.VOTER, VOTER_SILENCE_MS - 1, false);
    assertSteps(REMOVE_VOTE, UNREGISTER_CONTROLLER);
    cluster.controller(2, ControllerRole.VOTER, VOTER_SILENCE_MS, false);
    assertRefused(Code.NO_MAJORITY, "voters [1, 2] would run: [2] can't vote");
    cluster.controller(2, ControllerRole.OBSERVER, 0, true);
    assertRefused(Code.NO_MAJORITY, "[2] can't vote");
    cluster.voters(1, 2).brokers(2).fenced(2);
    assertRefused(Code.NO_MAJORITY, "[2] can't vote");
    cluster.voters(1, 3);
    assertSteps(REMOVE_VOTE, UNREGISTER_CONTROLLER);
  }

  @Test
  void voterOfAStaticQuorumIsRefusedBeforeItIsDrained() {
    cluster.directoryId = Uuids.ZERO;
    cluster.brokers(1, 4).voters(1, 2, 4).topic("a", 4);
    assertRefused(Code.STATIC_QUORUM, "kraft.version");
  }

  @Test
  void replicasThatWouldFillTheOtherDisksAreRefused() {
    cluster.brokers(1, 2, 4).topic("a", 4).topic("b", 4).topic("c", 4);
    List.of("a", "b", "c").forEach(it -> cluster.logs.put(Surveys.of(it), Map.of(4, 140L)));
    List.of(1, 2, 4).forEach(id -> cluster.told.disk(id, 700, Map.of()));
    assertRefused(
        Code.NO_DISK_SPACE, "the disks of the brokers [1, 2] would be more than 85% full");

    cluster.brokers(3).told.disk(3, 0, Map.of());
    assertSteps(CORDON, DRAIN, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
  }

  @Test
  void smallReplicaMayMoveToADiskThatOtherFilesHaveFilled() {
    cluster.brokers(1, 4).topic("a", 4).told.disk(1, 900, Map.of());
    cluster.logs.put(Surveys.of("a"), Map.of(4, 10L));
    assertSteps(CORDON, DRAIN, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);
    cluster.logs.put(Surveys.of("a"), Map.of(4, 11L));
    assertRefused(Code.NO_DISK_SPACE, "No broker can take a-0");
  }

  @Test
  void brokerThatWouldDeleteMoreIsNoPlaceForAReplica() {
    cluster.brokers(1, 4).topic("a", 4);
    cluster.told.set(4, "log.retention.bytes", -1);
    cluster.told.set(1, "log.retention.bytes", 1 << 30);
    assertRefused(Code.RETENTION_DIFFERS, "its default of retention.bytes is 1GiB instead of -1");
  }
}
