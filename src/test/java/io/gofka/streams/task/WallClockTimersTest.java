package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.list;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import io.gofka.streams.operator.Times;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WallClockTimersTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app");

  /** A value names a timer, which fires each 100 ms. */
  private final KeyedStream<String, String> results =
      app.stream(IN)
          .process(
              "x",
              Codec.string(),
              new Processor<String, String, String, String>() {
                @Override
                public void onRecord(String value, KeyContext<String, String, String> key) {
                  switch (value) {
                    case "cancel" -> key.cancelTimer("tick");
                    case "replace" -> key.setTimer("tick", Instant.ofEpochMilli(50));
                    case "echo" -> key.emit(value);
                    case "fail" -> throw new IllegalStateException("no");
                    default -> key.setWallClockTimer(value, ofMillis(100));
                  }
                }

                @Override
                public void onTimer(String name, KeyContext<String, String, String> key) {
                  key.emit(name);
                  key.setWallClockTimer(name, ofMillis(name.equals("bad") ? 0 : 100));
                }
              });

  private OwnedTask ticking(String... records) {
    results.to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", records);
    assertEquals(List.of(), task.output());
    return task;
  }

  /** The results are both the stream of a join, behind a call, and its table. */
  private OwnedTask joiningBehindACall(String... records) {
    var counts = results.aggregate("n", Aggregate.count());
    results
        .mapAsync(4, value -> Uni.createFrom().item(value))
        .join(counts, (value, count) -> value + count)
        .to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", records);
    task.run();
    return task;
  }

  @Test
  void timerChangesNoRowBeforeAnEarlierRecordInACallHasSeenIt() {
    var task = joiningBehindACall("a=tick@1", "a=echo@2");
    task.pass(5_000);
    task.fetch("in", "b=echo@3");
    task.runWithCalls(Task.Mode.ALL);

    assertEquals(list("a=echo1@2 a=tick2@1005000 b=echo1@3"), task.output());
  }

  @Test
  void timerThatIsDueAfterEachCallLeavesTurnsForInput() {
    var task = joiningBehindACall("a=tick@1");
    task.pass(100);
    task.fetch("in", "a=cancel@2");
    task.run();
    task.pass(100);
    task.runWithCalls(Task.Mode.ALL);

    assertEquals(list("a=tick1@1000100"), task.output());
  }

  @Test
  void timerWakesTheTaskAndFiresOnceAfterAJumpOfTheClock() {
    var task = ticking("k=tick@1");
    assertEquals(100, task.task.wakeAtMs());
    task.pass(99);
    assertEquals(List.of(), task.output());
    task.pass(1);
    assertEquals(list("k=tick@1000100"), task.output());
    task.pass(20_000_000);
    assertEquals(list("k=tick@21000100"), task.output());
    assertEquals(1, task.timeMs());
  }

  @Test
  void timerFiresAgainOnlyIfItsBatchWasLost() {
    var task = ticking("k=tick@1");
    task.pass(100);
    task.run();
    task.openAgain();
    assertEquals(list("k=tick@1000100"), task.output());
    task.openAgain();
    assertEquals(List.of(), task.output());
  }

  @Test
  void bothKindsOfTimerShareTheirNames() {
    var task = ticking("a=tick@1", "b=tick@1", "c=replace@1");
    task.fetch("in", "a=cancel@2", "b=replace@2", "c=tick@2");
    task.run();
    task.pass(100);
    assertEquals(list("c=tick@1000100"), task.output());
    task.fetch("in", "a=cancel@60");
    assertEquals(list("b=tick@50"), task.output());
  }

  @Test
  void timersAndRecordsTakeTurnsAndNeitherRunsWhileTheTaskDrains() {
    var task = ticking("a=tick@1", "b=tick@1");
    task.pass(100);
    task.fetch("in", "c=echo@2", "d=echo@2");
    task.run(9, Task.Mode.DRAIN);
    assertEquals(0, task.task.batchBytes());
    assertEquals(list("a=tick@1000100 c=echo@2 b=tick@1000100 d=echo@2"), task.output());
  }

  @Test
  void failingTimerHoldsInputBackUntilThePolicyGivesItUp() {
    app.onFailure(FailurePolicy.skip().retries(1));
    var task = ticking("k=bad@1");
    task.pass(100);
    task.fetch("in", "k=echo@2");
    task.run();
    assertEquals(List.of(), task.output());
    task.pass(200);
    assertEquals(list("k=echo@2"), task.output());
    assertEquals(Long.MAX_VALUE, task.task.wakeAtMs());
  }

  @Test
  void failingRecordHoldsTimersBack() {
    app.onFailure(FailurePolicy.skip().retries(1));
    var task = ticking("k=tick@1", "k=fail@1");
    task.pass(100);
    assertEquals(List.of(), task.output());
    task.pass(100);
    assertEquals(list("k=tick@1000200"), task.output());
  }

  /** A join would else move its table on to the present, past the sender's older records. */
  @Test
  void resultOfATimerHoldsNoOlderRecordBackAtAJoin() {
    results
        .withCodec(Codec.string())
        .repartition("moved")
        .join(app.table(Topic.ofStrings("rows")), String::concat);
    var task = ticking("k=tick@1");
    task.pass(100);

    var sent = OwnedTask.recordsTo("app.moved.repartition", task.runAndCommit()).toList().get(0);

    var read = new StoredRecord(sent.topic(), 0, 0, 0, sent.key(), sent.value(), sent.headers());
    assertEquals(Times.NONE, SenderStamp.of(read).orderMs());
  }
}
