package io.gofka.node.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a copy of {@code .ci/run}, whose steps only print their names. */
@Needs(Need.LINUX)
class CiScriptTest {
  @TempDir Path project;

  @BeforeEach
  void copyScript() throws IOException {
    Files.createDirectory(project.resolve(".ci"));
    Files.copy(Path.of(".ci/run"), project.resolve(".ci/run"));
    for (String step : List.of(".ci/install", ".ci/check", ".ci/site", "mvnw")) {
      Path script = Files.writeString(project.resolve(step), "#!/bin/sh\nbasename \"$0\"\n");
      assertTrue(script.toFile().setExecutable(true));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-q, install check mvnw site",
    "-Dgofka.long=false, install check mvnw site",
    "-Dgofka.long, install check mvnw mvnw mvnw mvnw mvnw mvnw mvnw site",
    "-Dgofka.long=true -Dgofka.sim.minutes=450, install check mvnw mvnw mvnw mvnw mvnw mvnw mvnw site",
    "-Dgofka.part=unit -Dgofka.long=true, install check mvnw",
    "-Dgofka.long=true -Dgofka.part=deployment, install check mvnw site"
  })
  void optionsChooseTheSteps(String options, String steps) {
    ForkedProcess.Result result = run(options);

    assertEquals(0, result.exitCode(), result::all);
    assertEquals(List.of(steps.split(" ")), result.out().lines().toList());
  }

  @ParameterizedTest
  @CsvSource({
    "-Dgofka.part=2, gofka.part must be one of: unit kafka",
    "-Dgofka.part=unit -Dgofka.part=kafka, gofka.part may be given only once",
    "-Dgofka.long=yes, gofka.long must be true or false",
    "-Dgofka.sim.minutes=2h, gofka.sim.minutes must be a whole number"
  })
  void wrongOptionIsRefusedBeforeAnyStep(String options, String message) {
    ForkedProcess.Result result = run(options);

    assertEquals(2, result.exitCode());
    assertEquals("", result.out());
    assertTrue(result.err().contains(message), result::err);
  }

  @Test
  void everySystemTestIsInExactlyOnePart() throws IOException {
    Files.writeString(project.resolve("mvnw"), "#!/bin/sh\necho \"$@\"\n");
    Path sources = Path.of("src/test/java");
    List<PathMatcher> parts =
        Pattern.compile("-Dtest.system.classes=(\\S+)")
            .matcher(run("-Dgofka.long").out())
            .results()
            .map(option -> "glob:{" + option.group(1).replace("**/*", "**") + "}")
            .map(sources.getFileSystem()::getPathMatcher)
            .toList();

    try (Stream<Path> files = Files.walk(sources)) {
      assertEquals(
          List.of(),
          files
              .map(sources::relativize)
              .filter(file -> file.toString().endsWith("IT.java"))
              .filter(test -> parts.stream().filter(part -> part.matches(test)).count() != 1)
              .toList());
    }
  }

  @Test
  void helpNamesTheOptionsAndInstallsNothing() {
    ForkedProcess.Result result = run("--help");

    assertEquals(0, result.exitCode());
    assertTrue(result.out().contains("-Dgofka.part"), result::all);
    assertFalse(result.out().lines().anyMatch("install"::equals), result::all);
  }

  private ForkedProcess.Result run(String options) {
    List<String> command = new ArrayList<>(List.of("bash", project.resolve(".ci/run").toString()));
    command.addAll(List.of(options.split(" ")));
    return ForkedProcess.run(command, Hang.LIMIT);
  }
}
