package io.gofka.cli.streams;

import static io.gofka.streams.status.Shop.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.Terminal;
import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.status.InstanceReport;
import io.gofka.streams.status.InstanceReport.Operator;
import io.gofka.streams.status.LastStop;
import io.gofka.streams.status.Shop;
import io.gofka.streams.status.StoredDrops;
import io.gofka.streams.task.Drops;
import io.gofka.streams.topology.TaskId;
import io.gofka.tools.streams.Summary;
import io.gofka.tools.streams.SummaryJson;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StreamsReportTest {

  private static InstanceReport report(
      String id, long ageMs, List<Operator> operators, InstanceReport.Task... tasks) {
    return new InstanceReport(
        id, Shop.VERSION.hash(), Shop.NOW_MS - ageMs, List.of(tasks), operators);
  }

  private static InstanceReport.Task skipping(int partition, long skipped) {
    return new InstanceReport.Task(
        new TaskId("orders", partition),
        Phase.RUNNING,
        0,
        Optional.empty(),
        0,
        0,
        skipped,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void skippedRecordsOfAllTasksAreSummed() {
    StringWriter text = new StringWriter();
    StreamsReport.print(
        Shop.summary(1, report("shop-0", 0, List.of(), skipping(0, 1_000), skipping(1, 2))),
        Terminal.of(new PrintWriter(text)));

    assertTrue(text.toString().contains("The tasks have skipped 1,002 records"), text.toString());
  }

  @Test
  void stoppedApplicationIsShownWithItsTotalsAndTheGraceRoundedUp() {
    var first =
        Map.of(
            "aggregate hourly", new Drops(1_000, 0, 0, Shop.NOW_MS - 90_000, 6_000),
            "keyBy by-customer", new Drops(0, 3, 2, Shop.NOW_MS - 5_000, 0),
            "aggregate\nold", new Drops(1, 0, 0, Shop.NOW_MS - 7_200_000, 7_200_001));
    var second =
        Map.of(
            "aggregate hourly", new Drops(2, 0, 0, Shop.NOW_MS - 600_000, 130_000),
            "sorted never-late", new Drops(0, 0, 0, 0, 9_000));
    var drops =
        new StoredDrops(
            List.of(new StoredDrops.Opening("a", first), new StoredDrops.Opening("b", second)),
            Optional.empty());
    var stop = Shop.RECORDS.stop(new LastStop("map fails:\nbad order", Shop.NOW_MS - 4_000));
    Summary app = Summary.of(Shop.readerOf(stop).application(), drops, 0, Shop.NOW_MS);
    StringWriter text = new StringWriter();

    StreamsReport.printList(List.of(app), Terminal.of(new PrintWriter(text)));
    StreamsReport.print(app, Terminal.of(new PrintWriter(text)));
    assertFalse(SummaryJson.of(app, List.of(), false).encode().contains("bad order"));

    assertEquals(
        """
        APPLICATION  INSTANCES  TASKS  LAG   LATE  STATE
        shop                 0      4    -  1,003  stopped
        shop: no instance runs, 4 tasks
        An instance stopped 4 s ago: map fails:\\u000abad order
        The tasks have skipped 3 records, for lack of a value, or by the failure policy.
        The tasks have written 2 dead letters.

        OPERATOR                         RECORDS   LATE
        orders (2 partitions)
          grace 5s, keyBy by-customer
        by-customer (2 partitions)
          aggregate hourly, tumbling 1h           1,002
            results, map, to totals

        Dropped records since the first start or the last reset:
        OPERATOR                             LATE  SKIPPED  DEAD LETTERS  LAST            ENOUGH GRACE
        keyBy by-customer                       0        3             2  5 s ago         -
        aggregate hourly                    1,002        0             0  1 min 30 s ago  3m
        aggregate\\u000aold (other version)      1        0             0  2 h ago         3h
        With that grace on each stream before the operator, no record would have been late.
        """,
        text.toString());
  }

  @Test
  void applicationIsShownWithGraphAndTasksAndItsTextsEscaped() {
    List<Operator> half =
        List.of(
            new Operator(0, 0, 0, 2_105),
            new Operator(2, 0, 0, 2_100),
            new Operator(3, 0, 0, 2_095),
            new Operator(4, 0, 6, 2_095),
            new Operator(7, 0, 0, 0.1));
    StringWriter text = new StringWriter();
    StreamsReport.print(
        Shop.summary(
            2,
            report(
                "shop-0",
                0,
                half,
                task("orders-0", Phase.RUNNING, 120, 200),
                task("by-customer-1", Phase.STUCK, 51_200, 240_000),
                task("by-customer-0", Phase.STANDBY, 3, -1)),
            report("shop-1", 0, half, task("by-customer-0", Phase.RESTORING, 810_000, -1)),
            report("dead\n", 90_000, half)),
        Terminal.of(new PrintWriter(text)));
    assertEquals(
        """
        shop: 2 instances, 4 tasks, 1 unassigned, 1 stuck, 1 restoring
        orders-1 holds time back, also for by-customer: no instance runs it.
        Instance dead\\u000a last reported 1 min 30 s ago.

        OPERATOR                         RECORDS  LATE
        orders (2 partitions)            4,210/s
          grace 5s, keyBy by-customer    4,200/s
        by-customer (2 partitions)       4,190/s
          aggregate hourly, tumbling 1h  4,190/s    12
            results, map, to totals        0.2/s

        TASK           INSTANCE  PHASE           LAG  TIME
        orders-0       shop-0    running         120  200 ms ago
        orders-1       -         unassigned        -  -
        by-customer-0  shop-1    restoring   810,000  62 %, 9 s left
        by-customer-0  shop-0    standby           3  -
        by-customer-1  shop-0    stuck        51,200  4 min ago: hourly fails at offset 4711:\\u000along overflow
        """,
        text.toString());
  }
}
