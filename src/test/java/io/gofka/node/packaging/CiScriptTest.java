package io.gofka.node.packaging;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
    Files.copy(Path.of(".ci/times"), project.resolve(".ci/times"), COPY_ATTRIBUTES);
    for (String step : List.of("install", "check", "site")) {
      writeScript(".ci/" + step, "echo ran " + step);
    }
    writeScript("mvnw", "for word; do [[ $word = -* ]] || echo ran $word; done");
  }

  private void writeScript(String name, String commands) throws IOException {
    Path script = Files.writeString(project.resolve(name), "#!/usr/bin/env bash\n" + commands);
    assertTrue(script.toFile().setExecutable(true));
  }

  @ParameterizedTest
  @CsvSource({
    "-q, verify site",
    "-Dgofka.long=false, verify site",
    "-Dgofka.long, test verify verify verify verify verify verify site",
    "-Dgofka.long=true -Dgofka.sim.minutes=450, test verify verify verify verify verify verify site",
    "-Dgofka.part=unit -Dgofka.long=true, test",
    "-Dgofka.long=true -Dgofka.part=deployment, verify site"
  })
  void optionsChooseTheSteps(String options, String afterTheChecks) {
    ForkedProcess.Result result = run(options);

    assertEquals(0, result.exitCode(), result::all);
    assertEquals("test-compile install check spotless:check " + afterTheChecks, steps(result));
  }

  @ParameterizedTest
  @CsvSource({
    ".ci/install, exit 1, test-compile",
    ".ci/check, exit 1, test-compile install",
    "mvnw, '[[ $* != *spotless:check* ]]', install check",
    "mvnw, '[[ $* != *test-compile* ]]', install check",
    "mvnw, '[[ $* != *verify* ]]', install check site",
    ".ci/site, exit 1, test-compile install check spotless:check verify"
  })
  void eachFailedStepFailsTheRun(String script, String commands, String otherSteps)
      throws IOException {
    writeScript(script, commands);

    ForkedProcess.Result result = run("-q");

    assertEquals(1, result.exitCode(), result::all);
    assertEquals(otherSteps, steps(result));
    assertTrue(result.out().contains("the whole run"), result::all);
  }

  @Test
  void runEndsWithItsStepsAndItsTwentySlowestClasses() throws IOException {
    Path reports = Files.createDirectories(project.resolve("target/surefire-reports"));
    Files.writeString(reports.resolve("progress-0.txt"), "99000 99000 0 1 0 OfAnEarlierRun\n");
    writeScript(
        "mvnw",
        """
        for n in {1..25}; do echo "25000 ${n}000 0 2 0 Test$n"; done > target/surefire-reports/progress-1.txt
        """);

    List<String> lines = run("-q").out().lines().map(String::strip).toList();

    for (String step : List.of("install", "check", "format", "compile and lint", "site")) {
      assertTrue(lines.stream().anyMatch(line -> line.matches("\\d+ +\\d+  " + step)), step);
    }
    assertTrue(lines.contains("25  of these, 50 unit tests"), lines::toString);
    assertEquals(
        IntStream.range(0, 20).mapToObj(n -> (25 - n) + "  Test" + (25 - n)).toList(),
        lines.subList(lines.size() - 20, lines.size()));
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
  @Needs(Need.GIT)
  void linterGetsTheFilesSinceTheLastReleaseAndInTheLongRunAllFiles() throws IOException {
    writeScript("mvnw", "printf '%s\\n' \"$@\"");
    writeScript(
        "release",
        """
        cd "$(dirname "$0")" && mkdir src && touch src/{Released,Changed}.java
        git init -q && git add src && git -c user.name=test -c user.email=test commit -qm release
        echo "## 1.0.0 (2027-01-01, commit $(git rev-parse --short HEAD))" > CHANGELOG.md
        echo changed > src/Changed.java && touch src/New.java
        """);
    assertFalse(run("-q").out().contains("-Dlint.skipped"), "without the release's commit");

    ForkedProcess.run(List.of(project.resolve("release").toString()), Hang.LIMIT);

    assertTrue(run("-q").out().contains("-Dlint.skipped=Released\n"));
    assertFalse(run("-Dgofka.long").out().contains("-Dlint.skipped"));
  }

  @Test
  void everySystemTestIsInExactlyOnePart() throws IOException {
    writeScript("mvnw", "echo \"$@\"");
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
    assertEquals("", steps(result));
  }

  private static String steps(ForkedProcess.Result result) {
    return result
        .out()
        .lines()
        .filter(line -> line.startsWith("ran "))
        .map(line -> line.substring("ran ".length()))
        .collect(Collectors.joining(" "));
  }

  private ForkedProcess.Result run(String options) {
    List<String> command = new ArrayList<>(List.of("bash", project.resolve(".ci/run").toString()));
    command.addAll(List.of(options.split(" ")));
    return ForkedProcess.run(command, Hang.LIMIT);
  }
}
