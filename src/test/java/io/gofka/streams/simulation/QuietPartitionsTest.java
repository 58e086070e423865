package io.gofka.streams.simulation;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.StreamsStatus;
import io.gofka.support.InLongRuns;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** When windows close with default settings, and which records are late. */
@ExtendWith(QuietLogs.class)
@InLongRuns
class QuietPartitionsTest {
  private static final Instant MIDNIGHT = Instant.parse("2026-01-02T00:00:00Z");
  private static final Duration GRACE = ofSeconds(5);
  private static final Duration MONTH = ofDays(30);

  /** For each application on the way: looks at the offsets, fetches, marks and commits. */
  private static final long SLACK_SECONDS = 6;

  private final World world = new World(0, false, 50_000_000);
  private long sent;

  @Test
  void onlyProducerOfAPartitionLosesNothingWhenItIsAwayFor119Seconds() {
    var app = startAt("23:00", ofSeconds(1));
    app.startInstance();
    sendUntil("23:03", app, 0, 1);
    sendUntil("23:04:59", app, 0);
    IntStream.range(0, 119).forEach(second -> send(app, 1, at("23:03").plusSeconds(second)));

    assertCompleteAt("23:08", app);
  }

  @Test
  void recordThatIsDelayedFor119SecondsCountsInAQuietPartition() {
    var app = startAt("23:00", ofSeconds(1));
    sendUntil("23:04:59", app, 0);
    send(app, 1, at("23:03"));

    assertCompleteAt("23:08", app);
  }

  @Test
  void onlyGraceHelpsWhenAnotherProducerKeepsWritingToThePartition() {
    var app = startAt("23:00", ofSeconds(1));
    sendUntil("23:01", app, 0, 1);
    app.send("in", 1, at("23:00:30"), 30);
    app.send("in", 1, at("23:00:56"), 56);
    runUntil("23:01:05");

    assertEquals(List.of(30L), app.late);
  }

  @Test
  void partitionUnusedForAMonthDelaysResultsBy155SecondsAlsoOnAnotherInstance() {
    var app = startAt("23:00", ofMinutes(1));
    app.startInstance();
    send(app, 1, now().minus(MONTH));
    sendUntil("23:04", app, 0);

    assertWritten(app, at("23:01"), "23:03:35", 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void topicThatIsEmptyOrUnusedForAMonthDoesNotFollowAnotherTopic(boolean isEmpty) {
    runUntil("23:00");
    var app = new TimedApplication(world, ofMinutes(1), GRACE, "in", "unused");
    app.startInstance();
    if (!isEmpty) {
      app.send("unused", 0, now().minus(MONTH), 0);
    }
    sendSparselyUntil("23:20", app, 0);
    assertEquals(List.of(), app.results);
    assertContains("no partition of unused gets a newer record", ownerOf(app, 0).status());

    app.send("unused", 0, at("23:00:30"), 0);
    app.send("unused", 0, now(), 0);
    runUntil("23:23");
    assertWritten(app, at("23:01"), "23:22:30", 1);
    assertCompleteAt("23:23", app);
  }

  @Test
  void historyLosesNothingByALateStartByPausesOrInARarelyUsedPartition() {
    var app = startAt("23:00", ofSeconds(1));
    runUntil("23:04");
    Instant first = now().minus(MONTH);
    for (int day = 0; day < 4; day++) {
      send(app, 0, first.plus(ofDays(day)));
      TimedApplication.runUntil(world, now().plusSeconds(119));
      send(app, 0, first.plus(ofDays(day)));
    }
    send(app, 1, first.plus(ofDays(3)));

    assertCompleteAt("23:15", app);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5})
  void shortWindowsOfOneApplicationAreNotLateForAnother(int graceSeconds) {
    var first = startAt("23:00", ofSeconds(20));
    var second = readerOf(first, ofSeconds(40), ofSeconds(graceSeconds));
    sendUntil("23:04", first, 0);

    assertCompleteAt("23:10", first, second);
  }

  @Test
  void dayHasItsLastHourWhenAPartitionIsAlwaysQuiet() {
    var hourly = startAt("22:59", ofHours(1));
    var daily = readerOf(hourly, ofDays(1), GRACE);
    sendSparselyUntil("00:00", hourly, 0);
    sendUntil("00:00:10", hourly, 0);
    runUntil("00:06");

    assertWritten(hourly, MIDNIGHT, "00:02:35", 1);
    hourly.complete();
    daily.complete();
    assertEquals(List.of(), daily.late);
    assertEquals(sent - 10, daily.total());
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 300})
  void dayHasItsLastHourWhenAPartitionFirstFallsQuietInThatHour(int graceSeconds) {
    var hourly = startAt("22:59", ofHours(1));
    var daily = readerOf(hourly, ofDays(1), ofSeconds(graceSeconds));
    sendUntil("23:01", hourly, 0, 1);
    sendSparselyUntil("23:30", hourly, 0, 1);
    sendSparselyUntil("00:00", hourly, 0);

    assertCompleteAt("00:11", hourly, daily);
  }

