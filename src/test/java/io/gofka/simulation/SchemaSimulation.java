package io.gofka.simulation;

import java.util.Optional;
import java.util.SplittableRandom;

/** One seed of a {@link SchemaWorkload}. */
public final class SchemaSimulation {
  private SchemaSimulation() {}

  record Result(long hash, int numChecks, Optional<Violation> violation, String trace)
      implements SeedResult {}

  static Result run(long seed, boolean tracing) {
    World world = new World(seed, tracing);
    Cluster cluster =
        new Cluster(world, FaultMix.ofReplication(new SplittableRandom(seed)), SchemaWorkload::new);
    SchemaWorkload workload = (SchemaWorkload) cluster.workload();
    Optional<Violation> violation = Optional.empty();
    try {
      CompactionSimulation.run(cluster, workload);
    } catch (Violation found) {
      violation = Optional.of(found);
    }
    return new Result(world.hash(), workload.numChecks(), violation, world.lastTrace());
  }
}
