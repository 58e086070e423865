package io.gofka.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The seeds of a simulation or another random test. When a test fails during a seed, {@link
 * RepeatCommand} adds the command that repeats it.
 *
 * <ul>
 *   <li>{@code -Dgofka.sim.seed=N} runs only this seed, with its trace;
 *   <li>{@code -Dgofka.sim.seeds=N} sets the number of seeds;
 *   <li>{@code -Dgofka.sim.from=N} sets the first seed.
 * </ul>
 */
public final class Seeds implements Iterable<Long> {
  static final String SEED = "gofka.sim.seed";
  static final String COUNT = "gofka.sim.seeds";
  static final String FROM = "gofka.sim.from";

  private static final int MAX_LISTED_FAILURES = 30;

  /** The seed that is running. The tests of a JVM run one after the other. */
  private static volatile OptionalLong current = OptionalLong.empty();

  private final long[] seeds;
  private final int countInCi;

  private Seeds(LongStream seeds, int countInCi) {
    this.seeds = (isReplay() ? option(SEED).stream() : seeds).toArray();
    this.countInCi = countInCi;
  }

  /** Seeds from 0 on, with their number in the quick run, in CI and in the long run. */
  public static Seeds of(int quick, int ci, int whole) {
    return range(0, option(COUNT).orElse(Amount.of(quick, ci, whole)), ci);
  }

  /** The same number of seeds, from another first seed on. */
  public Seeds from(long first) {
    return range(first, count(), countInCi);
  }

  private static Seeds range(long usualFirst, long count, int countInCi) {
    if (count < 1) {
      throw new IllegalArgumentException(COUNT + " must be at least 1, but is " + count);
    }
    long first = option(FROM).orElse(usualFirst);
    return new Seeds(LongStream.range(first, first + count), countInCi);
  }

  /** These seeds, whatever number and first seed the options give. */
  public static Seeds exactly(LongStream seeds) {
    return new Seeds(seeds, 0);
  }

  /**
   * The seeds that have once found a bug.
   *
   * @param file in the resources' folder {@code simulation}; each line begins with a seed or a #
   */
  public static Seeds kept(String file) {
    try (InputStream in = Seeds.class.getResourceAsStream("/simulation/" + file)) {
      return exactly(
          new String(in.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.startsWith("#"))
              .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf(' ')))));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Begins and returns the seed of a test that has only one. Not for static fields. */
  public static long single(long usual) {
    long seed = option(SEED).orElse(usual);
    begin(seed);
    return seed;
  }

  /** As {@link #single}, but each long run draws a new seed. */
  public static long singleOrNewInLongRuns(long usual) {
    long seed = single(TestRun.CURRENT == TestRun.LONG ? new SplittableRandom().nextLong() : usual);
    System.out.println("-D" + SEED + "=" + seed); // For a run that is killed before it can fail.
    return seed;
  }

  /** Whether one seed is repeated, so that its trace is worth writing. */
  public static boolean isReplay() {
    return option(SEED).isPresent();
  }

  /** Attributes a failure of the running test to this seed. */
  public static void begin(long seed) {
    current = OptionalLong.of(seed);
  }

  static void end() {
    current = OptionalLong.empty();
  }

  static OptionalLong current() {
    return current;
  }

  public int count() {
    return seeds.length;
  }

  /**
   * Whether there are at least as many seeds as in CI. Only then can a test assert which situations
   * its seeds have reached.
   */
  public boolean isFullSample() {
    return !isReplay() && count() >= countInCi;
  }

  /** For parameterized and dynamic tests, which call {@link #begin} themselves. */
  public LongStream stream() {
    return LongStream.of(seeds);
  }

  /** Begins each seed that it returns. */
  @Override
  public Iterator<Long> iterator() {
    Iterator<Long> remaining = stream().iterator();
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        end();
        return remaining.hasNext();
      }

      @Override
      public Long next() {
        long seed = remaining.next();
        begin(seed);
        return seed;
      }
    };
  }

  /**
   * Runs all seeds on all processors, and returns their results in order.
   *
   * @throws AssertionError that lists the failed seeds; the lowest is its cause
   */
  public <T> List<T> inParallel(LongFunction<T> simulation) {
    var failures = new ConcurrentSkipListMap<Long, Throwable>();
    List<T> results =
        stream()
            .parallel()
            .boxed()
            .<T>mapMulti(
                (seed, passed) -> {
                  try {
                    passed.accept(simulation.apply(seed));
                  } catch (RuntimeException | Error failure) {
                    failures.put(seed, failure);
                  }
                })
            .toList();
    if (failures.isEmpty()) {
      return results;
    }
    begin(failures.firstKey());
    throw new AssertionError(
        failures.entrySet().stream()
            .limit(MAX_LISTED_FAILURES)
            .map(failed -> "seed " + failed.getKey() + ": " + failed.getValue())
            .collect(
                Collectors.joining(
                    "\n", failures.size() + " of " + count() + " seeds failed:\n", "")),
        failures.firstEntry().getValue());
  }

  private static OptionalLong option(String name) {
    String value = System.getProperty(name);
    try {
      return value == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(value));
    } catch (NumberFormatException malformed) {
      throw new IllegalArgumentException(
          name + " must be a whole number, but is " + value, malformed);
    }
  }
}
