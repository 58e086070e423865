package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.CompactionSimulation.Result;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Whole clusters with a compacted topic: see {@link CompactionWorkload}. */
@ExtendWith(QuietLogs.class)
class CompactionSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 6, 40);

  @Test
  void replicasInSyncGiveTheSameValueForEachKey() {
    List<Result> results = SeedResult.checkAll(SEEDS, CompactionSimulation::run);
    long comparisons = results.stream().mapToLong(Result::comparisons).sum();
    System.out.printf(
        "Compaction simulation: %d seeds, %d comparisons%n", SEEDS.count(), comparisons);
    if (SEEDS.isFullSample()) {
      assertTrue(comparisons > 100L * SEEDS.count(), "hardly anything was compared");
    }
  }

  @Test
  @InLongRuns
  void sameSeedIsTheSameRun() {
    assertEquals(
        CompactionSimulation.run(1, false).hash(), CompactionSimulation.run(1, true).hash());
  }
}
