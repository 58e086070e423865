package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;

import io.gofka.support.InLongRuns;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** CI runs the test that docs/testing.md names for each subject. */
class TestingPageTest {
  private static final Pattern ROW = Pattern.compile("\\| [^|]+ \\| `(\\w+IT(?:#\\w+)?)` \\|");

  @Test
  void noSubjectIsLeftToTheLongRun() throws Exception {
    List<String> rows = subjectRows();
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

  @Test
  void eachFolderOfSystemTestsHasARow() throws IOException {
    String table = String.join("\n", subjectRows());
    Map<Path, Boolean> hasRow = new TreeMap<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/java/io/gofka/system"))) {
      for (Path test : files.filter(file -> file.toString().endsWith("IT.java")).toList()) {
        String name = test.getFileName().toString().replace(".java", "");
        hasRow.merge(test.getParent(), table.contains("`" + name), Boolean::logicalOr);
      }
    }
    assertEquals(List.of(), hasRow.keySet().stream().filter(each -> !hasRow.get(each)).toList());
  }

  private static List<String> subjectRows() {
    return Pages.prose(Path.of("docs/testing.md"))
        .lines()
        .dropWhile(line -> !line.startsWith("| Subject |"))
        .skip(2)
        .takeWhile(line -> line.startsWith("|"))
        .toList();
  }
}
