package io.gofka.streams.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Aggregate;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.TestDriver;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A record that is dropped for lack of a key is counted, and each operator warns once. */
class MissingKeyTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final Topic<String, String> DEAD = Topic.ofStrings("dead");

  private final Streams app = Streams.named("app");

  private static String keyOf(String value) {
    return value.equals("none") ? null : value;
  }

  private static List<String> warnings(OwnedTask task) {
    task.run();
    return task.take(TaskEffect.KeyMissing.class).stream()
        .map(TaskEffect.KeyMissing::text)
        .toList();
  }

  @Test
  void eachOperatorNamesItsFirstRecordWithoutAKey() {
    var in = app.stream(IN);
    in.keyBy("by-value", MissingKeyTest::keyOf, Codec.string()).to(OUT);
    in.aggregate("counts", Aggregate.count());
    var task = new OwnedTask(app);
    task.fetch("in", "a=x@1", "a=none@2", "a=none@3", "null=x@4", "null=x@5");

    List<String> warnings = warnings(task);

    assertEquals(2, warnings.size(), warnings.toString());
    assertTrue(warnings.get(0).matches(".*keyBy by-value .* offset 1 of in-0.*"), warnings.get(0));
    assertTrue(warnings.get(1).matches(".*counts .* offset 3 of in-0.*"), warnings.get(1));
    assertTrue(warnings.get(0).contains("app.requireKeys()"), warnings.get(0));
    assertEquals(4, task.status().skipped());
  }

  @Test
  void recordWithoutAKeyIsADeadLetterIfKeysAreRequired() {
    app.requireKeys().onFailure(FailurePolicy.deadLetter(DEAD.name()));
    var table = app.table(OTHER);
    var in = app.stream(IN);
    in.filter(value -> value.startsWith("n")).keyBy("by", MissingKeyTest::keyOf, Codec.string());
    in.filter("joined"::equals).join(table, (value, row) -> row).to(OUT);
    in.filter("counted"::equals).aggregate("counts", Aggregate.count());
    in.filter("kept"::equals).leftJoin(table, (value, row) -> value).to(OUT);
    table.aggregateBy("groups", MissingKeyTest::keyOf, Codec.string(), Aggregate.count());
    var driver = TestDriver.start(app, Instant.EPOCH, 1);

    driver.send(IN.record("k", "none"));
    List.of("joined", "counted", "kept").forEach(value -> driver.send(IN.record(null, value)));
    driver.send(OTHER.record(null, "row"));
    driver.send(OTHER.record("without a group", "none"));

    assertEquals(List.of("none", "joined", "counted", "row"), values(driver.take(DEAD)));
    assertEquals(List.of("kept"), values(driver.take(OUT)));
    assertEquals(5, driver.status().tasks().stream().mapToLong(StreamsStatus.Task::skipped).sum());
  }

  private static List<String> values(List<StreamRecord<String, String>> records) {
    return records.stream().map(StreamRecord::value).toList();
  }

  @Test
  void requiredKeyWithoutAPolicyMakesTheTaskWaitAndTheDriverThrow() {
    app.requireKeys().stream(IN).keyBy("by-value", MissingKeyTest::keyOf, Codec.string());
    var task = new OwnedTask(app);
    task.fetch("in", "a=none@1");
    task.run();
    var driver = TestDriver.start(app, Instant.EPOCH);

    String problem =
        "keyBy by-value fails at offset 0 of in-0: the key is null, and app.requireKeys() is set";
    assertEquals(Optional.of(problem), task.status().problem());
    assertEquals(0, task.status().skipped());
    var thrown =
        assertThrows(
            GofkaException.BadData.class, () -> driver.send(IN.record("a", "none").partition(0)));
    assertTrue(thrown.getMessage().endsWith(problem), thrown.getMessage());
  }

  @Test
  void rowWithoutAGroupIsSkippedButItsDeletionIsNot() {
    app.table(IN).aggregateBy("groups", MissingKeyTest::keyOf, Codec.string(), Aggregate.count());
    var task = new OwnedTask(app);
    task.fetch("in", "a=x@1", "a=null@2", "b=none@3", "b=null@4");

    String warnings = warnings(task).toString();

    assertTrue(warnings.matches(".*groups .* offset 2 of in-0.*"), warnings);
    assertEquals(1, task.status().skipped());
  }

  @Test
  void innerJoinSkipsARecordWithoutAKeyAndALeftJoinKeepsIt() {
    var in = app.stream(IN);
    var table = app.table(OTHER);
    in.join(table, (value, row) -> row).to(OUT);
    in.leftJoin(table, (value, row) -> value).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("other", "k=row@0");
    task.fetch("in", "null=x@1");

    assertEquals(List.of("null=x@1"), task.output());
    assertEquals(1, warnings(task).size());
    assertEquals(1, task.status().skipped());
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
