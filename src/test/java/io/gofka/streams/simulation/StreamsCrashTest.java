package io.gofka.streams.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.QuietLogs;
import io.gofka.support.Amount;
import io.gofka.support.InCi;
import io.gofka.support.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A crash after each effect of a short run: see {@link StreamsSimulation#withCrash}. */
@ExtendWith(QuietLogs.class)
@InCi
class StreamsCrashTest {
  /** A build takes one effect of so many. Odd, so that it has both kinds of members. */
  private static final int STRIDE = Amount.of(61, 1);

  /** Half the seed is the number of the effect; with an odd one, the members are static. */
  @Test
  void outputIsExactAfterACrashAtAnyEffect() {
    int effects =
        Math.max(StreamsSimulation.withCrash(-1, false), StreamsSimulation.withCrash(-1, true));
    assertTrue(effects > 200, effects + " effects");
    Seeds.exactly(LongStream.iterate(0, seed -> seed < 2L * effects, seed -> seed + STRIDE))
        .forEach(seed -> StreamsSimulation.withCrash(seed / 2, seed % 2 == 1));
  }
}
