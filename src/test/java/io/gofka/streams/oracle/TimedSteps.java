package io.gofka.streams.oracle;

import io.gofka.streams.differential.Comparison;
import io.gofka.streams.differential.Event;
import io.gofka.streams.differential.Values;
import io.gofka.streams.oracle.Step.JoinType;
import io.gofka.streams.oracle.Step.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The oracle's rules for a step that depends on time. The output for punctual input is exact. For
 * other input, each record counts once or is reported as late.
 */
record TimedSteps(Step step, boolean isPunctual, List<Event> input, List<Event> output) {
  static final String REMINDER = "again-";
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  /** A window of a key. Both ends are included. */
  private record Span(String key, long firstMs, long lastMs) {
    boolean contains(Event record) {
      return record.key().equals(key)
          && record.timestampMs() >= firstMs
          && record.timestampMs() <= lastMs;
    }
  }

  /** How the value of a window lists a record. */
  static String member(String value, long timestampMs) {
    return Functions.id(value) + "@" + timestampMs;
  }

  void checkSorted() {
    Mismatch.requireSame(step, input, output);
    if (isPunctual) {
      requireNothingOlderAfter(record -> true);
    }
  }

  void checkTimers() {
    List<Event> expected = new ArrayList<>();
    for (Event record : input) {
      String id = Functions.id(record.value());
      expected.add(record.result(id));
      expected.add(
          new Event(Event.OUT, record.key(), REMINDER + id, record.timestampMs() + step.sizeMs()));
    }
    if (isPunctual) {
      requireNothingOlderAfter(record -> record.value().startsWith(REMINDER));
      Mismatch.requireSame(step, expected, output);
    } else {
      Mismatch.requireSame(
          step,
          Comparison.SEQUENCE_WITHOUT_TIMESTAMPS.of(expected),
          Comparison.SEQUENCE_WITHOUT_TIMESTAMPS.of(output));
    }
  }

  /**
   * A timer must fire if time reaches the timer before the key's next record. A timer must not fire
   * if that record is punctual and earlier than the timer.
   *
   * @param lagMs how far time may be behind the timestamp of an input record
   */
  void checkSilence(long lagMs) {
    List<Event> missing = new ArrayList<>();
    for (String key : Event.KEYS) {
      List<Event> records = input.stream().filter(record -> record.key().equals(key)).toList();
      var alarms =
          new ArrayDeque<>(output.stream().filter(alarm -> alarm.key().equals(key)).toList());
      long highestMs = Long.MIN_VALUE;
      for (int i = 0; i < records.size(); i++) {
        Event record = records.get(i);
        long dueMs = record.timestampMs() + step.sizeMs();
        long nextMs = i + 1 < records.size() ? records.get(i + 1).timestampMs() : Rows.END_MS;
        highestMs = Math.max(highestMs, Math.max(record.timestampMs(), nextMs));
        var alarm = new Event(Event.OUT, key, Functions.id(record.value()), dueMs);
        if (!alarms.isEmpty() && mayFire(alarm, nextMs, alarms.getFirst())) {
          alarms.removeFirst();
        } else if (dueMs <= highestMs - lagMs) {
          if (!alarms.isEmpty()) {
            throw Mismatch.wrong(step, "has " + alarms.getFirst() + " in place of " + alarm);
          }
          missing.add(alarm);
        }
      }
      Mismatch.requireAmong(step, List.of(), List.copyOf(alarms));
    }
    if (!missing.isEmpty()) {
      throw Mismatch.incomplete(step, "lacks " + missing);
    }
  }

  private boolean mayFire(Event alarm, long nextRecordMs, Event actual) {
    return isPunctual
        ? actual.equals(alarm) && alarm.timestampMs() <= nextRecordMs
        : actual.value().equals(alarm.value());
  }

  void checkWallClockTimers(List<Event> reminders) {
    List<Event> passed =
        input.stream().map(record -> record.result(Functions.id(record.value()))).toList();
    Mismatch.requireSame(step, passed, output);
    Mismatch.requireSame(
        step,
        Comparison.SEQUENCE_WITHOUT_TIMESTAMPS.of(
            passed.stream().map(record -> record.result(REMINDER + record.value())).toList()),
        Comparison.SEQUENCE_WITHOUT_TIMESTAMPS.of(reminders));
  }

  private void requireNothingOlderAfter(Predicate<Event> hasWaited) {
    Map<String, Event> latest = new HashMap<>();
    for (Event record : output) {
      if (record.timestampMs() < latest.getOrDefault(record.key(), record).timestampMs()) {
        throw Mismatch.wrong(step, record + " comes after " + latest.get(record.key()));
      }
      if (hasWaited.test(record)) {
        latest.put(record.key(), record);
      }
    }
  }

  void checkJoin(List<Event> others) {
    List<Event> expected = new ArrayList<>();
    for (Event left : input) {
      List<Event> pairs =
          others.stream()
              .filter(right -> arePartners(left, right))
              .map(right -> pair(left, right))
              .toList();
      expected.addAll(pairs);
      if (step.type() != JoinType.INNER) {
        expected.addAll(unmatched(left.result(Functions.pair(left.value(), null)), pairs));
      }
    }
    if (step.type() == JoinType.OUTER) {
      for (Event right : others) {
        List<Event> pairs =
            input.stream()
                .filter(left -> arePartners(left, right))
                .map(left -> pair(left, right))
                .toList();
        expected.addAll(unmatched(right.result(Functions.pair(null, right.value())), pairs));
      }
    }
    Mismatch.requireAmong(step, expected, output);
    if (isPunctual) {
      Mismatch.requireAll(step, expected, output);
    }
  }

