package io.gofka.streams.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.streams.TestDriver;
import io.gofka.streams.Windows;
import io.gofka.streams.operator.Times;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a task takes from the writer of its input, and what it tells the readers of its output. */
class InputBoundsTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final TopicPartition PARTITION = new TopicPartition("in", 0);
  private static final TopicShape SHAPE = new TopicShape(1, 1_000, true);

  private final Streams app = Streams.named("app");

  private OwnedTask sorting() {
    app.stream(IN).grace(Duration.ZERO).sorted("sorted").to(OUT);
    return new OwnedTask(app);
  }

  private static InputBounds writerAt(long timeMs, long endOffset) {
    return new InputBounds(
        Map.of("in", List.of(new InputBounds.Writer("first", false, ""))),
        new InputBounds.Check(
            Map.of("in", Map.of("first", OutputTime.at(timeMs))),
            Map.of(),
            Map.of(PARTITION, endOffset)));
  }

  private static InputBounds completeUntil(long timeMs, long endOffset) {
    return new InputBounds(
        Map.of(),
        new InputBounds.Check(Map.of(), Map.of("in", timeMs), Map.of(PARTITION, endOffset)));
  }

  private static List<Header> header(String topic, long timestampMs, long floorMs) {
    EncodedRecord record = Output.record(topic, 0, null, null, List.of(), timestampMs);
    return new TimeHeader("first", floorMs, List.of()).addTo(record, SHAPE).orElseThrow().headers();
  }

  private static void fetch(OwnedTask task, long timestampMs, List<Header> headers) {
    long offset = task.position("in");
    task.skipOffsets("in", 1);
    byte[] text = OwnedTask.bytes("a");
    var record = new StoredRecord("in", 0, offset, timestampMs, text, text, headers);
    long end = offset + 1;
    task.task.onFetched(new Fetched(PARTITION, List.of(record), end, end, end, task.now()));
  }

  @Test
  void floorOfAHeaderCountsBehindItsRecordAndTheHeaderIsNotPassedOn() {
    OwnedTask task = sorting();
    fetch(task, 100, header("in", 100, Times.NONE));
    assertEquals(-1, task.timeMs());
    fetch(task, 900, header("in", 900, 200));
    assertEquals(200, task.timeMs());

    SealedBatch batch = task.runAndCommit();
    assertEquals(List.of("a=a@100"), OwnedTask.output(batch));
    assertEquals(List.of(), OwnedTask.recordsTo("out", batch).findAny().orElseThrow().headers());
    assertEquals(900, batch.offsets().get(PARTITION).timeMs());
  }

  @Test
  void recordIsNotLateByTheFloorOfItsOwnHeader() {
    OwnedTask task = sorting();
    fetch(task, 900, header("in", 900, 0));
    fetch(task, 100, header("in", 100, 500));

    assertEquals(500, task.timeMs());
    assertEquals(0, task.status().late());
  }

  @Test
  void publishedFloorCountsFromItsEndOffsetAlsoForAReaderThatStaysBehind() {
    OwnedTask task = sorting();
    task.task.onBounds(writerAt(500, 2));
    task.fetch("in", "a=1@900");
    assertEquals(-1, task.timeMs());

    task.task.onBounds(writerAt(800, 9));
    task.fetch("in", "a=2@100");
    assertEquals(500, task.timeMs());
  }

  @Test
  void committedTimeDoesNotPassTheWriterAfterARestart() {
    OwnedTask task = sorting();
    task.task.onBounds(writerAt(500, 0));
    task.fetch("in", "a=1@600", "a=2@900");
    task.runAndCommit();
    task.openAgain();
    task.task.onBounds(writerAt(500, 0));

    assertEquals(List.of(), task.output());
  }

  @Test
  void windowClosesOnceIfTheTaskStopsBetweenTwoKeysOfTheSameEnd() {
    app.stream(IN)
        .grace(Duration.ZERO)
        .aggregate("counts", Windows.tumbling(Duration.ofMillis(500)), Aggregate.count())
        .results()
        .map(window -> window.value().toString())
        .to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@100", "b=2@100");
    task.runAndCommit();
    task.task.onBounds(completeUntil(500, 2));
    task.run(1, Task.Mode.ALL);
    assertEquals(List.of("a=1@499"), OwnedTask.output(task.commit(task.seal())));

    task.openAgain();
    task.task.onBounds(completeUntil(500, 3));
    task.fetch("in", "a=3@200");
    assertEquals(List.of("b=1@499"), task.output());
    assertEquals(1, task.status().late());
  }

  @Test
  void headerOfAnotherTopicOrTimestampDoesNotCount() {
    OwnedTask task = sorting();
    fetch(task, 100, header("other", 100, 0));
    fetch(task, 200, header("in", 199, 0));

    assertEquals(200, task.timeMs());
    assertEquals(List.of(), task.take(TaskEffect.HeaderRead.class));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "first", "first x %s", "a/b 0 %s", " 0 %s", "first 0 %s a/b"})
  void brokenHeaderDoesNotCount(String format) {
    OwnedTask task = sorting();
    String check = new String(header("in", 100, 0).get(0).value(), UTF_8).split(" ")[2];
    fetch(task, 100, List.of(new Header(TimeHeader.NAME, format.formatted(check).getBytes(UTF_8))));
    fetch(task, 200, List.of(new Header(TimeHeader.NAME, null)));

    assertEquals(200, task.timeMs());
  }

  @Test
  void writerDoesNotCountForTimestampsFromTheValues() {
    app.stream(IN, value -> Instant.ofEpochMilli(700)).grace(Duration.ZERO).sorted("sorted");
    var task = new OwnedTask(app);
    task.task.onBounds(writerAt(5, 0));
    fetch(task, 100, header("in", 100, 0));

    assertEquals(700, task.timeMs());
  }

  @Test
  void recordThatWouldBeTooLargeGetsNoHeader() {
    EncodedRecord record = Output.record("out", 0, null, new byte[990], List.of(), 0);

    assertTrue(new TimeHeader("first", 0, List.of()).addTo(record, SHAPE).isEmpty());
  }

  @Test
  void completeInputWaitsForAnOpenTransaction() {
    OwnedTask task = sorting();
    task.task.onBounds(completeUntil(900, 2));
    task.fetch("in", 0, 1, "a=1@100");
    assertEquals(100, task.timeMs());

    task.fetch("in", "a=2@200");
    assertEquals(List.of("a=1@100", "a=2@200"), task.output());
    assertEquals(900, task.timeMs());
  }

  @Test
  void noGraceIsNamedForARecordThatIsLateBecauseTheInputWasComplete() {
    OwnedTask task = sorting();
    task.task.onBounds(completeUntil(900, 0));
    task.fetch("in", "a=1@100");
    task.run();

    Drops drops = task.task.drops().values().stream().reduce(Drops.NONE, Drops::plus);
    assertEquals(1, drops.late());
    assertEquals(0, drops.enoughGraceMs());
  }

  @Test
  void completeInputDoesNotOvertakeACallWhoseRecordIsOutOfOrder() {
    app.stream(IN)
        .mapAsync(8, value -> Uni.createFrom().item(value))
        .withCodec(Codec.string())
        .grace(Duration.ofSeconds(1))
        .sorted("sorted")
        .to(OUT);
    var task = new OwnedTask(app);
    task.task.onBounds(completeUntil(900, 2));
    task.fetch("in", "a=1@950", "b=2@800");
    task.run();
    task.runWithCalls(Task.Mode.ALL);

    assertEquals(0, task.status().late());
    assertEquals(List.of("b=2@800"), task.output());
  }

  @Test
  void timeOfAnOutputIsToldOnlyAfterItsCommit() {
    OwnedTask task = sorting();
    task.fetch("in", "a=1@100", "a=2@200");
    task.run();
    SealedBatch batch = task.seal();
    task.fetch("in", "a=3@300");
    task.run();
    assertEquals(List.of(), task.take(TaskEffect.TimeReached.class));

    task.commit(batch);
    assertEquals(
        List.of(new TaskEffect.TimeReached(Map.of("out", OutputTime.at(200)), true)),
        task.take(TaskEffect.TimeReached.class));
  }

  @Test
  void applicationWithoutWindowsAcceptsATimestampFarAheadButDoesNotTellIt() {
    app.stream(IN).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@100", "a=2@99000000000");

    assertEquals(2, task.output().size());
    assertEquals(
        OutputTime.at(100), task.take(TaskEffect.TimeReached.class).get(0).times().get("out"));
  }

  @Test
  void driverShowsNoHeader() {
    app.stream(IN).to(OUT);
    TestDriver driver = TestDriver.start(app, Instant.EPOCH);
    driver.send(IN.record("a", "1"));

    assertEquals(List.of(), driver.take(OUT).get(0).headers());
  }
}
