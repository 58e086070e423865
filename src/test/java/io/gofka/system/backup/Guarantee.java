package io.gofka.system.backup;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a point promises about the results of applications that go on after its restore. */
enum Guarantee {
  EXACTLY_ONCE("exactly-once"),
  AT_LEAST_ONCE("at-least-once");

  private static final int SHOWN = 5;

  private final String text;

  Guarantee(String text) {
    this.text = text;
  }

  /** As the commands print it. */
  String text() {
    return text;
  }

  static Guarantee of(String text) {
    return Stream.of(values())
        .filter(guarantee -> guarantee.text.equals(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError("the point's guarantee is " + text));
  }

  /**
   * No expected result is missing. With exactly-once, there is no further result either.
   *
   * @param expected without duplicates
   */
  void assertResults(String what, List<String> expected, List<String> actual) {
    assertFalse(expected.isEmpty(), "no " + what + " are expected");
    Map<String, Long> times = actual.stream().collect(groupingBy(Function.identity(), counting()));
    assertNone(what + " are missing", expected.stream().filter(it -> !times.containsKey(it)));
    if (this == EXACTLY_ONCE) {
      Set<String> known = Set.copyOf(expected);
      assertNone(what + " are doubled", expected.stream().filter(it -> times.get(it) > 1));
      assertNone(what + " have no input", actual.stream().filter(it -> !known.contains(it)));
    }
  }

  boolean allowsCount(long expected, long actual) {
    return this == EXACTLY_ONCE ? actual == expected : actual >= expected;
  }

  private void assertNone(String what, Stream<String> results) {
    List<String> all = results.toList();
    assertTrue(
        all.isEmpty(),
        () ->
            "With %s, %s %s, such as %s"
                .formatted(text, all.size(), what, all.stream().limit(SHOWN).toList()));
  }
}
