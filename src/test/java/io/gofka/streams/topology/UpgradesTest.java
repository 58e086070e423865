package io.gofka.streams.topology;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Change;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.TestDriver;
import io.gofka.streams.Window;
import io.gofka.streams.Windows;
import io.gofka.streams.state.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The guide's table of changes. */
class UpgradesTest {
  private static final Codec<String> TEXT = Codec.string();
  private static final Topic<String, String> A = Topic.ofStrings("a");
  private static final Topic<String, String> B = Topic.ofStrings("b");
  private static final Topic<String, String> C = Topic.ofStrings("c");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final Instant NOW = Instant.ofEpochSecond(1_000);

  private static Streams version(Consumer<Streams> definition) {
    Streams app = Streams.named("app");
    definition.accept(app);
    return app;
  }

  private static void assertRefused(Streams before, Streams after, String text) {
    var driver = TestDriver.start(before, NOW);
    var refused = assertThrows(GofkaException.Refused.class, () -> driver.restart(after));
    assertTrue(refused.getMessage().contains(text), refused.getMessage());
    assertTrue(refused.getMessage().endsWith("gofka streams reset app"), refused.getMessage());
    driver.restart(before);
  }

  private static List<String> values(TestDriver driver) {
    return driver.take(OUT).stream().map(StreamRecord::value).toList();
  }

  private static Streams grouping(String name, Function<String, String> group) {
    return version(
        app ->
            app.onFailure(FailurePolicy.skip().retries(0))
                .table(A)
                .aggregateBy(name, group, TEXT, Aggregate.count())
                .mapWithKey((key, count) -> key + "=" + count, TEXT)
                .to(OUT));
  }

  @Test
  void aggregateByThatGroupsOldRowsDifferentlyStopsUntilItIsRenamed() {
    var driver = TestDriver.start(grouping("x", row -> row), NOW);
    driver.send(A.record("k", "a"));
    driver.restart(grouping("x", row -> row + row));

    var stop = assertThrows(StoreException.class, () -> driver.send(A.record("k", "b")));
    assertTrue(stop.getMessage().contains("Give it a new name"), stop.getMessage());
    values(driver);
    driver.restart(grouping("y", row -> row + row));
    assertEquals(List.of("bb=1"), values(driver));
  }

  private static Streams windows(Duration grace, Windows windows) {
    return version(
        app -> {
          var table =
              app.stream(A).grace(grace).aggregate("x", windows, Aggregate.reduce(String::concat));
          table.results().map(Window::value).to(OUT);
          table.late().map(value -> "late " + value).to(OUT);
        });
  }

  @Test
  void stateStaysWhenFunctionsChangeAndThatOfANewNameBeginsEmpty() {
    var driver =
        TestDriver.start(
            version(app -> app.stream(A).aggregate("x", Aggregate.reduce(String::concat))), NOW);
    driver.send(A.record("k", "1"));

    driver.restart(
        version(
            app -> {
              var stream = app.stream(A).map(value -> "+" + value).withCodec(TEXT);
              stream
                  .aggregate("new", Aggregate.reduce(String::concat))
                  .changes()
                  .map(Change::after)
                  .to(OUT);
              stream.aggregate("x", Aggregate.reduce(String::concat)).to(OUT);
            }));
    driver.send(A.record("k", "2"));

    assertEquals(List.of("+2", "1+2"), values(driver));
  }

  @Test
  void longerGraceOpensNoWindowAgain() {
    Windows seconds = Windows.tumbling(ofSeconds(1));
    var driver = TestDriver.start(windows(ZERO, seconds), NOW);
    driver.send(A.record("k", "1").timestamp(Instant.ofEpochMilli(500)));
    driver.send(A.record("k", "2").timestamp(Instant.ofEpochMilli(1_000)));

    driver.restart(windows(ofMinutes(1), seconds.keep(ofDays(1))));
    driver.send(A.record("k", "3").timestamp(Instant.ofEpochMilli(999)));
    driver.send(A.record("k", "4").timestamp(Instant.ofEpochMilli(1_999)));
    driver.advance(ofMinutes(1));

    assertEquals(List.of("1", "late 3", "24"), values(driver));
  }

