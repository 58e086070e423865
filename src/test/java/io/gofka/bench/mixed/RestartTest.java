package io.gofka.bench.mixed;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RestartTest {
  /** The nodes of the sampled or the other steps, with k for a kill and s for a clean stop. */
  private static String steps(int minutes, boolean sampled) {
    return Restart.plan(Duration.ofMinutes(minutes)).stream()
        .filter(step -> step.isSampled() == sampled)
        .map(step -> step.node() + (step.isKill() ? "k" : "s"))
        .collect(joining(" "));
  }

  @Test
  void everyNodeIsStoppedAndKilledBeforeNodeOneStaysUp() {
    assertEquals("1s 2k 3s 1k 2s 3k", steps(30, false));
    assertEquals("2k 3s 2s 3k 2k 3s 2s 3k 2k 3s 2s 3k", steps(30, true));
  }

  @Test
  void shortestRunSamplesEachRestartingNodeThreeTimes() {
    assertEquals("2s 3k 2k 3s 2s 3k", steps(1, true));
  }
}
