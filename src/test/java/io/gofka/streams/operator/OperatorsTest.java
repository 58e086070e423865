package io.gofka.streams.operator;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.Table;
import io.gofka.streams.TestDriver;
import io.gofka.streams.Window;
import io.gofka.streams.WindowedTable;
import io.gofka.streams.Windows;
import io.gofka.streams.Within;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The rules for operators that a comparison with Kafka Streams doesn't show. */
class OperatorsTest {
  private static final Codec<String> TEXT = Codec.string();
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final Aggregate<String, String> CONCAT = Aggregate.reduce(String::concat);

  private final Streams app = Streams.named("app");
  private final KeyedStream<String, String> in = app.stream(IN).grace(ZERO);
  private TestDriver driver;

  private TestDriver driver() {
    driver = driver == null ? TestDriver.start(app, Instant.ofEpochSecond(1_000), 1) : driver;
    return driver;
  }

  /** Takes and returns records as {@code key=value@timestamp}, with spaces between them. */
  private String send(Topic<String, String> topic, String records) {
    for (String record : records.split(" ")) {
      String[] parts = record.split("[=@]");
      driver()
          .send(
              topic
                  .record(
                      parts[0].equals("null") ? null : parts[0],
                      parts[1].equals("null") ? null : parts[1])
                  .timestamp(Instant.ofEpochMilli(Long.parseLong(parts[2]))));
    }
    return driver.take(OUT).stream()
        .map(
            record -> record.key() + "=" + record.value() + "@" + record.timestamp().toEpochMilli())
        .collect(Collectors.joining(" "));
  }

  private StreamsStatus.Task status() {
    return driver.status().tasks().get(0);
  }

  private static String text(Window<String, String> window) {
    return window.start().toEpochMilli()
        + ".."
        + window.end().toEpochMilli()
        + ":"
        + window.value();
  }

  private WindowedTable<String, String, String> writeResultsAndLate(Windows windows) {
    var table = in.aggregate("x", windows, CONCAT);
    table.results().map(OperatorsTest::text).to(OUT);
    table.late().map(value -> "late:" + value).to(OUT);
    return table;
  }

  @Test
  void functionThatReturnsNullMakesNoRecord() {
    in.map(value -> (String) null).to(OUT);
    in.mapWithKey((key, value) -> (String) null).to(OUT);
    in.<String>flatMap(value -> null).to(OUT);
    in.flatMap(value -> Arrays.asList(null, value)).to(OUT);
    in.send((key, value) -> null);

    assertEquals("k=v@1", send(IN, "k=v@1"));
  }

  @Test
  void headersGoWithARecordAndWhatTimeCausesHasNone() {
    var moved = in.keyBy("moved", value -> value, TEXT).sorted("sorted");
    var windows = moved.aggregate("windows", Windows.tumbling(ofMillis(10)), CONCAT);
    moved.aggregate("table", CONCAT).changes().map(change -> "change").to(OUT);
    windows.updates().map(window -> "update").to(OUT);
    windows.results().map(window -> "result").to(OUT);
    in.send((key, value) -> OUT.record(key, "sent").header("own", "2"));

    driver().send(IN.record("k", "v").header("h", "1"));
    driver.advance(ofMinutes(1));

    assertEquals(
        List.of("sent[own=2]", "update[h=1]", "change[h=1]", "result[]"),
        driver.take(OUT).stream().map(record -> record.value() + record.headers()).toList());
  }

  @Test
  void updateThatLeavesARowOrItsViewAsItWasIsNoChange() {
    app.table(OTHER)
        .map(row -> row.substring(0, 1), TEXT)
        .filter(row -> !row.equals("n"))
        .changes()
        .map(change -> change.before() + ">" + change.after())
        .to(OUT);

    assertEquals(
        "k=null>a@2 k=a>null@5 k=null>b@7 k=b>null@8",
        send(OTHER, "k=null@1 k=a1@2 k=a1@3 k=a2@4 k=n1@5 k=n2@6 k=b1@7 k=null@8"));
  }

  @Test
  void aggregateThatReturnsNullDeletesItsRowOrWindow() {
    Aggregate<String, String> clearing =
        Aggregate.reduce((all, value) -> value.equals("clear") ? null : all + value);
    in.aggregate("x", clearing).to(OUT);
    in.aggregate("y", Windows.tumbling(ofMillis(10)), clearing)
        .results()
        .map(Window::value)
        .to(OUT);
    in.aggregate("z", Windows.session(ofMillis(10)), clearing).results().map(Window::value).to(OUT);

    assertEquals("k=1@1 k=null@2", send(IN, "k=1@1 k=clear@2 k=null@99"));
  }

  @Test
  void overflowOfASumIsAFailure() {
    in.aggregate("x", Aggregate.sum(value -> Long.MAX_VALUE));

    assertThrows(ArithmeticException.class, () -> send(IN, "k=1@1 k=2@2"));
  }

  @Test
  void recordGoesToLateOnlyWhenAllItsHoppingWindowsHaveClosed() {
    writeResultsAndLate(Windows.hopping(ofMillis(20), ofMillis(10)));

    assertEquals("k=late:b@109", send(IN, "k=null@120 k=a@110 k=b@109"));
    assertEquals("", send(IN, "k=null@129"));
    assertEquals("k=110..130:a@129", send(IN, "k=null@130"));
    assertEquals(2, status().late(), "also the record that has missed only one window");
  }

