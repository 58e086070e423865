package io.gofka.simulation;

/** Runs seeds of {@link FormationSimulation}; loaded anew for each mutant. */
public final class SimulateFormation {
  /** These seeds are cheap, and few of them have three competing attempts. */
  private static final int SEEDS_PER_CLUSTER_SEED = 40;

  private SimulateFormation() {}

  /** What the first seed that fails has found, with its number in front; empty when none fails. */
  public static String firstFailure(long from, long count) {
    for (long seed = from; seed < from + count * SEEDS_PER_CLUSTER_SEED; seed++) {
      FormationSimulation.Result result = FormationSimulation.run(seed, false);
      if (result.violation().isPresent()) {
        return "seed " + seed + " " + result.violation().get().getMessage();
      }
    }
    return "";
  }
}
