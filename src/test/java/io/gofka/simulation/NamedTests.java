package io.gofka.simulation;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Test classes that hunt the mutants whose cases no simulation reaches. A seed is the index of a
 * class.
 *
 * @param classes names below {@code io.gofka}
 */
record NamedTests(List<String> classes) {
  /** Runs the seed's class, and throws its first failure. */
  void check(long seed) {
    String name = "io.gofka." + classes.get(Math.floorMod(seed, classes.size()));
    TestExecutionSummary summary = run(name);
    if (!summary.getFailures().isEmpty()) {
      TestExecutionSummary.Failure first = summary.getFailures().get(0);
      throw new AssertionError(
          first.getTestIdentifier().getLegacyReportingName() + ": " + first.getException(),
          first.getException());
    }
    if (summary.getTestsSucceededCount() == 0) {
      throw new AssertionError(name + " has no test");
    }
  }

  /** The build's listeners and extensions stay out, since they would report a mutant's failures. */
  private static TestExecutionSummary run(String name) {
    var listener = new SummaryGeneratingListener();
    LauncherFactory.create(
            LauncherConfig.builder()
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .enableImplicitConfigurationParameters(false)
                .selectors(selectClass(NamedTests.class.getClassLoader(), name))
                .build(),
            listener);
    return listener.getSummary();
  }
}
