package io.gofka.chaos.story;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.story.Moment.Check;
import io.gofka.chaos.story.Moment.Partitions;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.ClusterEvent.Level;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.metadata.image.PartitionCount;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Stories in virtual time. */
class StoryTest {
  private static final long BEGIN = 1_000_000;
  private static final PartitionCount THIRD = new PartitionCount(8, 17);
  private static final PartitionCount HALF = new PartitionCount(12, 25);
  private static final Partitions WHOLE =
      new Partitions(0, 0, 0, true, Map.of(1, THIRD, 2, THIRD, 3, THIRD), Map.of());
  private static final Partitions LED_BY_OTHERS = withoutBroker2(74, 1);
  private static final Partitions BACK = withoutBroker2(8, 0);
  private static final Partitions IN_SYNC = withoutBroker2(0, 0);

  private Partitions partitions = WHOLE;
  private List<String> silentNodes = List.of();
  private boolean checked = true;
  private long lost;
  private int damagedReplicas;
  private long events;
  private long lagMs = 300;
  private long pendingMs;
  private double p99 = 4;
  private long nowMs = BEGIN - 2_000;
  private final Story story = new Story("s", "kill, broker 2, 10 s", BEGIN, List.of(quiet()));

  private static Partitions withoutBroker2(int behind, int fenced) {
    return new Partitions(0, behind, fenced, true, Map.of(1, HALF, 3, HALF), Map.of(2, THIRD));
  }

  private Moment quiet() {
    Moment moment = moment();
    nowMs = BEGIN;
    return moment;
  }

  private Moment moment() {
    double records = (nowMs - BEGIN + 10_000) * 10.0; // 10,000 a second
    return new Moment(
        nowMs,
        partitions,
        records,
        OptionalDouble.of(p99),
        checked
            ? Map.of("checker", new Check((long) records, lost, nowMs - lagMs, pendingMs, 0))
            : Map.of(),
        damagedReplicas,
        silentNodes);
  }

  private void passUntil(double second) {
    while (nowMs < BEGIN + second * 1_000) {
      nowMs += 250;
      story.onMoment(moment());
    }
  }

  private void event(ClusterEvent.Type type, Level level, String text) {
    story.onEvent(new ClusterEvent(++events, nowMs, type, level, text, new JsonObject()));
  }

  private void kill() {
    story.onFault("f", "Broker 2 was killed", OptionalInt.of(2), "you", nowMs);
  }

  private JsonObject json() {
    return RecordJson.of(story.report());
  }

  private List<String> lines() {
    JsonObject lines = json().getJsonObject("lines");
    return lines.fieldNames().stream()
        .map(lines::getJsonObject)
        .map(line -> line.getLong("at") / 100 / 10.0 + " " + line.getString("text"))
        .toList();
  }

  /** A killed broker that comes back; ends when the story does, or at the given second. */
  private void playKill(double untilSecond) {
    kill();
    passUntil(0.5);
    pendingMs = 600;
    passUntil(1);
    event(ClusterEvent.Type.BROKER_FENCED, Level.WARN, "Controller 101 fenced broker 2");
    partitions = LED_BY_OTHERS;
    event(ClusterEvent.Type.LEADERS_MOVED, Level.OK, "Brokers 1 and 3 lead 4 more partitions each");
    p99 = 212;
    passUntil(1.5);
    pendingMs = 3;
    p99 = 5;
    passUntil(10);
    story.onFaultEnded("f", "Broker 2 starts again", nowMs);
    passUntil(11);
    partitions = BACK;
    passUntil(13);
    partitions = WHOLE;
    passUntil(untilSecond);
  }

