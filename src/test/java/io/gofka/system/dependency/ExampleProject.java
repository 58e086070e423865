package io.gofka.system.dependency;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.docs.ShellExamples;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.LogAudit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A user's copy of a project of {@code examples}, in a folder outside the checkout. */
final class ExampleProject {

  private static final String SMALL_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  private final Path project;
  private final MavenRepository repository;
  private final List<String> jvmOptions = new ArrayList<>();

  ExampleProject(String name, Path folder) throws IOException {
    project = folder.resolve("project");
    Path example = Path.of("examples", name);
    try (Stream<Path> files = Files.walk(example)) {
      for (Path file : files.filter(each -> !each.startsWith(example.resolve("target"))).toList()) {
        Files.copy(file, project.resolve(example.relativize(file)));
      }
    }
    repository = new MavenRepository(folder.resolve("repository"));
  }

  void edit(String file, String regex, String replacement) throws IOException {
    String before = Files.readString(project.resolve(file));
    String after = before.replaceAll(regex, replacement);
    assertFalse(after.equals(before), "nothing in " + file + " matches " + regex);
    Files.writeString(project.resolve(file), after);
  }

  /** Runs {@code mvn package}, in which this many tests must pass. */
  void build(int tests) throws IOException {
    List<String> maven =
        List.of(
            "mvn",
            "-B",
            "--no-transfer-progress",
            "-f",
            project.resolve("pom.xml").toString(),
            "-Dmaven.repo.local=" + repository.folder(),
            "-Dquarkus.analytics.disabled=true",
            "-DargLine=-Xmx600m " + SMALL_JVM,
            "package");
    Map<String, String> environment = Map.of("MAVEN_OPTS", "-Xmx600m " + SMALL_JVM);
    try (ForkedProcess process = ForkedProcess.start(maven, environment, null)) {
      ForkedProcess.Result built = process.await(LONG_LIMIT);
      repository.keepDownloads();
      assertEquals(0, built.exitCode(), built::all);
      String passed = "Tests run: " + tests + ", Failures: 0, Errors: 0, Skipped: 0";
      assertTrue(built.out().contains(passed), built::all);
    }
  }

  /** The block of the README that has this text, as a script that runs in the project's folder. */
  ShellExamples step(String text) throws IOException {
    ShellExamples step = block(text);
    return new ShellExamples("set -e\ncd '" + project + "'\n" + step.commands(), step.output());
  }

  /** Starts the jar that the README names. */
  ForkedProcess start(Map<String, String> environment) throws IOException {
    String java = "java -jar ";
    Path jar = project.resolve(block(java).commands().substring(java.length()).strip());
    var options = new ArrayList<>(jvmOptions);
    options.addAll(List.of("-XX:TieredStopAtLevel=1", "-jar", jar.toString()));
    return ForkedProcess.start(Java.command("200m", options), environment, null);
  }

  /** For {@link #start}. */
  void addJvmOption(String option) {
    jvmOptions.add(option);
  }

  static void assertStopsWithoutWarnings(ForkedProcess application) {
    application.terminate();
    ForkedProcess.Result end = application.await(LIMIT);
    // Quarkus warns that it registers this gauge of its own Netty twice, also without Gofka.
    String log =
        LogAudit.withoutDelays(end.all()).replaceAll(".*netty\\.eventexecutor\\.workers.*", "");
    assertFalse(log.matches("(?s).*(WARN|ERROR|Exception).*"), end::all);
  }

  private ShellExamples block(String text) throws IOException {
    return ShellExamples.of(project.resolve("README.md")).stream()
        .filter(step -> step.commands().contains(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError("the README has no " + text));
  }
}
