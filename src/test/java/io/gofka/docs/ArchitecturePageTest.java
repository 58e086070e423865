package io.gofka.docs;

import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.PackageOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the pages for developers say of folders and classes fits the code. */
class ArchitecturePageTest {
  private static final Path ARCHITECTURE = Path.of("docs/architecture.md");
  private static final Path TESTING = Path.of("docs/testing.md");

  /** {@code Segment}, or {@code LogAddresses.LOG_APPEND} for something in a class. */
  private static final Pattern NAME = Pattern.compile("([A-Z]+[a-z][A-Za-z]*)(?:\\.([A-Za-z_]+))?");

  /** A class in the diagram, after its arrow. */
  private static final Pattern PARTICIPANT = Pattern.compile("[⇄→] ([A-Z]\\w+)");

  /** The descriptions of packages that continue the page. */
  private static final List<Path> CONTINUATIONS =
      List.of(
          Path.of("src/main/java/io/gofka/common/internals/package-info.java"),
          Path.of("src/main/java/io/gofka/cluster/internals/package-info.java"),
          Path.of("src/main/java/io/gofka/mirror/package-info.java"),
          Path.of("src/main/java/io/gofka/log/tier/package-info.java"));

  private static final Pattern JAVADOC_CODE = Pattern.compile("\\{@code[\\s*]+([^}]+)}");

  @Test
  void everyClassThatIsNamedExists() throws IOException {
    Map<String, List<Path>> sources = sources();
    List<String> names = new ArrayList<>(Pages.code(ARCHITECTURE));
    names.addAll(Pages.code(TESTING));
    for (Path description : CONTINUATIONS) {
      JAVADOC_CODE
          .matcher(Files.readString(description))
          .results()
          .forEach(code -> names.add(code.group(1)));
    }
    Matcher participant = PARTICIPANT.matcher(Files.readString(ARCHITECTURE));
    while (participant.find()) {
      names.add(participant.group(1));
    }
    List<String> missing = new ArrayList<>();
    int found = 0;
    for (String name : names) {
      Matcher matcher = NAME.matcher(name);
      if (matcher.matches()) {
        boolean exists = false;
        for (Path source : sources.getOrDefault(matcher.group(1), List.of())) {
          exists |= matcher.group(2) == null || Files.readString(source).contains(matcher.group(2));
        }
        found += exists ? 1 : 0;
        if (!exists) {
          missing.add(name);
        }
      }
    }
    assertEquals(List.of(), missing);
    assertTrue(found > 40, "only " + found);
  }

  @Test
  void mapHasThePackagesInTheirOrder() throws IOException {
    List<String> named =
        MarkdownTable.rows(Files.readString(ARCHITECTURE), "Package").stream()
            .map(row -> row.get(0).split("`")[1])
            .toList();
    assertEquals(PackageOrder.TOP_LEVEL, named);
  }

  @Test
  void everyFolderBelowThemIsNamedByThePackageAroundIt() throws IOException {
    Path root = Path.of("src/main/java/io/gofka");
    List<Path> unnamed = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path folder : files.filter(Files::isDirectory).toList()) {
        if (root.relativize(folder).getNameCount() > 1 && !isNamedAroundIt(folder)) {
          unnamed.add(root.relativize(folder));
        }
      }
    }
    assertEquals(List.of(), unnamed);
  }

  /** As {@code name} in code font, or as part of a package or path. */
  private static boolean isNamedAroundIt(Path folder) throws IOException {
    String text = Files.readString(folder.resolveSibling("package-info.java"));
    return Pattern.compile("(@code[\\s*]+|[a-z][./])" + folder.getFileName() + "[}.]")
        .matcher(text)
        .find();
  }

  /** By the name of the class, which several packages may use. */
  private static Map<String, List<Path>> sources() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src"))) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .collect(groupingBy(file -> file.getFileName().toString().replace(".java", "")));
    }
  }
}
