package io.gofka.node.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaleOutputTest {
  private static final List<String> OUTPUT =
      List.of(
          "generated-sources/G.java",
          "classes/A.class",
          "test-classes/T.class",
          "classes/a.txt",
          "programs/kcat");

  @TempDir Path project;

  @BeforeEach
  void firstBuild() throws IOException {
    build(false);
  }

  @ParameterizedTest
  @CsvSource({
    "pom.xml, G.java A.class T.class a.txt",
    "src/main/resources/proto/a.proto, G.java A.class T.class a.txt",
    "src/main/resources/schemas/A.json, A.class T.class a.txt",
    "src/main/java/A.java, A.class T.class a.txt",
    "src/test/java/T.java, T.class",
    "src/main/resources/a.txt, a.txt",
    "webroot/a.js, a.txt",
    "docs/a.md, a.txt",
    "src/main/java/.A.java.swp, ''"
  })
  void addedEditedOrRemovedInputRemovesWhatDependsOnIt(String input, String removed)
      throws IOException {
    write(input, "1");
    assertEquals(removed, build(false));
    assertEquals("", build(false));
    write(input, "2");
    assertEquals(removed, build(false));
    Files.delete(project.resolve(input));
    assertEquals(removed, build(false));
  }

  @ParameterizedTest
  @CsvSource({
    "pom.xml, schemas/old/A.json",
    "pom.xml, dependency-maven-plugin-markers/old/a.marker",
    "pom.xml, protobuf-maven-plugin/old/a.json",
    "src/main/java/A.java, jar-classes/old/A.class",
    "src/main/resources/a.txt, jar-classes/old/a.txt",
    "src/test/resources/t.txt, test-classes/old/t.txt"
  })
  void staleCopyOrMarkerIsRemovedWithItsFolder(String input, String output) throws IOException {
    write("target/" + output, "");
    write(input, "1");

    build(false);

    assertFalse(Files.exists(project.resolve("target/" + output).getParent()));
  }

  @Test
  void renamedInputRemovesWhatDependsOnIt() throws IOException {
    write("docs/a.md", "1");
    build(false);

    Files.move(project.resolve("docs/a.md"), project.resolve("docs/b.md"));

    assertEquals("a.txt", build(false));
  }

  @Test
  void outputOfAnotherJdkIsRemoved() throws IOException {
    for (String step : List.of("generated", "main", "tests")) {
      Path file = project.resolve("target/fingerprints/" + step);
      Files.writeString(file, Files.readString(file).replace(Runtime.version().toString(), "11"));
    }

    assertEquals("G.java A.class T.class a.txt", build(false));
  }

  @Test
  void linterSeesTheClassesOfAPlainBuildOnce() throws IOException {
    assertEquals("A.class T.class a.txt", build(true));
    assertEquals("", build(true));
    assertEquals("", build(false));
    assertEquals("A.class T.class a.txt", build(true));
  }

  @Test
  void outputOfABuildOfEditedFilesIsNotTrustedLater() throws IOException {
    new StaleOutput(project).keepUntilNextBuild();
    assertEquals("", missing());
    assertEquals("G.java A.class T.class a.txt", build(false));
  }

  /** Returns the names of the files that it had to make. */
  private String build(boolean isLinting) throws IOException {
    new StaleOutput(project).remove(isLinting);
    String made = missing();
    for (String file : OUTPUT) {
      write("target/" + file, "");
    }
    return made;
  }

  private String missing() {
    return OUTPUT.stream()
        .map(project.resolve("target")::resolve)
        .filter(Files::notExists)
        .map(file -> file.getFileName().toString())
        .collect(Collectors.joining(" "));
  }

  private void write(String name, String text) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(0));
  }
}
