package io.gofka.simulation.balancing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.simulation.Mutant;
import io.gofka.simulation.MutationProof;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** See {@link BalancingSimulation}. */
class BalancingSimulationTest {
  private static final Seeds SEEDS = Seeds.of(5, 120, 3_000);
  private static final int MUTANTS_IN_CI = 2;
  private static final String WATCH = "balancing/ClusterWatch.java";
  private static final String BATCH = "balancing/NextBatch.java";
  private static final String REVIEW = "balancing/BatchReview.java";
  private static final String STEP = "metadata/decision/BalanceStep.java";

  private static final List<Mutant> MUTANTS =
      List.of(
          new Mutant(
              "moves start between the restarts of two brokers",
              WATCH,
              "nowMs - disturbedMs < settings.settleMs()",
              "false"),
          new Mutant(
              "a move is cancelled although its new replica is in sync",
              REVIEW,
              "if (mayDrop(state, added)) {",
              "if (mayDrop(state, added) || state.isr().size() >= state.replicationFactor()) {"),
          new Mutant(
              "a successor takes a broker that is down for dead",
              WATCH,
              "brokerChangedMs.put(id, nowMs);",
              "brokerChangedMs.put(id, nowMs == startMs ? -1_000_000 : nowMs);"),
          new Mutant(
              "replicas are replaced during an outage of many brokers",
              "balancing/BalancerSettings.java",
              "config.get(BalancingKeys.MAX_DEAD_BROKERS)",
              "100"),
          new Mutant(
              "a partition without a leader is moved",
              BATCH,
              "planner(atRiskFirst, it -> it.state().hasLeader(),",
              "planner(atRiskFirst, it -> true,"),
          new Mutant(
              "a move makes a partition refuse writes",
              BATCH,
              "state.replicas().size() >= minInsyncReplicas",
              "true"),
          new Mutant(
              "an operator's reassignment is taken for the equal move of self-balancing",
              "metadata/decision/ReassignmentDecisions.java",
              "if (move.replicas() != null) {",
              "if (false) {"),
          new Mutant(
              "moves go on while a broker restarts",
              REVIEW,
              "return hold.map(Hold::reason);",
              "return Optional.empty();"),
          new Mutant(
              "a move waits forever for a dead broker", REVIEW, "dead.contains(id) &&", "false &&"),
          new Mutant(
              "the moves of a batch share the room of a disk",
              "tools/balance/Layout.java",
              "brokers.get(to).roomBytes -= bytes(partition);",
              ""),
          new Mutant(
              "a disk is filled as far as it is freed",
              "balancing/BalancerSettings.java",
              "return diskPercent - 2 * marginPercent();",
              "return diskPercent + 5;"),
          new Mutant(
              "the controller starts moves that were planned for other brokers or settings",
              STEP,
              "command.conditions().equals(BalancingImage.conditionsOf(image))",
              "true"),
          new Mutant(
              "the controller starts moves during an operator's reassignment",
              STEP,
              "moves.size() == reassigning()",
              "true"),
          new Mutant(
              "an operator's throttle is removed",
              "metadata/decision/BalanceThrottles.java",
              "throttle.before().orElse(null)",
              "null"));

  @Test
  void clusterComesToRestAndNoMoveDoesHarm() {
    Map<String, Integer> reached = new TreeMap<>();
    for (Map<String, Integer> ofSeed : SEEDS.inParallel(BalancingSimulation::run)) {
      ofSeed.forEach((situation, times) -> reached.merge(situation, times, Integer::sum));
    }

    System.out.println("Balancing simulation: " + SEEDS.count() + " seeds, " + reached);
    if (SEEDS.isFullSample()) {
      assertEquals(Set.copyOf(BalancingSimulation.situations()), reached.keySet());
    }
  }

  @Test
  void everyDeliberateBugStillFitsTheCode() {
    MUTANTS.forEach(Mutant::source);
  }

  @Test
  @InCi
  void someDeliberateBugsAreFound() {
    assertFound(MUTANTS.subList(0, MUTANTS_IN_CI));
  }

  @Test
  @InLongRuns
  void theOtherDeliberateBugsAreFound() {
    assertFound(MUTANTS.subList(MUTANTS_IN_CI, MUTANTS.size()));
  }

  private static void assertFound(List<Mutant> mutants) {
    Set<String> packages =
        Set.of(
            "io.gofka.metadata",
            "io.gofka.tools.balance",
            "io.gofka.balancing",
            "io.gofka.simulation");
    List<MutationProof.Outcome> outcomes =
        mutants.stream()
            .map(it -> MutationProof.hunt(it, BalancingSimulation.class.getName(), packages))
            .toList();
    outcomes.forEach(System.out::println);
    assertEquals(List.of(), outcomes.stream().filter(outcome -> !outcome.found()).toList());
  }
}
