package io.gofka.system.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Amount;
import io.gofka.support.Seeds;
import io.gofka.support.Shrinking;
import io.gofka.system.process.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Gofka answers as Apache Kafka does. The package's description has the options. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // All shapes add to the same survey.
class DifferentialIT {
  private static final Path REPORT = Path.of("target", "differential.txt");
  private static final int SEEDS_FOR_ALL_VERSIONS = 50;
  private static final boolean IS_SURVEY = Boolean.getBoolean("gofka.diff.survey");
  private static final Duration SHRINK_LIMIT =
      Duration.ofMinutes(Integer.getInteger("gofka.sim.shrink.minutes", 2));

  private final Optional<List<String>> runningKafka = option("gofka.diff.kafka");
  private final List<Family> families =
      option("gofka.diff.families")
          .map(names -> names.stream().map(Family::named).toList())
          .orElse(Family.ALL);
  private final Optional<List<String>> chosenShapes =
      option("gofka.diff.shapes").or(() -> runningKafka.map(nodes -> List.of(nodes.size() + "x8")));
  private final List<Shape> shapes =
      chosenShapes.orElse(List.of("1x8", "3x1", "1x1", "3x8").subList(0, Amount.of(1, 4))).stream()
          .map(Shape::parse)
          .toList();
  private final Seeds seeds = Seeds.of(3, 3, 120).sharedBy(shapes.size());
  private final Survey survey = new Survey();

  private static Optional<List<String>> option(String name) {
    return Optional.ofNullable(System.getProperty(name)).map(list -> List.of(list.split(",", -1)));
  }

  List<Shape> shapes() {
    return shapes;
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void answersDifferOnlyAsTheProtocolPageSays(Shape shape) throws IOException {
    startAndCompare(shape);

    assertEquals(0, survey.kindsOfDifferences(shape).size(), "kinds of differences in " + REPORT);
    if (seeds.isFullSample() && families.equals(Family.ALL) && chosenShapes.isEmpty()) {
      assertEquals(List.of(), survey.missingApis(), "APIs that no family has drawn");
    }
    if (mustReachEveryVersion(shape)) {
      assertEquals(List.of(), survey.missingVersions(), "versions that no family has drawn");
    }
  }

  private boolean mustReachEveryVersion(Shape shape) {
    return Amount.includesAllTests()
        && shape.equals(shapes.get(0))
        && families.equals(Family.ALL)
        && !Seeds.isReplay();
  }

  private Iterator<Long> seedsForMissingVersions() {
    return LongStream.range(0, SEEDS_FOR_ALL_VERSIONS)
        .filter(seed -> !seeds.isFixed(seed))
        .takeWhile(seed -> !survey.missingVersions().isEmpty())
        .peek(Seeds::begin)
        .iterator();
  }

  private void startAndCompare(Shape shape) throws IOException {
    try (Cluster kafkaNodes = shape.kafka();
        Cluster gofkaNodes = shape.gofka()) {
      if (runningKafka.isEmpty()) {
        kafkaNodes.start();
      }
      gofkaNodes.start();
      try (var kafka =
              new ComparedCluster(
                  runningKafka.map(it -> String.join(",", it)).orElseGet(kafkaNodes::bootstrap));
          var gofka = new ComparedCluster(gofkaNodes.bootstrap())) {
        Function<Sequence, SequenceRun.Result> run =
            sequence -> SequenceRun.run(sequence, kafka, gofka);
        compare(shape, seeds.iterator(), run);
        if (shape.equals(shapes.get(0)) && !Seeds.isReplay()) {
          compare(shape, Seeds.kept("differential-seeds.txt").iterator(), run);
        }
        if (mustReachEveryVersion(shape)) {
          compare(shape, seedsForMissingVersions(), run);
        }
      }
    }
  }

  private void compare(
      Shape shape, Iterator<Long> remaining, Function<Sequence, SequenceRun.Result> run)
      throws IOException {
    while (remaining.hasNext()) {
      long seed = remaining.next();
      for (Family family : families) {
        SequenceRun.Result result;
        try {
          result = run.apply(Sequence.of(family, seed));
        } catch (AssertionError failure) {
          if (!IS_SURVEY) {
            throw failure;
          }
          survey.addFailure(shape, family, failure);
          continue;
        }
        survey.add(shape, result);
        if (Seeds.isReplay()) {
          System.out.println(result.trace());
        }
        if (!result.differences().isEmpty() && !IS_SURVEY) {
          throw new AssertionError(
              "-Dgofka.diff.shapes="
                  + shape
                  + " "
                  + result.performed()
                  + "\n"
                  + shrink(result, run));
        }
      }
      System.out.println(survey.progress(shape));
      Files.writeString(REPORT, survey.toString());
    }
  }

  /** Describes the first difference, after the fewest steps that still show it. */
  private static String shrink(
      SequenceRun.Result failed, Function<Sequence, SequenceRun.Result> run) {
    long deadlineNanos = System.nanoTime() + SHRINK_LIMIT.toNanos();
    String kind = failed.differences().get(0).kind();
    var shortest = new AtomicReference<>(failed);
    Shrinking.removeSteps(
        () -> shortest.get().performed().steps(),
        fewer -> {
          if (isBefore(deadlineNanos)) {
            SequenceRun.Result result = run.apply(failed.performed().with(fewer));
            result.find(kind).ifPresent(found -> shortest.set(result));
          }
        });
    return shortest.get().find(kind).orElseThrow()
        + "\nThe shortest sequence:\n"
        + shortest.get().trace();
  }

  private static boolean isBefore(long deadlineNanos) {
    return System.nanoTime() - deadlineNanos < 0;
  }
}
