package io.gofka.streams;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.Topic;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What happens to data that a codec or a function can't handle, and what the message says. */
class InputMistakesTest {
  private static final Codec<String> TEXT = Codec.string();
  private static final Codec<String> AFTER =
      TEXT.map(event -> event.equals("deleted") ? null : event, row -> row);
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final Topic<String, String> DEAD = Topic.ofStrings("dead");
  private static final Topic<String, String> EVENTS = Topic.of("db.addresses", TEXT, AFTER);

  private final Streams app = Streams.named("app");

  private TestDriver start() {
    return TestDriver.start(app, Instant.EPOCH);
  }

  private static List<String> take(TestDriver driver) {
    return driver.take(OUT).stream().map(record -> record.key() + "=" + record.value()).toList();
  }

  private static void assertFails(Class<? extends Throwable> type, String text, Executable call) {
    assertLinesMatch(List.of(text), List.of(assertThrows(type, call).getMessage()));
  }

  private TestDriver withADeletedRow() {
    var driver = start();
    driver.send(EVENTS.record("k", "row"));
    driver.send(EVENTS.record("k", "deleted"));
    return driver;
  }

  @Test
  void nullFromACodecDeletesTheRowOfATable() {
    app.table(EVENTS).to(OUT);
    assertEquals(List.of("k=row", "k=null"), take(withADeletedRow()));
  }

  @Test
  void nullFromACodecIsNoRecordOfAStream() {
    app.stream(EVENTS, row -> Instant.ofEpochMilli(row.length())).to(OUT);
    assertEquals(List.of("k=row"), take(withADeletedRow()));
  }

  @Test
  void nullFromACodecIsNoRowOfAGlobalTable() {
    var rows = app.globalTable(EVENTS);
    app.stream(IN).leftJoin(rows, key -> key, (key, row) -> row == null ? "none" : row).to(OUT);
    var driver = withADeletedRow();

    driver.send(IN.record("a", "k"));

    assertEquals(List.of("a=none"), take(driver));
    assertEquals(Optional.empty(), driver.get(rows, "k").await().indefinitely());
  }

  @Test
  void codecThatLosesAValueInAnInternalTopicFails() {
    app.stream(IN).withCodec(AFTER).repartition("moved").to(OUT);
    assertFails(
        GofkaException.class,
        ".*app.moved.repartition.*value.*the codec has returned null.*",
        () -> start().send(IN.record("k", "deleted")));
  }

  @Test
  void inputThatCannotBeDecodedIsNamedWithItsPart() {
    app.stream(Topic.of("in", Codec.int32(), Codec.int32()));
    assertFails(
        GofkaException.BadData.class,
        ".*offset 0 of in-2: the record's key can't be decoded: .*",
        () -> start().send(IN.record("k", "four").partition(2)));
    assertFails(
        GofkaException.BadData.class,
        ".*offset 0 of in-1: the record's value can't be decoded: .*",
        () -> start().send(IN.record("four", "v").partition(1)));
  }

  @Test
  void failureToEncodeNamesKeyOrValue() {
    Codec<String> digits = Codec.int32().map(Object::toString, Integer::parseInt);
    app.stream(IN).withCodec(digits).keyBy("moved", value -> value.equals("1") ? "x" : "1", digits);
    assertFails(
        GofkaException.BadData.class,
        ".*keyBy moved fails .*: a key can't be encoded: .*",
        () -> start().send(IN.record("1")));
    assertFails(
        GofkaException.BadData.class,
        ".*keyBy moved fails .*: a value can't be encoded: .*",
        () -> start().send(IN.record("x")));
  }

  @Test
  void driverAddsOperatorAndOffsetToWhatAFunctionThrows() {
    app.stream(IN).map(Integer::parseInt);

    var thrown = assertThrows(NumberFormatException.class, () -> start().send(IN.record("x")));

    assertTrue(thrown.getSuppressed()[0].getMessage().contains("map fails at offset 0 of in-0"));
  }

  @Test
  void recordWaitsUntilABadRowOfAGlobalTableIsReplaced() {
    Topic<String, Integer> rates = Topic.of("rates", TEXT, Codec.int32());
    app.onFailure(FailurePolicy.deadLetter("dead"));
    app.stream(IN).join(app.globalTable(rates), key -> key, (key, rate) -> key + rate).to(OUT);
    var driver = start();
    driver.send(Topic.ofStrings("rates").record("EUR", "x"));

    assertFails(
        GofkaException.class,
        ".*the value of the key EUR in the global table rates can't be decoded.*",
        () -> driver.send(IN.record("k", "EUR")));
    driver.send(rates.record("EUR", 7));

    assertEquals(List.of("k=EUR7"), take(driver));
    assertEquals(List.of(), driver.take(DEAD));
  }

  @Test
  void deadLetterNamesItsInputBehindInternalTopicsCallsAndSorting() {
    app.onFailure(FailurePolicy.deadLetter("dead").retries(0));
    app.stream(IN)
        .grace(ZERO)
        .keyBy("first", value -> value, TEXT)
        .sorted("in-order")
        .mapAsync(1, value -> Uni.createFrom().item(value))
        .withCodec(TEXT)
        .repartition("second")
        .map(value -> "" + Integer.parseInt(value))
        .to(OUT);
    var driver = start();
    driver.send(IN.record("k", "1").partition(2));
    driver.send(IN.record("k", "x").partition(2).header("dead-letter-input-offset", "99"));
    driver.restart(app);

    driver.advance(ofHours(1));

    assertEquals(
        List.of(
            "dead-letter-input-topic=in",
            "dead-letter-input-partition=2",
            "dead-letter-input-offset=1"),
        driver.take(DEAD).get(0).headers().stream()
            .map(Header::toString)
            .filter(header -> header.contains("-input-"))
            .toList());
    assertEquals(List.of(), driver.take(OUT).get(0).headers());
  }

  @Test
  void deadLetterThatFailsAgainBehindAKeyByIsNotWrittenAgain() {
    int[] tries = {0};
    app.onFailure(FailurePolicy.deadLetter("dead").retries(0));
    app.stream(DEAD).repartition("moved").filter(value -> ++tries[0] < 5).map(Integer::parseInt);

    start().send(DEAD.record("k", "x"));

    assertEquals(1, tries[0]);
  }

  @Test
  void driverRefusesTopicsThatTheApplicationDoesNotHave() {
    app.stream(IN).to(OUT);
    var driver = start();
    String text = "app neither reads nor writes the topic dead. Its topics are: in, out";

    assertFails(IllegalArgumentException.class, text, () -> driver.send(DEAD.record("v")));
    assertFails(IllegalArgumentException.class, text, () -> driver.take(DEAD));
  }

  @Test
  void driverTakesFromAnyTopicThatSendMayChoose() {
    app.stream(IN).send((key, value) -> null);
    assertEquals(List.of(), start().take(OUT));
    assertThrows(IllegalArgumentException.class, () -> start().send(OUT.record("v")));
  }

  @Test
  void stateThatCannotBeDecodedIsNamedAndNoPolicySkipsTheRecord() {
    app.onFailure(FailurePolicy.skip());
    Codec<String> oneWay = TEXT.map(text -> "" + Integer.parseInt(text), text -> text);
    app.stream(IN).withCodec(oneWay).aggregate("all", Aggregate.reduce(String::concat));
    var driver = start();
    driver.send(IN.record("k", "x"));

    assertFails(
        RuntimeException.class,
        ".*aggregate all fails at offset 1 of in-.: a value of the state can't be decoded: .*app.all.changelog.*",
        () -> driver.send(IN.record("k", "y")));
  }
}
