package io.gofka.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatternNamesTest {
  private static final List<String> NAMES = List.of("a", "A", "b", "ab", "a.b", "a-b", "ba", "bb");
  private static final List<String> PARTS =
      List.of("a b | | | |a| |a . [.] \\. * ( ) (?: (?i) \\Q \\E [ ] [^ \\ [[:alpha:]".split(" "));

  @ParameterizedTest
  @CsvSource({
    "x|a[.]b|y, x|y",
    "a\\.b|x.*|a[.]b, x.*",
    "a[.]b, ''",
    "a.b, a.b",
    "x(y|a[.]b|z), x(y|a[.]b|z)",
    "(x|y)[0-9]|a[.]b, (x|y)[0-9]",
    "(?i)x|a[.]b, (?i)x|a[.]b"
  })
  void onlyAnAlternativeForExactlyTheNameIsRemoved(String before, String after) {
    assertEquals(after, PatternNames.without(before, "a.b"));
  }

  /** RE2/J is the judge. */
  @Test
  void noOtherNameGainsOrLosesItsMatch() {
    Random random = new Random(1);
    for (int round = 0; round < 5_000; round++) {
      StringBuilder text = new StringBuilder();
      for (int parts = 1 + random.nextInt(7); parts > 0; parts--) {
        text.append(PARTS.get(random.nextInt(PARTS.size())));
      }
      if (isValid(text.toString())) {
        assertOnlyTheNameChanges(text.toString(), "a");
        assertOnlyTheNameChanges(text.toString(), "a.b");
      }
    }
  }

  private static void assertOnlyTheNameChanges(String pattern, String name) {
    String added = PatternNames.with(pattern, name);
    assertTrue(Pattern.matches(added, name), added);
    assertEquals(PatternNames.without(pattern, name), PatternNames.without(added, name));
    for (String changed : List.of(added, PatternNames.without(pattern, name))) {
      assertEquals(others(pattern, name), others(changed, name), pattern + " to " + changed);
    }
  }

  private static List<String> others(String pattern, String name) {
    return NAMES.stream()
        .filter(it -> !it.equals(name))
        .filter(Pattern.compile(pattern)::matches)
        .toList();
  }

  private static boolean isValid(String pattern) {
    try {
      return Pattern.compile(pattern).programSize() > 0;
    } catch (PatternSyntaxException invalid) {
      return false;
    }
  }
}
