package io.gofka.simulation;

import java.util.Optional;
import java.util.SplittableRandom;

/** One seed of a {@link CompactionWorkload}: first among faults, then healed. */
public final class CompactionSimulation {
  private CompactionSimulation() {}

  /** What became of a seed. */
  record Result(long seed, long hash, int comparisons, Optional<Violation> violation, String trace)
      implements SeedResult {}

  static Result run(long seed, boolean tracing) {
    FaultMix mix = FaultMix.ofReplication(new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 41));
    World world = new World(seed, tracing);
    Cluster cluster = new Cluster(world, mix, CompactionWorkload::new);
    CompactionWorkload workload = (CompactionWorkload) cluster.workload();
    Optional<Violation> violation = Optional.empty();
    try {
      run(cluster, workload);
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (RuntimeException thrown) {
      violation = Optional.of(new Violation("simulation doesn't throw", thrown.toString(), thrown));
    }
    String trace = world.tracing() ? mix + "\n" + world.lastTrace() : "";
    return new Result(seed, world.hash(), workload.comparisons(), violation, trace);
  }

  /** Faults, then healing; also for other workloads of a compacted topic. */
  static void run(Cluster cluster, ReplicationWorkload workload) {
    World world = cluster.world();
    Nemesis nemesis = new Nemesis(cluster);
    Liveness liveness = new Liveness(cluster);
    cluster.nodes().forEach(SimulatedNode::start);
    workload.start();
    nemesis.start();
    world.runUntil(cluster.mix().faultPhaseMicros());
    world.trace("=== heal");
    nemesis.stop();
    liveness.healAll();
    liveness.requireProgress("after healing");
    world.runUntil(world.nowMicros() + 2 * workload.lagTimeMaxMs() * World.MILLIS);
    workload.dataClients().stop();
    liveness.requireConvergence("after healing");
    workload.requireEqualLogs();
  }
}
