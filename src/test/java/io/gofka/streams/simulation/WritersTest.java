package io.gofka.streams.simulation;

import static io.gofka.streams.simulation.SumChain.at;
import static io.gofka.streams.simulation.SumChain.numbers;
import static io.gofka.streams.simulation.SumChain.summing;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.Processor;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.task.TimeHeader;
import io.gofka.streams.task.TopicShape;
import io.gofka.support.InLongRuns;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** How long the windows of the application {@code second} wait for the writer of its input. */
@ExtendWith(QuietLogs.class)
@InLongRuns
class WritersTest {
  private final SumChain chain = new SumChain();
  private final Streams first = summing("first", "in", 1, "mid");
  private final Streams second = summing("second", "mid", 5, "out");

  /** Two minutes are summed, and the third is open. */
  private void stopWriterAtHalfPastTwo() {
    chain.start(first);
    chain.start(second);
    chain.sendUntil("09:02:30");
    chain.stop("first");
  }

  /** The same, and another producer then passes 09:05 in both partitions of the reader's input. */
  private void stopWriterAndPassIt() {
    stopWriterAtHalfPastTwo();
    sendZeros("mid", "09:06");
  }

  private void sendZeros(String topic, String time) {
    for (int partition = 0; partition < 2; partition++) {
      chain.append(numbers(topic).record("key", 0L).partition(partition), at(time), List.of());
    }
  }

  @Test
  void writerThatIsDownIsWaitedForWithoutLimit() {
    stopWriterAndPassIt();

    chain.runUntil("10:15");
    assertEquals(0, chain.total("out"));
    assertStatus(
        "The wait ends when it goes on. If it is gone for good, set GOFKA_STREAMS_IGNORE_WRITERS=first");
    chain.start(first);
    assertCompleteAt("10:16");
  }

  @Test
  void retiredWriterIsForgottenAfterTheChosenWait() {
    second.waitForWriters(ofMinutes(10));
    stopWriterAndPassIt();

    chain.runUntil("09:14:50");
    assertEquals(0, chain.total("out"));
    assertStatus(
        "waits for the application first, which writes that topic and has reached 2026-01-01T09:02:15Z. first has not run since 2026-01-01T09:02:");
    // The clocks of the instances are up to a few seconds wrong.
    assertTrue(
        chain.status("second").matches("(?s).*it goes on, or at 2026-01-01T09:1(4:5|5:0).*"));
    chain.runUntil("09:15:20");
    assertEquals(24, chain.total("out"));
    List<StoredRecord> notes = chain.statusRecords("second", "writer/mid/first");
    assertNull(notes.get(notes.size() - 1).value());
  }

  @Test
  void readerThatRestartsKnowsTheWriterThatIsDown() {
    stopWriterAndPassIt();
    chain.runUntil("09:09");
    chain.stop("second");
    chain.start(second);
    chain.runUntil("09:12");
    chain.start(first);

    chain.sendUntil("09:15");
    assertCompleteAt("09:21");
  }

  @Test
  void writerThatIsResetIsNotWaitedFor() {
    stopWriterAndPassIt();
    chain.cluster.delete("first.streams");

    chain.runUntil("09:08");
    assertEquals(24, chain.total("out"));
  }

  @Test
  void ignoredWriterIsNotWaitedFor() {
    second.ignoreWriter("first");
    stopWriterAndPassIt();

    chain.runUntil("09:08");
    assertEquals(24, chain.total("out"));
    assertEquals(List.of(), chain.statusRecords("second", "writer/"));
  }

  @Test
  void writerThatRunsIsWaitedForWithoutLimit() {
    RunningStreams writer = chain.start(first);
    chain.start(second.waitForWriters(ofMinutes(1)));
    chain.sendUntil("09:02:30");
    writer.pause();
    sendZeros("mid", "09:06");
    chain.runUntil("09:10");
    assertStatus("The wait ends when first goes on; see: gofka streams first");

    writer.resume();
    chain.sendUntil("09:15");
    assertCompleteAt("09:21");
  }

