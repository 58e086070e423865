package io.gofka.system.operators;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.operators.Violation.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Generating, printing and shrinking scenarios. */
class ScenarioTest {
  private final List<Scenario> scenarios =
      LongStream.range(0, 60).mapToObj(ScenarioGenerator::generate).toList();

  @Test
  void printedScenarioIsReadBack() {
    scenarios.forEach(it -> assertEquals(it, Scenario.parse(it.toString())));
  }

  @Test
  void seedsOfTheLongRunHaveEveryKindOfStep() {
    assertEquals(
        Set.of(Step.class.getPermittedSubclasses()),
        scenarios.stream()
            .flatMap(it -> it.steps().stream())
            .map(Step::getClass)
            .collect(Collectors.toSet()));
  }

  @Test
  void seedOfCiDestroysDataBetweenTwoBackups() {
    String kinds =
        scenarios.get(2).steps().stream()
            .filter(it -> it instanceof Step.RunBackup || BackupPlaces.isDestructive(it))
            .map(it -> it instanceof Step.RunBackup ? "backup" : "loss")
            .collect(Collectors.joining(" "));

    assertTrue(kinds.matches(".*backup( loss)+ backup.*"), kinds);
  }

  @Test
  void clustersOfTheLongRunMeetEveryDiskFaultAndEveryMoment() {
    List<Step.DamageDisk> steps =
        scenarios.stream()
            .filter(it -> it.setup().nodes() > 1)
            .flatMap(it -> it.steps().stream())
            .filter(Step.DamageDisk.class::isInstance)
            .map(Step.DamageDisk.class::cast)
            .toList();

    assertEquals(
        Set.of(Step.Fault.values()),
        steps.stream().map(Step.DamageDisk::fault).collect(Collectors.toSet()));
    assertEquals(
        Set.of(Step.Moment.values()),
        steps.stream().map(Step.DamageDisk::moment).collect(Collectors.toSet()));
  }

  @Test
  void everyTopicSettingOfTheDocsIsChanged() throws IOException {
    List<String> documented =
        Files.readAllLines(Path.of("docs/settings.md")).stream()
            .dropWhile(line -> !line.startsWith("| Topic setting"))
            .takeWhile(line -> line.startsWith("|"))
            .skip(2)
            .map(line -> line.split("`")[1])
            .toList();

    assertEquals(new TreeSet<>(documented), ScenarioGenerator.TOPIC_SETTINGS.keySet());
  }

  @Test
  void shrinkerKeepsOnlyTheStepsThatBreakTheSameRule() {
    List<Step> needed = List.of(new Step.Read("first"), new Step.Read("second"));
    List<Step> steps = new ArrayList<>(scenarios.get(2).steps());
    steps.add(5, needed.get(0));
    steps.add(20, needed.get(1));
    Function<Scenario, Optional<ScenarioRun.Failure>> run =
        it ->
            Optional.of(
                new ScenarioRun.Failure(
                    it,
                    new Violation(
                        it.steps().containsAll(needed) ? Rule.RECORD_LOST : Rule.WRONG_ANSWER,
                        "")));

    var shortest =
        Shrinker.shrink(
            run.apply(scenarios.get(2).with(steps)).orElseThrow(), run, Duration.ofDays(1));

    assertEquals(needed, shortest.scenario().steps());
    assertEquals(1, shortest.scenario().setup().nodes());
  }
}
