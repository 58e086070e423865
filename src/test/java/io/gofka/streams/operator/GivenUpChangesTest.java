package io.gofka.streams.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.simulation.QuietLogs;
import io.gofka.streams.Aggregate;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.TestDriver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A policy that gives records up leaves each table in step with the tables that it follows. */
@ExtendWith(QuietLogs.class)
class GivenUpChangesTest {
  private static final Codec<String> TEXT = Codec.string();
  private static final Topic<String, String> ROWS = Topic.ofStrings("rows");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app").onFailure(FailurePolicy.skip().retries(0));
  private final Table<String, String> rows = app.table(ROWS);

  private Table<String, Long> sums() {
    return rows.aggregateBy("sums", row -> "all", TEXT, Aggregate.sum(Long::parseLong));
  }

  private TestDriver start() {
    return TestDriver.start(app, Instant.ofEpochSecond(1_000));
  }

  private List<Long> afterEach(Table<String, Long> table, String... values) {
    TestDriver driver = start();
    List<Long> seen = new ArrayList<>();
    for (String value : values) {
      driver.send(ROWS.record("k", value));
      seen.add(driver.get(table, "all").await().indefinitely().orElseThrow());
    }
    return seen;
  }

  @Test
  void rowThatCannotBeAddedIsSkippedBeforeItsTableStoresIt() {
    assertEquals(List.of(5L, 5L, 7L, 8L), afterEach(sums(), "5", "bad", "7", "8"));
  }

  @Test
  void streamOfChangesFollowsTheAggregatePastABadRow() {
    sums().changes().map(change -> change.before() + ">" + change.after()).to(OUT);
    TestDriver driver = start();
    List.of("5", "bad", "7").forEach(value -> driver.send(ROWS.record("k", value)));
    assertEquals(
        List.of("null>5", "5>7"), driver.take(OUT).stream().map(record -> record.value()).toList());
  }

  @Test
  void rowThatWasNeverAddedIsNotRemoved() {
    Aggregate<String, Long> unsigned =
        Aggregate.reversible(
            Codec.int64(),
            () -> 0L,
            (sum, row) -> sum + Long.parseUnsignedLong(row),
            (sum, row) -> sum - Long.parseLong(row));
    var sums = rows.aggregateBy("sums", row -> "all", TEXT, unsigned);
    assertEquals(List.of(5L, 5L, 7L), afterEach(sums, "5", "-3", "7"));
  }

  @Test
  void failureOfAnOutputLeavesTheAggregateAndItsFollowersRight() {
    var sums = sums();
    sums.map(sum -> "" + 1 / (sum - 6), TEXT).to(OUT);
    var total =
        sums.filter(sum -> true)
            .aggregateBy("total", sum -> "all", TEXT, Aggregate.sum(sum -> sum));
    assertEquals(List.of(5L, 6L, 7L), afterEach(total, "5", "6", "7"));
  }

  @Test
  void changeThatFailsOnlyWithOtherRowsIsNotGivenUp() {
    sums();
    TestDriver driver = start();
    driver.send(ROWS.record("a", "" + Long.MAX_VALUE));
    assertThrows(ArithmeticException.class, () -> driver.send(ROWS.record("b", "1")));
  }

  @Test
  void subscriptionStaysWhenItsFirstAnswerIsGivenUp() {
    rows.join("x", app.table(OTHER), row -> row, (row, other) -> "" + other.length(), TEXT).to(OUT);
    TestDriver driver = start();
    driver.send(OTHER.record("f", "x".repeat(1_040_000)));
    driver.send(ROWS.record("k".repeat(20_000), "f"));
    driver.send(OTHER.record("f", "short"));
    assertEquals(List.of("5"), driver.take(OUT).stream().map(StreamRecord::value).toList());
  }

  private static <V> Optional<V> row(TestDriver driver, Table<String, V> table, String key) {
    return driver.get(table, key).await().indefinitely();
  }

  private static List<String> output(TestDriver driver) {
    return driver.take(OUT).stream().map(StreamRecord::value).toList();
  }

  @Test
  void repairedFunctionDoesNotSubtractARowThatWasSkipped() {
    sums();
    TestDriver driver = start();
    driver.send(ROWS.record("other", "100"));
    driver.send(ROWS.record("k", " 5"));
    Streams repaired = Streams.named("app");
    var sums =
        repaired
            .table(ROWS)
            .aggregateBy(
                "sums", row -> "all", TEXT, Aggregate.sum(row -> Long.parseLong(row.strip())));

    driver.restart(repaired);
    driver.send(ROWS.record("k", "7"));

    assertEquals(Optional.of(107L), row(driver, sums, "all"));
  }

