package io.gofka.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The seeds of a simulation or another random test. When a test fails during a seed, {@link
 * RepeatCommand} adds the command that repeats it.
 *
 * <p>A loop over the seeds begins with fixed seeds. In the long run, it goes on with new seeds
 * until its share of a budget of time is spent.
 *
 * <ul>
 *   <li>{@code -Dgofka.sim.minutes=N} sets the budget, in any run;
 *   <li>{@code -Dgofka.sim.seed=N} runs only this seed, with its trace;
 *   <li>{@code -Dgofka.sim.seeds=N} sets the number of fixed seeds, and leaves out new seeds;
 *   <li>{@code -Dgofka.sim.from=N} sets the first seed.
 * </ul>
 */
public final class Seeds implements Iterable<Long> {
  static final String SEED = "gofka.sim.seed";
  static final String COUNT = "gofka.sim.seeds";
  static final String FROM = "gofka.sim.from";
  static final String MINUTES = "gofka.sim.minutes";

  /** The long run's budget, and the sum of all shares. Three forks spend it side by side. */
  static final int DEFAULT_MINUTES = 45;

  /**
   * New seeds lie above all fixed seeds, and are positive, so that {@code seed % n} chooses a case.
   */
  static final long MIN_NEW_SEED = 1_000_000;

  private static final int MAX_LISTED_FAILURES = 30;

  /** The seed that is running. The tests of a JVM run one after the other. */
  private static volatile OptionalLong current = OptionalLong.empty();

  private final long[] seeds;
  private final int fullCount;
  private final Duration share;
  private final int loops;
  private int begunLoops;

  private Seeds(LongStream seeds, int fullCount, Duration share, int loops) {
    this.seeds = (isReplay() ? option(SEED).stream() : seeds).toArray();
    this.fullCount = fullCount;
    this.share = isReplay() || option(COUNT).isPresent() ? Duration.ZERO : share;
    this.loops = loops;
  }

  /**
   * Fixed seeds from 0 on, and then new seeds, for one loop.
   *
   * @param quick the number of fixed seeds in the quick run
   * @param all their number with {@link Amount#includesAllTests}; CI runs the first quarter
   * @param shareSeconds the time for new seeds, out of the default budget
   */
  public static Seeds of(int quick, int all, int shareSeconds) {
    Duration share = Duration.ofSeconds(shareSeconds * budgetMinutes()).dividedBy(DEFAULT_MINUTES);
    int inCi = Math.max(quick, Math.ceilDiv(all, 4));
    int count = Amount.includesAllTests() ? all : Amount.of(quick, inCi, all);
    return new Seeds(range(0, count), all, share, 1);
  }

  /** The same number of fixed seeds, from another first seed on. */
  public Seeds from(long first) {
    return new Seeds(range(first, count()), fullCount, share, loops);
  }

  /** The same seeds for several loops, which divide the share. */
  public Seeds sharedBy(int numLoops) {
    return new Seeds(LongStream.of(seeds), fullCount, share, numLoops);
  }

  /** Consecutive seeds. The options may set another first seed and number. */
  public static LongStream range(long usualFirst, long usualCount) {
    long first = option(FROM).orElse(usualFirst);
    return LongStream.range(first, first + optionAtLeast(1, COUNT, usualCount));
  }

  static long budgetMinutes() {
    return optionAtLeast(0, MINUTES, TestRun.CURRENT == TestRun.LONG ? DEFAULT_MINUTES : 0);
  }

  /** These seeds, whatever number and first seed the options give. */
  public static Seeds exactly(LongStream seeds) {
    return new Seeds(seeds, 0, Duration.ZERO, Integer.MAX_VALUE);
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
    long seed = single(TestRun.CURRENT == TestRun.LONG ? newSeed() : usual);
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

  /** The number of fixed seeds. */
  public int count() {
    return seeds.length;
  }

  /**
   * Whether the seed may count toward a ratio or an upper bound, which new seeds could break by
   * chance.
   */
  public boolean isFixed(long seed) {
    return LongStream.of(seeds).anyMatch(fixed -> fixed == seed);
  }

  /**
   * Whether there are at least as many fixed seeds as in the long run. Only then can a test assert
   * which situations its seeds have reached.
   */
  public boolean isFullSample() {
    return !isReplay() && count() >= fullCount;
  }

  /** For parameterized and dynamic tests, which call {@link #begin} themselves. */
  public LongStream stream() {
    return stream(System::nanoTime);
  }

  LongStream stream(LongSupplier clockNanos) {
    return LongStream.concat(LongStream.of(seeds), beginLoop(clockNanos).stream());
  }

  private NewSeeds beginLoop(LongSupplier clockNanos) {
    if (++begunLoops > loops) {
      throw new IllegalStateException(
          "Too many loops for these seeds' share of time. Declare them with sharedBy("
              + begunLoops
              + ").");
    }
    return new NewSeeds(share.toNanos() / loops, clockNanos);
  }

  private static long newSeed() {
    return new SplittableRandom().nextLong(MIN_NEW_SEED, 1_000 * MIN_NEW_SEED);
  }

  /** Counts up from a random seed. The time runs from the first seed on. */
  private static final class NewSeeds {
    private static final long SPENT = -1;

    private final long shareNanos;
    private final LongSupplier clockNanos;
    private final long first = newSeed();
    private long taken;
    private long startNanos;

    NewSeeds(long shareNanos, LongSupplier clockNanos) {
      this.shareNanos = shareNanos;
      this.clockNanos = clockNanos;
    }

    /** Several threads may each take a stream. */
    LongStream stream() {
      return shareNanos == 0
          ? LongStream.empty()
          : LongStream.generate(this::take).takeWhile(seed -> seed != SPENT);
    }

    private synchronized long take() {
      if (taken == 0) {
        startNanos = clockNanos.getAsLong();
        System.out.println("New seeds: -D" + FROM + "=" + first); // For a seed that hangs.
      } else if (clockNanos.getAsLong() - startNanos >= shareNanos) {
        System.out.println("New seeds: " + taken + " in all");
        return SPENT;
      }
      return first + taken++;
    }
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
   * Runs all seeds on all processors, and returns the results of the fixed seeds in order.
   *
   * @throws AssertionError that lists the failed seeds; the lowest is its cause
   */
  public <T> List<T> inParallel(LongFunction<T> simulation) {
    var failures = new ConcurrentSkipListMap<Long, Throwable>();
    LongFunction<Optional<T>> attempt =
        seed -> {
          try {
            return Optional.of(simulation.apply(seed));
          } catch (RuntimeException | Error failure) {
            failures.put(seed, failure);
            return Optional.empty();
          }
        };
    NewSeeds newSeeds = beginLoop(System::nanoTime);
    List<T> results =
        LongStream.of(seeds).parallel().mapToObj(attempt).flatMap(Optional::stream).toList();
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(
            processor ->
                newSeeds.stream()
                    .takeWhile(seed -> failures.size() < MAX_LISTED_FAILURES)
                    .forEach(
                        seed -> {
                          var _ = attempt.apply(seed);
                        }));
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
                    "\n",
                    failures.size() + " of " + (count() + newSeeds.taken) + " seeds failed:\n",
                    "")),
        failures.firstEntry().getValue());
  }

  private static long optionAtLeast(long min, String name, long usual) {
    long value = option(name).orElse(usual);
    if (value < min) {
      throw new IllegalArgumentException(name + " must be at least " + min + ", but is " + value);
    }
    return value;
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
