package io.gofka.streams.oracle;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The output of a step isn't what the guide promises. */
final class Mismatch extends RuntimeException {
  private static final int MAX_SHOWN = 4;

  final Step step;

  /** False while more output could make it right. */
  final boolean isFinal;

  private Mismatch(Step step, boolean isFinal, String what) {
    super(step + ": " + what, null, false, false);
    this.step = step;
    this.isFinal = isFinal;
  }

  static Mismatch wrong(Step step, String what) {
    return new Mismatch(step, true, what);
  }

  static Mismatch incomplete(Step step, String what) {
    return new Mismatch(step, false, what);
  }

  /** Compares without regard to order. */
  static <T> void requireSame(Step step, List<T> expected, List<T> actual) {
    requireAmong(step, expected, actual);
    requireAll(step, expected, actual);
  }

  static <T> void requireAmong(Step step, List<T> permitted, List<T> actual) {
    List<T> surplus = someMissing(actual, permitted);
    if (!surplus.isEmpty()) {
      throw wrong(step, "has " + surplus + " in place of " + someMissing(permitted, actual));
    }
  }

  static <T> void requireAll(Step step, List<T> expected, List<T> actual) {
    List<T> missing = someMissing(expected, actual);
    if (!missing.isEmpty()) {
      throw incomplete(step, "lacks " + missing);
    }
  }

  private static <T> List<T> someMissing(List<T> wanted, List<T> present) {
    Map<T, Integer> counts = new HashMap<>();
    present.forEach(each -> counts.merge(each, 1, Integer::sum));
    return wanted.stream()
        .filter(each -> counts.merge(each, -1, Integer::sum) < 0)
        .limit(MAX_SHOWN)
        .toList();
  }
}
