package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.simulation.MirrorSimulation.Result;
import io.gofka.simulation.MirrorWorkload.Situation;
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

/** Whole clusters with a mirror: see {@link MirrorWorkload} and {@link MirrorHistory}. */
@ExtendWith(QuietLogs.class)
class MirrorSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 16, 80);

  @Test
  void seedsThatFailedOnceDoSoNoMore() {
    SeedResult.checkAll(Seeds.kept("mirror-seeds.txt"), MirrorSimulation::run);
  }

  @Test
  void copyEqualsItsSourceAndPromotionLosesNothing() {
    List<Result> results = SeedResult.checkAll(SEEDS, MirrorSimulation::run);
    Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
    results.forEach(
        result -> result.situations().forEach(each -> reached.merge(each, 1, Integer::sum)));
    System.out.printf(
        "Mirror simulation: %d seeds, of which so many reach %s%n", SEEDS.count(), reached);

    if (SEEDS.isFullSample()) {
      Set<Situation> missed =
          EnumSet.of(
              Situation.LOW_ID_REFUSED,
              Situation.FILLER,
              Situation.TRANSACTION_ABORTED,
              Situation.PLANNED_AND_COMPARED);
      missed.removeAll(reached.keySet());
      assertEquals(Set.of(), missed);
    }
  }

  @Test
  @InCi
  void sameSeedIsTheSameRun() {
    assertEquals(MirrorSimulation.run(1, false).hash(), MirrorSimulation.run(1, true).hash());
  }

  @Test
  @InLongRuns
  void rareSituationsAreReached() {
    SeedResult.assertAllReached(Situation.class, MirrorSimulation::run, Result::situations, 5_000);
  }
}
