package io.gofka.simulation;

import java.util.SplittableRandom;
import java.util.stream.LongStream;

/** One seed of a {@link SchemaWorkload}. */
public final class SchemaSimulation {
  private SchemaSimulation() {}

  /**
   * @param finding empty when everything held
   */
  record Result(long hash, int numChecks, String finding) {}

  static Result run(long seed, boolean tracing) {
    World world = new World(seed, tracing);
    Cluster cluster =
        new Cluster(world, FaultMix.ofReplication(new SplittableRandom(seed)), SchemaWorkload::new);
    SchemaWorkload workload = (SchemaWorkload) cluster.workload();
    String finding = "";
    try {
      CompactionSimulation.run(cluster, workload);
    } catch (Violation found) {
      finding = "seed " + seed + " " + found.getMessage() + (tracing ? world.lastTrace() : "");
    }
    return new Result(world.hash(), workload.numChecks(), finding);
  }

  /** What the first seed that fails has found; empty when none fails. */
  public static String firstFailure(long from, long count) {
    return LongStream.range(from, from + count)
        .mapToObj(seed -> run(seed, false).finding())
        .filter(finding -> !finding.isEmpty())
        .findFirst()
        .orElse("");
  }
}
