package io.gofka.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the sources, and so also finds a skip that would happen only on another machine. */
class SkippedTestsTest {
  private static final Pattern WAYS_TO_SKIP =
      Pattern.compile(
          "\\.(Assumptions|Disabled|ArchIgnore|ExecutionCondition)\\b"
              + "|TestAbortedException[(:]"
              + "|\\.condition\\.(Enabled|Disabled|\\*)");

  @Test
  void onlyNeedsAndLongRunsSkipTests() throws IOException {
    Set<String> skipping = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        if (WAYS_TO_SKIP.matcher(Files.readString(file)).find()) {
          skipping.add(file.getFileName().toString());
        }
      }
    }
    assertEquals(
        Set.of("InLongRuns.java", "Need.java", "Needs.java"),
        skipping,
        "Replace the assumption or condition with @Needs");
  }
}
