package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.simulation.MirrorSimulation.Result;
import io.gofka.simulation.MirrorWorkload.Situation;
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
 * Whole clusters with a mirror: see {@link MirrorWorkload} and {@link MirrorHistory}.
 *
 * <p>Further seeds: {@code -Dgofka.sim.from=… -Dgofka.sim.seeds=100000}.
 */
@ExtendWith(QuietLogs.class)
class MirrorSimulationTest {
  private static final int SEEDS = Amount.of("gofka.sim.seeds", 16, 5_000);

  /** Within so many seeds, even the rarest situation is reached. */
  private static final int SEEDS_FOR_ALL = 5_000;

  @Test
  void copyEqualsItsSourceAndPromotionLosesNothing() {
    long from = Long.getLong("gofka.sim.from", 0);
    List<Result> results =
        LongStream.range(from, from + SEEDS)
            .parallel()
            .mapToObj(seed -> MirrorSimulation.run(seed, false))
            .toList();
    Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
    results.forEach(
        result -> result.situations().forEach(each -> reached.merge(each, 1, Integer::sum)));
    System.out.printf("Mirror simulation: %d seeds, of which so many reach %s%n", SEEDS, reached);

    assertEquals(
        List.of(),
        results.stream()
            .filter(each -> each.violation().isPresent())
            .map(MirrorSimulationTest::replay)
            .toList());
    Set<Situation> missed =
        SEEDS >= SEEDS_FOR_ALL
            ? EnumSet.allOf(Situation.class)
            : EnumSet.of(
                Situation.LOW_ID_REFUSED,
                Situation.FILLER,
                Situation.TRANSACTION_ABORTED,
                Situation.PLANNED_AND_COMPARED);
    missed.removeAll(reached.keySet());
    assertEquals(Set.of(), missed);
  }

  private static String replay(Result failed) {
    return "seed %d: %s%nreplay: ./mvnw test -Dtest=MirrorSimulationTest#seedFromTheCommandLine"
            .formatted(failed.seed(), failed.violation().orElseThrow().getMessage())
        + " -Dgofka.sim.seed=%d%n".formatted(failed.seed());
  }

  @Test
  void sameSeedIsTheSameRun() {
    assertEquals(MirrorSimulation.run(1, false).hash(), MirrorSimulation.run(1, true).hash());
  }

  /** Replay: with the trace of what happened at last on the standard output. */
  @Test
  @EnabledIfSystemProperty(named = "gofka.sim.seed", matches = "-?[0-9]+")
  void seedFromTheCommandLine() {
    Result result = MirrorSimulation.run(Long.getLong("gofka.sim.seed"), true);
    System.out.println(result.trace());
    result
        .violation()
        .ifPresent(
            found -> {
              throw found;
            });
  }
}
