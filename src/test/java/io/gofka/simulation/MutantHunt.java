package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.support.Seeds;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.LongConsumer;

/** Runs a simulation on mutants, each from the seed that last found it until a seed fails. */
public final class MutantHunt {
  private record Finding(long seed, String message) {}

  private final Hunter hunter;
  private final Set<Long> checkedWithoutMutant = ConcurrentHashMap.newKeySet();

  public MutantHunt(Hunter hunter) {
    this.hunter = hunter;
  }

  /**
   * Returns the simulation's finding.
   *
   * @throws AssertionError if the mutant survives, or if its seed also fails without it
   */
  @CanIgnoreReturnValue
  public String find(Mutant mutant) {
    long startNanos = System.nanoTime();
    long[] seeds =
        Seeds.range(MutantSeeds.read().getOrDefault(mutant.bug(), 0L), hunter.maxSeeds()).toArray();
    Finding finding =
        searchOnOwnThread(mutant, seeds)
            .orElseThrow(
                () ->
                    new AssertionError(
                        "'%s' survives %d seeds from %d on"
                            .formatted(mutant.bug(), seeds.length, seeds[0])));
    if (!checkedWithoutMutant.contains(finding.seed())) {
      assertDoesNotThrow(
          () -> hunter.accept(finding.seed()),
          "seed " + finding.seed() + " fails without a mutant");
      checkedWithoutMutant.add(finding.seed());
    }
    System.out.printf(
        "%-80s %5.1f s  seed %d %.160s%n",
        mutant.bug(), (System.nanoTime() - startNanos) / 1e9, finding.seed(), finding.message());
    if (Boolean.getBoolean("gofka.rewrite")) {
      MutantSeeds.store(mutant, finding.seed());
    }
    return finding.message();
  }

  /**
   * On a thread that goes on, thread-locals would keep each mutant's classes. The JVM's code cache
   * is full after about a hundred mutants, and then the compiler stops.
   */
  private Optional<Finding> searchOnOwnThread(Mutant mutant, long[] seeds) {
    var search = new FutureTask<>(() -> search(mutant, seeds));
    var thread = new Thread(search, "mutant");
    thread.setDaemon(true);
    thread.start();
    return assertDoesNotThrow(() -> search.get(), mutant.bug());
  }

  private Optional<Finding> search(Mutant mutant, long[] seeds) {
    LongConsumer simulation = loadWith(mutant);
    for (long seed : seeds) {
      try {
        simulation.accept(seed);
      } catch (AssertionError | RuntimeException found) {
        return Optional.of(new Finding(seed, found.getMessage()));
      }
    }
    return Optional.empty();
  }

  private LongConsumer loadWith(Mutant mutant) {
    try {
      return (LongConsumer)
          new MutantLoader(mutant, hunter.packages())
              .loadClass(Hunter.class.getName())
              .getField(hunter.name())
              .get(null);
    } catch (ReflectiveOperationException broken) {
      throw new IllegalStateException(mutant.bug(), broken);
    }
  }
}
