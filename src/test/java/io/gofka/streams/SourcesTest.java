package io.gofka.streams;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tombstones, origins, a topic with two uses, and tables in a processor. */
class SourcesTest {
  private static final Topic<String, String> ROWS = Topic.ofStrings("rows");
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app");

  private List<String> outputOf(NewRecord... records) {
    var driver = TestDriver.start(app, Instant.EPOCH);
    for (NewRecord record : records) {
      driver.send(record);
      driver.restart(app);
    }
    driver.advance(ofHours(1));
    return driver.take(OUT).stream()
        .map(
            each ->
                each.key() + "=" + each.value() + (each.headers().isEmpty() ? "" : each.headers()))
        .toList();
  }

  @Test
  void maskedCopyKeepsTombstonesAndTheirHeaders() {
    app.streamWithTombstones(IN)
        .repartition("moved")
        .toWithTombstones(OUT, value -> value.map(text -> "*".repeat(text.length())));

    assertEquals(
        List.of("k=**", "k=", "k=null[h=1]"),
        outputOf(IN.record("k", "ab"), IN.record("k", ""), IN.tombstone("k").header("h", "1")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void tableOfATopicGetsEachRecordBeforeItsStream(boolean isTableFirst) {
    Table<String, String> early = isTableFirst ? app.table(IN) : null;
    KeyedStream<String, String> stream = app.stream(IN);
    Table<String, String> table = isTableFirst ? early : app.table(IN);
    stream.join(table, String::concat).to(OUT);
    table.changes().map(change -> "to " + change.after()).to(OUT);
    assertThrows(IllegalArgumentException.class, () -> app.stream(IN));
    assertThrows(IllegalArgumentException.class, () -> app.table(IN));

    assertEquals(
        List.of("k=to a", "k=aa", "k=aa", "k=to null"),
        outputOf(IN.record("k", "a"), IN.record("k", "a"), IN.tombstone("k")));
  }

  @Test
  void originIsTheInputRecordAlsoBehindAKeyByAndAJoin() {
    app.stream(IN)
        .keyBy("moved", value -> value, Codec.string())
        .leftJoin(app.table(ROWS), (value, row) -> value)
        .mapWithOrigin(
            (origin, value) -> origin.topic() + "-" + origin.partition() + "@" + origin.offset())
        .to(OUT);

    assertEquals(
        List.of("a=in-2@0", "b=in-2@1", "c=in-1@0"),
        outputOf(
            IN.record("a").partition(2), IN.record("b").partition(2), IN.record("c").partition(1)));
  }

  @Test
  void resultOfAWindowHasNoOrigin() {
    app.stream(IN)
        .grace(Duration.ZERO)
        .aggregate("x", Windows.tumbling(ofMillis(5)), Aggregate.count())
        .results()
        .repartition("moved")
        .mapWithOrigin((origin, window) -> "from " + origin)
        .to(OUT);

    assertEquals(List.of("k=from null"), outputOf(IN.record("k", "v")));
  }

  @Test
  void processorReadsTablesForRecordsAndTimers() {
    Table<String, String> rows = app.table(ROWS).map(row -> row + "!", Codec.string());
    GlobalTable<String, String> all = app.globalTable(ROWS);
    app.stream(IN)
        .keyBy("moved", value -> value, Codec.string())
        .process(
            "x",
            Codec.string(),
            List.of(rows),
            new Processor<String, String, String, String>() {
              @Override
              public void onRecord(String value, KeyContext<String, String, String> key) {
                key.emit(key.row(rows) + key.row(all, "other"));
                key.setWallClockTimer("later", ofMillis(5));
              }

              @Override
              public void onTimer(String name, KeyContext<String, String, String> key) {
                key.emit(name + " " + key.row(rows));
              }
            })
        .to(OUT);

    assertEquals(
        List.of("k=a!b", "k=later null"),
        outputOf(
            ROWS.record("k", "a"), ROWS.record("other", "b"), IN.record("k"), ROWS.tombstone("k")));
  }

  @Test
  void tableThatProcessWasNotGivenIsRefused() {
    Table<String, String> rows = app.table(ROWS);
    app.stream(IN).process("x", Codec.string(), (value, key) -> key.emit(key.row(rows)));

    var refused = assertThrows(IllegalArgumentException.class, () -> outputOf(IN.record("k", "v")));

    assertTrue(refused.getMessage().startsWith("process x wasn't given the table rows"));
  }
}
