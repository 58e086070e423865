package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.DamageSimulation.Result;
import io.gofka.support.InCi;
import io.gofka.support.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Whole clusters whose disks rot: see {@link DamageSimulation}. */
@ExtendWith(QuietLogs.class)
class DamageSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 6, 30);
  private static final Seeds COMPACTED_SEEDS = Seeds.of(1, 6, 30);

  @Test
  void noFalseByteIsServedAndAllDamageIsRepaired() {
    requireRot(SEEDS, SeedResult.checkAll(SEEDS, DamageSimulation::run));
  }

  @Test
  void noRepairChangesTheValueOfAKey() {
    requireRot(
        COMPACTED_SEEDS, SeedResult.checkAll(COMPACTED_SEEDS, DamageSimulation::runCompacted));
  }

  @Test
  @InCi
  void seedsThatFailedOnceDoSoNoMore() {
    SeedResult.checkAll(Seeds.kept("damage-seeds.txt"), DamageSimulation::run);
    SeedResult.checkAll(Seeds.kept("compacted-damage-seeds.txt"), DamageSimulation::runCompacted);
  }

  private static void requireRot(Seeds seeds, List<Result> results) {
    int strikes = results.stream().mapToInt(Result::strikes).sum();
    System.out.printf(
        "Damage simulation: %d seeds, %d damaged places, %d given up, %d unfitting copies%n",
        results.size(),
        strikes,
        results.stream().mapToInt(Result::gaps).sum(),
        results.stream().mapToInt(Result::unfittingCopies).sum());
    if (seeds.isFullSample()) {
      assertTrue(strikes > 2 * seeds.count(), "hardly anything has rotted");
    }
  }

  @Test
  @InCi
  void sameSeedIsTheSameRun() {
    assertEquals(DamageSimulation.run(0, false).hash(), DamageSimulation.run(0, true).hash());
  }
}
