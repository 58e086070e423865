package io.gofka.system.operators;

import io.gofka.support.Amount;
import io.gofka.support.Seeds;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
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
      Duration.ofMinutes(Amount.of("gofka.sim.shrink.minutes", 2, 10));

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
    return seeds()
        .mapToObj(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> check("-Dgofka.sim.seed=" + seed, ScenarioGenerator.generate(seed))));
  }

  private DynamicTest replay(String file) {
    return DynamicTest.dynamicTest(
        file,
        () -> check("-Dgofka.sim.steps=" + file, Scenario.parse(Files.readString(Path.of(file)))));
  }

  private static LongStream seeds() {
    if (Seeds.isReplay()) {
      return LongStream.of(Long.getLong("gofka.sim.seed"));
    }
    long from = Long.getLong("gofka.sim.from", 0);
    Long minutes = Long.getLong("gofka.sim.minutes");
    if (minutes == null) {
      return LongStream.range(from, from + Amount.of("gofka.sim.seeds", 3, 60));
    }
    long deadlineNanos = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
    return LongStream.iterate(
        from, seed -> System.nanoTime() - deadlineNanos < 0, seed -> seed + 1);
  }

  private void check(String option, Scenario scenario) throws IOException {
    System.out.println("Scenario " + option);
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
        repeat: ./mvnw verify -Dit.test=OperatorsIT -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false %s
        or only these steps, with -Dgofka.sim.steps=%s
        %s
        """
            .formatted(shortest.cause().getMessage(), option, file, shortest.scenario()),
        failure.get().cause());
  }
}
