package io.gofka.system.cli;

import static io.gofka.support.Hang.LONG_LIMIT;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.demo.DemoPlan;
import io.gofka.chaos.demo.FreePorts;
import io.gofka.docs.ShellExamples;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.Demo;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Runs the commands of the tutorials in a copy of the checkout, on free ports. Maven's commands are
 * left to {@code BillingExampleIT}.
 */
class TutorialsIT {

  private static final Pattern PORT = Pattern.compile("\\b(909\\d|808\\d|420\\d\\d)\\b");

  /** Each line of a block with this comment keeps running in its own terminal. */
  private static final String KEEPS_RUNNING = "# until Ctrl-C";

  private final Path checkout = TestFolders.create("tutorial");
  private final Map<String, String> freePorts = new HashMap<>();
  private final Map<String, String> environment = new HashMap<>();
  private final List<ForkedProcess> terminals = new ArrayList<>();

  @BeforeEach
  void copyCheckout() throws IOException {
    Files.copy(Path.of("gofka"), checkout.resolve("gofka"), COPY_ATTRIBUTES);
    Path jar = Files.createDirectory(checkout.resolve("target")).resolve("gofka.jar");
    Files.createSymbolicLink(jar, GofkaProcess.jar().toAbsolutePath());
    for (String file :
        List.of(
            "pom.xml",
            "conf/node1.yaml",
            "conf/node2.yaml",
            "conf/node3.yaml",
            "examples/billing/src/main/java/com/example/Billing.java")) {
      Files.createDirectories(checkout.resolve(file).getParent());
      Files.writeString(checkout.resolve(file), withFreePorts(Files.readString(Path.of(file))));
    }
    // Otherwise the script would say that the sources are newer than the jar.
    Files.setLastModifiedTime(checkout.resolve("pom.xml"), Files.getLastModifiedTime(jar));
    String java = System.getProperty("java.home");
    environment.put("JAVA_HOME", java);
    environment.put("PATH", java + "/bin:" + System.getenv("PATH"));
    // With -Xshare, the script makes no class-data archive.
    environment.put("JDK_JAVA_OPTIONS", "-Xmx200m -XX:TieredStopAtLevel=1 -Xshare:auto");
  }

  @AfterEach
  void closeTerminals() {
    terminals.forEach(ForkedProcess::close);
    terminals.clear();
  }

  @InLongRuns
  @Test
  void gettingStartedLeadsToAClusterThatSurvivesAKilledLeader() throws IOException {
    environment.put("GOFKA_BOOTSTRAP", withFreePorts("127.0.0.1:9092"));
    environment.put("KAFKA_LISTENERS", withFreePorts("PLAINTEXT://127.0.0.1:9092"));
    environment.put("HTTP_PORT", withFreePorts("8080"));
    for (ShellExamples step : steps("docs/getting-started.md")) {
      String commands = step.commands();
      if (commands.contains("conf/node1.yaml")) {
        closeTerminals();
        environment.remove("KAFKA_LISTENERS");
        environment.remove("HTTP_PORT");
      }
      if (commands.contains(KEEPS_RUNNING)) {
        openTerminals(commands);
      } else if (commands.contains("PID")) {
        ForkedProcess secondNode = terminals.get(1);
        assertPrints(step.output(), commands.replace("PID", "" + secondNode.pid()));
        assertEquals(137, secondNode.await(LONG_LIMIT).exitCode(), "128 + SIGKILL");
      } else if (!commands.startsWith("./mvnw")) {
        assertPrints(step.output(), commands);
      }
    }
  }

  @InLongRuns
  @Test
  void experimentsWithTheDemoShowWhatThePageSays() throws IOException {
    List<ShellExamples> steps = steps("docs/learn-kafka.md");
    assertEquals("./gofka demo", steps.get(0).commands().replace(KEEPS_RUNNING, "").strip());
    String usual = DemoPlan.of(3, 3, 9092, 8080, new FreePorts(port -> true)).bootstrap();
    assertEquals("export GOFKA_BOOTSTRAP=" + usual, steps.get(1).commands().strip());
    try (Demo demo = Demo.start(checkout)) {
      String brokers = demo.suggestedBootstrap();
      assertEquals(3, brokers.split(",").length, brokers);
      environment.put("GOFKA_PAGE", demo.page());
      environment.put("GOFKA_BOOTSTRAP", brokers);
      steps.stream().skip(2).forEach(step -> assertPrints(step.output(), step.commands()));
    }
  }

  private static List<ShellExamples> steps(String page) throws IOException {
    List<ShellExamples> steps = ShellExamples.of(Path.of(page));
    assertTrue(steps.size() > 6, "only " + steps.size());
    return steps;
  }

  private void openTerminals(String commands) {
    commands.lines().forEach(line -> terminals.add(start("exec " + line)));
    for (ForkedProcess terminal : terminals) {
      Await.until(
          () -> commands + " is ready: " + terminal.out() + terminal.err(),
          LONG_LIMIT,
          () -> terminal.out().contains("is ready for"));
    }
  }

  /** Lines may come in any order, as partitions do. Output with "…" for any text is an excerpt. */
  private void assertPrints(String shown, String commands) {
    var last = new AtomicReference<ForkedProcess.Result>();
    // A scenario is refused until the dashboard has a report from each node.
    Await.slowlyUntil(
        () -> commands + " is accepted: " + last.get(),
        () -> {
          last.set(run(commands));
          return !last.get().err().contains("Try again");
        });
    ForkedProcess.Result result = last.get();
    String transcript = commands + result.all();
    assertEquals(0, result.exitCode(), transcript);
    List<String> printed = result.out().lines().sorted().toList();
    if (shown.contains("…")) {
      for (String line : shown.lines().toList()) {
        String pattern = Stream.of(line.split("…", -1)).map(Pattern::quote).collect(joining(".*"));
        assertTrue(
            printed.stream().anyMatch(each -> each.matches(pattern)), line + "\n" + transcript);
      }
    } else if (!shown.isEmpty()) {
      assertEquals(shown.lines().sorted().toList(), printed, transcript);
    }
  }

  private ForkedProcess.Result run(String commands) {
    ForkedProcess shell = start(commands);
    try {
      return shell.await(LONG_LIMIT);
    } finally {
      shell.killWithChildren();
    }
  }

  private ForkedProcess start(String commands) {
    String script = "set -eo pipefail\ncd '" + checkout + "'\n" + commands;
    return ForkedProcess.start(List.of("bash", "-c", script), environment, null);
  }

  private String withFreePorts(String text) {
    return PORT.matcher(text)
        .replaceAll(port -> freePorts.computeIfAbsent(port.group(), usual -> "" + Ports.free()));
  }
}
