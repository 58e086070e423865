package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.WALL_CLOCK_MS;
import static io.gofka.streams.task.OwnedTask.bytes;
import static io.gofka.streams.task.OwnedTask.list;
import static io.gofka.streams.task.OwnedTask.recordsTo;
import static io.gofka.streams.task.OwnedTask.text;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.state.UnknownFormatException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How time passes through a repartition topic. */
class MarksTest {
  private static final String MOVED = "app.moved.repartition";

  private final Streams app = Streams.named("app").idleAfter(ofSeconds(10));
  private final KeyedStream<String, String> moved =
      app.stream(Topic.ofStrings("in"))
          .grace(ofMillis(5))
          .keyBy("moved", value -> value, Codec.string());

  private OwnedTask writer() {
    moved.sorted("sorted").to(Topic.ofStrings("out"));
    return new OwnedTask(app, 0, 3);
  }

  private OwnedTask reader(int senders) {
    moved.sorted("sorted").to(Topic.ofStrings("out"));
    return new OwnedTask(app, 1, senders);
  }

  private static List<String> marks(SealedBatch batch) {
    return batch.marks().stream()
        .map(mark -> mark.time().timeMs() + " to " + mark.partitions())
        .toList();
  }

  @Test
  void markGoesAtOnceWhereRecordsGoAndWithinASecondEverywhere() {
    var task = writer();
    task.fetch("in");
    assertEquals(List.of(), marks(task.runAndCommit()));
    task.fetch("in", "k=a@100");
    assertEquals(List.of("95 to {0, 1, 2}"), marks(task.runAndCommit()));

    task.fetch("in", "k=a@200");
    SealedBatch batch = task.runAndCommit();
    assertEquals(List.of("195 to {" + batch.records().get(0).partition() + "}"), marks(batch));

    task.pass(999);
    assertFalse(task.task.hasSomething(task.now().nowMs()));
    task.pass(1);
    assertTrue(task.task.hasSomething(task.now().nowMs()));
    assertEquals(List.of("195 to {0, 1, 2}"), marks(task.runAndCommit()));
  }

  @Test
  void timeThatStandsStillIsRepeatedForReadersThatHaveBeenOpenedAgain() {
    var task = writer();
    task.fetch("in", "k=a@100");
    task.runAndCommit();

    task.pass(29_999);
    assertFalse(task.task.hasSomething(task.now().nowMs()));
    task.pass(1);
    assertEquals(List.of("95 to {0, 1, 2}"), marks(task.runAndCommit()));
  }

  @Test
  void noMarksAreWrittenWhereNothingNeedsTime() {
    moved.aggregate("counts", Aggregate.count());
    var task = new OwnedTask(app, 0, 3);
    task.fetch("in", "k=a@100");

    assertEquals(List.of(), marks(task.runAndCommit()));
  }

  @Test
  void marksOfATransactionFollowAllItsRecordsAndShareOneRecordPerPartition() {
    var task = writer();
    task.fetch("in", "k=a@100");
    SealedBatch first = task.runAndCommit();
    task.openAgain();
    task.fetch("in", "k=b@200");

    List<String> kinds =
        SealedBatch.recordsOf(List.of(first, task.runAndCommit()), 0).stream()
            .map(
                record ->
                    record.key() == null ? "mark:" + record.value().length : text(record.key()))
            .toList();

    assertEquals(list("a b mark:31 mark:31 mark:31"), kinds);
  }

  @Test
  void markDoesNotPassWhatIsDueAndNotDoneYet() {
    Streams sorting = Streams.named("app");
    sorting.stream(Topic.ofStrings("in"))
        .grace(ofMillis(10))
        .sorted("before")
        .repartition("moved")
        .sorted("after");
    var task = new OwnedTask(sorting);
    task.fetch("in", "k=a@10", "k=b@11", "k=c@12", "k=d@500");

    task.run(4, Task.Mode.ALL);

    SealedBatch batch = task.seal();
    assertEquals(1, recordsTo(MOVED, batch).count());
    assertEquals(List.of("11 to {0}"), marks(batch));
  }

  @Test
  void timeIsTheLeastOfTheLastMarksOfAllSendersAndNeverGoesBack() {
    var task = reader(2);
    task.fetchValue(MOVED, "a", new Envelope.Data(900, null, bytes("x")).encode());
    task.fetchMark(MOVED, 2, 0, 500, false);
    assertEquals(-1, task.timeMs());

    task.fetchMark(MOVED, 2, 1, 100, false);
    assertEquals(100, task.timeMs());
    task.fetchMark(MOVED, 2, 1, 50, false);
    task.fetchMark(MOVED, 2, 0, 50, false);
    assertEquals(100, task.timeMs());
    task.fetchMark(MOVED, 2, 1, 700, false);
    assertEquals(500, task.timeMs());
    assertEquals(1, task.status().processed());
  }

