package io.gofka.node.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real POM on a few tiny sources, built several times without {@code clean}. */
@InLongRuns
@Needs(Need.UNIX)
class RebuildIT {
  private static final String CONSTANT = "src/main/java/Constant.java";
  private static final String PROTO = "src/main/resources/proto/a.proto";

  @TempDir Path project;

  @BeforeEach
  void writeProject() throws IOException {
    for (String file :
        List.of(
            "pom.xml",
            ".mvn/jvm.config",
            "src/main/java/io/gofka/node/packaging/StaleOutput.java")) {
      write(file, Files.readString(Path.of(file)));
    }
    write(
        "src/main/java/io/gofka/protocol/codegen/GenerateProtocol.java",
        """
        package io.gofka.protocol.codegen;
        public class GenerateProtocol { public static void main(String[] args) {} }
        """);
    write(PROTO, "syntax = 'proto3'; option java_outer_classname = 'Renamed';");
    write(CONSTANT, "interface Constant { String TEXT = \"first\"; }");
    write("src/main/java/User.java", "class User { String text = Constant.TEXT; }");
    write("src/test/java/Check.java", "class Check { String text = Constant.TEXT; }");
    write("src/main/java/Gone.java", "class Gone {}");
    write("src/main/resources/gone.txt", "");
  }

  @Test
  void buildAfterAPullHasNothingOfTheOldSources() throws IOException {
    compile();
    write(CONSTANT, "interface Constant { String TEXT = \"second\"; }");
    write(PROTO, "syntax = 'proto3';");
    Files.delete(project.resolve("src/main/java/Gone.java"));
    Files.delete(project.resolve("src/main/resources/gone.txt"));

    compile("-Dmaven.test.skip");
    String withTests = compile();

    assertTrue(output("classes/User.class").contains("second"));
    assertTrue(output("test-classes/Check.class").contains("second"));
    for (String gone : List.of("Gone.class", "Renamed.class", "gone.txt")) {
      assertFalse(Files.exists(project.resolve("target/classes").resolve(gone)), gone);
    }
    assertEquals(
        1, withTests.lines().filter(line -> line.contains("Compiling ")).count(), withTests);

    write(CONSTANT, "interface Constant { String TEXT = \"third\"; }");
    compile("-Dgofka.edited");

    assertTrue(output("classes/Constant.class").contains("third"));
    assertTrue(output("classes/User.class").contains("second"));
  }

  private String compile(String... options) {
    var maven = new ArrayList<>(List.of("mvn", "-B", "-f", project.toString(), "test-compile"));
    maven.add("-Dmaven.repo.local=" + System.getProperty("gofka.repository"));
    maven.addAll(List.of(options));
    ForkedProcess.Result result = ForkedProcess.run(maven, Hang.LONG_LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }

  private String output(String file) throws IOException {
    return Files.readString(project.resolve("target").resolve(file), StandardCharsets.ISO_8859_1);
  }

  private void write(String name, String text) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
