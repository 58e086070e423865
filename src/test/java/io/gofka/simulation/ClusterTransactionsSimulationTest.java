package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.TransactionHistory.Tally;
import io.gofka.simulation.TransactionSimulation.Result;
import io.gofka.support.Amount;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Transactions in whole clusters among faults: see {@link TransactionSimulation}. A seed that fails
 * is printed with the command that repeats it.
 *
 * <p>Further seeds: {@code -Dgofka.sim.from=… -Dgofka.sim.seeds=100000}.
 */
@ExtendWith(QuietLogs.class)
class ClusterTransactionsSimulationTest {
  private static final int SEEDS = Amount.of("gofka.sim.seeds", 16, 1_000);
  private static final int SEEDS_WITH_BLACKOUTS = Amount.of("gofka.sim.seeds", 8, 300);
  private static final int SEEDS_WITH_KILL_POINTS = Amount.of(2, 20);
  private static final int SEEDS_RUN_TWICE = Amount.of(1, 10);
  private static final int MAX_PRINTED = 30;

  @Test
  void transactionsAreAtomicAndEndAmongFaults() {
    long from = Long.getLong("gofka.sim.from", 0);
    List<Result> results =
        LongStream.range(from, from + SEEDS)
            .parallel()
            .mapToObj(seed -> TransactionSimulation.run(seed, OptionalInt.empty(), false))
            .toList();
    Map<Tally, Long> tallies = new TreeMap<>();
    results.forEach(result -> result.tallies().forEach((k, n) -> tallies.merge(k, n, Long::sum)));
    long read = results.stream().mapToLong(Result::read).sum();
    System.out.printf("Transaction simulation: %d seeds, %s, %d read%n", SEEDS, tallies, read);
    assertNoneFailed(results);
    assertEquals(List.of(Tally.values()), List.copyOf(tallies.keySet()), "not all has happened");
    assertTrue(tallies.get(Tally.COMMITTED) > 30L * SEEDS, "hardly anything was committed");
    assertTrue(read > 100L * SEEDS, "hardly anything was read");
  }

  @Test
  void fsyncOfTheOutputAloneKeepsEveryPromiseThroughPowerFailuresOfAllBrokers() {
    List<Result> results = amongBlackouts(Blackouts.WITH_FSYNC);
    assertNoneFailed(results);
    long committed = results.stream().mapToLong(run -> run.tallies().get(Tally.COMMITTED)).sum();
    assertTrue(committed > 10L * SEEDS_WITH_BLACKOUTS, "hardly anything was committed");
  }

  @Test
  void withoutFsyncTransactionsStillEndAndProducersGoOn() {
    assertNoneFailed(amongBlackouts(Blackouts.WITHOUT_FSYNC));
  }

  private static List<Result> amongBlackouts(Blackouts blackouts) {
    long from = Long.getLong("gofka.sim.from", 0);
    return LongStream.range(from, from + SEEDS_WITH_BLACKOUTS)
        .parallel()
        .mapToObj(seed -> TransactionSimulation.run(seed, OptionalInt.empty(), blackouts, false))
        .toList();
  }

  /** From InitProducerId to the answer to EndTxn, in both versions. */
  @Test
  void transactionSurvivesACrashAtEveryStep() {
    for (int i = 0; i < SEEDS_WITH_KILL_POINTS; i++) {
      long seed = i;
      Result undisturbed = TransactionSimulation.run(seed, OptionalInt.of(-1), false);
      assertNoneFailed(List.of(undisturbed));
      int steps = undisturbed.stepsOfFirstCommit();
      assertTrue(steps > 20, steps + " steps");
      assertNoneFailed(
          IntStream.range(0, steps)
              .parallel()
              .mapToObj(step -> TransactionSimulation.run(seed, OptionalInt.of(step), false))
              .toList());
    }
  }

  /** In this seed a replaced coordinator is asked before it gets the image that says so. */
  @Test
  void replacedCoordinatorDoesNotAnswerFromItsOldState() {
    assertNoneFailed(List.of(TransactionSimulation.run(172, OptionalInt.empty(), false)));
  }

  private static void assertNoneFailed(List<Result> results) {
    List<Result> failed = results.stream().filter(run -> run.violation().isPresent()).toList();
    assertTrue(
        failed.isEmpty(),
        () ->
            failed.stream()
                .limit(MAX_PRINTED)
                .map(Result::replay)
                .collect(Collectors.joining("\n", failed.size() + " runs have failed:\n", "")));
  }

  @Test
  void sameSeedIsTheSameRun() {
    for (long seed = 0; seed < SEEDS_RUN_TWICE; seed++) {
      assertEquals(
          TransactionSimulation.run(seed, OptionalInt.empty(), false).hash(),
          TransactionSimulation.run(seed, OptionalInt.empty(), seed == 0).hash(),
          "seed " + seed);
    }
  }

  /** Replay: with the end of the trace on the standard output. */
  @Test
  @EnabledIfSystemProperty(named = "gofka.sim.seed", matches = "-?[0-9]+")
  void seedFromTheCommandLine() {
    Integer kill = Integer.getInteger("gofka.sim.kill");
    Result result =
        TransactionSimulation.run(
            Long.getLong("gofka.sim.seed"),
            kill == null ? OptionalInt.empty() : OptionalInt.of(kill),
            Blackouts.valueOf(System.getProperty("gofka.sim.blackouts", "NONE")),
            true);
    System.out.println(result.trace());
    result
        .violation()
        .ifPresent(
            found -> {
              throw found;
            });
  }
}
