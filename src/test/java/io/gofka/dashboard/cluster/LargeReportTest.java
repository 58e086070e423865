package io.gofka.dashboard.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.support.InLongRuns;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * A simulated feed of a node that leads 100,000 partitions and has 10,000 groups, through all that
 * happens to a report: read, compared, written, read by the other node, and merged.
 */
class LargeReportTest {
  private static final int TOPICS = 10_000;
  private static final int PARTITIONS = 10;
  private static final int GROUPS = 10_000;

  /** Topics with traffic between two reports. */
  private static final int BUSY = 100;

  private static final int TICKS = 10;

  /** A report takes 23 MB, and 150 MB if its unchanged topics are mapped to JSON again. */
  private static final long MOST_ALLOCATED_BYTES = 35_000_000;

  private static final long MOST_CHANGE_BYTES = 200_000;

  private record Log(long start, long end, long hw, long size) {}

  private record Group(String state, long lag) {}

  private static final Section<Map<String, Map<Integer, Log>>> LOGS =
      new Section<>("partitions") {};
  private static final Section<Map<String, Group>> LAGS = new Section<>("groups") {};

  private long round;
  private Map<String, Map<Integer, Log>> logs;
  private Map<String, Group> lags;

  /** Built anew each time, as a source that measures does. */
  private Map<String, Map<Integer, Log>> partitions() {
    Map<String, Map<Integer, Log>> topics = new HashMap<>();
    for (int topic = 0; topic < TOPICS; topic++) {
      long end = topic < BUSY ? round : 1;
      Map<Integer, Log> partitions = new HashMap<>();
      for (int partition = 0; partition < PARTITIONS; partition++) {
        partitions.put(partition, new Log(0, end, end, 4096));
      }
      topics.put("topic-" + topic, partitions);
    }
    return topics;
  }

  private Map<String, Group> groups() {
    Map<String, Group> groups = new HashMap<>();
    for (int group = 0; group < GROUPS; group++) {
      groups.put("group-" + group, new Group("Stable", group < BUSY ? round : 0));
    }
    return groups;
  }

  @Test
  @InLongRuns
  void reportStaysCheapWhereLittleChanges() {

    OwnReport own =
        new OwnReport(
            List.of(
                ReportSource.of(LOGS, () -> Future.succeededFuture(logs)),
                ReportSource.of(LAGS, () -> Future.succeededFuture(lags))));
    ReportWriter writer = new ReportWriter();
    FollowedNode followed = new FollowedNode(0);
    Interests interests = new Interests();
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long allocated = 0;
    long bytes = 0;
    for (long tick = 0; tick < 2 * TICKS; tick++) {
      round = tick;
      logs = partitions(); // The cost of measuring is not that of reporting.
      lags = groups();
      long nowMs = tick * ReportSource.FAST_MS;
      long before = threads.getCurrentThreadAllocatedBytes();
      own.read(interests, nowMs);
      assertTrue(followed.asks(nowMs));
      ReportWriter.Numbered next =
          writer.next(followed.known(), own.current(nowMs).json(), nowMs).orElseThrow();
      Buffer sent = next.sections().toBuffer();
      followed.onReport(next.number(), next.whole(), new JsonObject(sent), nowMs, nowMs);
      assertEquals(tick, followed.report().find(LOGS).orElseThrow().get("topic-1").get(9).end());
      assertEquals(tick, followed.report().find(LAGS).orElseThrow().get("group-1").lag());
      if (tick >= TICKS) { // The first report is whole, and loads classes.
        allocated += threads.getCurrentThreadAllocatedBytes() - before;
        bytes += sent.length();
      }
    }
    assertEquals(TOPICS, followed.report().find(LOGS).orElseThrow().size());
    long mean = allocated / TICKS;
    assertTrue(mean < MOST_ALLOCATED_BYTES, mean + " allocated bytes for each report");
    assertTrue(bytes / TICKS < MOST_CHANGE_BYTES, bytes / TICKS + " bytes for each report");
  }
}
