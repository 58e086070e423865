package io.gofka.dashboard.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.group.GroupFigures;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.support.InLongRuns;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lag of groups whose offsets and log ends are read at different times. */
@InLongRuns
class PolledLagTest {
  private ScriptedKafka kafka;
  private GroupLags lags;

  private void start(int groups) throws Exception {
    kafka = new ScriptedKafka(1, groups);
    lags = new GroupLags(kafka.cluster);
  }

  @AfterEach
  void stop() throws Exception {
    kafka.close();
  }

  @Test
  void groupsThatKeepUpDoNotFallBehindBetweenTheirTurns() throws Exception {
    start(3_000);
    kafka.watch();
    kafka.pass(7); // The first groups may have been read before the first log ends.

    for (int second = 0; second < 8; second++) {
      kafka.end.addAndGet(1_000);
      kafka.committed = kafka.end.get();
      kafka.pass(1);
      assertEquals(
          List.of(0L), kafka.get(lags::all).stream().map(GroupLag::records).distinct().toList());
    }
    assertEquals(3_000, kafka.get(lags::all).size());
  }

  @Test
  void offsetBehindTheEndBelongsToAnEarlierLogOnlyIfLaterEndsStayBelowIt() throws Exception {
    start(1);
    kafka.committed = 150;
    kafka.watch();
    assertEquals(0, lag().records());

    kafka.pass(8);

    assertEquals(100 * ScriptedKafka.PARTITIONS, lag().records());
  }

  @Test
  void groupWithRecordsOfUnknownAgeDoesNotKeepUp() throws Exception {
    start(1);
    kafka.committed = 40;
    kafka.watch();

    JsonObject shown = RecordJson.of(GroupFigures.of(lag()));

    assertEquals("lag unknown", shown.getString("words"));
    assertEquals(600, shown.getLong("records"));
    assertFalse(shown.containsKey("behind"));
  }

  @Test
  void ageBetweenTwoKnownRecordsIsMarkedAsAnEstimate() throws Exception {
    start(1);
    kafka.watch();
    for (int poll = 0; poll < 125; poll++) { // The first log ends are forgotten.
      lag();
      kafka.end.addAndGet(10);
      kafka.leap(2);
    }
    assertTrue(lag().exact());

    kafka.committed = 105;
    kafka.leap(2);

    assertTrue(lag().knowsAge());
    assertFalse(lag().exact());
    assertFalse(lag().partitions().get(new TopicPartition("t0", 0)).exact());
  }

  @Test
  void lagIsUnknownWhileAPartitionHasNoLeader() throws Exception {
    start(1);
    kafka.watch();
    assertEquals(GroupLag.Trend.KEEPING_UP, lag().trend());

    kafka.brokers.lead(new TopicPartition("t0", 4), -1);
    kafka.pass(2);

    JsonObject shown = RecordJson.of(GroupFigures.of(lag()));
    assertEquals("lag unknown", shown.getString("words"));
    assertFalse(shown.containsKey("records"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void groupHasLostItsMembersOnlyIfTheyWereSeenLeaving(boolean seen) throws Exception {
    start(1);
    kafka.withMembers = seen;
    kafka.watch();
    kafka.withMembers = false;

    for (int second = 0; second < 14; second++) {
      lag();
      kafka.end.addAndGet(10);
      kafka.pass(1);
    }

    assertEquals(seen, lag().leavesRecordsUnread());
    assertTrue(lag().knowsAge() && lag().behindMs() > 12_000, lag()::toString);
  }

  @Test
  void oldFiguresAreAGapAndTheOpenGroupIsReadFirst() throws Exception {
    start(1_500);
    kafka.watch();
    kafka.pass(3);
    JsonObject open = JsonObject.of("names", JsonObject.of("g0", true));
    kafka.run(() -> kafka.cluster.interest(ReportedGroup.SECTION, open));
    kafka.leap(40);

    assertTrue(
        kafka
            .get(() -> kafka.cluster.gap(Gap.Part.GROUPS))
            .orElseThrow()
            .why()
            .contains("30 s old"));
    for (int offset = 1; offset <= 2; offset++) {
      kafka.committed = offset;
      kafka.pass(1);
      assertEquals((100L - offset) * ScriptedKafka.PARTITIONS, lag().records());
    }
  }

  @Test
  void idleGroupWithoutVisibleOffsetsHasNoKnownLag() throws Exception {
    start(1);
    kafka.withMembers = false;
    kafka.committed = -1;
    kafka.watch();

    assertFalse(lag().knowsRecords());
  }

  private GroupLag lag() throws Exception {
    return kafka.get(() -> lags.of("g0")).orElseThrow();
  }
}
