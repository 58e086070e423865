package io.gofka.tools.streams;

import static io.gofka.streams.status.Shop.NOW_MS;
import static io.gofka.streams.status.Shop.RECORDS;
import static io.gofka.streams.status.Shop.report;
import static io.gofka.streams.status.Shop.summary;
import static io.gofka.streams.status.Shop.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.InstanceReport;
import io.gofka.streams.status.Shop;
import io.gofka.streams.status.StoredDrops;
import io.gofka.streams.task.TimeWait;
import io.gofka.streams.topology.TaskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SummaryTest {
  private static List<String> ids(List<Summary.Instance> instances) {
    return instances.stream().map(Summary.Instance::id).toList();
  }

  /** Each task is a phase, a lag, and seconds behind the clock (-1: no time); or nobody has it. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RUNNING 0 0   | RUNNING 9 1      | RUNNING 0 6       | RUNNING 0 6     | none
          RUNNING 0 0   | RUNNING 0 0      | RUNNING 3 3600    | RUNNING 0 3600  | none
          RUNNING 0 0   | RUNNING 0 10     | RUNNING 0 15      | RUNNING 0 15    | orders-1 QUIET [by-customer]
          RUNNING 0 0   | RUNNING 9000 600 | RUNNING 900 605   | RUNNING 0 605   | orders-1 LAG [by-customer]
          RUNNING 0 0   | RUNNING 0 10     | RUNNING 0 15      | RUNNING 900 600 | by-customer-1 LAG []
          RUNNING 0 0   | RUNNING 0 -1     | RUNNING 900 -1    | RUNNING 0 -1    | orders-1 NO_RECORD [by-customer]
          RUNNING 0 0   | nobody           | RUNNING 0 60      | RUNNING 0 60    | orders-1 UNASSIGNED [by-customer]
          RUNNING 0 0   | STANDBY 0 -1     | RUNNING 0 60      | RUNNING 0 60    | orders-1 UNASSIGNED [by-customer]
          RUNNING 0 600 | STUCK 9 1        | RUNNING 0 605     | RUNNING 0 605   | orders-1 STUCK [by-customer]
          RUNNING 0 0   | RUNNING 0 0      | RESTORING 800 -1  | RUNNING 0 5     | by-customer-0 RESTORING []
          RUNNING 0 0   | RUNNING 0 0      | RESTORING 800 -1  | STUCK 9 5       | by-customer-1 STUCK []
          """)
  void holderIsTheCauseAndNotWhatWaitsForIt(
      String orders0, String orders1, String customer0, String customer1, String expected) {
    List<String> names = List.of("orders-0", "orders-1", "by-customer-0", "by-customer-1");
    List<String> states = List.of(orders0, orders1, customer0, customer1);
    List<InstanceReport.Task> tasks = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String[] words = states.get(i).split(" ", -1);
      if (words.length > 1) {
        tasks.add(
            task(
                names.get(i),
                Phase.valueOf(words[0]),
                Long.parseLong(words[1]),
                1_000 * Long.parseLong(words[2])));
      }
    }
    assertEquals(
        expected,
        summary(1, report("a", 0, tasks.toArray(InstanceReport.Task[]::new)))
            .holder()
            .map(holder -> holder.task().id() + " " + holder.cause() + " " + holder.alsoFor())
            .orElse("none"));
  }

  @Test
  void instanceThatHasDiedIsSilentAndLaterGone() {
    InstanceReport[] reports = {
      report("alive", 1_000, task("orders-0", Phase.RUNNING, 0, 0)),
      report("killed", 12_000, task("orders-1", Phase.RUNNING, 0, 0)),
      report("long-dead", 60_000),
      report("forgotten", 3_600_000)
    };
    assertEquals(List.of("alive", "killed"), ids(summary(4, reports).running()));
    Summary noticed = summary(1, reports);
    assertEquals("1 instance, 4 tasks, 3 unassigned", noticed.headline());
    assertEquals(List.of("killed", "long-dead"), ids(noticed.silent()));
    assertEquals("no instance runs, 4 tasks", summary(0, reports).headline());
    assertEquals(
        List.of("forgotten"),
        Shop.readerOf(RECORDS.report(reports[2]), RECORDS.report(reports[3]))
            .application()
            .expired(NOW_MS));
  }

  @Test
  void taskThatMovesIsShownOnceWhereItWasReportedLast() {
    InstanceReport.Task task = task("orders-0", Phase.RUNNING, 0, 0);
    Summary app = summary(2, report("new", 0, task), report("old", 4_000, task));
    assertEquals(4, app.tasks().size());
    assertEquals(Optional.of("new"), app.tasks().get(0).instance());
  }

  @Test
  void versionThatRunsIsShownAlsoAfterANewerOneHasFailed() {
    AppVersion newer = Shop.version("other");
    Application app =
        Shop.readerOf(RECORDS.version(newer, NOW_MS), RECORDS.report(report("a", 0))).application();
    assertEquals(Optional.of(Shop.VERSION), Summary.of(app, StoredDrops.NONE, 1, NOW_MS).version());
    assertEquals(Optional.of(newer), Summary.of(app, StoredDrops.NONE, 0, NOW_MS).version());
  }

  @Test
  void problemIsLeftOutForThoseWhoMayNotSeeRecords() {
    Summary app = summary(1, report("a", 0, task("orders-0", Phase.STUCK, 0, -1)));
    assertTrue(SummaryJson.of(app, app.tasks(), true).encode().contains("long overflow"));
    assertFalse(SummaryJson.of(app, app.tasks(), false).encode().contains("long overflow"));
  }

  @Test
  void holderWithAQuietInputSaysUntilWhenItWaits() {
    var quiet =
        new InstanceReport.Task(
            new TaskId("orders", 1),
            Phase.RUNNING,
            0,
            Optional.empty(),
            0,
            0,
            0,
            Optional.empty(),
            Optional.of("its time stands until noon"),
            Optional.empty());
    var report =
        report(
            "a",
            0,
            task("orders-0", Phase.RUNNING, 0, 0),
            quiet,
            task("by-customer-0", Phase.RUNNING, 0, -1),
            task("by-customer-1", Phase.RUNNING, 0, -1));

    assertEquals(
        "orders-1 holds time back, also for by-customer: its time stands until noon",
        summary(1, report).holder().orElseThrow().sentence());
  }

  @Test
  void pausedTaskIsNamedAsTheCause() {
    var paused =
        new InstanceReport.Task(
            new TaskId("orders", 0),
            Phase.RUNNING,
            900,
            Optional.of(NOW_MS - 60_000),
            0,
            0,
            0,
            Optional.empty(),
            Optional.of(TimeWait.PAUSED.text()),
            Optional.empty());
    var others =
        Stream.of("orders-1", "by-customer-0", "by-customer-1")
            .map(name -> task(name, Phase.RUNNING, 0, 0))
            .toArray(InstanceReport.Task[]::new);

    Summary summary = summary(2, report("a", 0, paused), report("b", 0, others));

    assertEquals("2 instances, 4 tasks, 1 paused", summary.headline());
    assertEquals(
        "orders-0 holds time back, also for by-customer: its instance is paused",
        summary.holder().orElseThrow().sentence());
  }
}
