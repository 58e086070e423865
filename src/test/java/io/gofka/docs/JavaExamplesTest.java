package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every example in Java, except for Spring, is part of the classes in {@code src/test/java/guide},
 * which the compiler checks, and {@code GuideIT} or the tests among them run, or of the projects in
 * {@code examples}. Spaces and line ends may differ.
 */
class JavaExamplesTest {
  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```java\n(.*?)^```$");

  @Test
  void everyExampleOfTheClientIsCompiled() throws IOException {
    assertCompiled(
        "src/test/java/guide",
        "docs/client.md",
        "docs/getting-started.md",
        "docs/test-clusters.md",
        "docs/frameworks.md",
        "docs/schemas.md");
  }

  @Test
  void everyExampleOfStreamsIsCompiled() throws IOException {
    assertCompiled("src/test/java/guide/streams", "docs/streams.md");
  }

  /** {@code PackagesIT} runs these projects, and the guide's example in Go. */
  @ParameterizedTest
  @CsvSource({"python, examples/python", "js, examples/node"})
  void examplesOfTestsInOtherLanguagesAreFromTheirProjects(String language, Path project)
      throws IOException {
    StringBuilder sources = new StringBuilder();
    try (Stream<Path> files = Files.list(project)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        sources.append(withoutSpaces(Files.readString(file)));
      }
    }
    List<String> examples =
        Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
            .matcher(Files.readString(Path.of("docs/test-clusters.md")))
            .results()
            .map(example -> example.group(1))
            .toList();
    assertEquals(2, examples.size());
    examples.forEach(code -> assertTrue(sources.indexOf(withoutSpaces(code)) >= 0, code));
  }

  private static void assertCompiled(String folder, String... pages) throws IOException {
    List<String> classes = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of(folder))) {
      for (Path file : files.filter(each -> !each.endsWith("GuideIT.java")).toList()) {
        if (Files.isRegularFile(file)) {
          classes.add(withoutSpaces(Files.readString(file)));
        }
      }
    }
    try (Stream<Path> files = Files.walk(Path.of("examples"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
        classes.add(withoutSpaces(Files.readString(file)));
      }
    }
    List<String> missing = new ArrayList<>();
    int examples = 0;
    for (String page : pages) {
      Matcher example = EXAMPLE.matcher(Files.readString(Path.of(page)));
      while (example.find()) {
        examples++;
        String code = withoutSpaces(example.group(1));
        if (!code.startsWith("@SpringBootTest")
            && classes.stream().noneMatch(source -> source.contains(code))) {
          missing.add(example.group(1));
        }
      }
    }
    assertEquals(List.of(), missing);
    assertTrue(examples > 15, "only " + examples);
  }

  private static String withoutSpaces(String code) {
    return code.replaceAll("\\s", "");
  }
}