  @Test
  void outageOfTheWritersStatusTopicDoesNotEndTheWait() {
    RunningStreams writer = chain.start(first);
    chain.start(second.waitForWriters(ofMinutes(1)));
    chain.sendUntil("09:02:30");
    writer.pause();
    sendZeros("mid", "09:06");
    chain.cluster.log(new TopicPartition("first.streams", 0)).loseLeader(420 * World.SECONDS);

    chain.runUntil("09:10");
    assertEquals(0, chain.total("out"));
  }

  @Test
  void writerIsNotForgottenWhileItsRecordsAreUnread() {
    chain.start(first);
    RunningStreams reader = chain.start(second.waitForWriters(ofMinutes(1)));
    chain.sendUntil("09:01:30");
    reader.pause();
    chain.sendUntil("09:02:30");
    chain.stop("first");

    chain.runUntil("09:08");
    assertTrue(
        chain.statusRecords("second", "writer/").stream().allMatch(note -> note.value() != null));
  }

  @Test
  void statelessApplicationPassesTheWaitOn() {
    Streams copy = Streams.named("copier");
    copy.stream(numbers("mid")).keyBy("same", any -> "all", Codec.string()).to(numbers("copy"));
    chain.start(first);
    chain.start(copy);
    chain.start(summing("second", "copy", 5, "out"));
    chain.sendUntil("09:02:30");
    chain.stop("first");
    sendZeros("mid", "09:06");
    chain.runUntil("09:10");
    chain.start(first);

    chain.sendUntil("09:15");
    assertCompleteAt("09:22");
  }

  @Test
  void withoutReadOnTheWritersStatusTheChainIsExactAndNamesTheAcl() {
    chain.clusterOf("second").forbid("first.streams");
    List<String> warnings =
        LoggedWarnings.during(
            () -> {
              stopWriterAtHalfPastTwo();
              chain.runUntil("09:12:30");
            });
    assertEquals(1, warnings.size(), warnings.toString());
    assertTrue(warnings.get(0).endsWith("Allow Read on the topic first.streams"), warnings.get(0));
    sendZeros("mid", "09:06");
    chain.runUntil("09:12:40");
    assertStatus("Allow Read on the topic first.streams for prompt results");

    chain.start(first);
    chain.sendUntil("09:17");
    assertEquals(30, chain.total("out"), "the empty partition follows the headers");
    assertCompleteAt("09:21", "first", "second");
  }

  @Test
  void withoutReadTimeTrailsBehindAWriterThatIsSilentForTheChosenWait() {
    chain.clusterOf("second").forbid("first.streams");
    second.waitForWriters(ofMinutes(1));
    stopWriterAndPassIt();
    chain.runUntil("09:10");
    assertEquals(0, chain.total("out"));

    sendZeros("mid", "09:09");
    chain.runUntil("09:10:20");
    assertEquals(24, chain.total("out"));
  }

  @Test
  void withoutReadTheResultsOfABacklogDoNotWaitForAnotherTransaction() {
    chain.clusterOf("second").forbid("first.streams");
    for (int minute = 0; minute <= 21; minute++) {
      chain.send(0, at("02:00").plus(ofMinutes(minute)));
      chain.send(1, at("02:00").plus(ofMinutes(minute)));
    }
    chain.start(first.partitions("all", 1));
    chain.runUntil("09:00:20");
    chain.stop("first");
    sendZeros("mid", "09:06");
    chain.start(second);

    chain.runUntil("09:04");
    assertEquals(40, chain.total("out"));
  }

