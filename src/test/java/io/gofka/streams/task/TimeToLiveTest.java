package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.list;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.TestDriver;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimeToLiveTest {
  private static final Topic<String, String> ROWS = Topic.ofStrings("rows");
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app");

  private static void writeChanges(Table<String, ?> table) {
    table.changes().map(change -> String.valueOf(change.after())).to(OUT);
  }

  @Test
  void rowLivesFromTheLatestRecordOfItsKeyAndLeavesNoState() {
    writeChanges(app.table(ROWS, ofMillis(10)));
    var task = new OwnedTask(app);
    task.fetch("rows", "a=1@0", "b=1@1", "a=1@9", "a=2@3", "c=1@9", "c=null@10");
    assertEquals(list("a=1@0 b=1@1 a=2@3 c=1@9 c=null@10"), task.output());
    task.openAgain();

    task.fetch("rows", "z=null@19");

    assertEquals(list("b=null@11 a=null@19"), task.output());
    assertNoRows(task);
  }

  private static void assertNoRows(OwnedTask task) {
    assertEquals(
        List.of(EntryKind.PROGRESS),
        task.store.state(new TopicPartition("app.rows.changelog", 0)).scan(KeyRange.ALL, 9).stream()
            .map(entry -> TimedKey.parse(entry.key()).kind())
            .toList());
  }

  @Test
  void aggregateBeginsAgainAlsoWhileAGraceHoldsTimeBack() {
    writeChanges(
        app.stream(IN).grace(ofMillis(100)).aggregate("x", Aggregate.count(), ofMillis(10)));
    var task = new OwnedTask(app);
    task.fetch("in", "a=v@0", "a=v@9", "a=v@19");

    assertEquals(list("a=1@0 a=2@9 a=null@19 a=1@19"), task.output());
  }

  private OwnedTask joined() {
    app.idleAfter(ofMillis(100));
    app.stream(IN)
        .leftJoin(app.table(ROWS, ofMillis(10)), (value, row) -> row == null ? "none" : row)
        .to(OUT);
    var task = new OwnedTask(app);
    task.fetch("rows", "a=row@0");
    return task;
  }

  @Test
  void joinSeesNoExpiredRowAlthoughTheTableHasNoLaterRecord() {
    var task = joined();
    task.fetch("in", "a=v@9", "a=v@10");

    assertEquals(list("a=row@9 a=none@10"), task.output());
  }

  @Test
  void streamCannotReadATableThatIsComputedFromExpiringRows() {
    var in = app.stream(IN);
    var rows = app.table(ROWS, ofMillis(10)).filter(row -> !row.isEmpty());
    var joined = app.table(OUT).join("joined", rows, String::concat, Codec.string());
    var counts = joined.aggregateBy("counts", row -> row, Codec.string(), Aggregate.count());
    in.join(rows, String::concat);

    for (Table<String, ?> table : List.of(joined, counts, rows.repartition("moved"))) {
      var refused =
          assertThrows(IllegalArgumentException.class, () -> in.join(table, (value, row) -> value));
      assertTrue(
          refused.getMessage().contains("from rows, which has a time to live"),
          refused.getMessage());
    }
    assertThrows(
        IllegalArgumentException.class,
        () -> in.process("x", Codec.string(), List.of(counts), (value, key) -> {}));
  }

  @Test
  void rowOfAQuietTableStaysUntilTheStreamHasCaughtUp() {
    var task = joined();
    task.fetch("in", 1, 0, "a=v@1");
    assertEquals(list("a=row@1"), task.output());
    task.fetch("rows");
    task.pass(100);
    task.fetch("rows");
    task.runAndCommit();

    task.fetch("in", "a=v@9");

    assertEquals(list("a=row@9"), task.output());
    assertNoRows(task);
  }

  /** Reports a key that has had no change for 10 ms. */
  private static final class SilentKeys implements Processor<String, String, Long, String> {
    @Override
    public void onRecord(String value, KeyContext<String, Long, String> key) {
      key.setTimer("silent", key.timestamp().plusMillis(10));
    }

    @Override
    public void onTimer(String name, KeyContext<String, Long, String> key) {
      key.emit(name);
    }
  }

  @Test
  void deletionDoesNotMoveAnEarlierTimerThatWaitsForTheRowsOfAJoin() {
    var moved = new TopicPartition("app.moved.repartition", 0);
    app.idleAfter(ofMillis(100))
        .table(IN, ofMillis(50))
        .changes()
        .map(change -> "")
        .process("timers", Codec.int64(), new SilentKeys())
        .leftJoin(app.table(ROWS).repartition("moved"), (value, row) -> value)
        .to(OUT);
    var layout = new Layout(Description.of(app).finish(), Map.of("in", 1, "rows", 1));
    var backlog = new Backlog(layout.topology());
    var ends = Map.of(new TopicPartition("rows", 0), 0L, moved, 0L);
    var task = new OwnedTask(app);
    task.fetch(moved.topic());
    task.fetch("in", "a=v@1", "b=v@45");

    for (int check = 0; check < 10; check++) {
      task.run();
      task.task.onBacklog(backlog.onCheck(layout, Map.of(), ends, task.now().nowMs()));
      task.pass(100);
      task.fetch("in");
    }

    assertEquals(list("a=silent@11 b=silent@55 a=silent@61 b=silent@105"), task.output());
  }

  @Test
  void rowIsDeletedAlthoughAStreamOfItsChangesFails() {
    app.onFailure(FailurePolicy.skip().retries(0));
    app.table(ROWS, ofMillis(10)).changes().map(change -> change.after().trim());
    var task = new OwnedTask(app);
    task.fetch("rows", "a=1@0");
    task.runAndCommit();

    task.fetch("rows", "z=null@10");
    task.runAndCommit();

    assertNoRows(task);
  }

  @Test
  void shorterTimeToLiveAppliesToStoredRowsAndDroppingItIsRefused() {
    app.table(ROWS, ofHours(9));
    var driver = TestDriver.start(app, Instant.EPOCH);
    driver.send(ROWS.record("a", "row"));
    Streams plain = Streams.named("app");
    plain.table(ROWS);
    assertThrows(GofkaException.Refused.class, () -> driver.restart(plain));
    Streams shorter = Streams.named("app");
    Table<String, String> rows = shorter.table(ROWS, ofHours(1));

    driver.restart(shorter);
    assertEquals(Optional.of("row"), driver.get(rows, "a").await().indefinitely());
    driver.advance(ofHours(2));
    assertEquals(Optional.empty(), driver.get(rows, "a").await().indefinitely());
  }
}
