package io.gofka.streams.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.operator.Times;
import io.gofka.streams.task.OutputTime;
import io.gofka.streams.task.TimeHeader;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.TaskId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeReaderTest {
  private static final long NOW_MS = 1_000_000;
  private static final TimeRecords RECORDS = new TimeRecords("app");
  private static final StatusRecords STATUS = new StatusRecords("app");

  private final TimeReader reader = new TimeReader(Set.of("in"));

  private void add(EncodedRecord record) {
    reader.add(
        new StoredRecord(
            "app.streams",
            0,
            0,
            record.timestampMs(),
            record.key(),
            record.value(),
            record.headers()),
        NOW_MS);
  }

  /** Of an application with two tasks. */
  private static EncodedRecord times(int task, OutputTime time) {
    Streams app = Streams.named("app");
    app.stream(Topic.ofStrings("in")).to(Topic.ofStrings("out"));
    var times = OutputTimes.of(new Layout(Description.of(app).finish(), Map.of("in", 2)));
    times.raise("out", new TaskId("in", task), time);
    return RECORDS.times(times, NOW_MS);
  }

  private static EncodedRecord note(String topic, String writer) {
    return RECORDS.writer(topic, new TimeHeader(writer, 7, List.of("before")), NOW_MS);
  }

  private static EncodedRecord report(String instance, long timestampMs) {
    return STATUS.report(new InstanceReport(instance, "v", timestampMs, List.of(), List.of()));
  }

  private OutputTime floor() {
    return reader.times().orElseThrow().floor("out").orElseThrow();
  }

  @Test
  void floorIsTheLeastTimeOfAllTasksWhicheverInstanceHasWrittenIt() {
    add(times(0, OutputTime.at(900)));
    assertEquals(OutputTime.NONE, floor());

    add(times(1, OutputTime.at(500)));
    assertEquals(OutputTime.at(500), floor());
    assertFalse(reader.publishes("other"));
  }

  @Test
  void completeTimeAheadOfTheWallClockDoesNotCount() {
    add(RECORDS.complete(500, NOW_MS));
    add(RECORDS.complete(2 * NOW_MS, NOW_MS));
    IntStream.of(0, 1).forEach(task -> add(times(task, new OutputTime(2 * NOW_MS, 2 * NOW_MS))));

    assertEquals(500, reader.completeMs());
    assertEquals(Times.NONE, floor().completeMs());
  }

  @Test
  void resetForgetsEverything() {
    add(RECORDS.complete(500, NOW_MS));
    add(times(0, OutputTime.at(900)));
    add(note("in", "first"));
    add(STATUS.reset(new UUID(1, 1), NOW_MS));

    assertEquals(Times.NONE, reader.completeMs());
    assertEquals(Optional.empty(), reader.times());
    assertEquals(Map.of(), reader.notes("in"));
    assertFalse(reader.publishes("out"));
  }

  @Test
  void instanceWithoutTimesCountsUntilItStopsOrItsReportsEnd() {
    add(report("old", 0));
    add(TimeRecords.publishing(report("new", 30_000)));
    assertTrue(reader.hasInstanceWithoutTimes());
    add(TimeRecords.publishing(report("new", 30_001)));
    assertFalse(reader.hasInstanceWithoutTimes());

    add(report("old", 31_000));
    add(STATUS.gone("old", 31_000));
    assertFalse(reader.hasInstanceWithoutTimes());
  }

  @Test
  void notesAreBoundedAndOnlyOfInputs() {
    add(note("other", "first"));
    add(note("in", "no name"));
    assertEquals(Map.of(), reader.notes("in"));

    IntStream.range(0, 40).forEach(i -> add(note("in", "writer" + i)));
    assertEquals(TimeReader.MAX_WRITERS, reader.notes("in").size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[]", "null", "{\"format\":1}", "{\"format\":2,\"untilMs\":9}"})
  void unreadableValueChangesNothing(String value) {
    add(RECORDS.complete(500, NOW_MS));
    for (String key : List.of("times", "complete", "writer/in/first", "writer/")) {
      byte[] bytes = key.getBytes(UTF_8);
      reader.add(new StoredRecord("", 0, 0, 0, bytes, value.getBytes(UTF_8), List.of()), NOW_MS);
    }

    assertEquals(500, reader.completeMs());
    assertEquals(Optional.empty(), reader.times());
    assertEquals(Map.of(), reader.notes("in"));
  }

  @Test
  void readerOfVersionsAndReportsIgnoresTheRecordsAboutTime() {
    var status = new StatusReader("app");
    EncodedRecord identity = STATUS.identity(new UUID(1, 1), NOW_MS);
    status.add(identity.key(), identity.value());
    Application before = status.application();
    for (EncodedRecord record :
        List.of(times(0, OutputTime.at(9)), RECORDS.complete(5, NOW_MS), note("in", "first"))) {
      IntStream.range(0, 1_000).forEach(any -> status.add(record.key(), record.value()));
    }

    assertEquals(before, status.application());
    assertFalse(status.isOtherTopic());
  }
}
