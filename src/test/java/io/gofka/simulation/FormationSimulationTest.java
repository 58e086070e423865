package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Amount;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * New controllers form their first quorum among faults: see {@link FormationSimulation}. Further
 * seeds: {@code -Dgofka.sim.from=… -Dgofka.simulation.formations=1000000}.
 */
@ExtendWith(QuietLogs.class)
class FormationSimulationTest {
  private static final int SEEDS = Amount.of("gofka.simulation.formations", 3_000, 200_000);

  @Test
  void noSeedFormsTwoQuorumsAndEachFormsOne() {
    long from = Long.getLong("gofka.sim.from", 0);
    Optional<FormationSimulation.Result> failed =
        LongStream.range(from, from + SEEDS)
            .parallel()
            .mapToObj(seed -> FormationSimulation.run(seed, false))
            .filter(result -> result.violation().isPresent())
            .findAny();
    assertTrue(failed.isEmpty(), () -> replay(failed.get()));
  }

  private static String replay(FormationSimulation.Result failed) {
    return "seed %d: %s%nreplay: ./mvnw test -Dtest=FormationSimulationTest#seedFromTheCommandLine"
            .formatted(failed.seed(), failed.violation().orElseThrow().getMessage())
        + " -Dgofka.sim.seed="
        + failed.seed();
  }

  @Test
  void nodeThatIsKilledAtAnyStepPreventsNothing() {
    long steps = 1;
    for (long step = 0; step < steps; step++) {
      steps = FormationSimulation.runWithKillAt(step);
    }
    assertTrue(steps > 30, steps + " steps");
  }

  @Test
  void sameSeedIsTheSameRun() {
    for (long seed = 0; seed < 50; seed++) {
      assertEquals(
          FormationSimulation.run(seed, false).hash(), FormationSimulation.run(seed, true).hash());
    }
  }

  /** Replay: with the trace of what happened at last on the standard output. */
  @Test
  @EnabledIfSystemProperty(named = "gofka.sim.seed", matches = "-?[0-9]+")
  void seedFromTheCommandLine() {
    FormationSimulation.Result result =
        FormationSimulation.run(Long.getLong("gofka.sim.seed"), true);
    System.out.println(result.trace());
    result
        .violation()
        .ifPresent(
            found -> {
              throw found;
            });
  }
}
