package io.gofka.system.badday;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.HelpTextsTest;
import io.gofka.system.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Holds the steps of {@link BadDayIT} against the real commands and routes. */
class BadDayStepsTest {
  private final List<Step> steps = BadDaySteps.all();

  private static String remedy(String file, String example) {
    return """
        Add a paragraph for each to %s, and run BadDayIT:

        %s
          usually: CODE a text of the output ... a later text
          offline, frozen: CODE a text that names what is missing
          no-controller: CODE ...
          no-bucket: CODE ...

        CODE is the exit code or the HTTP status. A command that uses no running cluster has only the
        line "  local: REASON". DamagedCluster lists the topics and groups. Without a step"""
        .formatted(BadDaySteps.FOLDER.resolve(file), example);
  }

  @Test
  void everyCommandHasAStep() {
    List<CommandLine> tree = HelpTextsTest.commands();
    Set<String> missing = new TreeSet<>();
    tree.forEach(command -> missing.add(command.getCommandSpec().qualifiedName()));
    missing.removeIf(name -> name.matches("gofka .+ help"));

    steps.stream().filter(Step::isCommand).forEach(it -> missing.remove(it.commandIn(tree.get(0))));

    assertEquals(Set.of(), missing, remedy(BadDaySteps.COMMANDS, "gofka COMMAND ARGUMENTS"));
  }

  @Test
  void everyRouteOfTheDashboardHasAStep() throws Exception {
    List<String> missing = new ArrayList<>(BadDaySteps.routes());

    missing.removeIf(
        route -> steps.stream().anyMatch(step -> !step.isLocal() && step.requests(route)));

    assertEquals(
        List.of(), missing, remedy(BadDaySteps.ROUTES, "METHOD /path?query {\"a\":\"body\"}"));
  }

  @Test
  void everyStepHasAnOutcomeInEverySituation() {
    for (Step step : steps) {
      for (Situation situation : Situation.values()) {
        assertTrue(
            step.isLocal() || step.outcome(situation.word()).isPresent(),
            "Add a line 'usually:' or '" + situation.word() + ":' below " + step.line());
      }
    }
  }

  @Test
  void answerNeedsTheCodeAndAllTextsInTheirOrder() {
    Step step = new Step("gofka topics", Map.of("usually", "1 a b ... c", "frozen", "0"));

    assertTrue(step.accepts("1 x a \n b y c", Situation.OFFLINE.word()));
    assertTrue(step.accepts("0 anything", Situation.FROZEN.word()));
    assertFalse(step.accepts("10 a b c", Situation.OFFLINE.word()));
    assertFalse(step.accepts("1 c a b", Situation.OFFLINE.word()));
    assertFalse(step.accepts("1 a b", Situation.OFFLINE.word()));
  }
}
