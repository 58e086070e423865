package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;

import io.gofka.support.InLongRuns;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** CI runs the test that docs/testing.md names for each feature. */
class TestingPageTest {
  private static final Pattern ROW = Pattern.compile("\\| [^|]+ \\| `(\\w+IT(?:#\\w+)?)` \\|");

  @Test
  void noFeatureIsLeftToTheLongRun() throws Exception {
    List<String> rows = featureRows();
    assertTrue(rows.size() > 30, "only " + rows.size());
    NamedTests tests = new NamedTests();
    for (String row : rows) {
      Matcher named = ROW.matcher(row);
      assertTrue(named.matches(), "The row must name one class or Class#method: " + row);
      for (Method test : tests.find(named.group(1))) {
        assertFalse(
            isAnnotated(test.getDeclaringClass(), InLongRuns.class)
                || isAnnotated(test, InLongRuns.class),
            "Remove @InLongRuns, or name a method without it: " + row);
      }
    }
  }

  private static List<String> featureRows() {
    return Pages.prose(Path.of("docs/testing.md"))
        .lines()
        .dropWhile(line -> !line.startsWith("| Feature |"))
        .skip(2)
        .takeWhile(line -> line.startsWith("|"))
        .toList();
  }
}
