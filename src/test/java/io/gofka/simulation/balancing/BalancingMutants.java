package io.gofka.simulation.balancing;

import io.gofka.simulation.Mutant;
import java.util.List;

/** Bugs that {@link BalancingSimulation} has to find. */
public final class BalancingMutants {
  private static final String WATCH = "balancing/ClusterWatch.java";
  private static final String BATCH = "balancing/NextBatch.java";
  private static final String REVIEW = "balancing/BatchReview.java";
  private static final String STEP = "metadata/decision/BalanceStep.java";

  private BalancingMutants() {}

  public static List<Mutant> all() {
    return List.of(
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
  }
}