  @Test
  void aKilledLeaderIsToldFromTheFaultToTheLastRecord() {
    playKill(20);
    assertEquals(
        List.of(
            "0.0 Broker 2 was killed, by you. It led 8 partitions and 17 internal partitions.",
            "0.7 Producers wait for the acknowledgement of some records.",
            "1.0 Controller 101 fenced broker 2.",
            "1.0 Brokers 1 and 3 lead 4 more partitions each.",
            "1.7 All producers get acknowledgements again.",
            "10.0 Broker 2 starts again.",
            "13.2 Every partition has a leader and all its replicas in sync.",
            "14.2 The demo's producers lost no acknowledged record. Only the producers that the"
                + " dashboard runs are checked."),
        lines());
    JsonObject figures = json().getJsonObject("figures");
    assertEquals(1_000, figures.getLong("noticed"));
    assertEquals(1_000, figures.getLong("leaders"));
    assertEquals(13_250, figures.getLong("full"));
    assertEquals(0, figures.getLong("lost"));
    assertEquals(212, figures.getDouble("p99"));
    assertEquals(4, figures.getDouble("p99Before"));
    assertEquals(Story.Outcome.RECOVERED, story.outcome());
    assertEquals("The cluster recovered. No checked record was lost.", json().getString("said"));
  }

  private void leadersMoved(long number, long atMs, String text, JsonObject about) {
    story.onEvent(
        new ClusterEvent(number, atMs, ClusterEvent.Type.LEADERS_MOVED, Level.OK, text, about));
  }

  @Test
  void figuresAreTheTimesOfLinesHoweverLateTheClusterIsLookedAt() {
    kill();
    nowMs = BEGIN + 2_750;
    leadersMoved(1, BEGIN + 1_200, "Moved", JsonObject.of("broker", 2, "partitions", 25));
    partitions = LED_BY_OTHERS;
    passUntil(5);
    story.onFaultEnded("f", "Broker 2 starts again", nowMs);
    partitions = IN_SYNC;
    passUntil(20);
    leadersMoved(2, nowMs, "Moved back", JsonObject.of("broker", 1, "partitions", 25));
    partitions = WHOLE;
    passUntil(25);

    StoryReport report = story.report();
    StoryReport.Recovery figures = report.figures().orElseThrow();
    assertEquals("1.2 Moved.", lines().get(1));
    assertEquals(Optional.of(1_200L), figures.noticed());
    assertEquals(Optional.of(1_200L), figures.leaders());
    assertEquals("New leaders were elected after 1.2 s.", report.rest());
    assertTrue(lines().get(3).endsWith("all its replicas in sync."), lines()::toString);
    assertEquals(Optional.of(report.lines().get(4).at()), figures.full());
  }

  @Test
  void leadersThatMoveInStepsCountFromTheLastStep() {
    kill();
    leadersMoved(1, BEGIN + 1_200, "5 moved", JsonObject.of("broker", 2, "partitions", 5));
    JsonObject all = JsonObject.of("broker", 2, "partitions", 25, "lastAt", BEGIN + 3_000);
    leadersMoved(1, BEGIN + 1_200, "25 moved", all);

    assertEquals(List.of("3.0 25 moved."), lines().subList(1, lines().size()));
    assertEquals(Optional.of(3_000L), story.report().figures().orElseThrow().leaders());
  }

  @Test
  void waitThatBeganBeforeTheFaultGetsNoDurationBeyondTheStory() {
    kill();
    pendingMs = 750;
    passUntil(4.75);
    pendingMs = 0;
    passUntil(5);

    assertEquals("5.0 All producers get acknowledgements again.", lines().get(2));
  }

  @Test
  void clusterHasRecoveredOnlyWhenEveryNodeAnswers() {
    silentNodes = List.of("broker 3");
    playKill(30);
    assertEquals("recovering", story.report().state());
    assertEquals(
        "All replicas are in sync; there is no answer from broker 3 yet.", story.report().rest());

    silentNodes = List.of();
    passUntil(32);
    assertEquals("The cluster recovered. No checked record was lost.", story.report().said());
  }

  @Test
  void nodeThatStaysSilentIsNamedAndTheStoryEnds() {
    silentNodes = List.of("controller 101");
    playKill(80);

    assertEquals(
        "All replicas are in sync, with no answer from controller 101. No checked record was lost.",
        story.report().said());
  }

