package io.gofka.system.dependency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.docs.ShellExamples;
import io.gofka.system.Shell;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * A user copies {@code examples/streams} to a folder outside the checkout, builds it with Maven,
 * and follows its README.
 */
class StreamsExampleIT {
  private static final Path EXAMPLE = Path.of("examples/streams");
  private static final Duration BUILD_LIMIT = Duration.ofMinutes(5);
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("streams-example"));

  @Test
  void exampleIsBuiltAndGivesTheResultsOfItsReadme(@TempDir Path folder) throws IOException {
    Path project = copyOfTheExample(folder.resolve("project"));
    build(project, repositoryWithThisBuild(folder.resolve("repository")));
    Shell shell = new Shell(FIXTURE.bootstrap());
    String enter = "set -e\ncd '" + project + "'\n";

    shell.out(enter + step("gofka topics create").commands());
    try (ForkedProcess application = start(project)) {
      shell.out(enter + step("gofka produce orders").commands());
      ShellExamples reading = step("gofka consume");
      assertEquals(reading.output(), shell.out(enter + reading.commands()), application::err);

      application.terminate();
      ForkedProcess.Result end = application.await(LIMIT);
      assertFalse(end.all().matches("(?s).*(WARN|ERROR|Exception).*"), end::all);
    }
  }

  private static ShellExamples step(String command) throws IOException {
    return ShellExamples.of(EXAMPLE.resolve("README.md")).stream()
        .filter(step -> step.commands().startsWith(command))
        .findFirst()
        .orElseThrow();
  }

  private static Path copyOfTheExample(Path copy) throws IOException {
    try (Stream<Path> files = Files.walk(EXAMPLE)) {
      for (Path file : files.filter(each -> !each.startsWith(EXAMPLE.resolve("target"))).toList()) {
        Files.copy(file, copy.resolve(EXAMPLE.relativize(file)));
      }
    }
    return copy;
  }

  /**
   * As after {@code mvn install}, but the user's own repository keeps the Gofka that it has: all
   * other groups are links into it.
   */
  private static Path repositoryWithThisBuild(Path repository) throws IOException {
    Path users = Path.of(System.getProperty("gofka.repository"));
    String version = BuiltJars.version();
    Path ours = Files.createDirectories(repository.resolve("io/gofka/gofka").resolve(version));
    Files.copy(BuiltJars.plain(), ours.resolve("gofka-" + version + ".jar"));
    Files.copy(Path.of("pom.xml"), ours.resolve("gofka-" + version + ".pom"));
    linkWhatIsMissing(repository, users);
    linkWhatIsMissing(repository.resolve("io"), users.resolve("io"));
    return repository;
  }

  private static void linkWhatIsMissing(Path folder, Path from) throws IOException {
    try (Stream<Path> groups = Files.list(from)) {
      for (Path group : groups.toList()) {
        Path link = folder.resolve(group.getFileName());
        if (!Files.exists(link)) {
          Files.createSymbolicLink(link, group);
        }
      }
    }
  }

  private static void build(Path project, Path repository) {
    List<String> maven =
        List.of(
            "mvn",
            "-B",
            "-f",
            project.resolve("pom.xml").toString(),
            "-Dmaven.repo.local=" + repository,
            "-DargLine=-Xmx256m -XX:TieredStopAtLevel=1",
            "package");
    Map<String, String> environment = Map.of("MAVEN_OPTS", "-Xmx512m -XX:TieredStopAtLevel=1");
    try (ForkedProcess process = ForkedProcess.start(maven, environment, null)) {
      ForkedProcess.Result built = process.await(BUILD_LIMIT);
      assertEquals(0, built.exitCode(), built::all);
      assertTrue(built.out().contains("Tests run: 2, Failures: 0"), built::all);
    }
  }

  private static ForkedProcess start(Path project) {
    String jar = project.resolve("target/revenue.jar").toString();
    return ForkedProcess.start(
        Java.command("200m", List.of("-XX:TieredStopAtLevel=1", "-jar", jar)),
        Map.of("GOFKA_BOOTSTRAP", FIXTURE.bootstrap()),
        null);
  }
}
