package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.simulation.TierSimulation.Result;
import io.gofka.simulation.TierWorkload.Situation;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Whole clusters with a tiered topic: see {@link TierWorkload} and {@link TierHistory}. */
@ExtendWith(QuietLogs.class)
class TierSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 6, 150);

  @Test
  @InCi
  void seedsThatFailedOnceDoSoNoMore() {
    SeedResult.checkAll(Seeds.kept("tier-seeds.txt"), TierSimulation::run);
  }

  @Test
  void bucketLosesNothingAndRestoresTheTopic() {
    List<Result> results = SeedResult.checkAll(SEEDS, TierSimulation::run);
    Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
    results.forEach(
        result -> result.situations().forEach(each -> reached.merge(each, 1, Integer::sum)));
    System.out.printf(
        "Tier simulation: %d seeds, of which so many reach %s%n", SEEDS.count(), reached);

    if (SEEDS.isFullSample()) {
      Set<Situation> missed =
          EnumSet.of(
              Situation.READ_FROM_THE_BUCKET,
              Situation.REPEATED_FROM_THE_BUCKET,
              Situation.FOLLOWER_ADOPTS);
      missed.removeAll(reached.keySet());
      assertEquals(Set.of(), missed);
    }
  }

  @Test
  @InLongRuns
  void sameSeedIsTheSameRun() {
    assertEquals(TierSimulation.run(1, false).hash(), TierSimulation.run(1, true).hash());
  }

  @Test
  @InLongRuns
  void rareSituationsAreReached() {
    SeedResult.assertAllReached(Situation.class, TierSimulation::run, Result::situations, 500);
  }
}
