package io.gofka.tools.removal;

import static io.gofka.tools.removal.RemovalPlan.Step.CORDON;
import static io.gofka.tools.removal.RemovalPlan.Step.DRAIN;
import static io.gofka.tools.removal.RemovalPlan.Step.REMOVE_VOTE;
import static io.gofka.tools.removal.RemovalPlan.Step.UNREGISTER_BROKER;
import static io.gofka.tools.removal.RemovalPlan.Step.UNREGISTER_CONTROLLER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.tools.admin.ClusterDescription.ControllerRole;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.removal.Refusal.Code;
import io.gofka.tools.removal.RemovalPlan.Step;
import io.gofka.tools.removal.RemovalRun.End;
import io.gofka.tools.removal.RemovalRun.Outcome;
import io.gofka.tools.removal.Steps.Result;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Node 4 is removed from a cluster in memory. */
class RemovalRunTest {
  private static final List<Step> ALL =
      List.of(CORDON, DRAIN, REMOVE_VOTE, UNREGISTER_BROKER, UNREGISTER_CONTROLLER);

  private final Surveys cluster =
      new Surveys().brokers(1, 2, 3, 4).voters(1, 2, 3, 4).topic("a", 4, 1, 2);
  private final List<Step> requests = new ArrayList<>();

  /** Happens once, when the cluster has carried out the step. */
  private final Map<Step, Runnable> after = new EnumMap<>(Step.class);

  /** Happens each time in place of the step. */
  private final Map<Step, Supplier<Result>> instead = new EnumMap<>(Step.class);

  private Runnable duringPause = () -> {};
  private final List<String> restoredCordons = new ArrayList<>();
  private RemovalRun run;

  private final class MemorySteps implements Steps {
    @Override
    public RemovalPlan plan() {
      return cluster.plan(4);
    }

    @Override
    public Result take(RemovalPlan plan) {
      Step step = plan.next();
      requests.add(step);
      if (instead.containsKey(step)) {
        return instead.get(step).get();
      }
      List<Move> moves = plan.drain().plan().moves();
      switch (step) {
        case CORDON -> cluster.cordons.put(4, true);
        case DRAIN ->
            moves.forEach(
                it -> cluster.topic(it.partition().topic(), it.to().toArray(Integer[]::new)));
        case REMOVE_VOTE -> cluster.controller(4, ControllerRole.OBSERVER, 0, false);
        case UNREGISTER_BROKER -> cluster.brokers.remove(4);
        case AWAIT_MOVES, REMOVE_THROTTLE, UNREGISTER_CONTROLLER -> {}
      }
      if (after.containsKey(step)) {
        after.remove(step).run();
      }
      return step == DRAIN ? new Moved(moves.size(), Map.of(), false) : new Taken();
    }

    @Override
    public void restoreCordon(String directories) {
      restoredCordons.add(directories);
    }

    @Override
    public void pause() {
      duringPause.run();
    }

    @Override
    public void stop() {}
  }

  private Outcome run() throws InterruptedException {
    run = new RemovalRun(new MemorySteps(), 4, plan -> {});
    return run.carryOut();
  }

  private static Result noAnswer() {
    throw new GofkaException.Unavailable("no answer", null, true);
  }

  private static List<Code> codes(Outcome outcome) {
    return outcome.refusals().stream().map(Refusal::code).toList();
  }

  @Test
  void eachStepIsTakenOnceAndTheUserIsToldOfTheCordon() throws Exception {
    Outcome outcome = run();
    assertEquals(ALL, requests);
    assertEquals(new Outcome(End.REMOVED, ALL, 1, List.of(), outcome.notes()), outcome);
    assertLinesMatch(
        List.of("Node 4 is removed. Stop it.*", ".*gofka configs unset broker 4 cordoned.*"),
        outcome.notes());
  }

  @ParameterizedTest
  @EnumSource(names = {"CORDON", "DRAIN", "REMOVE_VOTE", "UNREGISTER_BROKER"})
  void secondRunContinuesWhereTheFirstWasStopped(Step last) throws Exception {
    after.put(last, () -> run.stop());
    assertEquals(End.STOPPED, run().end());
    assertEquals(last, requests.get(requests.size() - 1));
    assertEquals(End.REMOVED, run().end());
    assertEquals(ALL, requests);
  }

  @ParameterizedTest
  @EnumSource(names = {"CORDON", "DRAIN", "REMOVE_VOTE", "UNREGISTER_BROKER"})
  void stepWhoseAnswerIsLostIsNotRepeated(Step step) throws Exception {
    after.put(step, RemovalRunTest::noAnswer);
    assertEquals(End.REMOVED, run().end());
    assertEquals(ALL, requests);
  }

  @Test
  void partitionThatArrivesAfterTheDrainIsMovedBeforeTheBrokerIsUnregistered() throws Exception {
    after.put(REMOVE_VOTE, () -> cluster.topic("late", 4));
    assertEquals(2, run().moved());
    assertEquals(
        List.of(CORDON, DRAIN, REMOVE_VOTE, DRAIN, UNREGISTER_BROKER, UNREGISTER_CONTROLLER),
        requests);
  }