  @Test
  void otherWindowsOrAnotherKindOfStateUnderAnOldNameAreRefused() {
    Streams hourly = windows(ZERO, Windows.tumbling(ofHours(1)));
    TestDriver.start(hourly, NOW)
        .restart(windows(ZERO, Windows.hopping(ofMinutes(60), ofMinutes(60))));

    assertRefused(
        hourly,
        windows(ZERO, Windows.session(ofHours(1))),
        "x was windows (tumbling 1h), and is windows (session 1h) now. Give it another name");
    assertRefused(
        hourly,
        version(app -> app.stream(A).aggregate("x", Aggregate.count())),
        "is an aggregate now");
  }

  @Test
  void nameThatWasGoneForAVersionIsStillKnown() {
    var driver = TestDriver.start(windows(ZERO, Windows.tumbling(ofHours(1))), NOW);
    driver.restart(version(app -> app.stream(A).to(OUT)));

    assertThrows(
        GofkaException.Refused.class,
        () -> driver.restart(windows(ZERO, Windows.tumbling(ofHours(2)))));
  }

  private static final List<
          BiFunction<Table<String, String>, Table<String, String>, Table<String, String>>>
      FOLLOWERS =
          List.of(
              (a, b) -> a.outerJoin("x", b, (left, right) -> left + right, TEXT),
              (a, b) ->
                  a.leftJoin(
                      "x",
                      b,
                      row -> row.equals("0") ? null : row,
                      (left, right) -> left + right,
                      TEXT),
              (a, b) -> b.join("x", a, row -> row, String::concat, TEXT),
              (a, b) -> counted(a.filter(row -> !row.equals("1")).map(row -> row + "!", TEXT), "x"),
              (a, b) -> counted(a.join("x", b, String::concat, TEXT), "y"),
              (a, b) -> a.repartition("x"));

  private static Table<String, String> counted(Table<String, String> table, String name) {
    return table
        .aggregateBy(name, row -> row, TEXT, Aggregate.count())
        .filter(count -> count > 0)
        .map(String::valueOf, TEXT);
  }

  private static Map<String, String> rows(TestDriver driver) {
    Map<String, String> rows = new TreeMap<>();
    driver.take(OUT).forEach(record -> rows.compute(record.key(), (key, old) -> record.value()));
    return rows;
  }

  private static Map<String, String> rowsAfter(Streams first, Streams second) {
    var driver = TestDriver.start(first, NOW);
    for (int i = 0; i < 12; i++) {
      driver.send(A.record("" + i, "" + i % 5));
      driver.send(B.record("" + (i + 3), "" + i % 4));
    }
    driver.restart(second);
    driver.send(A.record("2", "3"));
    driver.restart(second);
    driver.send(B.record("4", "9"));
    return rows(driver);
  }

  @Test
  void newFollowerOfOldTablesHasTheRowsAsIfItHadAlwaysBeenThere() {
    Streams tables =
        version(
            app -> {
              app.table(A);
              app.table(B);
            });
    Streams tableAndStream =
        version(
            app -> {
              app.table(A);
              app.stream(B);
            });
    for (var follower : FOLLOWERS) {
      Streams with = version(app -> follower.apply(app.table(A), app.table(B)).to(OUT));
      Map<String, String> expected = rowsAfter(with, with);
      assertFalse(expected.isEmpty());
      assertEquals(expected, rowsAfter(tables, with));
      assertEquals(expected, rowsAfter(tableAndStream, with));
    }
  }

