package io.gofka.dashboard.area.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.dashboard.report.TrafficStep;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrafficHistoryTest {
  private final TrafficHistory history = new TrafficHistory(0);

  @Test
  void stepHasTheRatesSinceTheOneBeforeAlsoWhenItsTimerIsEarlyOrLate() {
    history.add(500, 50, 5_000, 499_999);
    history.add(2_500, 50, 15_000, 510_020);
    TrafficStep paused = new TrafficStep(200, 0);
    assertEquals(
        Map.of(99L, new TrafficStep(100, 10), 100L, paused, 101L, paused), history.steps());
  }

  @Test
  void stepsAreBoundedAfterALongPauseAndWhenTheClockIsSetBack() {
    history.add(0, 0, 5_000, 500_000);
    history.add(0, 0, 86_400_000, 86_895_000);
    assertEquals(TrafficStep.STEPS, history.steps().size());
    history.add(0, 0, 86_405_000, 500_000);
    assertEquals(Set.of(99L), history.steps().keySet());
  }
}
