package io.gofka.streams;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.state.StateFormat;
import io.gofka.streams.state.UnknownFormatException;
import io.gofka.streams.task.InputOffset;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The bytes that an application stores. Every later release must read them: don't change what these
 * tests expect, but add a kind or a format.
 *
 * <p>Records are {@code key:value} in hex, with spaces between fields.
 */
class StoredFormatsTest {
  private static final Codec<String> TEXT = Codec.string();
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");

  /** The wall clock, and so the timestamp of the records. */
  private static final Instant AT = Instant.ofEpochMilli(0x110);

  private final Streams app = Streams.named("app");
  private final KeyedStream<String, String> in = app.stream(IN).grace(ZERO);
  private TestDriver driver;

  private void send(NewRecord... records) {
    driver = driver == null ? TestDriver.start(app, AT, 1) : driver;
    Stream.of(records).forEach(driver::send);
  }

  private void assertWritten(String topic, String... expected) {
    assertEquals(
        Stream.of(expected).map(record -> record.replace(" ", "")).toList(),
        driver.take(Topic.of("app." + topic, Codec.bytes(), Codec.bytes())).stream()
            .map(record -> hex(record.key()) + ":" + hex(record.value()))
            .toList());
  }

  private static String hex(byte[] bytes) {
    return bytes == null ? "null" : HexFormat.of().formatHex(bytes);
  }

  /** The time of the state, and its next sequence number. */
  private static String progress(long timeMs, long sequence) {
    return "00 0000: %016x %016x".formatted(timeMs, sequence);
  }

  @Test
  void changelogOfATableHasKeysAndValuesByTheirCodecs() {
    app.table(OTHER);
    in.aggregate("x", Aggregate.count());

    send(OTHER.record("k", "v"), OTHER.tombstone("k"), IN.record("k", "v"));

    assertWritten("other.changelog", "6b:76", "6b:null");
    assertWritten("x.changelog", "6b:0000000000000001");
  }

  @Test
  void windowHasItsLastMillisecondAndItsStartInTheKeyWhoseZerosAreEscaped() {
    in.aggregate("x", Windows.tumbling(ofMillis(0x100)).keep(ofDays(1)), Aggregate.last());

    send(IN.record("k\0", "v"), IN.tombstone("k").timestamp(Instant.ofEpochMilli(0x200)));

    assertWritten(
        "x.changelog",
        progress(0x110, 0),
        "10 6b00ff0000 80000000000001ff 8000000000000100: 76",
        progress(0x200, 0),
        "10 6b00ff0000 80000000000001ff 8000000000000100: null",
        "11 6b00ff0000 80000000000001ff 8000000000000100: 76");
  }

  @Test
  void sessionAndSlidingWindowEndAtTheirLastRecord() {
    in.aggregate("session", Windows.session(ofMillis(0x10)), Aggregate.last());
    in.aggregate("sliding", Windows.sliding(ofMillis(0x10)), Aggregate.last());

    send(IN.record("k", "v"));

    assertWritten(
        "session.changelog", progress(0x110, 0), "10 6b0000 8000000000000110 8000000000000110: 76");
    assertWritten(
        "sliding.changelog",
        progress(0x110, 0),
        "10 6b0000 8000000000000110 8000000000000100:",
        "12 6b0000 8000000000000110: 76");
  }

  @Test
  void sortedKeepsValueAndHeaders() {
    in.sorted("x");

    send(
        IN.record("k", "v".repeat(127))
            .headers(List.of(new Header("h", new byte[] {1}), new Header("n", null))));

    assertWritten(
        "x.changelog",
        progress(0x110, 1),
        "14 6b0000 8000000000000110 8000000000000000: 8001"
            + "76".repeat(127)
            + " 0268 0201 026e 00");
  }

  @Test
  void joinOfStreamsNotesWhetherARecordHasHadAPartner() {
    in.leftJoin("x", app.stream(OTHER).grace(ZERO), Within.of(ZERO), String::concat);

    send(IN.record("k", "l"), OTHER.record("k", "r"));

    assertWritten(
        "x.changelog",
        progress(Long.MIN_VALUE, 1),
        "15 6b0000 8000000000000110 8000000000000000: 00 6c",
        progress(0x110, 2),
        "15 6b0000 8000000000000110 8000000000000000: 01 6c",
        "16 6b0000 8000000000000110 8000000000000001: 01 72");
  }

  @Test
  void processHasStateMapsAndEachTimerByNameAndByTime() {
    in.process(
        "x",
        TEXT,
        (value, key) -> {
          key.setState("s");
          key.map("m", TEXT, TEXT).put("e", "v");
          key.setTimer("t", Instant.ofEpochMilli(0x200));
        });

    send(IN.record("k", "v"));

    assertWritten(
        "x.changelog",
        progress(0x110, 0),
        "01 6b0000: 73",
        "02 6b0000 026d 65: 76",
        "03 6b0000 74: 0000000000000200",
        "13 6b0000 8000000000000200 74:");
  }

  @Test
  void repartitionTopicHasValuesAndMarks() {
    in.repartition("x").sorted("sorted");

    send(IN.record("k", "v"));
    driver.advance(ofMillis(10_001));

    assertWritten(
        "x.repartition",
        "6b: 00 0000000000000110 76",
        "null: 03 00000001 00000000 0000000000000110 00",
        "null: 03 00000001 00000000 0000000000000111 01");
  }

