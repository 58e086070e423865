package io.gofka.dashboard.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnReportTest {
  private static final Interests NOTHING = new Interests();

  private static final class Source implements ReportSource<JsonObject> {
    private final Section<JsonObject> section;
    private final long everyMs;
    private Future<JsonObject> next = Future.succeededFuture(new JsonObject().put("x", 1));
    private int reads;
    private boolean resting;

    Source(String section, long everyMs) {
      this.section = new Section<>(section) {};
      this.everyMs = everyMs;
    }

    @Override
    public Section<JsonObject> section() {
      return section;
    }

    @Override
    public long everyMs() {
      return everyMs;
    }

    @Override
    public Future<JsonObject> read(JsonObject interest) {
      reads++;
      if (next == null) {
        throw new IllegalStateException("broken on purpose");
      }
      return next;
    }

    @Override
    public void rest() {
      resting = true;
    }
  }

  private final Source fast = new Source("fast", ReportSource.FAST_MS);
  private final Source slow = new Source("slow", 1_000);
  private final OwnReport report = new OwnReport(List.of(fast, slow));

  @Test
  void sectionThatHangsDelaysNoOtherAndIsReadOnce() {
    Promise<JsonObject> never = Promise.promise();
    slow.next = never.future();
    assertFalse(report.read(NOTHING, 0).isComplete());
    assertTrue(report.read(NOTHING, 1_000).succeeded());
    assertEquals(2, fast.reads);
    assertEquals(1, slow.reads);
    assertEquals(
        new JsonObject().put("fast", new JsonObject().put("x", 1)), report.current(1_000).json());
  }

  @Test
  void sectionsThatFailAreNeverShownAsOldTruth() {
    report.read(NOTHING, 0);
    fast.next = Future.failedFuture("no answer");
    report.read(NOTHING, 250);
    assertTrue(report.current(250).find(fast.section).isPresent());
    report.read(NOTHING, 2_500);
    assertFalse(report.current(2_500).find(fast.section).isPresent());
    fast.next = null;
    report.read(NOTHING, 2_750);
    assertTrue(report.current(2_750).find(slow.section).isPresent());
  }

  @Test
  void figuresAreReadAsOftenAsTheirSourceSays() {
    for (long nowMs = 0; nowMs < 10_000; nowMs += 250) {
      report.read(NOTHING, nowMs);
    }
    assertEquals(40, fast.reads);
    assertEquals(10, slow.reads);
  }

  @Test
  void unchangedPartsStayTheSameObjects() {
    report.read(NOTHING, 0);
    Report before = report.current(0);
    fast.next = Future.succeededFuture(new JsonObject().put("x", 1));
    report.read(NOTHING, 250);
    assertSame(before, report.current(250));
    fast.next = Future.succeededFuture(new JsonObject().put("x", 2));
    report.read(NOTHING, 500);
    JsonObject after = report.current(500).json();
    assertEquals(2, after.getJsonObject("fast").getInteger("x"));
    assertSame(before.json().getJsonObject("slow").getMap(), after.getJsonObject("slow").getMap());
  }

  @Test
  void nothingIsLeftWhenNobodyLooksAnyMore() {
    report.read(NOTHING, 0);
    report.rest();
    assertTrue(fast.resting && slow.resting);
    assertEquals(new JsonObject(), report.current(0).json());
  }

  @Test
  void sectionHasOneSource() {
    assertThrows(IllegalArgumentException.class, () -> new OwnReport(List.of(fast, fast)));
  }
}
