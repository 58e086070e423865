package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.LastCopySimulation.Result;
import io.gofka.simulation.LastCopyWorkload.Situation;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Brokers lose, roll back and swap their files: see {@link LastCopySimulation}. */
@ExtendWith(QuietLogs.class)
class LastCopySimulationTest {
  private static final Seeds SEEDS = Seeds.of(2, 80, 280);
  private static final Seeds REPAIR_DAYS = Seeds.of(2, 30, 40);

  @Test
  @InCi
  void seedsThatFailedOnceDoSoNoMore() {
    SeedResult.checkAll(Seeds.kept("last-copy-seeds.txt"), LastCopySimulation::run);
  }

  @Test
  void committedBatchesAreServedAwaitedOrSetAside() {
    List<Result> results = SeedResult.checkAll(SEEDS, LastCopySimulation::run);
    Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
    results.forEach(
        result -> result.situations().forEach(each -> reached.merge(each, 1, Integer::sum)));
    System.out.printf(
        "Last copy simulation: %d seeds, of which so many reach %s%n", SEEDS.count(), reached);
    if (SEEDS.isFullSample()) {
      assertEquals(EnumSet.allOf(Situation.class), reached.keySet());
    }
  }

  @Test
  void stoppedBrokerIsAwaitedOnlyForWhatTheOthersHaveLost() {
    List<Result> results = SeedResult.checkAll(REPAIR_DAYS, LastCopySimulation::runRepairDay);
    if (REPAIR_DAYS.isFullSample()) {
      for (Situation each : List.of(Situation.SERVED_WITHOUT_A_BROKER, Situation.BROKER_AWAITED)) {
        assertTrue(results.stream().anyMatch(it -> it.situations().contains(each)), each.name());
      }
    }
  }

  @Test
  @InLongRuns
  void sameSeedIsTheSameRun() {
    for (long seed = 0; seed < 3; seed++) {
      assertEquals(
          LastCopySimulation.run(seed, false).hash(), LastCopySimulation.run(seed, true).hash());
    }
  }
}
