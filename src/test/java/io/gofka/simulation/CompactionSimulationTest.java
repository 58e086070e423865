package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.CompactionSimulation.Result;
import io.gofka.support.Amount;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Whole clusters with a compacted topic: see {@link CompactionWorkload}.
 *
 * <p>Further seeds: {@code -Dgofka.sim.from=… -Dgofka.sim.seeds=100000}.
 */
@ExtendWith(QuietLogs.class)
class CompactionSimulationTest {
  private static final int SEEDS = Amount.of("gofka.sim.seeds", 16, 3_000);

  @Test
  void replicasInSyncGiveTheSameValueForEachKey() {
    long from = Long.getLong("gofka.sim.from", 0);
    List<Result> results =
        LongStream.range(from, from + SEEDS)
            .parallel()
            .mapToObj(seed -> CompactionSimulation.run(seed, false))
            .toList();
    long comparisons = results.stream().mapToLong(Result::comparisons).sum();
    System.out.printf("Compaction simulation: %d seeds, %d comparisons%n", SEEDS, comparisons);
    assertEquals(
        List.of(),
        results.stream()
            .filter(each -> each.violation().isPresent())
            .map(CompactionSimulationTest::replay)
            .toList());
    assertTrue(comparisons > 100L * SEEDS, "hardly anything was compared");
  }

  private static String replay(Result failed) {
    return "seed %d: %s%nreplay: ./mvnw test -Dtest=CompactionSimulationTest#seedFromTheCommandLine"
            .formatted(failed.seed(), failed.violation().orElseThrow().getMessage())
        + " -Dgofka.sim.seed=%d%n".formatted(failed.seed());
  }

  @Test
  void sameSeedIsTheSameRun() {
    assertEquals(
        CompactionSimulation.run(1, false).hash(), CompactionSimulation.run(1, true).hash());
  }

  /** Replay: with the trace of what happened at last on the standard output. */
  @Test
  @EnabledIfSystemProperty(named = "gofka.sim.seed", matches = "-?[0-9]+")
  void seedFromTheCommandLine() {
    Result result = CompactionSimulation.run(Long.getLong("gofka.sim.seed"), true);
    System.out.println(result.trace());
    result
        .violation()
        .ifPresent(
            found -> {
              throw found;
            });
  }
}
