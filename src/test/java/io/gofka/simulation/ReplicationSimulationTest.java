package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Amount;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Whole clusters among faults: see {@link ReplicationSimulation}. A seed that fails is printed with
 * the command that repeats it.
 *
 * <p>Further seeds: {@code -Dgofka.sim.from=… -Dgofka.sim.seeds=300000}.
 */
@ExtendWith(QuietLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplicationSimulationTest {
  private static final int SEEDS = Amount.of("gofka.sim.seeds", 24, 5_000);
  private static final int SEEDS_RUN_TWICE = Amount.of(4, 40);

  @Test
  @Order(1)
  void noSeedBreaksAPromiseAndAllReplicasAreEqualAfterHealing() {
    long from = Long.getLong("gofka.sim.from", 0);
    Queue<ReplicationSimulation.Result> failed = new ConcurrentLinkedQueue<>();
    SimulateReplication.Summary summary = SimulateReplication.seeds(from, SEEDS, failed::add);
    System.out.println("Replication simulation: " + summary);
    assertTrue(failed.isEmpty(), () -> SimulateReplication.replay(failed.element()));
    assertTrue(summary.acknowledged() > 200L * SEEDS, "hardly anything was written");
    assertTrue(summary.read() > 200L * SEEDS, "hardly anything was read");
    assertTrue(summary.commits() > 50L * SEEDS, "hardly any offset was committed");
    assertTrue(summary.toldWithoutController() > SEEDS / 5, "groups need the controllers");
  }

  @Test
  @Order(2)
  void sameSeedIsTheSameRun() {
    LongStream.range(0, SEEDS_RUN_TWICE)
        .parallel()
        .forEach(
            seed ->
                assertEquals(
                    ReplicationSimulation.run(seed, false).hash(),
                    ReplicationSimulation.run(seed, seed % 20 == 0).hash(),
                    () -> "seed " + seed));
  }

  /** Replay: with the trace of what happened at last on the standard output. */
  @Test
  @EnabledIfSystemProperty(named = "gofka.sim.seed", matches = "-?[0-9]+")
  void seedFromTheCommandLine() {
    ReplicationSimulation.Result result =
        ReplicationSimulation.run(Long.getLong("gofka.sim.seed"), true);
    System.out.println(result.trace());
    System.out.println("hash " + Long.toHexString(result.hash()));
    result
        .violation()
        .ifPresent(
            found -> {
              throw found;
            });
  }
}
