package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.list;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.client.value.Codecs;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A new version of an application gets a task whose records wait in state for a join. */
class UpgradeWhileWaitingTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final String MOVED = "app.moved.repartition";

  private static Table<String, Long> countsOf(KeyedStream<String, ?> stream) {
    return stream
        .map(value -> "")
        .withCodec(Codec.string())
        .repartition("moved")
        .aggregate("n", Aggregate.count());
  }

  private static Streams joining(Function<Streams, KeyedStream<String, ?>> input) {
    Streams app = Streams.named("app");
    KeyedStream<String, ?> stream = input.apply(app);
    stream.leftJoin(countsOf(stream), (value, count) -> value.toString()).to(OUT);
    return app;
  }

  /** Each branch writes the records whose value is the name of its topic. */
  private static Streams branching(String... topics) {
    Streams app = Streams.named("app");
    var stream = app.stream(IN);
    var counts = countsOf(stream);
    for (String topic : topics) {
      stream
          .filter(topic::equals)
          .leftJoin(counts, (value, count) -> value)
          .to(Topic.ofStrings(topic));
    }
    return app;
  }

  /** Each join reads its own view of the table, whose rows have the name of the join's topic. */
  private static Streams viewing(String... topics) {
    Streams app = Streams.named("app");
    var table = app.table(IN);
    var moved = table.changes().map(change -> "").withCodec(Codec.string()).repartition("moved");
    for (String topic : topics) {
      moved
          .leftJoin(table.map(row -> topic + row, Codec.string()), (value, row) -> row)
          .to(Topic.ofStrings(topic));
    }
    return app;
  }

  private static OwnedTask waiting(Streams app, String... records) {
    var owner = new OwnedTask(app);
    owner.fetch(MOVED);
    owner.fetch("in", records);
    assertEquals(List.of(), owner.output());
    assertTrue(owner.hasWaitingRecords());
    return owner;
  }

  private static List<String> outputOf(Streams next, OwnedTask owner) {
    owner.upgradeTo(next);
    owner.fetch("in");
    owner.fetch(MOVED);
    owner.learnThatSendersHaveCaughtUp();
    List<String> output = owner.output();
    assertFalse(owner.hasWaitingRecords());
    return output;
  }

  private static void assertRefused(Streams next, OwnedTask owner) {
    String message =
        assertThrows(GofkaException.Refused.class, () -> owner.upgradeTo(next)).getMessage();
    assertTrue(message.contains("Run the previous version"), message);
  }

  /** The results of the first join go through a repartition topic to a second join. */
  private static Streams joiningTwice(Codec<String> codec) {
    Streams app = Streams.named("app");
    var stripped = app.stream(IN).map(String::strip);
    var stream = codec == null ? stripped : stripped.withCodec(codec);
    stream
        .leftJoin(countsOf(stream), (value, count) -> value)
        .withCodec(Codec.string())
        .repartition("joined")
        .leftJoin(app.table(Topic.ofStrings("rows")), (value, row) -> value)
        .to(OUT);
    return app;
  }

  /** When the sender has caught up, by a check at the time 7 that finds all input read. */
  private static long caughtUpAtMs(Streams app, String topic, SealedBatch committed) {
    var layout = new Layout(Description.of(app).finish(), Map.of("in", 1, "rows", 1));
    var backlog = new Backlog(layout.topology());
    Map<TopicPartition, Long> ends = new HashMap<>();
    backlog.topics().forEach(each -> ends.put(new TopicPartition(each, 0), 0L));
    return backlog
        .onCheck(layout, committed.offsets(), ends, 7)
        .reportsFor(new TopicPartition(topic, 0))
        .get(0)
        .caughtUpAtMs();
  }

  @Test
  void senderHasNotCaughtUpWhileRecordsWaitInTheQueueOfAnotherVersion() {
    var owner = waiting(joiningTwice(Codec.string()), "k=a@5");
    Streams next = joiningTwice(Codec.json(String.class));
    String joined = "app.joined.repartition";

    assertEquals(Long.MIN_VALUE, caughtUpAtMs(next, joined, owner.runAndCommit()));
    assertEquals(7, caughtUpAtMs(next, MOVED, owner.runAndCommit()));

    owner.learnThatSendersHaveCaughtUp();
    assertEquals(7, caughtUpAtMs(next, joined, owner.runAndCommit()));
  }

  @Test
  void senderHasNotCaughtUpWhileRecordsWaitInTheQueueFromBeforeItsCodec() {
    var owner = waiting(joiningTwice(null), "k=a@5");

    assertEquals(
        Long.MIN_VALUE,
        caughtUpAtMs(joiningTwice(Codec.string()), "app.joined.repartition", owner.runAndCommit()));
  }

  private static Streams skipping(Codec<String> codec) {
    return joining(
        app ->
            app.onFailure(FailurePolicy.skip().retries(0)).stream(IN)
                .map(String::strip)
                .withCodec(codec));
  }

  @Test
  void codecThatCannotDecodeAWaitingRecordStopsTheTaskWhateverThePolicy() {
    Streams before = skipping(Codecs.of(OwnedTask::text, OwnedTask::bytes));
    var owner = waiting(before, "k=a@5");

    assertThrows(StoreException.class, () -> outputOf(skipping(Codec.json(String.class)), owner));
    assertEquals(list("k=a@5"), outputOf(before, owner));
  }

  @Test
  void recordsStayInTheirBranchWhenBranchesChangePlaces() {
    var owner = waiting(branching("other", "out"), "k=other@5", "k=out@6");

    assertEquals(list("k=out@6"), outputOf(branching("out", "other"), owner));
  }

  @Test
  void rowsStayWithTheirJoinWhenJoinsChangePlaces() {
    var owner = new OwnedTask(viewing("other", "out"));
    owner.fetch(MOVED);
    owner.fetch("in", "k=1@5", "k=2@6");
    SealedBatch sent = owner.runAndCommit();
    owner.upgradeTo(viewing("out", "other"));
    owner.fetch("in");
    owner.fetchFrom(sent, MOVED);
    owner.learnThatSendersHaveCaughtUp();

    assertEquals(list("k=out1@5 k=out2@6"), owner.output());
  }

  @Test
  void recordsOfARemovedBranchReachNoOtherBranch() {
    assertRefused(branching("out"), waiting(branching("other", "out"), "k=other@5"));
  }

  @Test
  void newBranchTakesNoRecordsOfAnOldBranch() {
    assertRefused(branching("other", "out"), waiting(branching("out"), "k=out@5"));
  }

  @Test
  void onlyBranchMayGetAnotherOutput() {
    assertEquals(
        list("k=other@5"), outputOf(branching("out"), waiting(branching("other"), "k=other@5")));
  }

  @Test
  void numbersAreNotReadAsText() {
    var owner =
        waiting(
            joining(app -> app.stream(IN).map(Long::valueOf).withCodec(Codec.int64())), "k=1@5");

    assertRefused(
        joining(app -> app.stream(IN).map(String::strip).withCodec(Codec.string())), owner);
  }

  @Test
  void streamLeavesOutTheTombstonesThatWait() {
    var owner = waiting(joining(app -> app.streamWithTombstones(IN)), "k=null@5", "k=a@6");

    assertEquals(list("k=a@6"), outputOf(joining(app -> app.stream(IN)), owner));
  }

  @Test
  void streamWithTombstonesGetsTheRecordsThatWait() {
    var owner = waiting(joining(app -> app.stream(IN)), "k=a@6");

    assertEquals(
        list("k=Optional[a]@6"), outputOf(joining(app -> app.streamWithTombstones(IN)), owner));
  }
}