  @Test
  void withoutReadAWriterWithRareResultsMayBeDownForTheWholeWait() {
    chain.clusterOf("second").forbid("first.streams");
    Streams rare = summing("first", "in", 10, "mid");
    chain.start(rare);
    chain.start(summing("second", "mid", 20, "out").waitForWriters(ofMinutes(5)));
    chain.sendUntil("09:19:50");
    chain.stop("first");
    chain.sendUntil("09:24:50");
    chain.start(rare);

    chain.sendUntil("09:33");
    assertEquals(0, chain.total("late"));
    assertEquals(240, chain.total("out"));
  }

  @Test
  void writerWithAnInstanceWithoutTimeHeaderWritesNoHeaderAndIsNotWaitedFor() {
    chain.start(first);
    chain.start(second);
    chain.sendUntil("09:01:30");
    chain.start(summing("first", "in", 1, "mid").withoutTimeHeader());
    chain.sendUntil("09:05");

    assertCompleteAt("09:11", "first", "second");
    assertEquals(
        List.of(true, false, false, false, false),
        chain.records("mid").stream().map(TimeHeader::isOn).toList());
  }

  @Test
  void applicationsInACycleDoNotWaitForEachOther() {
    Streams head = Streams.named("first");
    SumChain.sumUp(head.stream(numbers("in")).merge(head.stream(numbers("out"))), 1, "mid");
    chain.start(head);
    chain.start(summing("second", "mid", 1, "out"));

    List<String> warnings =
        LoggedWarnings.during(
            () -> {
              for (int minute = 1; minute <= 7; minute++) {
                chain.sendUntil("09:0" + minute);
                sendZeros("out", "09:0" + minute);
              }
            });
    assertTrue(chain.records("mid").size() >= 4, chain.status("first"));
    assertTrue(warnings.toString().contains("from this application's own output"), "" + warnings);
  }

  @Test
  void topicHasAtMostSixteenWriters() {
    chain.start(second);
    for (int i = 0; i < 20; i++) {
      var record = RecordToSend.of(numbers("mid").record("key", 1L).partition(0));
      chain.append(
          new TimeHeader("stranger" + i, 0, List.of())
              .addTo(record.encode(at("09:00").toEpochMilli()), new TopicShape(2, 1_000, true))
              .orElseThrow());
    }

    sendZeros("mid", "09:06");

    List<String> warnings = LoggedWarnings.during(() -> chain.runUntil("09:08"));
    assertTrue(warnings.toString().contains("More than 16 applications write mid"), "" + warnings);
    assertEquals(
        16,
        chain.statusRecords("second", "writer/").stream()
            .map(note -> Codec.string().decode(note.key()))
            .distinct()
            .count());
    assertEquals(20, chain.total("out"), "none of them has a status topic");
  }

  @Test
  void firstAndLastRecordOfATransactionHaveTheHeaderAndInACompactedTopicEachRecord() {
    chain.cluster.create("compacted", 1, Map.of("cleanup.policy", "compact"));
    Streams app = Streams.named("first");
    var thrice = app.stream(numbers("in")).flatMap(number -> List.of(number, number, number));
    thrice.to(numbers("mid"));
    thrice.to(numbers("compacted"));
    chain.start(app);
    chain.send(0, at("09:00"));
    chain.runUntil("09:00:20");

    assertEquals(
        List.of(true, false, true), chain.records("mid").stream().map(TimeHeader::isOn).toList());
    assertEquals(
        List.of(true, true, true),
        chain.records("compacted").stream().map(TimeHeader::isOn).toList());
  }

  @Test
  void readerWithIdleAfterDoesNotWait() {
    second.idleAfter(ofSeconds(10));
    stopWriterAtHalfPastTwo();

    chain.runUntil("09:05:30");
    assertEquals(24, chain.total("out"));
  }