  @Test
  void fullTimelineStillHasTheLineOfItsLastFigure() {
    kill();
    for (int i = 0; i < 2 * Timeline.MAX_LINES; i++) {
      event(ClusterEvent.Type.GROUP_CHANGED, Level.INFO, "Group " + i);
    }
    story.onFaultEnded("f", "Broker 2 starts again", nowMs);
    passUntil(5);

    assertEquals(Timeline.MAX_LINES + 2, lines().size());
    assertEquals(Optional.of(250L), story.report().figures().orElseThrow().full());
  }

  @Test
  void aStoryIsReportedAsOtherNodesReadIt() {
    kill();
    passUntil(0.5);
    event(ClusterEvent.Type.BROKER_FENCED, Level.WARN, "Broker 2 is fenced");
    story.onFaultEnded("f", "Broker 2 starts again", nowMs);
    story.onFault("g", "Broker 3 was killed", OptionalInt.empty(), "you", nowMs);
    assertEquals(
        new JsonObject(
            """
            {"title": "kill, broker 2, 10 s", "at": 1000000, "state": "broken", "outcome": "",
             "said": "Broker 3 was killed, on purpose.",
             "rest": "The timeline shows how the cluster reacts.",
             "lines": {
               "1": {"at": 0, "level": "fault",
                     "text": "Broker 2 was killed, by you. It led 8 partitions and 17 internal partitions."},
               "2": {"at": 500, "level": "warn", "text": "Broker 2 is fenced."},
               "3": {"at": 500, "level": "info", "text": "Broker 2 starts again."},
               "4": {"at": 500, "level": "fault", "text": "Broker 3 was killed, by you."}},
             "figures": {"p99": 4.0, "p99Before": 4.0, "noticed": 500},
             "faults": [[0, 500], [500]],
             "curve": {"from": -2000, "step": 250, "bars": [
               10000, 10000, 10000, 10000, 10000, 10000, 10000, 10000, 10000, 10000]}}"""),
        new JsonObject(json().encode()));
  }

  @Test
  void nothingIsSaidAboutLostRecordsBeforeTheCheckerCanKnow() {
    lagMs = 30_000;
    playKill(30);
    assertFalse(story.isOver());
    assertFalse(json().getJsonObject("figures").containsKey("lost"));
    assertFalse(json().encode().contains("No checked record was lost"));
    lagMs = 300;
    passUntil(31);
    assertTrue(story.isOver());
    assertEquals(0, json().getJsonObject("figures").getLong("lost"));
  }

  @Test
  void lostRecordsAreTheOutcome() {
    lost = 0;
    kill();
    passUntil(2);
    lost = 3;
    story.onFaultEnded("f", "Broker 2 starts again", nowMs);
    passUntil(10);
    assertEquals(Story.Outcome.LOST, story.outcome());
    assertEquals(3, json().getJsonObject("figures").getLong("lost"));
    assertEquals("The cluster recovered, but 3 records are lost.", json().getString("said"));
  }

  @Test
  void newLeadersAreReportedWhileAPartitionWithOneReplicaHasNoLeader() {
    kill();
    passUntil(0.5);
    partitions = new Partitions(1, 74, 1, true, Map.of(1, HALF, 3, HALF), Map.of(2, THIRD));
    JsonObject about = JsonObject.of("broker", 2, "partitions", 24);
    story.onEvent(
        new ClusterEvent(++events, nowMs, ClusterEvent.Type.LEADERS_MOVED, Level.OK, "", about));
    passUntil(10);
    story.onFaultEnded("f", "Broker 2 starts again", nowMs);
    partitions = WHOLE;
    passUntil(20);
    assertEquals("New leaders were elected after 0.5 s.", json().getString("rest"));
    assertEquals(500, json().getJsonObject("figures").getLong("leaders"));
  }

  @Test
  void emptiedPartitionIsALossThoughTheCheckerMissesNothing() {
    kill();
    passUntil(2);
    story.onFaultEnded("f", "Broker 2 starts again", nowMs);
    event(ClusterEvent.Type.DATA_LOST, Level.WARN, "one-0 is now empty.");
    passUntil(10);
    assertEquals(Story.Outcome.LOST, story.outcome());
    assertEquals("The cluster recovered, but a broker has lost data.", json().getString("said"));
    assertTrue(lines().contains("2.0 one-0 is now empty."), lines()::toString);
  }