  @Test
  void followerOfAHalfFilledTableCountsEachRowOnce() {
    var driver = TestDriver.start(version(app -> app.table(A)), NOW);
    IntStream.range(0, 10).forEach(i -> driver.send(A.record("" + i, "" + i)));
    Streams failing =
        version(
            app ->
                app.onFailure(FailurePolicy.skip().retries(0))
                    .table(A)
                    .leftJoin(
                        "x",
                        app.table(B),
                        (row, none) -> "all".repeat(row.equals("7") ? -1 : 1),
                        TEXT));
    assertThrows(IllegalArgumentException.class, () -> driver.restart(failing));

    driver.restart(
        version(
            app ->
                counted(app.table(A).leftJoin("x", app.table(B), (row, none) -> "all", TEXT), "y")
                    .to(OUT)));

    assertEquals(Map.of("all", "10"), rows(driver));
  }

  @Test
  void tableOfATopicThatWasAStreamIsReadOnceFromTheBeginning() {
    var driver = TestDriver.start(version(app -> app.stream(A)), NOW);
    driver.send(A.record("k", "1"));
    driver.send(A.record("k", "2"));
    driver.restart(version(app -> app.table(A).to(OUT)));
    driver.restart(version(app -> app.table(A).to(OUT)));
    assertEquals(List.of("1", "2"), values(driver));
  }

  @Test
  void tableCannotComeBackAfterAVersionThatHasReadItsTopicAsAStream() {
    var driver = TestDriver.start(version(app -> app.table(A)), NOW);
    driver.restart(version(app -> app.stream(A)));
    var refused =
        assertThrows(
            GofkaException.Refused.class, () -> driver.restart(version(app -> app.table(A))));
    assertTrue(refused.getMessage().contains("delete app.a.changelog"), refused.getMessage());
  }

  @Test
  void anotherKnownCodecUnderAnOldNameIsRefused() {
    Streams narrow =
        version(
            app ->
                app.stream(A)
                    .keyBy("by", Integer::valueOf, Codec.int32())
                    .aggregate("x", Aggregate.count()));
    assertRefused(
        narrow,
        version(
            app ->
                app.stream(A)
                    .keyBy("by", Long::valueOf, Codec.int64())
                    .aggregate("y", Aggregate.count())),
        "the keys of by were int32, and are int64 now");
    assertRefused(
        narrow,
        version(
            app ->
                app.stream(A)
                    .keyBy("wide", Long::valueOf, Codec.int64())
                    .aggregate("x", Aggregate.count())),
        "the keys of x were int32, and are int64 now");
    Windows hours = Windows.tumbling(ofHours(1));
    assertRefused(
        version(app -> app.stream(A).grace(ZERO).aggregate("x", hours, Aggregate.count())),
        windows(ZERO, hours),
        "the values of x were int64, and are string now");
  }

  @Test
  void keyByIsNotDroppedWhileRecordsWaitInItsTopic() {
    var driver =
        TestDriver.start(
            version(
                app ->
                    app.stream(A)
                        .repartition("old")
                        .map(value -> "" + Long.parseLong(value))
                        .to(OUT)),
            NOW);
    assertThrows(NumberFormatException.class, () -> driver.send(A.record("k", "bad")));
    Streams renamed = version(app -> app.stream(A).repartition("new").to(OUT));

    var refused = assertThrows(GofkaException.Refused.class, () -> driver.restart(renamed));

    assertTrue(
        refused.getMessage().contains("app.old.repartition (at least 1)"), refused.getMessage());
    driver.restart(version(app -> app.stream(A).repartition("old").to(OUT)));
    driver.restart(renamed);
    assertEquals(List.of("bad"), values(driver));
  }

  /** A fill would count again what the other instance has counted. */
  @Test
  void topicsThatAnotherInstanceIsCreatingCauseNoFill() {
    Topology topology = Description.of(version(app -> counted(app.table(A), "x"))).finish();
    assertThrows(
        GofkaException.Refused.class,
        () -> new Upgrades(List.of(topology.graph()), "app.a.changelog"::equals, topology));
  }

  @Test
  void tableIsNotAddedBesideAStreamThatHasReadItsTopic() {
    assertRefused(
        version(app -> app.stream(A)),
        version(
            app -> {
              app.stream(A);
              app.table(A);
            }),
        "the table a is new, and would miss the rows");
  }