  @Test
  void idleApplicationWithoutWindowsWritesLittle() {
    Streams app = Streams.named("first");
    app.stream(numbers("in"))
        .keyBy("all", any -> "all", Codec.string())
        .aggregate("count", Aggregate.count())
        .to(numbers("mid"));
    chain.start(app);
    chain.sendUntil("09:00:10");
    chain.runUntil("09:20");
    int marks = chain.records("first.all.repartition").size();
    int times = chain.statusRecords("first", "times").size();

    chain.runUntil("09:40");
    assertTrue(chain.records("first.all.repartition").size() - marks <= 8, "each task, twice");
    assertTrue(chain.statusRecords("first", "times").size() - times <= 8);
  }

  /** Emits a key's first record by a wall-clock timer, and its later records at once. */
  private static final class TimerFirst implements Processor<String, Long, Long, Long> {
    @Override
    public void onRecord(Long number, KeyContext<String, Long, Long> key) {
      if (key.state() == null) {
        key.setState(number);
        key.setWallClockTimer("first", ofSeconds(1));
      } else {
        key.emit(number);
      }
    }

    @Override
    public void onTimer(String name, KeyContext<String, Long, Long> key) {
      key.emit(key.state());
    }
  }

  @Test
  void resultOfAWallClockTimerMakesNoOldRecordLateAndItsWaitNamesARemedy() {
    chain.send(0, at("02:00"));
    chain.start(timerFirst());
    chain.start(second);
    chain.runUntil("09:04");
    chain.send(0, at("02:04"));
    chain.send(0, at("02:06"));
    chain.runUntil("09:09");

    assertEquals(1, chain.total("out"));
    assertStatus("If only its wall-clock timers write there, set app.ignoreWriter");

    chain.stop("second");
    chain.start(summing("second", "mid", 5, "out").ignoreWriter("first"));
    assertCompleteAt("09:13", "second");
  }

  /** Until 09:04, the writer and its input are the same as in the test above. */
  @Test
  void variableEndsTheWaitOfAnUnchangedReaderForResultsOfWallClockTimers() {
    chain.send(0, at("02:00"));
    chain.start(timerFirst());
    chain.start(second);
    chain.runUntil("09:09");
    assertEquals(0, chain.total("out"));
    assertStatus("GOFKA_STREAMS_IGNORE_WRITERS=first");

    chain.stop("second");
    chain.environment = Map.of("GOFKA_STREAMS_IGNORE_WRITERS", "other, first");
    chain.start(second);
    assertCompleteAt("09:13", "second");
  }

  private static Streams timerFirst() {
    Streams app = Streams.named("first");
    app.stream(numbers("in")).process("p", Codec.int64(), new TimerFirst()).to(numbers("mid"));
    return app;
  }

  @Test
  void writerWhoseOffsetsAreSetBackIsAwaitedAndOnlyItsRepeatsAreLate() {
    Streams copier = Streams.named("first");
    copier.stream(numbers("in")).to(numbers("mid"));
    chain.start(copier);
    chain.start(summing("second", "mid", 1, "out"));
    chain.sendUntil("09:03:30");
    long repeats = chain.sent / 2;
    chain.stop("first");
    var setBack = new TopicPartition("in", 0);
    chain.clusterOf("first").offsets().reset(setBack, 0);
    chain.cluster.log(setBack).slowDown(5 * World.SECONDS);
    chain.start(copier);
    chain.sendUntil("09:07");
    chain.runUntil("09:13");
    chain.complete("first");

    assertEquals(chain.sent + repeats, chain.total("out") + chain.total("late"));
    chain
        .records("late")
        .forEach(record -> assertTrue(record.timestampMs() < at("09:03").toEpochMilli()));
  }

  private void assertStatus(String part) {
    assertTrue(chain.status("second").contains(part), chain.status("second"));
  }

  private void assertCompleteAt(String time) {
    assertCompleteAt(time, "first");
  }

  private void assertCompleteAt(String time, String... completed) {
    chain.runUntil(time);
    Stream.of(completed).forEach(chain::complete);
    assertEquals(0, chain.total("late"));
    assertEquals(chain.sent, chain.total("out"), chain.status("second"));
  }
}
