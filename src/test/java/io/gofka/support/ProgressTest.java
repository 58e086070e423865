package io.gofka.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class ProgressTest {
  @TempDir Path reports;

  static class Passing {
    @Test
    void passes() {}
  }

  static class Failing {
    @Test
    void fails() {
      throw new AssertionError("on purpose");
    }
  }

  @Test
  void countsTheTestsOfAllJvmsAndPrintsOnceInAnInterval() {
    String upTo = " passed, 0 failed, up to " + Passing.class.getName();

    assertEquals(List.of("    1" + upTo), printedBy(Passing.class, 0));
    assertEquals(List.of(), printedBy(Passing.class, 14_000));
    assertEquals(List.of("    3" + upTo), printedBy(Passing.class, 16_000));
  }

  @Test
  void failureNamesItsLog() {
    String name = Failing.class.getName();

    assertEquals(
        List.of(
            "FAILED: " + name + ", fails()",
            "  Its log: " + reports.resolve(name + "-output.txt"),
            "    0 passed, 1 failed, up to " + name),
        printedBy(Failing.class, 0));
  }

  private List<String> printedBy(Class<?> tests, long nowMs) {
    var console = new ByteArrayOutputStream();
    var progress =
        new Progress(
            Optional.of(reports.resolve("journal")),
            new PrintStream(console, true, UTF_8),
            () -> nowMs);
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .enableImplicitConfigurationParameters(false)
                .selectors(DiscoverySelectors.selectClass(tests))
                .build(),
            progress);
    return console.toString(UTF_8).lines().toList();
  }
}