  @Test
  void crashedConsumerIsToldWithoutReplicasAndLeaders() {
    story.onConsumerFault("f", "A consumer fell silent", "you", nowMs);
    passUntil(12);
    story.onFaultEnded("f", "The consumer is gone", nowMs);
    assertEquals("No node was broken.", json().getString("rest"));
    passUntil(20);
    assertEquals(Story.Outcome.RECOVERED, story.outcome());
    assertEquals("The fault is over. No checked record was lost.", json().getString("said"));
    assertEquals("No node was broken.", json().getString("rest"));
    assertEquals(Set.of("p99", "p99Before", "lost"), json().getJsonObject("figures").fieldNames());
    assertFalse(json().encode().contains("replicas"), json()::encode);
  }

  @Test
  void faultOfAnUnnamedCallerComesFromTheDashboard() {
    story.onFault("f", "Broker 2 was killed", OptionalInt.empty(), "a page", nowMs);
    assertEquals(List.of("0.0 Broker 2 was killed from the dashboard."), lines());
  }

  @Test
  void withoutACheckerNobodyClaimsAnything() {
    checked = false;
    playKill(20);
    assertEquals(Story.Outcome.UNCHECKED, story.outcome());
    assertFalse(json().getJsonObject("figures").containsKey("lost"));
    assertFalse(json().encode().contains("No checked record was lost"));
  }

  @Test
  void lineGrowsWithItsEventAndSaysWhenItIsFinal() {
    for (int count : List.of(5, 24)) {
      JsonObject about = new JsonObject().put("partitions", count);
      story.onEvent(
          new ClusterEvent(
              7, BEGIN, ClusterEvent.Type.COPIES_IN_SYNC, Level.OK, count + " in sync", about));
      passUntil(2);
    }
    passUntil(4);
    assertEquals(List.of("0.0 24 in sync."), lines());
    assertEquals(Optional.of(true), story.report().lines().get(1).growing());
    passUntil(5);
    assertEquals(Optional.empty(), story.report().lines().get(1).growing());
  }

  @Test
  void recordsOfOutsideClientsAreNotDenied() {
    checked = false;
    Story outside = new Story("s", "fence", nowMs, List.of(moment()));
    outside.onFault("f", "Broker 2 was fenced", OptionalInt.empty(), "you", nowMs);
    outside.onFaultEnded("f", "Broker 2 is back", nowMs);
    while (!outside.isOver()) {
      nowMs += 250;
      outside.onMoment(moment());
    }
    assertEquals(
        "It is not known whether records were lost: only the producers that are started on the"
            + " page Flow are checked.",
        outside.report().lines().get(4).text());
  }

  @Test
  void clusterHasRecoveredOnlyWhenTheLeadersAreBack() {
    playKill(13);
    partitions = IN_SYNC;
    passUntil(30);
    assertEquals("The fault is over; the cluster is recovering.", json().getString("said"));
    partitions = WHOLE;
    passUntil(31);
    assertEquals("The cluster recovered. No checked record was lost.", json().getString("said"));
  }

  @Test
  void leadersThatStayAwayAreNamedAndTheStoryEnds() {
    playKill(13);
    partitions = IN_SYNC;
    passUntil(80);
    assertEquals(Story.Outcome.RECOVERED, story.outcome());
    assertFalse(json().getString("said").contains("recovered"));
    assertTrue(
        json().encode().contains("are not back for 8 partitions and 17 internal partitions"));
  }

  @Test
  void aClusterThatDoesNotRecoverEndsTheStory() {
    kill();
    partitions = LED_BY_OTHERS;
    passUntil(5);
    story.onFaultEnded("f", "Broker 2 starts again", nowMs);
    passUntil(604);
    assertFalse(story.isOver());
    passUntil(606);
    assertEquals(Story.Outcome.BROKEN, story.outcome());
  }