  @Test
  void oldRecordIsNotLateIfItReachesAnOpenSession() {
    writeResultsAndLate(Windows.session(ofMillis(10)));

    assertEquals("k=late:d@79", send(IN, "k=a@100 k=null@110 k=b@90 k=d@79 k=c@80"));
    assertEquals("k=80..100:abc@100", send(IN, "k=null@111"));
  }

  @Test
  void updateOfASessionCoversThoseThatItHasMerged() {
    app.stream(OTHER)
        .grace(ofMillis(50))
        .aggregate("x", Windows.session(ofMillis(10)), CONCAT)
        .updates()
        .map(OperatorsTest::text)
        .to(OUT);

    assertEquals(
        "k=120..120:a@120 k=100..100:b@100 k=100..120:bac@110",
        send(OTHER, "k=a@120 k=b@100 k=c@110"));
  }

  @Test
  void oldRecordCountsInTheSlidingWindowsThatAreOpenAndEndsNoneItself() {
    writeResultsAndLate(Windows.sliding(ofMillis(10)))
        .updates()
        .map(window -> "update:" + window.value())
        .to(OUT);

    assertEquals("k=update:a@100 k=update:ba@90 k=late:c@89", send(IN, "k=a@100 k=b@90 k=c@89"));
    assertEquals("k=90..100:ba@100", send(IN, "k=null@101"));
  }

  @Test
  void lateRecordOfAJoinIsCountedAndStillJoinsWhatIsStored() {
    in.join("x", app.stream(OTHER).grace(ZERO), Within.of(ofMillis(10)), String::concat).to(OUT);
    send(OTHER, "k=gone@89 k=kept@90 k=null@100");

    assertEquals("k=akept@95", send(IN, "k=null@100 k=a@95"));
    assertEquals(1, status().late());
  }

  @Test
  void recordsWithoutAPartnerComeByTimeThenKeyThenArrivalFromEitherSide() {
    in.outerJoin(
            "x",
            app.stream(OTHER).grace(ZERO),
            new Within(ofMillis(2), ofMillis(3)),
            (left, right) -> left + "+" + right)
        .to(OUT);
    send(IN, "c=1@9 b=2@10 b=3@10 d=4@10 z=null@99");

    assertEquals(
        "c=1+null@9 a=null+5@11 b=2+null@10 b=3+null@10 d=4+null@10 e=null+6@11",
        send(OTHER, "a=5@11 e=6@11 z=null@99"));
  }

  @Test
  void timersFurtherDownFireBetweenTheResultsOfWindows() {
    in.aggregate("x", Windows.hopping(ofMillis(30), ofMillis(10)), CONCAT)
        .results()
        .process(
            "y",
            TEXT,
            new Processor<String, Window<String, String>, String, String>() {
              @Override
              public void onRecord(
                  Window<String, String> window, KeyContext<String, String, String> key) {
                key.emit("result");
                key.setTimer("timer", key.timestamp().plusMillis(10));
              }

              @Override
              public void onTimer(String name, KeyContext<String, String, String> key) {
                key.emit(name);
              }
            })
        .to(OUT);

    assertEquals(
        "k=result@109 k=timer@119 k=result@119 k=timer@129 k=result@129 k=timer@139",
        send(IN, "k=a@100 k=null@999"));
  }

  @Test
  void joinOfATableWithItsOwnViewHasTheRightValueBefore() {
    Table<String, String> table = app.table(OTHER);
    table
        .join("x", table.map(row -> row + row, TEXT), String::concat, TEXT)
        .changes()
        .map(change -> change.before() + ">" + change.after())
        .to(OUT);

    assertEquals("k=null>aaa@1 k=aaa>bbb@2 k=bbb>null@3", send(OTHER, "k=a@1 k=b@2 k=null@3"));
  }

  record Id(String shop, int number) {}

  @Test
  void keyInJsonIsFoundHoweverItsProducerHasWrittenIt() {
    Codec<Id> ids = Codec.json(Id.class);
    Topic<Id, String> rows = Topic.of("other", ids, TEXT);
    Table<Id, String> table = app.table(rows);
    Table<Id, String> events =
        app.stream(Topic.of("events", ids, TEXT)).aggregate("events", CONCAT);
    in.keyBy("moved", value -> new Id(value, 1), ids)
        .join(table, (value, row) -> row)
        .to(OUT, row -> "table");
    in.join(app.globalTable(rows), value -> new Id(value, 1), (value, row) -> row).to(OUT);
    for (String key :
        List.of("{ \"number\": 1, \"shop\": \"a\" }", "{\"shop\" : \"a\", \"number\" : 1}")) {
      driver().send(OTHER.record(key, "row"));
      driver.send(Topic.ofStrings("events").record(key, "e"));
    }

    assertEquals("k=row@1 table=row@1", send(IN, "k=a@1"));
    assertEquals(Optional.of("ee"), driver.get(events, new Id("a", 1)).await().indefinitely());
    driver.send(OTHER.tombstone("{\"number\":1,\"shop\":\"a\"}"));
    assertEquals("", send(IN, "k=a@2"));
  }
}
