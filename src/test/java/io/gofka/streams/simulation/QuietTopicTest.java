package io.gofka.streams.simulation;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Windows of ten seconds with default settings, while no partition of their topic gets records. */
@ExtendWith(QuietLogs.class)
class QuietTopicTest {
  private final World world = new World(0, false, 50_000_000);
  private final Instant start = TimedApplication.now(world);
  private final TimedApplication app =
      new TimedApplication(world, ofSeconds(10), ofSeconds(5), "in");

  /** The backlog reaches one partition well before the other. */
  @ParameterizedTest
  @ValueSource(ints = {185, 900})
  void onlyProducerLosesNothingByAPause(int pauseSeconds) {
    app.startInstance();
    for (int second = 0; second < 100; second++) {
      runUntil(second);
      app.send(second % 2, start.plusSeconds(second));
    }
    for (int partition = 0; partition < 2; partition++) {
      runUntil(100 + pauseSeconds + 20 * partition);
      for (int second = 100 + partition; second < 200; second += 2) {
        app.send(partition, start.plusSeconds(second));
      }
    }
    app.complete();

    assertEquals(List.of(), app.late);
    assertEquals(200, app.total());
  }

  @Test
  void earlierWindowsCloseAndTheLastWaitsForARecordAndNamesBothRemedies() {
    app.startInstance();
    app.send(0, start);
    app.send(0, start.plusSeconds(15));
    runUntil(30);
    assertEachInputSays("the last window waits for a record");
    assertTrue(app.running().getFirst().status().toString().contains("until in-1 follows"));

    runUntil(600);
    assertEquals(1, app.total());
    assertEachInputSays("the last window waits for a record");
    assertEachInputSays("app.idleAfter(…)");
    assertEachInputSays("gofka streams complete shop --until TIME");

    app.send(0, start.plusSeconds(25));
    runUntil(760);
    assertEquals(2, app.total());
  }

  private void assertEachInputSays(String part) {
    var status = app.running().getFirst().status();
    assertEquals(
        2,
        status.tasks().stream()
            .filter(task -> task.topics().contains("in"))
            .filter(task -> task.waiting().orElse("").contains(part))
            .count(),
        status::toString);
  }

  private void runUntil(int second) {
    TimedApplication.runUntil(world, start.plusSeconds(second));
  }
}
