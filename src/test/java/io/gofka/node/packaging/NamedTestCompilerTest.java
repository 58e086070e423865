package io.gofka.node.packaging;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedTestCompilerTest {
  @TempDir Path project;

  @BeforeEach
  void writeProject() throws IOException {
    write("main", "interface", "Limit", "String TEXT = \"first\";");
    write("main", "class", "Log", "String text = Limit.TEXT;");
    write("main", "class", "Unused", "");
    write("test", "class", "LogTest", "Log log;");
    write("test", "class", "OtherTest", "");
    write("test", "class", "Scan", "Object f() throws Exception { return Class.forName(\"\"); }");
    write("test", "class", "ScanTest", "Scan scan;");
  }

  @ParameterizedTest
  @CsvSource({
    "LogTest, Limit Log, LogTest",
    "a.LogTest#reads+writes, Limit Log, LogTest",
    "'a/**/Lo?T*.java, OtherTest$Inner, !ScanTest', Limit Log, LogTest OtherTest",
    "None, '', ''",
    "ScanTest, Limit Log Unused, LogTest OtherTest Scan ScanTest",
    "!LogTest, Limit Log Unused, LogTest OtherTest Scan ScanTest",
    "'#reads', Limit Log Unused, LogTest OtherTest Scan ScanTest"
  })
  void namedTestsGetWhatTheyNeed(String tests, String classes, String testClasses)
      throws IOException {
    build(tests);

    assertEquals(classes, compiled("classes"));
    assertEquals(testClasses, compiled("test-classes"));
  }

  @Test
  void changedConstantReachesItsUsers() throws IOException {
    build("LogTest");
    write("main", "interface", "Limit", "String TEXT = \"second\";");

    build("LogTest");

    Path user = project.resolve("target/classes/a/Log.class");
    assertTrue(Files.readString(user, ISO_8859_1).contains("second"));
  }

  @Test
  void errorLeavesNoClassWithoutTheClassesThatItUses() throws IOException {
    write("main", "interface", "Limit", "String TEXT = \"\"; static void f() { missing(); }");

    assertThrows(IllegalStateException.class, () -> build("LogTest"));

    assertEquals("", compiled("classes") + compiled("test-classes"));
  }

  private void build(String tests) throws IOException {
    new StaleOutput(project).remove(false);
    new NamedTestCompiler(project, List.of()).compileFor(tests);
  }

  private String compiled(String folder) throws IOException {
    try (Stream<Path> files = Files.walk(project.resolve("target").resolve(folder))) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> file.getFileName().toString().replace(".class", ""))
          .sorted()
          .collect(joining(" "));
    }
  }

  private void write(String folder, String kind, String name, String body) throws IOException {
    Path sources = Files.createDirectories(project.resolve("src/" + folder + "/java/a"));
    Files.writeString(
        sources.resolve(name + ".java"), "package a; " + kind + " " + name + " {" + body + "}");
  }
}
