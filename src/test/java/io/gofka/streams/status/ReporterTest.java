package io.gofka.streams.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.status.InstanceReport.Operator;
import io.gofka.streams.status.InstanceReport.Restore;
import io.gofka.streams.task.Now;
import io.gofka.streams.task.TaskStatus;
import io.gofka.streams.topology.TaskId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReporterTest {
  private final Reporter reporter = new Reporter("a", "v", 0);

  private static TaskStatus task(int partition, Phase phase, long lag, long records) {
    return new TaskStatus(
        new TaskId("orders", partition),
        List.of("orders"),
        phase,
        lag,
        Optional.empty(),
        records,
        0,
        0,
        Optional.empty(),
        Optional.empty(),
        List.of(new TaskStatus.Counts(4, records, 1)));
  }

  private InstanceReport at(long nowMs, TaskStatus... tasks) {
    return reporter.report(List.of(tasks), new Now(nowMs, 0));
  }

  private Restore restoreAt(long nowMs, long lag) {
    return at(nowMs, task(0, Phase.RESTORING, lag, 0)).tasks().get(0).restore().orElseThrow();
  }

  @Test
  void rateIsWhatAllTasksHaveAddedAlsoOneThatWasOpenedAgain() {
    at(5_000, task(0, Phase.RUNNING, 0, 1_000), task(1, Phase.RUNNING, 0, 1_000));
    assertEquals(
        List.of(new Operator(4, 1_550, 2, 110)),
        at(10_000, task(0, Phase.RUNNING, 0, 1_500), task(1, Phase.RUNNING, 0, 50)).operators());
  }

  @Test
  void reportIsDueEarlyOnlyWhenTasksOrPhasesHaveChanged() {
    at(0, task(0, Phase.RESTORING, 9, 0));
    assertFalse(reporter.isDue(List.of(task(0, Phase.RESTORING, 1, 0)), 4_000));
    assertTrue(reporter.isDue(List.of(task(0, Phase.RESTORING, 1, 0)), 4_999));
    assertTrue(reporter.isDue(List.of(task(0, Phase.RUNNING, 0, 0)), 1_000));
    assertTrue(reporter.isDue(List.of(task(1, Phase.RESTORING, 9, 0)), 1_000));
    assertTrue(reporter.isDue(List.of(), 1_000));
  }

  @Test
  void restoreTellsHowLongTheRestTakesAtItsSpeedSoFar() {
    assertEquals(new Restore(0, Optional.empty()), restoreAt(0, 0)); // Its end isn't known yet.
    assertEquals(new Restore(0, Optional.empty()), restoreAt(5_000, 1_000));
    assertEquals(new Restore(20, Optional.of(20_000L)), restoreAt(10_000, 800));
    at(15_000, task(0, Phase.RUNNING, 0, 0));
    assertEquals(new Restore(0, Optional.empty()), restoreAt(20_000, 10));
  }
}
