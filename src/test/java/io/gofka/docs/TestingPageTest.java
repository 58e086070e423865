package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;

import io.gofka.support.InLongRuns;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;

/** CI runs the test that docs/testing.md names for each feature. */
class TestingPageTest {
  private static final Path SOURCES = Path.of("src/test/java");
  private static final Pattern ROW = Pattern.compile("\\| [^|]+ \\| `(\\w+IT)(?:#(\\w+))?` \\|");

  @Test
  void noFeatureIsLeftToTheLongRun() throws Exception {
    List<String> rows = featureRows();
    assertTrue(rows.size() > 30, "only " + rows.size());
    List<String> classes = systemTestClasses();
    for (String row : rows) {
      Matcher named = ROW.matcher(row);
      assertTrue(named.matches(), "The row must name one class or Class#method: " + row);
      List<String> found =
          classes.stream().filter(name -> name.endsWith("." + named.group(1))).toList();
      assertEquals(1, found.size(), "classes for " + row);
      Class<?> type = Class.forName(found.get(0), false, getClass().getClassLoader());
      List<Method> tests =
          Stream.of(type.getDeclaredMethods())
              .filter(method -> isAnnotated(method, Testable.class))
              .filter(method -> named.group(2) == null || named.group(2).equals(method.getName()))
              .toList();
      assertFalse(tests.isEmpty(), "There is no such test: " + row);
      assertFalse(
          isAnnotated(type, InLongRuns.class)
              || tests.stream().anyMatch(test -> isAnnotated(test, InLongRuns.class)),
          "Remove @InLongRuns, or name a method without it: " + row);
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

  private static List<String> systemTestClasses() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      return files
          .map(file -> SOURCES.relativize(file).toString())
          .filter(name -> name.endsWith("IT.java"))
          .map(name -> name.replace(".java", "").replace(File.separatorChar, '.'))
          .toList();
    }
  }
}
