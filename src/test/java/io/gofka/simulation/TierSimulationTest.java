package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.simulation.TierSimulation.Result;
import io.gofka.simulation.TierWorkload.Situation;
import io.gofka.support.Amount;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Whole clusters with a tiered topic: see {@link TierWorkload} and {@link TierHistory}.
 *
 * <p>Further seeds: {@code -Dgofka.sim.from=… -Dgofka.sim.seeds=100000}.
 */
@ExtendWith(QuietLogs.class)
class TierSimulationTest {
  private static final int SEEDS = Amount.of("gofka.sim.seeds", 6, 5_000);

  /** Within so many seeds, even the rarest situation is reached. */
  private static final int SEEDS_FOR_ALL = 500;

  @Test
  void bucketLosesNothingAndRestoresTheTopic() {
    long from = Long.getLong("gofka.sim.from", 0);
    List<Result> results =
        LongStream.range(from, from + SEEDS)
            .parallel()
            .mapToObj(seed -> TierSimulation.run(seed, false))
            .toList();
    Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
    results.forEach(
        result -> result.situations().forEach(each -> reached.merge(each, 1, Integer::sum)));
    System.out.printf("Tier simulation: %d seeds, of which so many reach %s%n", SEEDS, reached);

    assertEquals(
        List.of(),
        results.stream()
            .filter(each -> each.violation().isPresent())
            .map(TierSimulationTest::replay)
            .toList());
    Set<Situation> missed =
        SEEDS >= SEEDS_FOR_ALL
            ? EnumSet.allOf(Situation.class)
            : EnumSet.of(
                Situation.READ_FROM_THE_BUCKET,
                Situation.REPEATED_FROM_THE_BUCKET,
                Situation.FOLLOWER_ADOPTS);
    missed.removeAll(reached.keySet());
    assertEquals(Set.of(), missed);
  }

  private static String replay(Result failed) {
    return "seed %d: %s%nreplay: ./mvnw test -Dtest=TierSimulationTest#seedFromTheCommandLine"
            .formatted(failed.seed(), failed.violation().orElseThrow().getMessage())
        + " -Dgofka.sim.seed=%d%n".formatted(failed.seed());
  }

  @Test
  void sameSeedIsTheSameRun() {
    assertEquals(TierSimulation.run(1, false).hash(), TierSimulation.run(1, true).hash());
  }

  /** Replay: with the trace of what happened at last on the standard output. */
  @Test
  @EnabledIfSystemProperty(named = "gofka.sim.seed", matches = "-?[0-9]+")
  void seedFromTheCommandLine() {
    Result result = TierSimulation.run(Long.getLong("gofka.sim.seed"), true);
    System.out.println(result.trace());
    result
        .violation()
        .ifPresent(
            found -> {
              throw found;
            });
  }
}
