package io.gofka.system.dependency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.docs.ShellExamples;
import io.gofka.support.InLongRuns;
import io.gofka.system.Shell;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Ports;
import io.gofka.testing.GofkaCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A user copies the example for Quarkus or Spring Boot, builds it with its tests, starts the
 * packaged application, and follows the README.
 */
@InLongRuns
class FrameworkExamplesIT {
  private static final String BILLING = "src/main/java/com/example/Billing.java";

  @TempDir Path folder;
  private final String port = Integer.toString(Ports.free());

  @Test
  void shopRunsInQuarkus() throws IOException {
    runInQuarkus(new ExampleProject("quarkus", folder));
  }

  @Test
  void shopRunsInAnOlderQuarkus() throws IOException {
    var project = new ExampleProject("quarkus", folder);
    project.edit("pom.xml", "(?<=<quarkus.platform.version>)[^<]+", "3.27.1");
    project.edit("pom.xml", "quarkus-junit", "quarkus-junit5");
    project.addJvmOption("--sun-misc-unsafe-memory-access=allow"); // For this Quarkus's own Netty.
    runInQuarkus(project);
  }

  @Test
  void shopRunsInSpringBoot4() throws IOException {
    runInSpring(new ExampleProject("spring-boot", folder));
  }

  @Test
  void shopRunsInSpringBoot3() throws IOException {
    var project = new ExampleProject("spring-boot", folder);
    project.edit("pom.xml", "(?<=<version>)4\\.[^<]+", "3.5.16");
    project.edit(BILLING, "boot.health.contributor", "boot.actuate.health");
    runInSpring(project);
  }

  private void runInQuarkus(ExampleProject project) throws IOException {
    project.build(2);
    run(project, "KAFKA_BOOTSTRAP_SERVERS", "QUARKUS_HTTP_PORT");
  }

  private void runInSpring(ExampleProject project) throws IOException {
    project.build(1);
    run(project, "SPRING_KAFKA_BOOTSTRAP_SERVERS", "SERVER_PORT");
  }

  private void run(ExampleProject project, String bootstrapVariable, String portVariable)
      throws IOException {
    project.edit("README.md", "localhost:8000", "127.0.0.1:" + port);
    try (var cluster = GofkaCluster.start()) {
      Shell shell = new Shell(cluster.bootstrap());
      shell.out(project.step("gofka topics create").commands());
      var environment = Map.of(bootstrapVariable, cluster.bootstrap(), portVariable, port);
      try (ForkedProcess application = project.start(environment)) {
        Supplier<String> log = () -> application.out() + application.err();
        // Each question to the health check starts a shell, so wait for the consumer's log first.
        Await.until(log, () -> !application.isAlive() || log.get().contains("has got"));
        assertTrue(application.isAlive(), log);
        ShellExamples health = project.step("/health");
        Await.until(
            log, () -> shell.out(health.commands().strip() + " || true").equals(health.output()));

        shell.out(project.step("/orders").commands());
        cluster.awaitConsumed("billing", "orders");
        cluster.awaitConsumed("spending", "orders");
        for (ShellExamples step : List.of(project.step("/spent"), project.step("/metrics"))) {
          assertEquals(step.output().strip(), shell.out(step.commands()).strip(), log);
        }
        ExampleProject.assertStopsWithoutWarnings(application);
      }
    }
  }
}
