package io.gofka.system.badday;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every command and every route of the dashboard in each {@link Situation}, and compares the
 * answers with the {@link Step}s.
 *
 * <p>No duration is measured. A command that waits out its timeout has another outcome than a
 * command that recognizes the fault. With a partition offline, the timeout is an hour.
 */
@Needs(Need.RCLONE)
class BadDayIT {
  private static final int SIDE_BY_SIDE = 12;

  @TempDir Path files;

  @Test
  void withAPartitionOffline() throws Exception {
    assertOutcomes(Situation.OFFLINE);
  }

  @InLongRuns
  @Test
  void withABrokerFrozen() throws Exception {
    assertOutcomes(Situation.FROZEN);
  }

  @InLongRuns
  @Test
  void withoutAController() throws Exception {
    assertOutcomes(Situation.NO_CONTROLLER);
  }

  @InLongRuns
  @Test
  void withoutTheBucket() throws Exception {
    assertOutcomes(Situation.NO_BUCKET);
  }

  private void assertOutcomes(Situation situation) throws Exception {
    List<String> wrong = new ArrayList<>();
    ExecutorService threads = Executors.newFixedThreadPool(SIDE_BY_SIDE);
    try (var cluster = new DamagedCluster(situation, files)) {
      cluster.start();
      for (var paragraphs :
          List.of(BadDaySteps.harmless(), BadDaySteps.paragraphs(BadDaySteps.FAULTS))) {
        List<Future<List<String>>> running =
            paragraphs.stream()
                .map(steps -> threads.submit(() -> differences(cluster, situation, steps)))
                .toList();
        for (int i = 0; i < running.size(); i++) {
          try {
            wrong.addAll(running.get(i).get(Hang.LIMIT_MS, TimeUnit.MILLISECONDS));
          } catch (TimeoutException hangs) {
            running.get(i).cancel(true);
            wrong.add("A step hangs in the paragraph of: " + paragraphs.get(i).get(0).line());
          }
        }
      }
      assertEquals("", String.join("\n\n", wrong), situation.word());
    } finally {
      threads.shutdownNow();
    }
  }

  private static List<String> differences(
      DamagedCluster cluster, Situation situation, List<Step> steps)
      throws IOException, InterruptedException {
    List<String> wrong = new ArrayList<>();
    for (Step step : steps.stream().filter(each -> !each.isLocal()).toList()) {
      String answer = cluster.run(step.line());
      if (!step.accepts(answer, situation.word())) {
        wrong.add(
            "%s%n  expected: %s%n  answered: %s"
                .formatted(step.line(), step.outcome(situation.word()).orElseThrow(), answer));
      }
    }
    return wrong;
  }
}
