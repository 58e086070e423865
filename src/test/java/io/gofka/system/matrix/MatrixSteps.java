package io.gofka.system.matrix;

import static java.util.stream.Collectors.toSet;

import io.gofka.cli.HelpTextsTest;
import io.gofka.system.Step;
import io.gofka.system.badday.BadDaySteps;
import io.gofka.system.process.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Runs steps in a {@link Cell}, and returns the wrong answers.
 *
 * <p>A step's outcome is that of the cell, such as {@code 2.8 consumer}, or else of the release, or
 * else of the user, or else the usual outcome. A view, a page, and a step with the line {@code
 * repeated: REASON}, run until they have their outcome.
 */
final class MatrixSteps {
  /** {@link OldestKafkaIT} runs only this file. */
  static final String FIRST = "first.txt";

  static final String COMMANDS = "commands.txt";
  static final String ROUTES = "routes.txt";

  /** One paragraph, because there is one browser. */
  static final String PAGES = "pages.txt";

  /** Its steps move replicas, or need a cluster that doesn't change. */
  static final String LAST = "last.txt";

  private static final Path FOLDER = Path.of("src/test/resources/io/gofka/system/matrix");
  private static final String REPEATED = "repeated";
  private static final int SIDE_BY_SIDE = 6;

  /** A later release, Gofka, a schema registry, or the dashboard of a node. */
  private static final Pattern LACKS_A_FEATURE =
      Pattern.compile(
          "needs Kafka \\d|of Gofka|Apache Kafka and Gofka up to|--registry"
              + "|^404 .*(The HTTP API has no path|There is no view)");

  /** Brokers hide the topics that a user may not describe. */
  private static final Pattern LACKS_A_RIGHT =
      Pattern.compile("AUTHORIZATION_FAILED|lacks|There is no (such )?topic");

  private MatrixSteps() {}

  static List<List<Step>> paragraphs(String... files) {
    Set<String> words = new HashSet<>(Set.of(REPEATED));
    for (Release release : Release.values()) {
      for (User user : User.values()) {
        words.addAll(List.of(release.word, user.word(), release.word + " " + user.word()));
      }
    }
    return Step.paragraphs(Stream.of(files).map(FOLDER::resolve), words);
  }

  /** The bad day's steps of the commands and routes that have no step in the matrix. */
  static List<List<Step>> others() throws Exception {
    List<Step> own =
        paragraphs(FIRST, COMMANDS, ROUTES, LAST).stream().flatMap(List::stream).toList();
    CommandLine root = HelpTextsTest.commands().get(0);
    Set<String> commands =
        own.stream().filter(Step::isCommand).map(step -> step.commandIn(root)).collect(toSet());
    List<String> routes =
        BadDaySteps.routes().stream()
            .filter(route -> own.stream().anyMatch(step -> step.requests(route)))
            .toList();
    return BadDaySteps.harmless().stream()
        .map(
            paragraph ->
                paragraph.stream()
                    .filter(step -> !step.isCommand() || !commands.contains(step.commandIn(root)))
                    .filter(step -> routes.stream().noneMatch(step::requests))
                    .toList())
        .toList();
  }

  static List<String> run(Cell cell, String... files) throws Exception {
    return run(cell, paragraphs(files), (step, answer) -> step.accepts(answer, cell.words()));
  }

  /** Each must answer as Gofka does, or name what it lacks. */
  static List<String> runOthers(Cell cell) throws Exception {
    return run(
        cell,
        others(),
        (step, answer) ->
            step.accepts(answer)
                || LACKS_A_FEATURE.matcher(answer).find()
                || (cell.user() == User.CONSUMER && LACKS_A_RIGHT.matcher(answer).find()));
  }

  private static List<String> run(
      Cell cell, List<List<Step>> paragraphs, BiPredicate<Step, String> isRight) throws Exception {
    List<Callable<List<String>>> runs = new ArrayList<>();
    paragraphs.stream()
        .filter(Selection::has)
        .forEach(steps -> runs.add(() -> inOrder(cell, steps, isRight)));
    List<String> wrong = new ArrayList<>();
    ExecutorService threads = Executors.newFixedThreadPool(SIDE_BY_SIDE);
    try {
      for (Future<List<String>> run : threads.invokeAll(runs)) {
        wrong.addAll(run.get());
      }
    } finally {
      threads.shutdownNow();
    }
    return wrong;
  }

  private static List<String> inOrder(
      Cell cell, List<Step> steps, BiPredicate<Step, String> isRight) throws Exception {
    List<String> wrong = new ArrayList<>();
    for (Step step : steps.stream().filter(each -> !each.isLocal()).toList()) {
      String answer = isRepeated(step) ? lastAnswer(cell, step, isRight) : cell.run(step.line());
      cell.record(step.line(), answer);
      if (!isRight.test(step, answer)) {
        wrong.add(
            "%s: %s%n  expected: %s%n  answered: %s"
                .formatted(
                    cell.words()[0],
                    step.line(),
                    step.outcome(cell.words()).orElseThrow(),
                    answer));
      }
    }
    return wrong;
  }

  private static boolean isRepeated(Step step) {
    return step.line().matches("(GET /views/|OPEN |CLICK ).*")
        || step.outcomes().containsKey(REPEATED);
  }

  private static String lastAnswer(Cell cell, Step step, BiPredicate<Step, String> isRight) {
    String[] answer = {""};
    try {
      Await.slowlyUntil(
          step::line,
          Selection.PATIENCE,
          () -> {
            answer[0] = cell.run(step.line());
            return isRight.test(step, answer[0]);
          });
      return answer[0];
    } catch (AssertionError never) {
      return answer[0].isEmpty() ? never.toString() : answer[0];
    }
  }
}
