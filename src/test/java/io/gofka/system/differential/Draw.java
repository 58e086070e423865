package io.gofka.system.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/** The random choices of a step. They depend only on the step's seed. */
final class Draw {
  private SplittableRandom random = new SplittableRandom(0);

  void reseed(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Both bounds are included. */
  int between(int lowest, int highest) {
    return random.nextInt(lowest, highest + 1);
  }

  boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  @SafeVarargs
  final <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }

  <T> T from(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Returns the usual value in nine of ten cases, and else a near miss. */
  @SafeVarargs
  final <T> T mostly(T usual, T... nearMisses) {
    return oneIn(10) ? nearMisses[random.nextInt(nearMisses.length)] : usual;
  }

  /** Returns one element in most cases, sometimes up to three, and rarely none. */
  <T> List<T> some(Supplier<T> element) {
    return times(oneIn(25) ? 0 : oneOf(1, 1, 1, 2, 2, 3), element);
  }

  <T> List<T> times(int count, Supplier<T> element) {
    return Stream.generate(element).limit(count).collect(Collectors.toCollection(ArrayList::new));
  }

  /** Any released version; the newest is the most likely. */
  int version(ApiKeys api) {
    return oneIn(4)
        ? api.latestVersion(false)
        : between(api.oldestVersion(), api.latestVersion(false));
  }
}
