package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A crash before and after every effect of each scenario: see {@link KillPoints}. */
@ExtendWith(QuietLogs.class)
@InLongRuns
class KillPointTest {
  /** The long run takes all effects, and other runs every third effect. */
  private static final int STRIDE = Amount.of(3, 1);

  @Test
  void quorumSurvivesACrashAtEveryEffectOfEveryScenario() {
    List<Scenario> scenarios = Scenario.all();
    assertEquals(14, scenarios.size());
    AtomicLong runs = new AtomicLong();
    for (Scenario scenario : scenarios) {
      KillPoints.Run whole = KillPoints.run(scenario, -1, SimulatedStorage.Kept.ALL);
      assertTrue(whole.violation().isEmpty(), () -> scenario.name() + ": " + whole);
      assertTrue(whole.effects() > 20, () -> scenario.name() + ": " + whole);
      LongStream.range(0, whole.effects())
          .filter(killAt -> killAt % STRIDE == 0)
          .parallel()
          .forEach(
              killAt -> {
                for (SimulatedStorage.Kept kept : SimulatedStorage.Kept.values()) {
                  KillPoints.Run run = KillPoints.run(scenario, killAt, kept);
                  runs.incrementAndGet();
                  assertTrue(
                      run.violation().isEmpty(),
                      () ->
                          scenario.name()
                              + ", killed at "
                              + killAt
                              + ", keeps "
                              + kept
                              + ": "
                              + run.violation());
                  if (!run.hadUnsynced()) {
                    break; // It keeps the same in any case.
                  }
                }
              });
    }
    System.out.println("Kill points: " + runs + " runs of " + scenarios.size() + " scenarios");
  }
}
