package io.gofka.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;

/** Runs a simulation for many seeds, or for the one of {@code -Dgofka.sim.seed}. */
public final class Seeds {
  private static final Long ONLY = Long.getLong("gofka.sim.seed");

  private Seeds() {}

  /** Whether one seed is repeated, so that its trace is worth writing. */
  public static boolean isReplay() {
    return ONLY != null;
  }

  /**
   * The seeds that have once found a bug.
   *
   * @param file in the resources' folder {@code simulation}; each line begins with a seed or a #
   */
  public static LongStream kept(String file) {
    try (InputStream in = Seeds.class.getResourceAsStream("/simulation/" + file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf(' '))));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** One run of a simulation. */
  @FunctionalInterface
  public interface Run {
    void with(long seed);
  }

  /**
   * Runs the seeds from 0 on. A failure says how to repeat it.
   *
   * @param count from {@link Amount}
   */
  public static void run(Class<?> test, int count, Run simulation) {
    run(test, LongStream.range(0, count), simulation);
  }

  /** The same for chosen seeds. */
  public static void run(Class<?> test, LongStream seeds, Run simulation) {
    if (ONLY != null) {
      simulation.with(ONLY);
      return;
    }
    for (long seed : seeds.toArray()) {
      try {
        simulation.with(seed);
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError(
            "seed "
                + seed
                + ": "
                + failure.getMessage()
                + "\nrepeat: ./mvnw test -Dtest="
                + test.getSimpleName()
                + " -Dgofka.sim.seed="
                + seed,
            failure);
      }
    }
  }
}
