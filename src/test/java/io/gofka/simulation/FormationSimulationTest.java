package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.support.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** New controllers form their first quorum among faults: see {@link FormationSimulation}. */
@ExtendWith(QuietLogs.class)
class FormationSimulationTest {
  private static final Seeds SEEDS = Seeds.of(20, 3_000, 15);

  @Test
  void seedsThatFailedOnceDoSoNoMore() {
    SeedResult.checkAll(Seeds.kept("formation-seeds.txt"), FormationSimulation::run);
  }

  @Test
  void noSeedFormsTwoQuorumsAndEachFormsOne() {
    SeedResult.checkAll(SEEDS, FormationSimulation::run);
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
  @InCi
  void sameSeedIsTheSameRun() {
    for (long seed = 0; seed < 50; seed++) {
      assertEquals(
          FormationSimulation.run(seed, false).hash(), FormationSimulation.run(seed, true).hash());
    }
  }
}