  @Test
  void filledRowsLeaveTheirGroupWhenTheyExpire() {
    var driver = TestDriver.start(version(app -> app.table(A, ofHours(1))), NOW);
    driver.send(A.record("first", "all"));
    driver.advance(ofMinutes(40));
    driver.send(A.record("second", "all"));
    driver.restart(version(app -> counted(app.table(A, ofHours(1)), "x").to(OUT)));
    driver.advance(ofMinutes(40));
    assertEquals(List.of("1", "2", "1"), values(driver));
  }

  @Test
  void stateThatCannotBeDecodedStopsWhateverThePolicyIs() {
    Streams counting =
        version(
            app ->
                app.stream(A).aggregate("x", Aggregate.count()).map(String::valueOf, TEXT).to(OUT));
    var driver = TestDriver.start(counting, NOW);
    driver.send(A.record("k", "1"));
    driver.restart(
        version(
            app ->
                app.onFailure(FailurePolicy.skip().retries(0)).stream(A)
                    .withCodec(Codec.json(String.class))
                    .aggregate("x", Aggregate.last())));

    assertThrows(StoreException.class, () -> driver.send(A.record("k", "2")));

    driver.restart(counting);
    assertEquals(List.of("1", "2"), values(driver));
  }

  /** It would keep what the rows of the old table have added. */
  @Test
  void oldNameOnAnotherTableIsRefused() {
    assertRefused(
        version(app -> app.table(A).aggregateBy("x", row -> row, TEXT, Aggregate.count())),
        version(app -> app.table(B).aggregateBy("x", row -> row, TEXT, Aggregate.count())),
        "x was made from a, and is made from b now");
    assertRefused(
        version(app -> app.table(A).join("x", app.table(B), String::concat, TEXT)),
        version(app -> app.table(B).join("x", app.table(A), String::concat, TEXT)),
        "x was made from a and b, and is made from b and a now");
  }

  @Test
  void whatFollowsATableCannotComeBackAfterAVersionThatHasChangedTheTable() {
    Streams with =
        version(app -> app.table(A).aggregateBy("x", row -> row, TEXT, Aggregate.count()));
    var driver = TestDriver.start(with, NOW);
    driver.restart(version(app -> app.table(B)));
    driver.restart(with);
    driver.restart(version(app -> app.table(A)));

    var refused = assertThrows(GofkaException.Refused.class, () -> driver.restart(with));

    assertTrue(refused.getMessage().contains("x was gone for a version"), refused.getMessage());
  }

  @Test
  void joinThatMovesTheKeysOfStateByAPartitionerIsRefused() {
    Topic<String, String> byLength = B.partitionedBy((key, count) -> key.length() % count);
    Function<Topic<String, String>, Streams> joining =
        rows ->
            version(
                app -> {
                  var moved = app.stream(A).repartition("moved");
                  moved.aggregate("x", Aggregate.count());
                  moved.join(app.table(rows), String::concat);
                });

    assertRefused(
        joining.apply(C), joining.apply(byLength), "and is an aggregate (partitioned like b) now");
    TestDriver.start(version(app -> app.table(B)), NOW)
        .restart(version(app -> app.table(byLength)));
  }

  /** It would lack the rows without a partner, or keep them. */
  @Test
  void anotherKindOfJoinUnderAnOldNameIsRefused() {
    assertRefused(
        version(app -> app.table(A).join("x", app.table(B), String::concat, TEXT)),
        version(app -> app.table(A).leftJoin("x", app.table(B), String::concat, TEXT)),
        "x was a join of tables (join), and is a join of tables (leftJoin) now");
    assertRefused(
        version(app -> app.table(A).leftJoin("x", app.table(B), row -> row, String::concat, TEXT)),
        version(app -> app.table(A).join("x", app.table(B), row -> row, String::concat, TEXT)),
        "Give it another name");
  }
}
