package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Whole clusters with a {@link LossyQueueWorkload}. */
@ExtendWith(QuietLogs.class)
class LossyQueueSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 6, 30);
  private static final int FAULTY_SESSIONS = 50;
  private static final long PATIENCE_MS = 45_000;

  private record Result(Optional<Violation> violation, String trace, long numLost, long numResets)
      implements SeedResult {}

  @Test
  void shareGroupGetsEveryRecordThatSurvivesUncleanElectionsAndPowerFailures() {
    List<Result> results = SeedResult.checkAll(SEEDS, LossyQueueSimulationTest::run);
    if (SEEDS.isFullSample()) {
      assertTrue(
          results.stream().mapToLong(Result::numLost).sum() > SEEDS.count(), "hardly any loss");
      assertTrue(
          results.stream().mapToLong(Result::numResets).sum() > SEEDS.count() / 4,
          "hardly a reset");
    }
  }

  private static Result run(long seed, boolean tracing) {
    FaultMix mix = FaultMix.ofReplication(new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 37));
    World world = new World(seed, tracing);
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
      return new Result(
          Optional.empty(), world.lastTrace(), workload.numLost(), workload.numResetsWithEpoch());
    } catch (Violation found) {
      return new Result(Optional.of(found), world.lastTrace(), 0, 0);
    }
  }
}
