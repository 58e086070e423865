package io.gofka.simulation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.support.Seeds;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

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

  /** Runs seeds from 0 on until they have reached all situations. */
  static <S extends Enum<S>, R extends SeedResult> void assertAllReached(
      Class<S> situations, Simulation<R> simulation, Function<R, Set<S>> reached, int maxSeeds) {
    Set<S> missing = EnumSet.allOf(situations);
    for (long seed : Seeds.exactly(Seeds.range(0, maxSeeds))) {
      R result = simulation.run(seed, false);
      result.check();
      missing.removeAll(reached.apply(result));
      if (missing.isEmpty() || Seeds.isReplay()) {
        return;
      }
    }
    throw new AssertionError("no seed reaches " + missing);
  }
}
