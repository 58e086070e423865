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
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.StateMap;
import io.gofka.streams.Streams;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.Window;
import io.gofka.streams.Windows;
import io.gofka.streams.Within;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.state.TimedKey;
import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is undone when a step fails, and what each policy does then. */
class FailuresTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app");
  private final List<String> tries = new ArrayList<>();
  private boolean isMended;

  private <T> T failIfBad(T value) {
    tries.add(value.toString());
    if (!isMended && value.toString().contains("bad")) {
      throw new IllegalStateException("no");
    }
    return value;
  }

  private OwnedTask withABadRecord() {
    app.stream(IN).map(this::failIfBad).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "k=1@1", "k=bad@2", "k=3@3");
    return task;
  }

  private static List<String> deadLetters(SealedBatch batch) {
    return recordsTo("dead", batch)
        .map(letter -> text(letter.key()) + "=" + text(letter.value()) + " " + letter.headers())
        .toList();
  }

  @Test
  void byDefaultARecordIsTriedAgainAfterGrowingPausesUntilItSucceeds() {
    var task = withABadRecord();
    SealedBatch before = task.runAndCommit();
    assertEquals(list("k=1@1"), output(before));
    assertEquals(1, offset("in", before));
    assertEquals(StreamsStatus.Phase.STUCK, task.status().phase());
    assertEquals(
        Optional.of("map fails at offset 1 of in-0: java.lang.IllegalStateException: no"),
        task.status().problem());

    for (long pauseMs : List.of(200, 400, 800, 1_600, 3_200)) {
      assertEquals(task.now().nowMs() + pauseMs, task.task.wakeAtMs());
      tries.clear();
      task.pass(pauseMs - 1);
      task.run();
      assertEquals(List.of(), tries);
      task.pass(1);
      task.run();
      assertEquals(list("bad"), tries);
    }
    isMended = true;
    task.pass(6_400);

    assertEquals(list("k=bad@2 k=3@3"), task.output());
    assertEquals(StreamsStatus.Phase.RUNNING, task.status().phase());
    assertEquals(Long.MAX_VALUE, task.task.wakeAtMs());
    assertEquals(1, task.take(TaskEffect.Warning.class).size());
  }

  @Test
  void pausesAreThoseOfThePolicy() {
    app.onFailure(FailurePolicy.retryForever().backoff((n, cause) -> Duration.ofHours(n)));
    var task = withABadRecord();
    for (long pauseMs : List.of(3_600_000, 7_200_000)) {
      task.runAndCommit();
      assertEquals(task.now().nowMs() + pauseMs, task.task.wakeAtMs());
      task.pass(pauseMs);
    }
  }

  @Test
  void skipGoesOnAfterTheLastRetry() {
    app.onFailure(FailurePolicy.skip().retries(1));
    var task = withABadRecord();
    task.run();
    task.pass(200);

    assertEquals(list("k=1@1 k=3@3"), task.output());
    assertEquals(list("1 bad bad 3"), tries);
    assertEquals(1, task.status().skipped());
  }

  @Test
  void stopEndsBeforeTheRecordAndWhatCameBeforeCanBeCommitted() {
    app.onFailure(FailurePolicy.stop().noRetriesFor(IllegalStateException.class));
    var task = withABadRecord();
    task.run();
    isMended = true;
    task.pass(60_000);

    SealedBatch batch = task.runAndCommit();

    assertEquals(list("k=1@1"), output(batch));
    assertEquals(1, offset("in", batch));
    assertEquals(
        List.of(
            "Task in-0 stops: map fails at offset 1 of in-0: java.lang.IllegalStateException: no"),
        task.take(TaskEffect.Stopped.class).stream().map(TaskEffect.Stopped::problem).toList());
  }

  @Test
  void deadLetterIsInTheBatchThatHasItsOffset() {
    app.onFailure(FailurePolicy.deadLetter("dead").retries(0));

    SealedBatch batch = withABadRecord().runAndCommit();

    assertEquals(
        List.of(
            "k=bad [dead-letter-topic=in, dead-letter-partition=0, dead-letter-offset=1, dead-letter-reason=java.lang.IllegalStateException: no]"),
        deadLetters(batch));
    assertEquals(3, offset("in", batch));
  }

  @Test
  void deadLetterOfARepartitionTopicHasNoEnvelope() {
    app.onFailure(FailurePolicy.deadLetter("dead").retries(0));
    app.stream(IN).repartition("moved").map(this::failIfBad);
    var task = new OwnedTask(app, 1, 1);
    task.fetchValue(
        "app.moved.repartition", "k", new Envelope.Data(7, null, bytes("bad")).encode());

    assertTrue(
        deadLetters(task.runAndCommit())
            .get(0)
            .startsWith("k=bad [dead-letter-topic=app.moved.repartition"));
  }

  @Test
  void deadLetterThatIsTooLargeLosesItsValueAndThenItsKey() {
    app.onFailure(FailurePolicy.deadLetter("dead").retries(0));
    app.stream(IN).map(this::failIfBad);
    var task = new OwnedTask(app);
    task.fetch("in", "k=" + "bad".repeat(330) + "@1", "k".repeat(990) + "=bad@2");

    List<String> letters = deadLetters(task.runAndCommit());

    assertTrue(letters.get(0).matches("k= .*omitted=value]"), letters.get(0));
    assertTrue(letters.get(1).matches("= .*omitted=key,value,headers]"), letters.get(1));
  }

  /** As a consumer of the client does. */
  @Test
  void deadLetterThatFailsAgainIsLeftWhereItIsAndTheTaskGoesOn() {
    app.onFailure(FailurePolicy.deadLetter("in").retries(0));
    var task = withABadRecord();

    SealedBatch batch = task.runAndCommit();

    assertEquals(list("k=1@1 k=3@3"), output(batch));
    assertEquals(0, recordsTo("in", batch).count());
    assertEquals(1, task.status().skipped());
  }

  @Test
  void dueEntryThatIsGivenUpIsADeadLetterWithItsStoredValueAndIsDeleted() {
    app.onFailure(FailurePolicy.deadLetter("dead").retries(0));
    app.stream(IN)
        .grace(ZERO)
        .aggregate("x", Windows.tumbling(ofMillis(10)), Aggregate.last())
        .results()
        .map(window -> failIfBad(window.value()))
        .to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=bad@1", "b=good@2");
    task.runAndCommit();
    task.fetch("in", "c=1@10");

    SealedBatch batch = task.runAndCommit();

    assertEquals(list("b=good@9"), output(batch));
    assertEquals(
        List.of(
            "a=bad [dead-letter-state=x, dead-letter-topic=app.x.changelog, dead-letter-partition=0, dead-letter-offset=-1, dead-letter-reason=java.lang.IllegalStateException: no]"),
        deadLetters(batch));
    task.openAgain();
    assertEquals(List.of(), task.runAndCommit().records());
  }

  @Test
  void dueEntryThatFailsHoldsInputBackAndIsDoneOnceWhenItSucceeds() {
    app.stream(IN).grace(ZERO).sorted("x").map(this::failIfBad).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=bad@1", "a=2@2", "a=3@3");
    assertEquals(1, offset("in", task.runAndCommit()));
    assertEquals(
        Optional.of(
            "map fails at what is due at 1970-01-01T00:00:00.001Z: java.lang.IllegalStateException: no"),
        task.status().problem());

    isMended = true;
    task.pass(200);

    assertEquals(list("a=bad@1 a=2@2"), task.output());
  }

  @Test
  void timerThatIsGivenUpLeavesNothingInTheState() {
    app.onFailure(FailurePolicy.skip().retries(0));
    app.stream(IN)
        .process(
            "x",
            Codec.string(),
            new Processor<String, String, String, String>() {
              @Override
              public void onRecord(String value, KeyContext<String, String, String> key) {
                key.setTimer(value, Instant.ofEpochMilli(5));
              }

              @Override
              public void onTimer(String name, KeyContext<String, String, String> key) {
                key.setState(name);
                failIfBad(name);
              }
            });
    var task = new OwnedTask(app);
    task.fetch("in", "a=bad@1");
    task.runAndCommit();
    task.fetch("in", "a=null@5");
    task.runAndCommit();

    List<StateEntry> left =
        task.store.state(new TopicPartition("app.x.changelog", 0)).scan(KeyRange.ALL, 9);

    assertEquals(
        List.of(EntryKind.PROGRESS),
        left.stream().map(entry -> TimedKey.parse(entry.key()).kind()).toList());
  }

  /** Everything that a step can change, and at last a function that fails. */
  private void describeEverything(Streams into) {
    into.onFailure(FailurePolicy.skip().retries(0));
    KeyedStream<String, String> in = into.stream(IN).grace(ofMillis(5));
    in.to(OUT);
    in.keyBy("moved", value -> value.equals("bad-key") ? null : value, Codec.string());
    in.aggregate("all", Aggregate.reduce(String::concat)).to(Topic.ofStrings("table"));
    List<Windows> kinds =
        List.of(
            Windows.tumbling(ofMillis(10)),
            Windows.session(ofMillis(4)),
            Windows.sliding(ofMillis(4)));
    for (Windows kind : kinds) {
      in.aggregate("w" + kinds.indexOf(kind), kind, Aggregate.reduce(String::concat))
          .results()
          .map(Window::value)
          .to(OUT);
    }
    in.sorted("sorted").to(OUT);
    in.filter(value -> !value.contains("bad"))
        .leftJoin(
            "joined",
            in.filter(value -> value.contains("bad")),
            Within.of(ofMillis(9)),
            (left, right) -> left + right)
        .to(OUT);
    in.mapAsync(2, value -> Uni.createFrom().item(value)).to(Topic.ofStrings("called"));
    in.process(
            "process",
            Codec.string(),
            new Processor<String, String, String, String>() {
              @Override
              public void onRecord(String value, KeyContext<String, String, String> key) {
                key.emit(key.state() + ">" + value);
                key.setState(value.equals("bad-key") ? null : value);
                StateMap<String, String> map = key.map("map", Codec.string(), Codec.string());
                map.entries().forEach(entry -> key.emit(entry.getKey()));
                map.clear();
                map.put(value, value);
                key.setTimer("timer", key.timestamp().plusMillis(20));
              }

              @Override
              public void onTimer(String name, KeyContext<String, String, String> key) {
                key.emit(name);
              }
            })
        .to(OUT);
    in.map(this::failIfBad);
  }

  /** The records that fail are not the latest, so time is the same without them. */
  @ParameterizedTest
  @ValueSource(strings = {"open", "sealed", "stored"})
  void failedStepLeavesNoTraceWhereverTheStateBeforeItIs(String where) {
    List<List<String>> written = new ArrayList<>();
    for (String failing : List.of("", "a=bad@104 b=bad@103 a=bad@1 a=bad-key@105 ")) {
      Streams everything = Streams.named("app");
      describeEverything(everything);
      var task = new OwnedTask(everything);
      task.fetch("in", "a=1@101", "a=2@107");
      task.runWithCalls(Task.Mode.ALL);
      List<SealedBatch> batches = new ArrayList<>();
      if (!where.equals("open")) {
        batches.add(where.equals("sealed") ? task.seal() : task.commit(task.seal()));
      }

      task.fetch("in", (failing + "a=3@108 z=4@999").split(" "));
      task.runWithCalls(Task.Mode.ALL);

      if (where.equals("sealed")) {
        task.commit(batches.get(0));
      }
      batches.add(task.seal());
      assertEquals(0, task.status().late());
      assertEquals(failing.isEmpty() ? 0 : 4, task.status().skipped());
      written.add(
          batches.stream()
              .flatMap(batch -> batch.records().stream())
              .filter(
                  record ->
                      !record.topic().matches(".*(sorted|joined).changelog")
                          || record.value() == null)
              .sorted(Comparator.comparing(EncodedRecord::topic))
              .map(record -> record.topic() + " " + text(record.key()) + "=" + text(record.value()))
              .toList());
    }

    assertEquals(written.get(0), written.get(1));
  }

  @Test
  void failedStepLeavesTheLastValueThatTheBatchHadForItsKey() {
    app.onFailure(FailurePolicy.skip().retries(0));
    KeyedStream<String, String> in = app.stream(IN);
    in.aggregate("x", Aggregate.last()).to(OUT);
    in.map(this::failIfBad);
    var task = new OwnedTask(app);
    task.fetch("in", "k=good@1", "k=bad@2");

    assertEquals(list("k=good@1"), task.output());
  }

  @Test
  void failedStepGivesItsBytesBack() {
    KeyedStream<String, String> in = app.stream(IN);
    in.aggregate("x", Aggregate.last()).to(OUT);
    in.map(this::failIfBad);
    var task = new OwnedTask(app);
    task.fetch("in", "k=bad@1");

    task.run();

    assertEquals(0, task.task.batchBytes());
  }

  private List<String> reasons(OwnedTask task) {
    return recordsTo("dead", task.runAndCommit())
        .map(letter -> text(letter.headers().get(3).value()).replaceFirst(".*?BadData: ", ""))
        .toList();
  }

  @Test
  void badDataIsGivenUpWithoutRetriesAndDoesNotMoveTime() {
    app.onFailure(FailurePolicy.deadLetter("dead"));
    app.stream(Topic.of("in", Codec.int32(), Codec.int32())).grace(ZERO).sorted("x");
    var task = new OwnedTask(app);
    long aheadMs = WALL_CLOCK_MS + 3_600_001;
    task.fetch(
        "in", "four=x@50", "x=four@60", "four=four@-1", "four=four@" + aheadMs, "four=four@7");

    assertLinesMatch(
        List.of(
            "the record's value can't be decoded: .*4 bytes can't be read from 1 bytes",
            "the record's key can't be decoded: .*",
            "the record has no timestamp, or one before 1970",
            "the timestamp 1970-01-01T01:16:40.001Z is more than 1h ahead of the wall clock, 1970-01-01T00:16:40Z: one of the two is wrong. If neither is, raise app.maxTimeAhead(…)"),
        reasons(task));
    assertEquals(7, task.timeMs());
  }

  @Test
  void outputAndStateThatAreTooLargeFailInTheirStep() {
    app.onFailure(FailurePolicy.deadLetter("dead"));
    KeyedStream<String, String> in = app.stream(IN);
    in.filter(value -> value.equals("o")).map(value -> value.repeat(1_000)).to(OUT);
    in.filter(value -> value.equals("s"))
        .map(value -> value.repeat(1_000))
        .withCodec(Codec.string())
        .aggregate("x", Aggregate.last());
    in.filter(value -> value.equals("p")).send((key, value) -> OUT.record(value).partition(1));
    var task = new OwnedTask(app);
    task.fetch("in", "k=o@1", "k=s@1", "k=p@1");

    assertLinesMatch(
        List.of(
            "a record for out has 1001 bytes, but only 1000 fit.*max.message.bytes",
            "a key and its state have 1001 bytes, .*max.message.bytes",
            "a record is for partition 1 of out, which has 1"),
        reasons(task));
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // As Kotlin throws it.
  private static <T, E extends Throwable> T throwUnchecked(Throwable checked) throws E {
    throw (E) checked;
  }

  @Test
  void checkedExceptionOfACodecOrOfATimestampFunctionFollowsThePolicy() {
    app.onFailure(FailurePolicy.skip().retries(0));
    Codec<String> codec =
        Codec.string()
            .map(
                text -> text.equals("codec") ? throwUnchecked(new IOException()) : text,
                text -> text);
    app.stream(
            Topic.of("in", Codec.string(), codec),
            value -> value.equals("time") ? throwUnchecked(new IOException()) : Instant.EPOCH)
        .to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "k=codec@1", "k=time@1", "k=good@1");

    assertEquals(list("k=good@0"), task.output());
  }

  @Test
  void timestampThatIsAheadPassesAtTheFirstTryAfterTheClockHasCaughtUp() {
    app.stream(IN).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "k=v@" + (WALL_CLOCK_MS + 3_600_100));
    task.run();
    task.run();

    task.pass(200);

    assertEquals(1, task.output().size());
  }

  @Test
  void codecThatCannotWorkUsesUpNoTriesAndIsAskedOncePerPause() {
    app.onFailure(FailurePolicy.skip().retries(0));
    Codec<String> codec =
        Codec.string()
            .map(
                text -> {
                  tries.add(text);
                  return isMended
                      ? text
                      : throwUnchecked(new UncheckedIOException(new ConnectException()));
                },
                text -> text);
    app.stream(Topic.of("in", Codec.string(), codec)).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "k=v@1");
    for (int i = 0; i < 5; i++) {
      task.run();
      task.run();
      task.pass(30_000);
    }
    assertEquals(5, tries.size());

    isMended = true;

    assertEquals(list("k=v@1"), task.output());
  }

  @Test
  void rowOfALookupTableCanMendARecordThatIsStuck() {
    app.stream(IN)
        .leftJoin(app.lookupTable(Topic.ofStrings("rows")), (value, row) -> row.trim())
        .to(OUT);
    var task = new OwnedTask(app);
    task.fetch("rows");
    task.fetch("in", "k=v@1");
    assertEquals(List.of(), task.output());

    task.fetch("rows", "k=row@2");
    task.pass(200);

    assertEquals(list("k=row@1"), task.output());
  }

  @Test
  void sendWaitsForATopicThatIsNotKnownWithoutFailingAndAsksOnceForEachWait() {
    app.onFailure(FailurePolicy.skip().retries(0));
    KeyedStream<String, String> in = app.stream(IN).map(this::failIfBad);
    in.to(OUT);
    in.send((key, value) -> Topic.ofStrings(value).record(key, value));
    var task = new OwnedTask(app);

    for (int i = 0; i < 2; i++) {
      tries.clear();
      task.unknownTopics.add("new");
      task.fetch("in", "k=new@1");
      task.run();
      assertEquals(List.of(), task.output());
      assertEquals(
          List.of(new TaskEffect.TopicNeeded("new")), task.take(TaskEffect.TopicNeeded.class));
      assertEquals(
          Optional.of("send waits for the topic new, which doesn't exist"),
          task.status().problem());
      assertEquals(Long.MAX_VALUE, task.task.wakeAtMs());

      task.unknownTopics.clear();
      assertEquals(
          list("out new"),
          task.runAndCommit().records().stream().map(EncodedRecord::topic).toList());
      assertEquals(list("new new"), tries);
    }
  }

  @Test
  void failureOfTheStoreIsNoFaultOfTheRecord() {
    app.onFailure(FailurePolicy.skip());
    app.stream(IN).map(value -> throwUnchecked(new StoreException("the disk is full", null)));
    var task = new OwnedTask(app);
    task.fetch("in", "k=v@1");

    assertThrows(StoreException.class, task::run);
  }

  @Test
  void originIsLeftOutOfARecordThatOnlyFitsWithoutIt() {
    app.onFailure(FailurePolicy.deadLetter("dead"));
    app.stream(IN).repartition("moved");
    var task = new OwnedTask(app);
    task.fetch("in", "k=" + "v".repeat(990) + "@1");

    assertEquals(1, recordsTo("app.moved.repartition", task.runAndCommit()).count());
  }

  @Test
  void outageInThePartThatCannotBeGivenUpIsWaitedFor() {
    Codec<Long> remote =
        Codec.int64()
            .map(
                sum -> sum,
                sum ->
                    isMended
                        ? sum
                        : throwUnchecked(new UncheckedIOException(new ConnectException())));
    app.onFailure(FailurePolicy.skip().retries(0));
    var counts = app.table(IN).aggregateBy("n", row -> row, Codec.string(), Aggregate.count());
    counts.changes().map(change -> "" + 1 / (change.after() - 1)).to(OUT);
    counts.map(count -> count, remote).repartition("copy");
    var task = new OwnedTask(app, 1, 1);
    task.fetchValue("app.n.repartition", "g", new Envelope.Data(1, null, new byte[1]).encode());

    SealedBatch duringOutage = task.runAndCommit();
    assertEquals(List.of(), duringOutage.records());
    assertEquals(0, offset("app.n.repartition", duringOutage));
    assertEquals(StreamsStatus.Phase.STUCK, task.status().phase());

    isMended = true;
    task.pass(60_000);
    assertEquals(1, recordsTo("app.copy.repartition", task.runAndCommit()).count());
    assertEquals(1, task.status().skipped());
    assertEquals(List.of(), task.take(TaskEffect.Stopped.class));
  }
}