  @Test
  void sendersBeginAtTheCommittedTimeAndSoDoesANewOne() {
    var task = reader(2);
    task.fetchMark(MOVED, 2, 0, 500, false);
    task.fetchMark(MOVED, 2, 1, 100, false);
    task.runAndCommit();
    task.openAgain();

    task.fetchMark(MOVED, 2, 1, 600, false);
    assertEquals(100, task.timeMs());
    task.fetchMark(MOVED, 3, 0, 700, false);
    assertEquals(100, task.timeMs());
    task.fetchMark(MOVED, 3, 2, 800, false);
    assertEquals(600, task.timeMs());
  }

  /** As when a version no longer merges a topic with more partitions. */
  @Test
  void senderThatIsGoneDoesNotHoldTimeBack() {
    var task = reader(1);
    task.fetchMark(MOVED, 2, 0, 100, false);
    task.fetchMark(MOVED, 2, 1, 100, false);

    task.fetchMark(MOVED, 1, 0, 200, false);

    assertEquals(200, task.timeMs());
  }

  @Test
  void senderThatOnlyTheReaderKnowsOfHoldsTimeBack() {
    var task = reader(2);

    task.fetchMark(MOVED, 1, 0, 200, false);

    assertEquals(-1, task.timeMs());
  }

  @Test
  void repartitionTopicIsNeverIdle() {
    var task = reader(1);
    task.task.onApplicationHasRecords();
    task.fetchMark(MOVED, 1, 0, 100, false);
    task.run();

    task.fetch(MOVED);
    task.pass(60_000);
    task.fetch(MOVED);

    assertEquals(100, task.timeMs());
  }

  @Test
  void markTellsThatItsTimeHasFollowedTheWallClock() {
    var task = writer();
    task.fetch("in", "k=a@100");
    assertFalse(task.runAndCommit().marks().get(0).time().byClock());

    task.fetch("in");
    task.pass(10_000);
    task.fetch("in");

    assertEquals(
        new Envelope.SenderTime(0, WALL_CLOCK_MS - 5, true),
        task.runAndCommit().marks().get(0).time());
  }

  @Test
  void recordThatIsLateByTheWallClockBehindAKeyByIsLoggedWithWhatToSet() {
    var task = reader(1);
    task.fetchMark(MOVED, 1, 0, WALL_CLOCK_MS, true);

    task.fetchValue(MOVED, "a", new Envelope.Data(900, null, bytes("x")).encode());
    task.run();

    TaskEffect.Warning warning = task.take(TaskEffect.Warning.class).get(0);
    assertEquals(TaskEffect.Subject.LATE_BY_CLOCK, warning.subject());
    assertTrue(warning.text().contains("raise app.idleAfter"), warning.text());
  }

  @Test
  void recordOfAnUnknownKindIsNeverSkipped() {
    app.onFailure(FailurePolicy.skip());
    var task = reader(1);
    task.fetchValue(MOVED, "a", new byte[] {9});

    var refused = assertThrows(UnknownFormatException.class, task::run);

    assertTrue(refused.getMessage().startsWith(MOVED + "-0 has a record of kind 9 at offset 0"));
  }

  @Test
  void lateRecordNamesThePartitionOfAMarkThatNamesNoRecord() {
    var task = reader(2);
    task.fetchMark(MOVED, 2, 0, 2_000, false);
    task.fetchMark(MOVED, 2, 1, 1_000, false);

    task.fetchValue(MOVED, "a", new Envelope.Data(900, null, bytes("x")).encode());
    task.run();

    String text = task.take(TaskEffect.Warning.class).get(0).text();
    assertTrue(text.contains("a record in partition 1 of the input before moved"), text);
  }

  @Test
  void lateRecordBehindTwoKeyBysNamesTheRecordThatRaisedTheTime() {
    moved.repartition("again").sorted("sorted");
    var first = new OwnedTask(app, 0, 1);
    var second = new OwnedTask(app, 1, 1);
    var third = new OwnedTask(app, 2, 1);

    for (String record : List.of("k=a@100", "k=a@5000", "k=a@4999", "k=a@200")) {
      first.fetch("in", record);
      second.fetchFrom(first.runAndCommit(), MOVED);
      third.fetchFrom(second.runAndCommit(), "app.again.repartition");
      third.run();
    }

    String text = third.take(TaskEffect.Warning.class).get(0).text();
    assertTrue(text.contains("comes from the record of in-0 at offset 1."), text);
  }
}