  @Test
  void chainOfThreeLosesNothingWhenItsInputStops() {
    var minutes = startAt("22:59", ofMinutes(1));
    var hourly = readerOf(minutes, ofHours(1), GRACE);
    var daily = readerOf(hourly, ofDays(1), GRACE);
    sendUntil("23:01:10", minutes, 0, 1);
    hourly.send("in", 1, at("23:01"), 0);
    sendSparselyUntil("23:59:30", minutes, 0, 1);

    assertCompleteAt("00:25", minutes, hourly, daily);
  }

  @Test
  void resultOfAWriterThatIsDownOverMidnightCounts() {
    var hourly = startAt("22:59", ofHours(1));
    var daily = readerOf(hourly, ofDays(1), GRACE);
    send(hourly, 0, now());
    runUntil("23:29");
    send(hourly, 0, now());
    runUntil("23:33");
    assertEquals(1, hourly.total());
    hourly.stop();
    runUntil("00:30");
    hourly.startInstance();

    assertCompleteAt("00:31", hourly, daily);
  }

  @Test
  void quietPartitionKeepsItsTimeAfterARestartAndFollowsAgain150SecondsLater() {
    var app = startAt("23:00", ofMinutes(5));
    send(app, 0, now());
    runUntil("23:06");
    send(app, 0, now());
    runUntil("23:07");
    app.stop();
    runUntil("23:30");
    app.startInstance();

    runUntil("23:30:45");
    assertEquals(at("23:00"), task(app, 1).time().orElseThrow());
    runUntil("23:33");
    assertWritten(app, at("23:05"), "23:32:30", 2);
  }

  @Test
  void quietPartitionStaysQuietWhenItMoves() {
    var app = startAt("23:00", ofMinutes(2));
    app.startInstance();
    sendUntil("23:03:30", app, 0);
    app.stop(ownerOf(app, 1));
    runUntil("23:05");

    assertWritten(app, at("23:02"), "23:04:35", 1);
  }

  @Test
  void timeThatFollowedTheWallClockStandsInAVersionWithoutIdleAfter() {
    runUntil("23:00");
    var app = new TimedApplication(world, ofMinutes(1), GRACE, "in");
    app.startInstance(
        new TimedApplication(world, ofMinutes(1), GRACE, "in").app.idleAfter(ofSeconds(10)));
    send(app, 0, now());
    runUntil("23:01:20");
    assertEquals(1, app.total());
    app.stop();
    app.startInstance();
    runUntil("23:01:30");
    Instant committed = task(app, 1).time().orElseThrow();

    assertTrue(committed.isAfter(at("23:01:04")), committed.toString());
    runUntil("23:10");
    assertEquals(committed, task(app, 1).time().orElseThrow());
  }

  @Test
  void timestamp50MinutesAheadRaisesOnlyItsPartition() {
    var app = startAt("23:00", ofMinutes(1));
    app.send(0, at("23:50"));
    runUntil("23:05");
    send(app, 1, at("23:03:01"));

    assertCompleteAt("23:08", app);
  }

  @Test
  void statusSaysWhyAQuietPartitionHoldsTimeBack() {
    var app = startAt("23:00", ofHours(1));
    // Silence counts from the start of a fetch, which may be a second before the record.
    runUntil("23:05:01");
    assertContains("until the application gets its first record", task(app, 1).waiting());

    send(app, 1, now());
    sendUntil("23:05:10", app, 0);
    assertContains("until a record comes or until 2026-01-01T23:07:3", task(app, 1).waiting());
    sendUntil("23:08", app, 0);
    assertContains(
        "in-1 is quiet, and its time follows the topic's other partitions", task(app, 1).waiting());
  }

  @Test
  void logSaysWhenAWindowIsDueByTheWallClock() {
    var logger = (Logger) LoggerFactory.getLogger("io.gofka.streams.instance.Warnings");
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.INFO);
    try {
      runUntil("23:00");
      var app = new TimedApplication(world, ofHours(1), GRACE, "in");
      app.startInstance(app.app.idleAfter(ofSeconds(150)));
      runUntil("23:01");
      send(app, 0, now());
      runUntil("23:06");
    } finally {
      logger.setLevel(null);
      logger.detachAppender(lines);
    }

