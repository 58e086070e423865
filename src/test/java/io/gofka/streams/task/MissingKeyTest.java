package io.gofka.streams.task;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.TestDriver;
import io.gofka.streams.Windows;
import io.gofka.streams.Within;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** A record that lacks the key that an operator needs is a failure. */
class MissingKeyTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final Topic<String, String> DEAD = Topic.ofStrings("dead");

  private final Streams app = Streams.named("app");

  private static String keyOf(String value) {
    return value.equals("none") ? null : value;
  }

  private static List<String> values(List<StreamRecord<String, String>> records) {
    return records.stream().map(StreamRecord::value).toList();
  }

  @Test
  void recordWithoutAKeyFailsInEachOperatorThatNeedsOne() {
    List<BiConsumer<Streams, KeyedStream<String, String>>> programs =
        List.of(
            (own, _) -> own.table(IN),
            (_, in) -> in.aggregate("a", Aggregate.count()),
            (_, in) -> in.aggregate("a", Aggregate.count(), ofSeconds(1)),
            (_, in) -> in.aggregate("a", Windows.tumbling(ofSeconds(1)), Aggregate.count()),
            (_, in) -> in.sorted("a"),
            (_, in) -> in.join("a", in, Within.of(ZERO), String::concat),
            (own, in) -> in.join(own.table(OTHER), String::concat),
            (_, in) -> in.<String, String>process("a", Codec.string(), (_, _) -> {}));
    for (var program : programs) {
      Streams own = Streams.named("app");
      program.accept(own, own.stream(IN).grace(ZERO));
      var driver = TestDriver.start(own, Instant.EPOCH, 1);

      var thrown =
          assertThrows(
              GofkaException.BadData.class, () -> driver.send(IN.record(null, "x")), own::describe);
      assertTrue(
          thrown.getMessage().contains("at offset 0 of in-0: the record has no key"),
          thrown.getMessage());
    }
  }

  @Test
  void nullFromKeyByMakesTheTaskWait() {
    app.stream(IN).keyBy("by-value", MissingKeyTest::keyOf, Codec.string());
    var task = new OwnedTask(app);
    task.fetch("in", "a=none@1");
    task.run();

    assertEquals(
        Optional.of(
            "keyBy by-value fails at offset 0 of in-0: the function has returned null for the key. Return a key, or filter such values out before"),
        task.status().problem());
    assertEquals(0, task.status().skipped());
  }

  @Test
  void rowWithoutAGroupFails() {
    app.table(IN).aggregateBy("groups", MissingKeyTest::keyOf, Codec.string(), Aggregate.count());
    var driver = TestDriver.start(app, Instant.EPOCH, 1);

    assertThrows(GofkaException.BadData.class, () -> driver.send(IN.record("a", "none")));
  }

  @Test
  void skippedRowWithoutAGroupLeavesItsOldGroup() {
    var rows = app.onFailure(FailurePolicy.skip()).table(IN);
    var groups =
        rows.aggregateBy("groups", MissingKeyTest::keyOf, Codec.string(), Aggregate.count());
    var driver = TestDriver.start(app, Instant.EPOCH, 1);

    driver.send(IN.record("a", "x"));
    driver.send(IN.record("a", "none"));

    assertEquals(Optional.of("none"), driver.get(rows, "a").await().indefinitely());
    assertEquals(Optional.of(0L), driver.get(groups, "x").await().indefinitely());
    assertEquals(1, driver.status().tasks().stream().mapToLong(StreamsStatus.Task::skipped).sum());
  }

  @Test
  void rowThatAnEarlierVersionHasStoredWithoutAGroupCanChange() {
    app.table(IN)
        .filter(row -> keyOf(row) != null)
        .aggregateBy("groups", MissingKeyTest::keyOf, Codec.string(), Aggregate.count());
    var driver = TestDriver.start(app, Instant.EPOCH, 1);
    driver.send(IN.record("a", "none"));
    Streams next = Streams.named("app");
    var groups =
        next.table(IN)
            .aggregateBy("groups", MissingKeyTest::keyOf, Codec.string(), Aggregate.count());
    driver.restart(next);

    driver.send(IN.record("a", "x"));
    assertEquals(Optional.of(1L), driver.get(groups, "x").await().indefinitely());
  }

  @Test
  void policyAppliesAndALeftJoinKeepsTheRecord() {
    app.requireKeys().onFailure(FailurePolicy.deadLetter(DEAD.name()));
    var table = app.table(OTHER);
    var in = app.stream(IN);
    in.filter(value -> value.startsWith("n")).keyBy("by", MissingKeyTest::keyOf, Codec.string());
    in.filter("joined"::equals).join(table, (_, row) -> row).to(OUT);
    in.filter("counted"::equals).aggregate("counts", Aggregate.count());
    in.filter("kept"::equals).leftJoin(table, (value, _) -> value).to(OUT);
    var driver = TestDriver.start(app, Instant.EPOCH, 1);

    driver.send(IN.record("k", "none"));
    List.of("joined", "counted", "kept").forEach(value -> driver.send(IN.record(null, value)));
    driver.send(OTHER.record(null, "row"));

    assertEquals(List.of("none", "joined", "counted", "row"), values(driver.take(DEAD)));
    assertEquals(List.of("kept"), values(driver.take(OUT)));
    assertEquals(4, driver.status().tasks().stream().mapToLong(StreamsStatus.Task::skipped).sum());
  }

  @Test
  void globalTableNamesItsFirstRecordWithoutAKey() {
    var keyed = new StoredRecord("rates", 2, 6, 0, new byte[1], new byte[1], List.of());
    var keyless = new StoredRecord("rates", 2, 7, 0, null, new byte[1], List.of());

    assertEquals(Optional.empty(), GlobalRows.missingKeyWarning(List.of(keyed)));
    String warning = GlobalRows.missingKeyWarning(List.of(keyed, keyless)).orElseThrow();
    assertTrue(warning.contains("offset 7 of rates-2"), warning);
  }
}
