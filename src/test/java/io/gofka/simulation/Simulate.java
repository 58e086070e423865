package io.gofka.simulation;

/** Runs seeds of {@link RaftSimulation} for {@link MutationProof}. */
public final class Simulate {
  private Simulate() {}

  /**
   * What the first seed that fails has found, with its number in front; when none fails, what the
   * first scenario has found in which a crash is put everywhere. Empty when nothing is found.
   */
  public static String firstFailure(long from, long count) {
    for (long seed = from; seed < from + count; seed++) {
      RaftSimulation.Result result = RaftSimulation.run(seed, false);
      if (result.violation().isPresent()) {
        return "seed " + seed + " " + result.violation().get().getMessage();
      }
    }
    return KillPoints.firstFailure();
  }
}
