package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.WALL_CLOCK_MS;
import static io.gofka.streams.task.OwnedTask.bytes;
import static io.gofka.streams.task.OwnedTask.list;
import static io.gofka.streams.task.OwnedTask.offset;
import static io.gofka.streams.task.OwnedTask.output;
import static io.gofka.streams.task.OwnedTask.recordsTo;
import static io.gofka.streams.task.OwnedTask.text;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Change;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.Windows;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.KeyRange;
import io.gofka.support.Amount;
import io.gofka.support.InCi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a batch has, and what the task and its store show while one is being committed. */
class BatchTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final TopicPartition CHANGELOG = new TopicPartition("app.x.changelog", 0);

  private final Streams app = Streams.named("app");

  private Table<String, String> concatenated() {
    return app.stream(IN).aggregate("x", Aggregate.reduce(String::concat));
  }

  private static List<String> changelog(SealedBatch batch) {
    return recordsTo(CHANGELOG.topic(), batch)
        .map(record -> text(record.key()) + "=" + text(record.value()))
        .sorted()
        .toList();
  }

  private static Bytes key(String text) {
    return new Bytes(bytes(text));
  }

  @Test
  void changelogAndTableToHaveTheLastValueOfEachKeyAndChangesHasAll() {
    Table<String, String> table = concatenated();
    table.to(OUT);
    table.changes().map(Change::after).to(Topic.ofStrings("changes"));
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@1", "b=2@2", "a=3@3");

    SealedBatch batch = task.runAndCommit();

    assertEquals(list("a=13@3 b=2@2"), output(batch));
    assertEquals(list("a=13 b=2"), changelog(batch));
    assertEquals(3, recordsTo("changes", batch).count());
  }

  @Test
  void storeGetsABatchOnlyWhenItIsCommittedWhileTheTaskGoesOnAboveIt() {
    concatenated().to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@1");
    task.run();
    SealedBatch first = task.seal();

    task.fetch("in", "a=2@2");
    task.run();
    assertFalse(task.task.canSeal());
    assertEquals(Map.of(), task.store.checkpoints());

    task.commit(first);
    assertEquals("1", text(task.store.state(CHANGELOG).get(key("a"))));
    assertEquals(
        Map.of(CHANGELOG, new Checkpoint(Uuids.ZERO, 1, WALL_CLOCK_MS)), task.store.checkpoints());
    assertEquals(1, offset("in", first));
    assertEquals(list("a=12@2"), task.output());
  }

  @Test
  void batchWithoutChangesKeepsTheOffsetOfTheCheckpoint() {
    concatenated();
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@1", "b=1@1");
    task.runAndCommit();
    task.pass(7);

    task.runAndCommit();

    assertEquals(
        Map.of(CHANGELOG, new Checkpoint(Uuids.ZERO, 2, WALL_CLOCK_MS + 7)),
        task.store.checkpoints());
  }

  @Test
  void queryWaitsForTheSealedBatchOnlyIfThatMayChangeItsAnswer() {
    concatenated();
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@1");
    task.run();
    assertNull(task.task.committed(CHANGELOG.topic(), KeyRange.ALL).orElseThrow().get(key("a")));

    SealedBatch batch = task.seal();
    assertEquals(
        List.of(false, true, false),
        Stream.of(KeyRange.only(key("a")), KeyRange.only(key("b")), KeyRange.ALL)
            .map(range -> task.task.committed(CHANGELOG.topic(), range).isPresent())
            .toList());

    task.commit(batch);
    assertEquals(
        "1",
        text(task.task.committed(CHANGELOG.topic(), KeyRange.ALL).orElseThrow().get(key("a"))));
  }

  @Test
  void rowThatIsMadeAndDeletedInOneBatchIsNeverWrittenButOneOfTheSealedBatchIsDeleted() {
    app.table(Topic.ofStrings("x"));
    var task = new OwnedTask(app);
    task.fetch("x", "a=1@1", "a=null@2", "b=1@3");
    task.run();
    SealedBatch first = task.seal();
    task.fetch("x", "b=null@4", "b=2@5", "b=null@6");
    task.run();

    assertEquals(list("b=1"), changelog(task.commit(first)));
    assertEquals(list("b=null"), changelog(task.runAndCommit()));
  }

  @Test
  void firstBatchIsWorthACommitAndEachHasTheOffsetsOfAllInputs() {
    app.stream(IN).merge(app.stream(Topic.ofStrings("other"))).filter(value -> false);
    var task = new OwnedTask(app);
    assertTrue(task.task.hasSomething(0));
    task.runAndCommit();
    task.fetch("other");
    assertFalse(task.task.hasSomething(0));

    task.fetch("in", "a=1@1");
    task.run();

    assertTrue(task.task.hasSomething(0));
    assertEquals(
        Map.of(
            new TopicPartition("in", 0),
            new InputOffset(1, 1, false),
            new TopicPartition("other", 0),
            InputOffset.at(0)),
        task.seal().offsets());
  }

  @Test
  void recordGoesDepthFirstInTheOrderOfTheDescription() {
    KeyedStream<String, String> twice = app.stream(IN).flatMap(value -> List.of("1", "2"));
    KeyedStream<String, String> first = twice.map(value -> value + "a");
    twice.map(value -> value + "b").to(OUT);
    first.to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "k=v@1");

    assertEquals(list("k=1a@1 k=1b@1 k=2a@1 k=2b@1"), task.output());
  }

  @Test
  void recordsWithoutAKeyTakeTurnsAmongThePartitionsByBatch() {
    app.stream(IN).to(OUT, value -> null);
    var task = new OwnedTask(app, 0, 3);
    List<Integer> partitions = new ArrayList<>();

    for (int i = 0; i < 4; i++) {
      task.fetch("in", "k=v@1", "k=v@1");
      task.runAndCommit().records().forEach(record -> partitions.add(record.partition()));
    }

    assertEquals(List.of(0, 0, 1, 1, 2, 2, 0, 0), partitions);
  }

  /** What is before the windows. In each, a call is open when time makes them due. */
  enum Before {
    NOTHING,
    CALL,
    CALL_AND_A_SLOWER_INPUT,
    SORTED_AND_CALL,
    CALL_AND_SORTED_AND_CALL
  }

  private static KeyedStream<String, String> call(KeyedStream<String, String> stream) {
    return stream.mapAsync(8, value -> Uni.createFrom().item(value)).withCodec(Codec.string());
  }

  @ParameterizedTest
  @EnumSource
  @InCi
  void windowsThatCloseTogetherTakeManyBatches(Before before) {
    int windows = before.compareTo(Before.CALL) <= 0 ? Amount.of(10_000, 1_000_000) : 10_000;
    long limitBytes = 256 * 1024;
    KeyedStream<String, String> in = app.stream(IN).grace(ZERO);
    KeyedStream<String, String> other = app.stream(Topic.ofStrings("other")).grace(ZERO);
    KeyedStream<String, String> records =
        switch (before) {
          case NOTHING -> in.merge(other);
          case CALL -> call(in.merge(other));
          case CALL_AND_A_SLOWER_INPUT -> call(in).merge(other);
          case SORTED_AND_CALL -> call(in.merge(other).sorted("sorted"));
          case CALL_AND_SORTED_AND_CALL -> call(call(in.merge(other)).sorted("sorted"));
        };
    records
        .aggregate("x", Windows.tumbling(ofMillis(100)), Aggregate.count())
        .results()
        .map(window -> window.value().toString())
        .to(OUT);
    var task = new OwnedTask(app);
    task.fetch("other");
    for (int first = 0; first < windows; first += 1_000) {
      task.fetch(
          "in",
          IntStream.range(first, first + 1_000)
              .mapToObj(key -> key + "=v@1")
              .toArray(String[]::new));
      task.runWithCalls(Task.Mode.ALL);
      task.commit(task.seal());
    }
    task.fetch("in", "0=null@2");
    task.fetch("other", "0=null@2");
    task.runWithCalls(Task.Mode.ALL);
    task.commit(task.seal());

    task.fetch("in", "0=v@2", "0=v@100", "0=v@101", "0=v@103");
    task.fetch("other", "0=null@102");
    List<String> results = new ArrayList<>();
    for (int batches = 0; results.size() < windows && batches < windows; batches++) {
      while (task.task.batchBytes() < limitBytes && task.run(10, Task.Mode.ALL)) {}
      task.runWithCalls(Task.Mode.DRAIN);
      assertTrue(task.task.batchBytes() < 2 * limitBytes, task.task.batchBytes() + " bytes");
      results.addAll(output(task.commit(task.seal())));
    }

    assertEquals(
        IntStream.range(0, windows)
            .mapToObj(Integer::toString)
            .sorted()
            .map(key -> key + (key.equals("0") ? "=2@99" : "=1@99"))
            .toList(),
        results);
    assertEquals(0, task.status().late());
  }

  @Test
  void callsGoOnSideBySideUntilTimeReachesManyWindowsBehindThem() {
    call(app.stream(IN).grace(ofSeconds(1)).sorted("sorted"))
        .aggregate("x", Windows.tumbling(ofMillis(100)), Aggregate.count());
    var task = new OwnedTask(app);
    task.fetch(
        "in", IntStream.range(0, 10_000).mapToObj(key -> key + "=v@1").toArray(String[]::new));
    task.fetch(
        "in",
        IntStream.range(0, 50).mapToObj(key -> key + "=v@" + (2 + key)).toArray(String[]::new));
    task.fetch("in", "0=null@1002");
    task.runWithCalls(Task.Mode.ALL);

    task.fetch("in", "0=null@9999");
    task.run();

    assertEquals(32, task.take(TaskEffect.Call.class).size());
  }

  @Test
  void taskThatIsOpenedAgainBetweenDueEntriesDoesEachOnce() {
    app.stream(IN).grace(ofMillis(10)).sorted("x").to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "b=1@10", "a=2@10", "a=3@10", "c=4@9", "z=5@99");
    task.run(6, Task.Mode.ALL);
    assertEquals(list("c=4@9 a=2@10"), output(task.commit(task.seal())));

    task.openAgain();

    assertEquals(4, task.position("in"));
    assertEquals(list("a=3@10 b=1@10"), task.output());
  }
}
