package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.simulation.HoldingBackup.Situation;
import io.gofka.simulation.TransactionHistory.Tally;
import io.gofka.simulation.TransactionSimulation.Result;
import io.gofka.support.Amount;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Transactions in whole clusters among faults: see {@link TransactionSimulation}. A seed that fails
 * is printed with the command that repeats it.
 */
@ExtendWith(QuietLogs.class)
class ClusterTransactionsSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 16, 80);
  private static final Seeds SEEDS_WITH_HOLDS = Seeds.of(1, 16, 40);
  private static final Seeds SEEDS_WITH_BLACKOUTS = Seeds.of(1, 8, 120).sharedBy(4);
  private static final int SEEDS_WITH_KILL_POINTS = Amount.rounds(2, 4);
  private static final int SEEDS_RUN_TWICE = Amount.rounds(1, 2);

  @Test
  void transactionsAreAtomicAndEndAmongFaults() {
    List<Result> results = check(SEEDS, Blackouts.NONE);
    Map<Tally, Long> tallies = new TreeMap<>();
    results.forEach(result -> result.tallies().forEach((k, n) -> tallies.merge(k, n, Long::sum)));
    long read = results.stream().mapToLong(Result::read).sum();
    System.out.printf(
        "Transaction simulation: %d seeds, %s, %d read%n", SEEDS.count(), tallies, read);
    if (SEEDS.isFullSample()) {
      assertEquals(List.of(Tally.values()), List.copyOf(tallies.keySet()), "not all has happened");
      assertTrue(
          tallies.get(Tally.COMMITTED) > 30L * SEEDS.count(), "hardly anything was committed");
      assertTrue(read > 100L * SEEDS.count(), "hardly anything was read");
    }
  }

  @Test
  @InCi
  void eachTransactionIsWholeOrOpenDuringAConfirmedHold() {
    Map<Situation, Long> holds = new TreeMap<>();
    SeedResult.checkAll(SEEDS_WITH_HOLDS, TransactionSimulation::runWithHolds)
        .forEach(result -> result.holds().forEach((k, n) -> holds.merge(k, n, Long::sum)));
    System.out.printf("Holds: %d seeds, %s%n", SEEDS_WITH_HOLDS.count(), holds);
    if (SEEDS_WITH_HOLDS.isFullSample()) {
      assertEquals(
          List.of(Situation.values()), List.copyOf(holds.keySet()), "not all has happened");
      assertTrue(
          holds.get(Situation.CONFIRMED) > 5L * SEEDS_WITH_HOLDS.count(),
          "hardly any hold was confirmed");
    }
  }

  @Test
  @InCi
  void fsyncOfTheOutputAloneKeepsEveryPromiseThroughPowerFailuresOfAllBrokers() {
    List<Result> results = check(SEEDS_WITH_BLACKOUTS, Blackouts.WITH_FSYNC);
    if (SEEDS_WITH_BLACKOUTS.isFullSample()) {
      long committed = results.stream().mapToLong(run -> run.tallies().get(Tally.COMMITTED)).sum();
      assertTrue(committed > 10L * SEEDS_WITH_BLACKOUTS.count(), "hardly anything was committed");
    }
  }

  @Test
  @InCi
  void withoutFsyncTransactionsStillEndAndProducersGoOn() {
    check(SEEDS_WITH_BLACKOUTS, Blackouts.WITHOUT_FSYNC);
  }

  @Test
  @InCi
  void noTwoInstancesGetTheSameEpochWhenTakeoversAreLost() {
    check(SEEDS_WITH_BLACKOUTS, Blackouts.AMID_TAKEOVERS);
    check(SEEDS_WITH_BLACKOUTS, Blackouts.AMID_TAKEOVERS_WITHOUT_ELR);
  }

  @Test
  @InCi
  void seedsThatFailedOnceDoSoNoMore() {
    check(Seeds.kept("transaction-seeds.txt"), Blackouts.NONE);
    check(Seeds.kept("blackout-seeds.txt"), Blackouts.WITHOUT_FSYNC);
    check(Seeds.kept("takeover-seeds.txt"), Blackouts.AMID_TAKEOVERS);
    check(Seeds.kept("takeover-without-elr-seeds.txt"), Blackouts.AMID_TAKEOVERS_WITHOUT_ELR);
    SeedResult.checkAll(Seeds.kept("hold-seeds.txt"), TransactionSimulation::runWithHolds);
  }

  @CanIgnoreReturnValue
  private static List<Result> check(Seeds seeds, Blackouts blackouts) {
    return SeedResult.checkAll(
        seeds,
        (seed, tracing) ->
            TransactionSimulation.run(seed, OptionalInt.empty(), blackouts, tracing));
  }

  /** From InitProducerId to the answer to EndTxn, in both versions. */
  @Test
  @InCi
  void transactionSurvivesACrashAtEveryStep() {
    for (long seed : Seeds.exactly(LongStream.range(0, SEEDS_WITH_KILL_POINTS))) {
      Result undisturbed = crashAt(seed, -1);
      assertSurvived(undisturbed);
      int steps = undisturbed.stepsOfFirstCommit();
      assertTrue(steps > 20, steps + " steps");
      List<Result> crashed =
          IntStream.range(0, steps).parallel().mapToObj(step -> crashAt(seed, step)).toList();
      crashed.forEach(ClusterTransactionsSimulationTest::assertSurvived);
    }
  }

  private static Result crashAt(long seed, int step) {
    return TransactionSimulation.run(seed, OptionalInt.of(step), Seeds.isReplay());
  }

  private static void assertSurvived(Result result) {
    if (result.violation().isPresent()) {
      System.out.println(result.trace());
      Violation found = result.violation().get();
      throw new AssertionError(
          "crash at step " + result.killAtStep().orElseThrow() + ": " + found.getMessage(), found);
    }
  }

  @Test
  @InLongRuns
  void sameSeedIsTheSameRun() {
    for (long seed = 0; seed < SEEDS_RUN_TWICE; seed++) {
      assertEquals(
          TransactionSimulation.run(seed, OptionalInt.empty(), false).hash(),
          TransactionSimulation.run(seed, OptionalInt.empty(), seed == 0).hash(),
          "seed " + seed);
    }
  }
}
