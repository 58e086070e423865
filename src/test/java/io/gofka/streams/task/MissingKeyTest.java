package io.gofka.streams.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A record that is dropped for lack of a key is counted, and each operator warns once. */
class MissingKeyTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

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
    assertEquals(4, task.status().skipped());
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