    assertContains("next due at about 2026-01-02T00:02:3", lines.list);
  }

  @Test
  void resultsWaitWhileAnInstanceProcessesNothing() {
    var app = startAt("23:00", ofSeconds(1));
    app.startInstance();
    Instant past = now().minus(MONTH);
    send(app, 0, past);
    runUntil("23:01");
    ownerOf(app, 0).pause();
    send(app, 0, past);
    runUntil("23:10");
    assertEquals(List.of(), app.results);
    assertEquals(past, task(app, 1).time().orElseThrow());

    ownerOf(app, 0).resume();
    send(app, 1, past);
    assertCompleteAt("23:13", app);
  }

  @Test
  void outageOfALeaderDoesNotCountAsSilence() {
    var app = startAt("23:00", ofSeconds(1));
    sendUntil("23:04", app, 0);
    app.cluster.log(new TopicPartition("in", 1)).loseLeader(600 * World.SECONDS);
    sendSparselyUntil("23:15", app, 0);
    send(app, 1, at("23:04"));

    assertCompleteAt("23:18", app);
  }

  @Test
  void changeOfLeaderDoesNotBeginTheWaitAgain() {
    var app = startAt("23:00", ofMinutes(1));
    sendUntil("23:03", app, 0);
    app.cluster.log(new TopicPartition("in", 1)).loseLeader(2 * World.SECONDS);
    sendUntil("23:04", app, 0);

    assertWritten(app, at("23:01"), "23:03:35", 1);
  }

  private static void assertContains(String expected, Object actual) {
    assertTrue(actual.toString().contains(expected), actual.toString());
  }

  private TimedApplication startAt(String time, Duration size) {
    runUntil(time);
    var app = new TimedApplication(world, size, GRACE, "in");
    app.startInstance();
    return app;
  }

  private TimedApplication readerOf(TimedApplication writer, Duration size, Duration grace) {
    var reader = new TimedApplication(world, size, grace, "in");
    writer.writeTo(reader);
    reader.startInstance();
    return reader;
  }

  private static RunningStreams ownerOf(TimedApplication app, int partition) {
    return app.running().stream()
        .filter(each -> each.status().tasks().stream().anyMatch(task -> reads(task, partition)))
        .findFirst()
        .orElseThrow();
  }

  private static StreamsStatus.Task task(TimedApplication app, int partition) {
    return ownerOf(app, partition).status().tasks().stream()
        .filter(task -> reads(task, partition))
        .findFirst()
        .orElseThrow();
  }

  private static boolean reads(StreamsStatus.Task task, int partition) {
    return task.topics().contains("in") && task.partition() == partition;
  }

  private void send(TimedApplication app, int partition, Instant timestamp) {
    app.send(partition, timestamp);
    sent++;
  }

  private void sendUntil(String end, TimedApplication app, int... partitions) {
    sendEvery(ofSeconds(1), end, app, partitions);
  }

  private void sendSparselyUntil(String end, TimedApplication app, int... partitions) {
    sendEvery(ofSeconds(20), end, app, partitions);
  }

  private void sendEvery(Duration interval, String end, TimedApplication app, int... partitions) {
    while (now().isBefore(at(end))) {
      IntStream.of(partitions).forEach(partition -> send(app, partition, now()));
      TimedApplication.runUntil(world, now().plus(interval));
    }
  }

  /** Completes the applications of a chain in their order, and checks the last one. */
  private void assertCompleteAt(String time, TimedApplication... chain) {
    runUntil(time);
    Stream.of(chain).forEach(TimedApplication::complete);
    TimedApplication app = chain[chain.length - 1];
    assertEquals(0, app.late.size(), "late records");
    assertEquals(sent, app.total());
  }

  private static void assertWritten(
      TimedApplication app, Instant end, String time, int applications) {
    var result = app.results.stream().filter(each -> each.end().equals(end)).findFirst();
    long afterSeconds = Duration.between(at(time), result.orElseThrow().writtenAt()).toSeconds();
    assertTrue(afterSeconds >= 0 && afterSeconds < applications * SLACK_SECONDS, result.toString());
  }

  /** Within twelve hours of {@link #MIDNIGHT}. */
  private static Instant at(String time) {
    LocalTime local = LocalTime.parse(time);
    return MIDNIGHT.plusSeconds(local.toSecondOfDay()).minus(ofDays(local.getHour() / 12));
  }

  private Instant now() {
    return TimedApplication.now(world);
  }

  private void runUntil(String time) {
    TimedApplication.runUntil(world, at(time));
  }
}
