package io.gofka.dashboard.area.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.report.ReportedSample;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FlowSamplesTest {
  private static final long NOW_MS = 1_000_000;

  private final FlowSamples samples = new FlowSamples(false);

  private static List<ReportedSample> records(String client, long first, int count, long atMs) {
    List<ReportedSample> records = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      records.add(new ReportedSample(first + i, atMs, client, Optional.of("customer-" + i)));
    }
    return records;
  }

  private int marks(long nowMs) {
    return samples.shown(nowMs).getJsonObject("0", new JsonObject()).size();
  }

  @Test
  void aReportThatComesTwiceGivesItsMarksOnce() {
    samples.add(0, records("shop-1", 7, 3, NOW_MS), NOW_MS);
    samples.add(0, records("shop-1", 7, 3, NOW_MS), NOW_MS + 250);
    assertEquals(3, marks(NOW_MS + 250));
  }

  @Test
  void fromOneProducerToOnePartitionThereAreAtMostTwentyMarksASecond() {
    samples.add(0, records("shop-1", 0, 100, NOW_MS), NOW_MS);
    samples.add(0, records("shop-2", 100, 5, NOW_MS), NOW_MS);
    samples.add(1, records("shop-1", 0, 100, NOW_MS), NOW_MS);
    assertEquals(25, marks(NOW_MS));
    assertEquals(45, samples.shown(NOW_MS).getJsonObject("1").size() + marks(NOW_MS));
  }

  @Test
  void oneMarkStandsForAsManyRecordsAsThereAreMarksTooFew() {
    samples.add(0, records("shop-1", 0, 20, NOW_MS), NOW_MS);
    assertEquals(5, samples.recordsPerMark(100, NOW_MS));
    assertEquals(1, samples.recordsPerMark(3, NOW_MS));
    assertEquals(1, new FlowSamples(false).recordsPerMark(100, NOW_MS));
  }

  @Test
  void oldRecordsAreForgottenAndThoseFromTheFutureAreOfNow() {
    samples.add(0, records("shop-1", 0, 1, NOW_MS + 60_000), NOW_MS);
    assertEquals(NOW_MS, samples.shown(NOW_MS).getJsonObject("0").getJsonObject("0").getLong("at"));
    samples.add(0, records("shop-1", 1, 1, NOW_MS - 60_000), NOW_MS);
    assertEquals(1, marks(NOW_MS));
    assertEquals(0, marks(NOW_MS + 2_000));
  }

  @Test
  void keysAreOnlyForThoseWhoMaySeeRecords() {
    FlowSamples withKeys = new FlowSamples(true);
    withKeys.add(0, records("shop-1", 0, 1, NOW_MS), NOW_MS);
    samples.add(0, records("shop-1", 0, 1, NOW_MS), NOW_MS);
    assertTrue(withKeys.shown(NOW_MS).getJsonObject("0").getJsonObject("0").containsKey("key"));
    assertFalse(samples.shown(NOW_MS).getJsonObject("0").getJsonObject("0").containsKey("key"));
  }
}
