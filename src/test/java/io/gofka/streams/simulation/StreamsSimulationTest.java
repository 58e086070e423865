package io.gofka.streams.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.simulation.QuietLogs;
import io.gofka.support.Amount;
import io.gofka.support.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The shop among the faults of a seed: see {@link StreamsSimulation#withFaults}.
 *
 * <p>Further seeds: {@code -Dgofka.sim.from=… -Dgofka.sim.seeds=100000}.
 */
@ExtendWith(QuietLogs.class)
class StreamsSimulationTest {
  private static final int SEEDS = Amount.of("gofka.sim.seeds", 6, 1_000);

  @Test
  void outputIsExactWhateverFails() {
    long from = Long.getLong("gofka.sim.from", 0);
    Seeds.run(
        getClass(),
        LongStream.concat(Seeds.kept("streams-seeds.txt"), LongStream.range(from, from + SEEDS)),
        StreamsSimulation::withFaults);
  }

  @Test
  @DisabledIfSystemProperty(named = "gofka.sim.seed", matches = ".+")
  void sameSeedIsTheSameRun() {
    assertEquals(StreamsSimulation.withFaults(2), StreamsSimulation.withFaults(2));
  }
}