  /** A late record may miss its partners, but is then reported without a partner. */
  private List<Event> unmatched(Event alone, List<Event> pairs) {
    if (!isPunctual && !output.contains(alone) && Collections.disjoint(output, pairs)) {
      throw Mismatch.incomplete(step, "lacks " + alone + " or any of " + pairs);
    }
    return pairs.isEmpty() || !isPunctual ? List.of(alone) : List.of();
  }

  private boolean arePartners(Event left, Event right) {
    return new Span(
            left.key(), left.timestampMs() - step.shortSizeMs(), left.timestampMs() + step.sizeMs())
        .contains(right);
  }

  private static Event pair(Event left, Event right) {
    return (left.timestampMs() > right.timestampMs() ? left : right)
        .result(Functions.pair(left.value(), right.value()));
  }

  void checkWindows(List<Event> late, List<Event> updates, long midnightMs) {
    if (isPunctual && !late.isEmpty()) {
      throw Mismatch.wrong(step, "reports " + late.get(0) + " as late");
    }
    // No run lasts until the end of the second day.
    Predicate<Event> isDue =
        record -> step.kind() != Kind.DAILY || record.timestampMs() < midnightMs;
    if (isPunctual) {
      List<Event> expected =
          input.stream()
              .flatMap(record -> windowsOf(record, midnightMs))
              .distinct()
              .map(this::result)
              .toList();
      Mismatch.requireAmong(step, expected, output);
      Mismatch.requireAll(step, expected.stream().filter(isDue).toList(), output);
    } else {
      checkEachRecordCountsOrIsLate(late, isDue);
    }
    if (step.kind() != Kind.SLIDING) {
      Mismatch.requireAll(
          step,
          Comparison.SEQUENCE_WITHOUT_TIMESTAMPS.of(output),
          Comparison.SEQUENCE_WITHOUT_TIMESTAMPS.of(updates));
    }
  }

  private void checkEachRecordCountsOrIsLate(List<Event> late, Predicate<Event> isDue) {
    List<Event> counted = new ArrayList<>(members(record -> true));
    Mismatch.requireAmong(step, counted, late);
    late.forEach(counted::remove);
    Set<Span> closed = new HashSet<>();
    List<Event> inWindows = new ArrayList<>();
    for (Event result : output) {
      String[] parts = result.value().substring(1, result.value().length() - 1).split(" ");
      var span = new Span(result.key(), Long.parseLong(parts[0]), result.timestampMs());
      if (!closed.add(span)) {
        throw Mismatch.wrong(step, "closes " + span + " twice");
      }
      List<Event> listed =
          Stream.of(parts[2].split(","))
              .map(
                  member ->
                      new Event(
                          Event.OUT, span.key(), member, Long.parseLong(member.split("@")[1])))
              .toList();
      Mismatch.requireAmong(step, counted.stream().filter(span::contains).toList(), listed);
      inWindows.addAll(listed);
    }
    if (step.kind() != Kind.HOPPING && step.kind() != Kind.SLIDING) {
      Mismatch.requireAmong(step, counted, inWindows);
    }
    Mismatch.requireAll(step, counted.stream().filter(isDue).toList(), inWindows);
  }

  private Stream<Span> windowsOf(Event record, long midnightMs) {
    return switch (step.kind()) {
      case TUMBLING -> fixed(record, 0, step.sizeMs(), step.sizeMs());
      case HOPPING -> fixed(record, 0, step.sizeMs(), step.shortSizeMs());
      case DAILY -> fixed(record, midnightMs, DAY_MS, DAY_MS);
      case SLIDING ->
          Stream.of(
              new Span(record.key(), record.timestampMs() - step.sizeMs(), record.timestampMs()));
      case SESSION ->
          Stream.of(session(new Span(record.key(), record.timestampMs(), record.timestampMs())));
      default -> throw new IllegalArgumentException(step + " has no windows");
    };
  }

  private static Stream<Span> fixed(Event record, long originMs, long sizeMs, long everyMs) {
    long latestMs = record.timestampMs() - Math.floorMod(record.timestampMs() - originMs, everyMs);
    return LongStream.iterate(latestMs, startMs -> startMs - everyMs)
        .mapToObj(startMs -> new Span(record.key(), startMs, startMs + sizeMs - 1))
        .takeWhile(span -> span.contains(record));
  }

  private Span session(Span part) {
    var reach = new Span(part.key(), part.firstMs() - step.sizeMs(), part.lastMs() + step.sizeMs());
    var near =
        input.stream().filter(reach::contains).mapToLong(Event::timestampMs).summaryStatistics();
    var grown = new Span(part.key(), near.getMin(), near.getMax());
    return grown.equals(part) ? part : session(grown);
  }

  private Event result(Span span) {
    boolean endsAtRecord = step.kind() == Kind.SLIDING || step.kind() == Kind.SESSION;
    String members =
        members(span::contains).stream()
            .map(Event::value)
            .sorted()
            .collect(Collectors.joining(","));
    return new Event(
        Event.OUT,
        span.key(),
        Values.window(span.firstMs(), span.lastMs() + (endsAtRecord ? 0 : 1), members),
        span.lastMs());
  }

  private List<Event> members(Predicate<Event> belongs) {
    return input.stream()
        .filter(belongs)
        .map(record -> record.result(member(record.value(), record.timestampMs())))
        .toList();
  }
}
