package io.gofka.streams.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.simulation.QuietLogs;
import io.gofka.support.InCi;
import io.gofka.support.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The shop among the faults of a seed: see {@link StreamsSimulation#withFaults}. */
@ExtendWith(QuietLogs.class)
class StreamsSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 6, 90);

  @Test
  void outputIsExactWhateverFails() {
    Seeds.kept("streams-seeds.txt").forEach(StreamsSimulation::withFaults);
    SEEDS.forEach(StreamsSimulation::withFaults);
  }

  @Test
  @InCi
  void sameSeedIsTheSameRun() {
    assertEquals(StreamsSimulation.withFaults(2), StreamsSimulation.withFaults(2));
  }
}