  @Test
  void aggregateEqualsItsTableWhicheverCallsOfItsFunctionFail() {
    for (int first = 0; first < 12; first++) {
      var untilFailure = new AtomicInteger(first);
      Streams flaky = Streams.named("app").onFailure(FailurePolicy.skip().retries(0));
      var table = flaky.table(ROWS);
      var sums =
          table.aggregateBy(
              "sums",
              row -> "all",
              TEXT,
              Aggregate.sum(
                  row ->
                      Long.parseLong(
                          List.of(0, -1).contains(untilFailure.getAndDecrement()) ? "bad" : row)));
      TestDriver driver = TestDriver.start(flaky, Instant.ofEpochSecond(1_000));

      List.of("1", "20", "300", "4000").forEach(value -> driver.send(ROWS.record("k", value)));

      assertEquals(
          row(driver, table, "k").map(Long::valueOf),
          row(driver, sums, "all"),
          "from call " + first);
    }
  }

  @Test
  void outputGetsTheChangeAfterTheChangeThatItHasMissed() {
    sums().map(sum -> "" + 1 / (sum - 6), TEXT).to(OUT);
    TestDriver driver = start();
    List.of("5", "6", "7").forEach(value -> driver.send(ROWS.record("k", value)));
    assertEquals(List.of("-1", "1"), output(driver));
  }

  @Test
  void tableKeepsARecordThatTheStreamOfItsTopicSkips() {
    app.stream(ROWS).map(value -> "" + Long.parseLong(value)).to(OTHER);
    rows.to(OUT);
    TestDriver driver = start();
    driver.send(ROWS.record("k", "bad"));
    assertEquals(Optional.of("bad"), row(driver, rows, "k"));
    assertEquals(List.of("bad"), output(driver));
  }

  @Test
  void recordThatFailsForTheTableOfASharedTopicIsSkipped() {
    app.stream(ROWS).to(OUT);
    assertEquals(List.of(5L, 5L, 7L), afterEach(sums(), "5", "bad", "7"));
  }

  @Test
  void repartitionedTableKeepsADeletionThatItsStreamSkips() {
    var moved = rows.repartition("moved");
    moved.changes().map(change -> change.after().strip()).to(OUT);
    TestDriver driver = start();
    driver.send(ROWS.record("k", "5"));
    driver.send(ROWS.record("k", null));
    assertEquals(Optional.empty(), row(driver, moved, "k"));
  }

  @Test
  void joinByForeignKeyKeepsNoOutdatedRowWhenItsJoinerFails() {
    var joined =
        rows.join(
            "x", app.table(OTHER), row -> row, (row, other) -> "" + Long.parseLong(other), TEXT);
    TestDriver driver = start();
    driver.send(OTHER.record("f", "5"));
    driver.send(OTHER.record("g", "bad"));
    driver.send(ROWS.record("k", "f"));

    driver.send(ROWS.record("k", "g"));
    assertEquals(Optional.empty(), row(driver, joined, "k"));

    driver.send(OTHER.record("g", "7"));
    assertEquals(Optional.of("7"), row(driver, joined, "k"));
  }

  @Test
  void joinByForeignKeyKeepsNoOutdatedRowWhenItsAnswerIsTooLarge() {
    var joined = rows.join("x", app.table(OTHER), row -> row, (row, other) -> row, TEXT);
    String key = "k".repeat(20_000);
    TestDriver driver = start();
    driver.send(OTHER.record("f", "short"));
    driver.send(OTHER.record("g", "x".repeat(1_040_000)));
    driver.send(ROWS.record(key, "f"));
    driver.send(ROWS.record(key, "g"));
    assertEquals(Optional.empty(), row(driver, joined, key));
  }

  @Test
  void outputOfATableGetsAChangeThatAStreamOfTheTableSkips() {
    var sums = sums();
    sums.changes().map(change -> "" + 1 / (change.after() - 6)).to(OTHER);
    sums.map(String::valueOf, TEXT).to(OUT);
    TestDriver driver = start();
    List.of("5", "6").forEach(value -> driver.send(ROWS.record("k", value)));
    assertEquals(List.of("5", "6"), output(driver));
  }

  @Test
  void repartitionedTableLosesARowThatCannotBeAdded() {
    var sums =
        rows.repartition("moved")
            .aggregateBy("sums", row -> "all", TEXT, Aggregate.sum(Long::parseLong));
    assertEquals(List.of(5L, 0L, 7L), afterEach(sums, "5", "bad", "7"));
  }
}
