package io.gofka.streams.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.value.StoredRecord;
import io.gofka.streams.operator.Times;
import io.gofka.streams.task.TimeHeader;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Folds what the records of {@code APP.streams} say about time, in bounded memory. Never throws: a
 * record that it can't read changes nothing. For one thread.
 */
public final class TimeReader {
  /** For each input. */
  public static final int MAX_WRITERS = 16;

  private static final int MAX_KEY_BYTES = 600;
  private static final int MAX_INSTANCES = 1_000;

  /** An instance whose last report is this much older than other records doesn't run. */
  private static final long RUNS_FOR_MS = 6 * Reporter.REPORT_EVERY_MS;

  /**
   * What the instances have read of one writer of an input.
   *
   * @param header with the highest floor so far
   * @param timestampMs about when the last header was read
   */
  public record Note(TimeHeader header, long timestampMs) {}

  /** By input and writer. */
  private final Map<String, Map<String, Note>> notes = new TreeMap<>();

  /** When each running instance that publishes no times has reported. */
  private final Map<String, Long> withoutTimes = new HashMap<>();

  private Optional<OutputTimes> times = Optional.empty();

  private long completeMs = Times.NONE;
  private long refusedCompleteMs = Times.NONE;
  private long ranAtMs;
  private boolean isReset;

  /**
   * @param inputs the topics whose notes it keeps
   */
  public TimeReader(Set<String> inputs) {
    inputs.forEach(topic -> notes.put(topic, new TreeMap<>()));
  }

  /**
   * @param timestampMs the wall clock. No record counts as newer than that.
   */
  public void add(StoredRecord record, long timestampMs) {
    if (record.key() == null || record.key().length > MAX_KEY_BYTES) {
      return;
    }
    String key = new String(record.key(), UTF_8);
    long writtenAtMs = Math.max(0, Math.min(record.timestampMs(), timestampMs));
    long latestMs = timestampMs + Completion.MAX_AHEAD_MS;
    try {
      if (key.startsWith(StatusRecords.INSTANCE)) {
        onReport(key, record, writtenAtMs);
      } else if (key.startsWith(TimeRecords.WRITER)) {
        onNote(key.split("/", -1), record.value(), writtenAtMs);
      } else if (record.value() == null) {
        return;
      } else if (key.equals(TimeRecords.TIMES)) {
        OutputTimes next = OutputTimes.read(Fields.parse(record.value()), latestMs);
        times.ifPresent(next::raiseTo);
        times = Optional.of(next);
        ranAtMs = Math.max(ranAtMs, writtenAtMs);
      } else if (key.equals(TimeRecords.COMPLETE)) {
        long untilMs = Fields.parse(record.value()).count("untilMs");
        refusedCompleteMs = untilMs > latestMs ? untilMs : Times.NONE;
        completeMs = untilMs > latestMs ? completeMs : untilMs;
      } else if (key.startsWith(StatusRecords.RESET)) {
        onReset();
      }
    } catch (IllegalArgumentException unreadable) {
      // What was read before stays true.
    }
  }

  private void onReport(String key, StoredRecord report, long writtenAtMs) {
    isReset = false;
    ranAtMs = Math.max(ranAtMs, writtenAtMs);
    withoutTimes.remove(key);
    if (report.value() != null && !TimeHeader.isOn(report) && withoutTimes.size() < MAX_INSTANCES) {
      withoutTimes.put(key, writtenAtMs);
    }
    withoutTimes.values().removeIf(atMs -> atMs < ranAtMs - RUNS_FOR_MS);
  }

  private void onNote(String[] key, byte[] value, long writtenAtMs) {
    Map<String, Note> ofTopic = key.length == 3 ? notes.get(key[1]) : null;
    if (ofTopic == null) {
      return;
    }
    String writer = key[2];
    if (value == null) {
      ofTopic.remove(writer);
      return;
    }
    Fields fields = Fields.parse(value);
    Note before = ofTopic.get(writer);
    long floorMs = OutputTimes.time(fields, Times.NONE).timeMs();
    var header =
        new TimeHeader(
            writer,
            before == null ? floorMs : Math.max(floorMs, before.header().floorMs()),
            fields.texts("upstream", TimeHeader.MAX_UPSTREAM));
    if (header.isValid() && (before != null || ofTopic.size() < MAX_WRITERS)) {
      ofTopic.put(writer, new Note(header, writtenAtMs));
    }
  }

  private void onReset() {
    isReset = true;
    notes.values().forEach(Map::clear);
    withoutTimes.clear();
    times = Optional.empty();
    completeMs = Times.NONE;
    refusedCompleteMs = Times.NONE;
  }

  public Optional<OutputTimes> times() {
    return times;
  }

  /** By writer. */
  public Map<String, Note> notes(String input) {
    return Collections.unmodifiableMap(notes.get(input));
  }

  /** Up to which the inputs have been declared complete, or {@link Times#NONE}. */
  public long completeMs() {
    return completeMs;
  }

  /** The last such time if it doesn't count because it lies ahead; else {@link Times#NONE}. */
  public long refusedCompleteMs() {
    return refusedCompleteMs;
  }

  /** When an instance last showed that it runs. */
  public long ranAtMs() {
    return ranAtMs;
  }

  /** As while a version {@code withoutTimeHeader} runs. The times of its tasks stand. */
  public boolean hasInstanceWithoutTimes() {
    return !withoutTimes.isEmpty();
  }

  /** Whether the application's time at this output can be expected to go on. */
  public boolean publishes(String output) {
    return !isReset
        && !hasInstanceWithoutTimes()
        && times.map(known -> known.floor(output).isPresent()).orElse(true);
  }
}
