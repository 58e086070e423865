package io.gofka.simulation;

/**
 * Runs seeds of {@link FaultSequence} and {@link ReplicationSimulation} for {@link MutationProof}.
 */
public final class SimulateReplication {
  private SimulateReplication() {}

  /** What the first seed that fails has found, with its number in front; empty when none fails. */
  public static String firstFailure(long from, long count) {
    for (long seed = from; seed < from + count; seed++) {
      SeedResult result = FaultSequence.run(seed, false);
      if (result.violation().isEmpty()) {
        result = ReplicationSimulation.run(seed, false);
      }
      if (result.violation().isPresent()) {
        return "seed " + seed + " " + result.violation().get().getMessage();
      }
    }
    return "";
  }
}