  @Test
  void anotherFaultKeepsTheStoryGoing() {
    story.expectMore(true);
    kill();
    passUntil(1);
    story.onFaultEnded("f", "Broker 2 starts again", nowMs);
    passUntil(5);
    assertTrue(story.isCalm(nowMs), "The next step may begin.");
    assertFalse(story.isOver());
    story.expectMore(false);
    story.onFault("g", "Broker 3 was killed", OptionalInt.of(3), "you", nowMs);
    assertFalse(story.isCalm(nowMs));
    story.onFaultEnded("g", "Broker 3 starts again", nowMs);
    passUntil(10);
    assertTrue(story.isOver());
    assertEquals(2, json().getJsonArray("faults").size());
  }

  @Test
  void theCurveStaysSmallAndKeepsItsHeight() {
    kill();
    passUntil(3_600);
    JsonObject curve = json().getJsonObject("curve");
    int bars = curve.getJsonArray("bars").size();
    assertTrue(bars > 30 && bars <= Curve.MAX_BARS + 1, bars + " bars");
    assertEquals(0, curve.getLong("from") % curve.getLong("step"));
    for (int i = 0; i < bars; i++) {
      assertEquals(10_000, curve.getJsonArray("bars").getLong(i), 500, "bar " + i);
    }
  }

  private void damageBroker2() {
    story.onDamage("f", "A bit was flipped", 2, "you", nowMs);
    story.onFaultEnded("f", "Broker 2 scrubs the topic", nowMs);
  }

  private void repaired(int broker) {
    story.onEvent(
        new ClusterEvent(
            ++events,
            nowMs,
            ClusterEvent.Type.RECORDS_REPAIRED,
            Level.OK,
            "Repaired on " + broker,
            new JsonObject().put("broker", broker)));
  }

  @Test
  void storyOfADamagedRecordWaitsForTheRepairOnThatBroker() {
    damageBroker2();
    passUntil(5);
    event(ClusterEvent.Type.RECORDS_DAMAGED, Level.WARN, "Found");
    repaired(1);
    passUntil(10);
    assertEquals("The damaged batch has yet to be repaired.", story.report().rest());

    repaired(2);
    passUntil(15);
    assertEquals("recovered", story.report().outcome());
    assertEquals(
        List.of("5.0 Found.", "5.0 Repaired on 1.", "10.0 Repaired on 2."), lines().subList(2, 5));
    assertEquals(Optional.of(5_000L), story.report().figures().orElseThrow().noticed());
    assertTrue(lines().stream().noneMatch(line -> line.contains("no repair")));
  }

  @Test
  void earliestNoticeCountsAlsoIfItsReportComesLater() {
    damageBroker2();
    passUntil(2);
    long foundMs = nowMs;
    passUntil(3);
    event(ClusterEvent.Type.BROKER_FENCED, Level.WARN, "Fenced");
    story.onEvent(
        new ClusterEvent(
            ++events,
            foundMs,
            ClusterEvent.Type.DISK_CHANGED,
            Level.WARN,
            "Hangs",
            new JsonObject()));

    assertEquals(Optional.of(2_000L), story.report().figures().orElseThrow().noticed());
  }

  @Test
  void storyWithoutARepairEndsOnlyWhenTheDamageIsGone() {
    damageBroker2();
    damagedReplicas = 1;
    passUntil(100);
    assertEquals("recovering", story.report().state());

    damagedReplicas = 0;
    passUntil(105);
    assertEquals("recovered", story.report().outcome());
  }

  @Test
  void storySaysWhenTheDamagedBatchIsGoneWithoutARepair() {
    damageBroker2();
    passUntil(70);

    assertEquals(
        List.of(
            "Broker 2 has reported no repair, and knows of no damage. The batch may have been"
                + " deleted before the scrub read it."),
        lines().stream()
            .filter(line -> line.contains("repair"))
            .map(line -> line.substring(line.indexOf(' ') + 1))
            .toList());
  }
}
