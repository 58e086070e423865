package io.gofka.simulation;

import io.gofka.simulation.TransactionSimulation.Result;
import java.util.List;
import java.util.OptionalInt;

/** The entry to {@link TransactionSimulation} with power failures for {@link MutationProof}. */
public final class SimulateLostEpochs {
  private SimulateLostEpochs() {}

  /** What the first seed that fails has found, with its number in front; empty when none fails. */
  public static String firstFailure(long from, long count) {
    for (long seed = from; seed < from + count; seed++) {
      for (Blackouts blackouts :
          List.of(Blackouts.AMID_TAKEOVERS, Blackouts.AMID_TAKEOVERS_WITHOUT_ELR)) {
        Result result = TransactionSimulation.run(seed, OptionalInt.empty(), blackouts, false);
        if (result.violation().isPresent()) {
          return "seed " + seed + " " + blackouts + " " + result.violation().get().getMessage();
        }
      }
    }
    return "";
  }
}
