package io.gofka.simulation;

import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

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

  /** What the first seed that fails has found; empty when none fails. */
  public static String firstFailure(long from, long count) {
    return LongStream.range(from, from + count)
        .mapToObj(
            seed ->
                run(seed, false)
                    .violation()
                    .map(found -> "seed " + seed + " " + found.getMessage()))
        .flatMap(Optional::stream)
        .findFirst()
        .orElse("");
  }
}
