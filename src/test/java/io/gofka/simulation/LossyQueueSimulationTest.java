package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Amount;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Whole clusters with a {@link LossyQueueWorkload}. To repeat a seed: {@code -Dgofka.sim.from=…
 * -Dgofka.sim.seeds=1}.
 */
@ExtendWith(QuietLogs.class)
class LossyQueueSimulationTest {
  private static final int SEEDS = Amount.of("gofka.sim.seeds", 6, 500);
  private static final int FAULTY_SESSIONS = 50;
  private static final long PATIENCE_MS = 45_000;

  private record Result(Optional<String> failure, long numLost, long numResets) {}

  @Test
  void shareGroupGetsEveryRecordThatSurvivesUncleanElectionsAndPowerFailures() {
    long from = Long.getLong("gofka.sim.from", 0);
    List<Result> results =
        LongStream.range(from, from + SEEDS)
            .parallel()
            .mapToObj(LossyQueueSimulationTest::run)
            .toList();
    assertEquals(List.of(), results.stream().flatMap(run -> run.failure.stream()).toList());
    assertTrue(results.stream().mapToLong(Result::numLost).sum() > SEEDS, "hardly any loss");
    assertTrue(results.stream().mapToLong(Result::numResets).sum() > SEEDS / 4, "hardly a reset");
  }

  private static Result run(long seed) {
    FaultMix mix = FaultMix.ofReplication(new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 37));
    World world = new World(seed, false);
    Cluster cluster = new Cluster(world, mix, LossyQueueWorkload::new);
    LossyQueueWorkload workload = (LossyQueueWorkload) cluster.workload();
    try {
      cluster.nodes().forEach(SimulatedNode::start);
      workload.start();
      Nemesis nemesis = new Nemesis(cluster);
      nemesis.start();
      world.runUntil(
          Math.max(
              mix.faultPhaseMicros(),
              FAULTY_SESSIONS * workload.sessionTimeoutMs() * World.MILLIS));
      nemesis.stop();
      new Liveness(cluster).healAll();
      world.runUntil(world.nowMicros() + 10 * workload.sessionTimeoutMs() * World.MILLIS);
      workload.dataClients().stop();
      long bound = world.nowMicros() + PATIENCE_MS * World.MILLIS;
      while (workload.skipped().isPresent()) {
        if (world.nowMicros() > bound) {
          throw new Violation("no record is skipped", workload.skipped().get());
        }
        world.runUntil(world.nowMicros() + 500 * World.MILLIS);
      }
      return new Result(Optional.empty(), workload.numLost(), workload.numResetsWithEpoch());
    } catch (Violation found) {
      return new Result(Optional.of("seed " + seed + ": " + found.getMessage()), 0, 0);
    }
  }
}
