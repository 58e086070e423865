package io.gofka.system.operators;

import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * No sequence of ordinary actions destroys or falsifies a record. The options are in
 * docs/testing.md.
 */
class OperatorsIT {
  private static final Duration SHRINK_LIMIT =
      Duration.ofMinutes(Integer.getInteger("gofka.sim.shrink.minutes", 2));

  private static S3Server server;

  /** Only the first failure is shrunk, so that a broken build ends soon. */
  private boolean hasFailed;

  @BeforeAll
  static void startBucket() throws IOException {
    server = S3Server.seaweedFs();
  }

  @AfterAll
  static void stopBucket() {
    if (server != null) { // Null if the test is skipped.
      server.close();
    }
  }

  @TestFactory
  Stream<DynamicTest> consumersReadWhatTheDocsPromise() {
    String files = System.getProperty("gofka.sim.steps");
    if (files != null) {
      return Stream.of(files.split(",")).map(this::replay);
    }
    // Every third seed has three nodes, beginning with seed 2.
    return Seeds.of(1, 1, 300).from(2).stream()
        .mapToObj(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> {
                      Seeds.begin(seed);
                      check("of seed " + seed, ScenarioGenerator.generate(seed));
                    }));
  }

  @TestFactory
  @InLongRuns
  DynamicTest clusterRecoversFromAnExportThatNamesDeletedObjects() {
    return replay("src/test/resources/io/gofka/system/operators/outdated-export.txt");
  }

  @TestFactory
  @InLongRuns
  DynamicTest backupFollowsAClusterWhoseDisksGoBack() {
    return replay("src/test/resources/io/gofka/system/operators/backup-after-rollback.txt");
  }

  @TestFactory
  @InLongRuns
  DynamicTest copyStaysTieredWhenTheSourceTurnsTieringOff() {
    return replay("src/test/resources/io/gofka/system/operators/source-ends-tiering.txt");
  }

  private DynamicTest replay(String file) {
    return DynamicTest.dynamicTest(
        file, () -> check(file, Scenario.parse(Files.readString(Path.of(file)))));
  }

  private void check(String name, Scenario scenario) throws IOException {
    System.out.println("Scenario " + name);
    Optional<ScenarioRun.Failure> failure = ScenarioRun.run(server, scenario);
    if (failure.isEmpty()) {
      return;
    }
    ScenarioRun.Failure shortest =
        Shrinker.shrink(
            failure.get(),
            it -> ScenarioRun.run(server, it),
            hasFailed ? Duration.ZERO : SHRINK_LIMIT);
    hasFailed = true;
    Path file = TestFolders.create("operators-failure").resolve("steps.txt");
    Files.writeString(file, shortest.scenario() + "\n");
    throw new AssertionError(
        """
        %s
        only these steps run with -Dgofka.sim.steps=%s
        %s
        """
            .formatted(shortest.cause().getMessage(), file, shortest.scenario()),
        failure.get().cause());
  }
}
