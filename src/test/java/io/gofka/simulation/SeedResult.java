package io.gofka.simulation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.support.Seeds;
import java.util.List;
import java.util.Optional;

/** The result of one seed of a simulation. */
interface SeedResult {
  /** Empty when every invariant held. */
  Optional<Violation> violation();

  /** The last events of a run with tracing. */
  String trace();

  /** Throws the violation, if there is any. */
  default void check() {
    if (violation().isPresent()) {
      throw violation().get();
    }
  }

  /** Runs one seed. */
  @FunctionalInterface
  interface Simulation<R> {
    R run(long seed, boolean tracing);
  }

  /** Asserts that no seed violates an invariant. A repeated seed prints its trace. */
  @CanIgnoreReturnValue
  static <R extends SeedResult> List<R> checkAll(Seeds seeds, Simulation<R> simulation) {
    return seeds.inParallel(
        seed -> {
          R result = simulation.run(seed, Seeds.isReplay());
          if (Seeds.isReplay()) {
            System.out.println(result.trace());
          }
          result.check();
          return result;
        });
  }
}
