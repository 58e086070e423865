package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.AllGroupsSimulation.Result;
import io.gofka.simulation.group.Tally;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Consumer, streams and share groups in whole clusters among faults: see {@link
 * AllGroupsSimulation}. A seed that fails is printed with the command that repeats it.
 */
@ExtendWith(QuietLogs.class)
class AllGroupsSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 2, 90).sharedBy(2).from(1);
  private static final int SEEDS_RUN_TWICE = 5;

  /** These need not happen in CI's seeds. */
  private static final Set<Tally> RARE =
      EnumSet.of(
          Tally.MEMBER_FENCED,
          Tally.STATIC_MEMBER_AWAY,
          Tally.UPGRADED,
          Tally.DOWNGRADED,
          Tally.OLD_COMMIT_REFUSED,
          Tally.DEAD_LETTER,
          Tally.SHARE_OFFSETS_CHANGED);

  @Test
  void groupsKeepTheirPromisesAmongFaults() {
    List<Result> results = SeedResult.checkAll(SEEDS, AllGroupsSimulation::run);

    Map<Tally, Long> tallies = new TreeMap<>();
    results.forEach(result -> result.tallies().forEach((k, n) -> tallies.merge(k, n, Long::sum)));
    System.out.printf("Simulation of all groups: %d seeds, %s%n", SEEDS.count(), tallies);
    if (SEEDS.isFullSample()) {
      List<Tally> missing =
          Stream.of(Tally.values())
              .filter(event -> !tallies.containsKey(event))
              .filter(event -> !RARE.contains(event))
              .toList();
      assertEquals(List.of(), missing, "not all has happened");
      assertTrue(tallies.get(Tally.ACCEPTED) > 20L * SEEDS.count(), "hardly anything was accepted");
      assertTrue(
          tallies.get(Tally.PARTITION_TAKEN) > 5L * SEEDS.count(), "hardly anything was assigned");
      assertTrue(tallies.get(Tally.REVOKED) > 2L * SEEDS.count(), "hardly anything was revoked");
    }
  }

  @Test
  @InCi
  void fsyncOfTheQueueAloneKeepsEveryPromiseThroughPowerFailuresOfAllBrokers() {
    SeedResult.checkAll(SEEDS, (seed, tracing) -> AllGroupsSimulation.run(seed, true, tracing));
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

  @Test
  @InLongRuns
  void rareSituationsAreReached() {
    SeedResult.assertAllReached(
        Tally.class, AllGroupsSimulation::run, result -> result.tallies().keySet(), 30);
  }
}
