package io.gofka.system.badday;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.HelpTextsTest;
import io.gofka.dashboard.AllAreas;
import io.gofka.dashboard.Area;
import io.gofka.node.TestVertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Holds the steps of {@link BadDayIT} against the real commands and routes. */
class BadDayStepsTest {
  private final List<Step> steps = Step.all();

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
        .formatted(Step.FOLDER.resolve(file), example);
  }

  @Test
  void everyCommandHasAStep() {
    List<CommandLine> tree = HelpTextsTest.commands();
    Set<String> missing = new TreeSet<>();
    tree.forEach(command -> missing.add(command.getCommandSpec().qualifiedName()));
    missing.removeIf(name -> name.matches("gofka .+ help"));

    for (Step step : steps.stream().filter(Step::isCommand).toList()) {
      CommandLine command = tree.get(0);
      for (String word : Stream.of(step.line().split(" ", -1)).skip(1).toList()) {
        if (!command.getSubcommands().containsKey(word)) {
          break;
        }
        command = command.getSubcommands().get(word);
      }
      missing.remove(command.getCommandSpec().qualifiedName());
    }

    assertEquals(Set.of(), missing, remedy(Step.COMMANDS, "gofka COMMAND ARGUMENTS"));
  }

  @Test
  void everyRouteOfTheDashboardHasAStep() throws Exception {
    List<String> missing = new ArrayList<>();
    List<Area> areas = AllAreas.create(TestVertx.forTest());
    AllAreas.calls(areas).forEach(call -> missing.add(call.method() + " " + call.path()));
    areas.forEach(area -> area.views().forEach(view -> missing.add("GET /views/" + view.name())));

    missing.removeIf(
        route -> {
          String request = route.replaceAll("\\{\\w+}", "[^/? ]+") + "([? ].*)?";
          return steps.stream().anyMatch(step -> !step.isLocal() && step.line().matches(request));
        });

    assertEquals(List.of(), missing, remedy(Step.ROUTES, "METHOD /path?query {\"a\":\"body\"}"));
  }

  @Test
  void everyStepHasAnOutcomeInEverySituation() {
    for (Step step : steps) {
      for (Situation situation : Situation.values()) {
        assertTrue(
            step.isLocal() || step.outcome(situation).isPresent(),
            "Add a line 'usually:' or '" + situation.word() + ":' below " + step.line());
      }
    }
  }

  @Test
  void answerNeedsTheCodeAndAllTextsInTheirOrder() {
    Step step = new Step("gofka topics", Map.of("usually", "1 a b ... c", "frozen", "0"));

    assertTrue(step.accepts(Situation.OFFLINE, "1 x a \n b y c"));
    assertTrue(step.accepts(Situation.FROZEN, "0 anything"));
    assertFalse(step.accepts(Situation.OFFLINE, "10 a b c"));
    assertFalse(step.accepts(Situation.OFFLINE, "1 c a b"));
    assertFalse(step.accepts(Situation.OFFLINE, "1 a b"));
  }
}