  @Test
  void repartitionTopicOfATableHasTombstonesOrTheValuesBeforeAndAfter() {
    Table<String, String> table = app.table(OTHER);
    table.repartition("rows");
    table.aggregateBy("groups", row -> "g", TEXT, Aggregate.count());

    send(OTHER.record("k", "1"), OTHER.record("k", "2"), OTHER.tombstone("k"));

    assertWritten(
        "rows.repartition",
        "6b: 00 0000000000000110 31",
        "6b: 00 0000000000000110 32",
        "6b: 01 0000000000000110");
    assertWritten(
        "groups.repartition",
        "67: 00 0000000000000110 31",
        "67: 02 0000000000000110 0231 0232",
        "67: 02 0000000000000110 0232 00");
  }

  @Test
  void joinByAForeignKeyHasRequestsSubscriptionsAndAnswers() {
    Table<String, String> table = app.table(OTHER);
    table.join("x", table, row -> row.equals("f") ? row : null, String::concat, TEXT);

    send(OTHER.record("k", "f"), OTHER.record("f", "r"), OTHER.tombstone("k"));

    assertWritten("x.requests", "66: 00 0000000000000110 01 6b", "66: 00 0000000000000110 00 6b");
    assertWritten("x.subscriptions", "04 660000 6b:", "04 660000 6b: null");
    assertWritten(
        "x.answers", "6b: 00 0000000000000110 0266 00", "6b: 00 0000000000000110 0266 0272");
    assertWritten("x.changelog", "6b: 6672", "6b: null");
  }

  @Test
  void windowsChangesAndRecordsHaveCodecsOfTheirOwn() {
    in.aggregate("w", Windows.tumbling(ofMillis(0x100)), Aggregate.last())
        .updates()
        .aggregate("window", Aggregate.last());
    in.aggregate("t", Aggregate.last()).changes().aggregate("change", Aggregate.last());
    in.records().aggregate("record", Aggregate.last());

    send(IN.record("k", "v").header("h", "1"));

    assertWritten("window.changelog", "6b: 026b 0000000000000100 0000000000000200 0276");
    assertWritten("change.changelog", "6b: 026b 00 0276");
    assertWritten("record.changelog", "6b: 026b 0276 0000000000000110 0268 0231");
  }

  @Test
  void originFollowsTheFieldsThatEveryReleaseReads() {
    in.repartition("moved").mapWithOrigin((origin, value) -> value);
    in.sorted("x");

    send(IN.record("k", "v"));

    String origin = "03696e 00000000 0000000000000000";
    assertWritten("moved.repartition", "6b: 02 0000000000000110 00 0276" + origin);
    assertWritten(
        "x.changelog",
        progress(0x110, 1),
        "14 6b0000 8000000000000110 8000000000000000" + origin + ": 0276");
  }

  @Test
  void wallClockTimerHasItsOwnKindAndAnExpiringRowHasATimerWithoutAName() {
    in.process("x", TEXT, (value, key) -> key.setWallClockTimer("t", ofMillis(1)));
    in.aggregate("y", Aggregate.last(), ofDays(1));

    send(IN.record("k", "v"));

    assertWritten(
        "x.changelog",
        progress(0x110, 0),
        "03 6b0000 74: 0000000000000111 01",
        "1f 6b0000 8000000000000111 74:");
    assertWritten(
        "y.changelog",
        progress(0x110, 0),
        "01 6b0000: 76",
        "03 6b0000: 0000000000000110",
        "13 6b0000 8000000000000110:");
  }

  @Test
  void metadataOfAnOffsetHasItsFormatAndTheTime() {
    Map.of(
            "gofka-streams/1", InputOffset.at(7),
            "gofka-streams/1 272", new InputOffset(7, 272, false),
            "gofka-streams/1 -5 clock", new InputOffset(7, -5, true))
        .forEach(
            (metadata, offset) -> {
              assertEquals(metadata, offset.metadata());
              assertEquals(offset, InputOffset.parse(7, metadata));
            });
    assertEquals(InputOffset.at(7), InputOffset.parse(7, "of a tool"));
    assertThrows(UnknownFormatException.class, () -> InputOffset.parse(7, "gofka-streams/2 272"));
  }

  private static StoredRecord record(String key, String value) {
    return new StoredRecord(
        "t", 0, 0, 0, HexFormat.of().parseHex(key), HexFormat.of().parseHex(value), List.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "056b0000", "906b0000", "016b", "106b000080"})
  void keyOfAChangelogThatIsNoneOfTheseIsRefused(String key) {
    assertThrows(
        UnknownFormatException.class, () -> StateFormat.TIMED.restore(List.of(record(key, ""))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "04",
        "0000",
        "020000000000000000ffffffff07",
        "037fffffff",
        "03" + "00000001" + "00000001" + "0000000000000000" + "00"
      })
  void valueOfARepartitionTopicThatIsNoneOfTheseIsRefused(String value) {
    assertThrows(UnknownFormatException.class, () -> Envelope.of(record("", value)));
  }
}