  @Test
  void latePartitionThatCannotBeMovedKeepsTheBrokerRegistered() throws Exception {
    after.put(DRAIN, () -> cluster.topic("late", 1, 2, 3, 4));
    Outcome outcome = run();
    assertEquals(End.REFUSED, outcome.end());
    assertEquals(List.of(Code.TOO_FEW_BROKERS), codes(outcome));
    assertEquals(List.of(CORDON, DRAIN), requests);
  }

  @Test
  void partitionThatOnlyTheControllerKnowsYetIsMovedToo() throws Exception {
    instead.put(
        UNREGISTER_BROKER,
        () -> {
          instead.clear();
          cluster.topic("late", 4);
          return new Steps.Unsafe(new Refusal(Code.REPLICAS_LEFT, "1 replica"));
        });
    Outcome outcome = run();
    assertEquals(End.REMOVED, outcome.end());
    assertEquals(2, outcome.moved());
  }

  @Test
  void stoppedControllerThatOnlyHasARegistrationIsFound() throws Exception {
    cluster.topic("a", 1, 2).brokers.remove(4);
    cluster.controllers.remove(4);
    assertEquals(End.REMOVED, run().end());
    instead.put(UNREGISTER_CONTROLLER, Steps.Needless::new);
    assertEquals(List.of(Code.UNKNOWN_NODE), codes(run()));
    instead.put(UNREGISTER_CONTROLLER, () -> new Steps.Unsupported("too old"));
    assertLinesMatch(List.of("If it is registered as a controller, .* too old."), run().notes());
  }

  @Test
  void userIsToldIfTheControllerGivesADeadBrokerNoCordon() throws Exception {
    cluster.fenced(4);
    assertLinesMatch(List.of("Node 4 is removed.*", ".*it may get replicas."), run().notes());
  }

  @Test
  void refusalThatPassesDoesNotEndTheRun() throws Exception {
    after.put(DRAIN, () -> cluster.fenced(2).fenced(3));
    duringPause =
        () -> {
          assertEquals(List.of(CORDON, DRAIN), requests);
          cluster.brokers(2, 3);
        };
    assertEquals(End.REMOVED, run().end());
  }

  @Test
  void moveThatTheClusterKeepsRefusingIsNamed() throws Exception {
    instead.put(DRAIN, () -> new Steps.Moved(0, Map.of(Surveys.of("a"), "a rule"), false));
    assertEquals(
        List.of(
            new Refusal(
                Code.REPLICAS_LEFT, "The replicas of a-0 can't be moved off broker 4: a rule.")),
        run().refusals());
  }

  @Test
  void movesThatAnotherClientCancelsAreNotStartedAgain() throws Exception {
    instead.put(DRAIN, () -> new Steps.Moved(0, Map.of(), true));
    assertEquals(End.STOPPED, run().end());
    assertEquals(List.of(CORDON, DRAIN), requests);
  }

  @Test
  void brokerThatIgnoresItsCordonIsNotDrained() throws Exception {
    instead.put(CORDON, Steps.Taken::new);
    assertEquals(List.of(Code.NO_EFFECT), codes(run()));
    assertEquals(List.of(CORDON), requests.stream().distinct().toList());
  }

  @Test
  void clusterThatKeepsGivingNoAnswerEndsTheRun() {
    instead.put(CORDON, RemovalRunTest::noAnswer);
    assertThrows(GofkaException.Unavailable.class, this::run);
    assertEquals(RemovalRun.MAX_FAILURES, requests.size());
  }

  @Test
  void earlierMovesAreAwaitedWithoutALimit() throws Exception {
    cluster.adding.put(Surveys.of("a"), List.of(2));
    instead.put(
        Step.AWAIT_MOVES,
        () -> {
          if (requests.size() > 2 * RemovalRun.MAX_IDLE_PLANS) {
            cluster.adding.clear();
          }
          return new Steps.Taken();
        });
    assertEquals(End.REMOVED, run().end());
  }

  @Test
  void registrationThatAnOlderClusterCannotRemoveIsNamed() throws Exception {
    instead.put(UNREGISTER_CONTROLLER, () -> new Steps.Unsupported("too old"));
    Outcome outcome = run();
    assertEquals(End.REMOVED, outcome.end());
    assertLinesMatch(List.of(">> 2 >>", "Its registration .* too old."), outcome.notes());
  }

  @Test
  void operatorsCordonIsPutBackAfterAStopAndAfterAFailure() throws Exception {
    cluster.ownCordon = Optional.of("/second");
    after.put(CORDON, () -> run.stop());
    assertTrue(run().notes().contains("Its cordoned.log.dirs is '/second' again."));

    cluster.cordons.put(4, false);
    instead.put(DRAIN, RemovalRunTest::noAnswer);
    assertThrows(GofkaException.Unavailable.class, this::run);

    cluster.cordons.put(4, false);
    instead.clear();
    assertTrue(run().notes().toString().contains("set broker 4 cordoned.log.dirs=/second"));
    assertEquals(List.of("/second", "/second"), restoredCordons);
  }
}
