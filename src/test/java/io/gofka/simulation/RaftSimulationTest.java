package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.RaftSimulation.Result;
import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Quorums of Raft cores among faults: see {@link RaftSimulation}. A seed that fails is printed with
 * the command that repeats it, and goes to {@code simulation/raft-seeds.txt}.
 */
@ExtendWith(QuietLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RaftSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 200, 120);
  private static final int SEEDS_RUN_TWICE = Amount.rounds(10, 20);
  private static final double VIRTUAL_HOURS_PER_SEED = 0.15;

  @Test
  @Order(1)
  void seedsThatFailedOnceDoSoNoMore() {
    Seeds seeds = Seeds.kept("raft-seeds.txt");
    assertTrue(seeds.count() > 0);
    SeedResult.checkAll(seeds, RaftSimulation::run);
  }

  @Test
  @Order(2)
  void noSeedBreaksAnInvariantAndEachGoesOnAfterHealing() {
    List<Result> results = SeedResult.checkAll(SEEDS, RaftSimulation::run);
    double hours = results.stream().mapToLong(Result::virtualMicros).sum() / 3.6e9;
    long acknowledged = results.stream().mapToLong(Result::acknowledged).sum();
    System.out.printf(
        "Raft simulation: %,d seeds, %,.1f virtual hours, %,d events, %,d entries committed,"
            + " %,d commands acknowledged, progress within %.1f election timeouts%n",
        SEEDS.count(),
        hours,
        results.stream().mapToLong(Result::events).sum(),
        results.stream().mapToLong(Result::committed).sum(),
        acknowledged,
        results.stream().mapToDouble(Result::progressTimeouts).max().orElseThrow());
    if (SEEDS.isFullSample()) {
      assertTrue(
          hours >= VIRTUAL_HOURS_PER_SEED * SEEDS.count(), () -> hours + " virtual hours only");
      assertTrue(acknowledged > 100L * SEEDS.count(), "hardly anything was done");
    }
  }

  @Test
  @Order(3)
  @InLongRuns
  void sameSeedIsTheSameRun() {
    LongStream.range(0, SEEDS_RUN_TWICE)
        .parallel()
        .forEach(
            seed ->
                assertEquals(
                    RaftSimulation.run(seed, false).hash(),
                    RaftSimulation.run(seed, seed % 20 == 0).hash(),
                    () -> "seed " + seed));
  }
}
