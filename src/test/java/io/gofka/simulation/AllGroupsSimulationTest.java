package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.AllGroupsSimulation.Result;
import io.gofka.simulation.group.Tally;
import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Consumer, streams and share groups in whole clusters among faults: see {@link
 * AllGroupsSimulation}. A seed that fails is printed with the command that repeats it.
 *
 * <p>Further seeds: {@code -Dgofka.sim.from=… -Dgofka.sim.seeds=100000}.
 */
@ExtendWith(QuietLogs.class)
class AllGroupsSimulationTest {
  private static final int SEEDS = Amount.of("gofka.sim.seeds", 2, 400);
  private static final int SEEDS_RUN_TWICE = 5;
  private static final int MAX_PRINTED = 30;

  /** These need not happen in fewer seeds than {@link #SEEDS_FOR_EVERYTHING}. */
  private static final Set<Tally> RARE =
      EnumSet.of(
          Tally.MEMBER_FENCED,
          Tally.STATIC_MEMBER_AWAY,
          Tally.UPGRADED,
          Tally.DOWNGRADED,
          Tally.OLD_COMMIT_REFUSED,
          Tally.DEAD_LETTER,
          Tally.SHARE_OFFSETS_CHANGED);

  private static final int SEEDS_FOR_EVERYTHING = 30;

  @Test
  void groupsKeepTheirPromisesAmongFaults() {
    long from = Long.getLong("gofka.sim.from", 1);
    List<Result> results =
        LongStream.range(from, from + SEEDS)
            .parallel()
            .mapToObj(seed -> AllGroupsSimulation.run(seed, false))
            .toList();

    Map<Tally, Long> tallies = new TreeMap<>();
    results.forEach(result -> result.tallies().forEach((k, n) -> tallies.merge(k, n, Long::sum)));
    System.out.printf("Simulation of all groups: %d seeds, %s%n", SEEDS, tallies);
    assertNoneFailed(results);
    List<Tally> missing =
        Stream.of(Tally.values())
            .filter(event -> !tallies.containsKey(event))
            .filter(event -> SEEDS >= SEEDS_FOR_EVERYTHING || !RARE.contains(event))
            .toList();
    assertEquals(List.of(), missing, "not all has happened");
    assertTrue(tallies.get(Tally.ACCEPTED) > 20L * SEEDS, "hardly anything was accepted");
    assertTrue(tallies.get(Tally.PARTITION_TAKEN) > 5L * SEEDS, "hardly anything was assigned");
    assertTrue(tallies.get(Tally.REVOKED) > 2L * SEEDS, "hardly anything was revoked");
  }

  @Test
  void fsyncOfTheQueueAloneKeepsEveryPromiseThroughPowerFailuresOfAllBrokers() {
    long from = Long.getLong("gofka.sim.from", 1);
    assertNoneFailed(
        LongStream.range(from, from + SEEDS)
            .parallel()
            .mapToObj(seed -> AllGroupsSimulation.run(seed, true, false))
            .toList());
  }

  @Test
  @InLongRuns
  void sameSeedIsTheSameRun() {
    for (long seed = 0; seed < SEEDS_RUN_TWICE; seed++) {
      assertEquals(
          AllGroupsSimulation.run(seed, false).hash(),
          AllGroupsSimulation.run(seed, seed == 0).hash(),
          "seed " + seed);
    }
  }

  /** In this seed a classic member joins and syncs at a coordinator that has been replaced. */
  @Test
  @InLongRuns
  void replacedCoordinatorHandsOutNoOldAssignment() {
    assertNoneFailed(List.of(AllGroupsSimulation.run(263, false)));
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

  /** Replay: with the end of the trace on the standard output. */
  @Test
  @EnabledIfSystemProperty(named = "gofka.sim.seed", matches = "-?[0-9]+")
  void seedFromTheCommandLine() {
    Result result =
        AllGroupsSimulation.run(
            Long.getLong("gofka.sim.seed"),
            System.getProperty("gofka.sim.blackouts") != null,
            true);
    System.out.println(result.trace());
    if (result.violation().isPresent()) {
      throw result.violation().get();
    }
  }
}
