package io.gofka.streams.task;

import static io.gofka.streams.Aggregate.last;
import static io.gofka.streams.task.OwnedTask.bytes;
import static io.gofka.streams.task.OwnedTask.list;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream from two senders, and a row that changes at the time 50. */
class MergingLaneTest {
  private static final TopicPartition MOVED = new TopicPartition("app.moved.repartition", 0);

  private OwnedTask owner;
  private Layout layout;
  private Backlog backlog;

  MergingLaneTest() {
    Streams app = Streams.named("app");
    open(app, 1, app.stream(Topic.ofStrings("in")), app.table(Topic.ofStrings("rows")));
    owner.fetch("rows", "k=new@50");
  }

  private void open(
      Streams app, int subtopology, KeyedStream<String, String> input, Table<String, String> rows) {
    input
        .repartition("moved")
        .leftJoin(rows, (value, row) -> value.length() + ":" + row)
        .to(Topic.ofStrings("out"));
    owner = new OwnedTask(app, subtopology, 2);
    layout = new Layout(Description.of(app).finish(), Map.of("in", 2, "rows", 2));
    backlog = new Backlog(layout.topology());
  }

  private void send(int sender, String value, long timestampMs) {
    owner.skipOffsets(MOVED.topic(), 1);
    long end = owner.position(MOVED.topic());
    var record =
        new StoredRecord(
            MOVED.topic(),
            0,
            end - 1,
            0,
            bytes("k"),
            new Envelope.Data(timestampMs, null, bytes(value))
                .encodeWith(new SenderStamp(sender, timestampMs).encode()),
            List.of());
    owner.task.onFetched(new Fetched(MOVED, List.of(record), end, end, end, owner.now()));
  }

  private static byte[] envelope(String value, long timestampMs) {
    return new Envelope.Data(timestampMs, null, bytes(value)).encode();
  }

  /** Both inputs end at offset 10. Sender 0 is there, and sender 1 at this offset. */
  private void check(long offset) {
    var first = new TopicPartition("in", 0);
    var second = new TopicPartition("in", 1);
    owner.task.onBacklog(
        backlog.onCheck(
            layout,
            Map.of(first, InputOffset.at(10), second, InputOffset.at(offset)),
            Map.of(
                first,
                10L,
                second,
                10L,
                MOVED,
                owner.position(MOVED.topic()),
                new TopicPartition(MOVED.topic(), 1),
                0L),
            owner.now().nowMs()));
  }

  @Test
  void recordLargerThanAChangelogRecordWaitsAcrossAReopening() {
    send(0, "x".repeat(2_500), 60);
    check(1);
    InputOffset committed = owner.runAndCommit().offsets().get(MOVED);
    assertEquals("gofka-streams/1 waiting records@0-1", committed.metadata());
    assertEquals(2, owner.status().lag());

    owner.openAgain();
    owner.fetch("rows", "k=new@50");
    send(1, "x", 40);
    check(10);

    assertEquals(list("k=1:null@40 k=2500:new@60"), owner.output());
    assertEquals("gofka-streams/1", owner.seal().offsets().get(MOVED).metadata());
  }

  @Test
  void manyWaitingRecordsAreLoggedWithARemedy() {
    for (int i = 0; i < JoinOrder.MANY_WAITING_RECORDS; i++) {
      send(0, "x", 60);
    }
    check(1);
    owner.run(JoinOrder.MANY_WAITING_RECORDS, Task.Mode.ALL);
    owner.commit(owner.seal());
    owner.run(1, Task.Mode.ALL);

    String warnings = owner.take(TaskEffect.Warning.class).toString();
    assertTrue(warnings.matches(".*keeps 50000 records .* stateIn.*"), warnings);
  }

  @Test
  void recordsStayInTheTopicWhileASenderIsStuck() {
    check(1);
    send(0, "x", 60);
    check(1);

    assertEquals(List.of(), owner.runAndCommit().records());
  }

  /** After the longer call, the record would be old enough to overtake newer input. */
  @ParameterizedTest
  @ValueSource(longs = {1, 60_000})
  void recordWaitsForARowThatIsInACallBeforeADelayedTable(long callMs) {
    Streams app = Streams.named("app");
    var input = app.stream(Topic.ofStrings("in"));
    var results = input.mapAsync(4, Uni.createFrom()::item).withCodec(Codec.string());
    open(app, 0, input, results.aggregate("rows", last()));
    owner.fetch("in", "k=new@50");
    send(1, "x", 60);
    check(10);
    owner.run();

    owner.pass(callMs);
    owner.fetch("in");
    owner.run();
    owner.take(TaskEffect.Call.class).forEach(owner::answer);
    owner.run();
    check(10);

    assertEquals(list("k=1:new@60"), owner.output());
  }

  @Test
  void oldRecordNeedsACheckFromAfterItsArrival() {
    check(10);
    owner.pass(1);
    send(0, "x", 60);
    assertEquals(List.of(), owner.output());
    assertEquals(
        List.of(new TaskEffect.BacklogNeeded(true)), owner.take(TaskEffect.BacklogNeeded.class));

    check(10);

    assertEquals(list("k=1:new@60"), owner.output());
  }

  @Test
  void recordNeverOvertakesABacklogThatExistedBeforeIt() {
    send(0, "x", 60);
    send(1, "x", 30);
    check(1);
    assertEquals(list("k=1:null@30"), owner.output());

    owner.pass(60_000);
    owner.fetch("rows");
    check(9);

    assertEquals(List.of(), owner.output());
  }

  @Test
  void recordWithoutAStampKeepsItsPlace() {
    send(0, "x", 70);
    owner.fetchValue(MOVED.topic(), "k", envelope("x", 60));
    send(0, "x", 55);
    check(1);

    assertEquals(list("k=1:new@70 k=1:new@60 k=1:new@55"), owner.output());
  }

  @Test
  void versionWithoutTheJoinIsRefusedWhileRecordsWait() {
    send(0, "x", 60);
    check(1);
    InputOffset committed = owner.runAndCommit().offsets().get(MOVED);
    Streams next = Streams.named("app");
    next.stream(Topic.ofStrings("in")).repartition("moved").to(Topic.ofStrings("out"));
    var successor = new OwnedTask(next, 1, 2);
    successor.commit(
        new SealedBatch(successor.seal().task(), List.of(), List.of(), Map.of(MOVED, committed)));

    var refused = assertThrows(GofkaException.Refused.class, successor::openAgain);

    assertTrue(refused.getMessage().contains("Run the previous version"), refused.getMessage());
  }

  @Test
  void taskWithPagesLeftToAnswerCommitsThatItHasNotCaughtUp() {
    Streams paged = Streams.named("app");
    var left = paged.table(Topic.ofStrings("left"));
    var joined =
        left.join(
            "fk",
            paged.table(Topic.ofStrings("right")),
            row -> row,
            String::concat,
            Codec.string());
    paged.stream(Topic.ofStrings("in")).join(joined, String::concat);
    var requests = new TopicPartition("app.fk.requests", 0);
    var answering = new OwnedTask(paged, 1, 1);
    for (int i = 0; i <= 3_000; i++) {
      answering.fetchValue(requests.topic(), "k", envelope("\1" + i, i));
    }
    answering.fetch("right", "k=row@3000");

    answering.run(3_001, Task.Mode.ALL);

    assertEquals(
        List.of(new InputOffset.Waiting("pages", 0, 0)),
        answering.commit(answering.seal()).offsets().get(requests).waiting());
    answering.openAgain();
    assertEquals(List.of(), answering.runAndCommit().offsets().get(requests).waiting());
  }
}
