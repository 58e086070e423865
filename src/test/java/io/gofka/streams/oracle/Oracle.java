package io.gofka.streams.oracle;

import io.gofka.streams.differential.Comparison;
import io.gofka.streams.differential.Event;
import io.gofka.streams.differential.Values;
import io.gofka.streams.oracle.Rows.Choices;
import io.gofka.streams.oracle.Scenario.Write;
import io.gofka.streams.oracle.Step.Kind;
import io.gofka.streams.oracle.Step.Output;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes what each step must write, and compares it with what has been committed. */
final class Oracle {
  private final Scenario scenario;
  private final List<Write> committed;
  private final Map<String, List<Event>> topics = new HashMap<>();
  private final Map<Integer, Limits> limits = new HashMap<>();
  private final Map<Integer, Rows> tables = new HashMap<>();

  private Oracle(Scenario scenario, List<Write> committed) {
    this.scenario = scenario;
    this.committed = committed;
    for (Write write : committed) {
      topics
          .computeIfAbsent(write.event().topic(), any -> new ArrayList<>())
          .add(write.event().in(Event.OUT));
    }
  }

  /**
   * @param committed the whole input and the output so far, in the order of their commits; the
   *     records of a link's partition in the order of their offsets
   */
  static Optional<Mismatch> firstMismatch(Scenario scenario, List<Write> committed) {
    try {
      scenario.steps().forEach(new Oracle(scenario, committed)::check);
      return Optional.empty();
    } catch (Mismatch found) {
      return Optional.of(found);
    }
  }

  private void check(Step step) {
    limits.put(step.id(), limitsOf(step));
    switch (step.kind().output) {
      case STREAM -> checkStream(step);
      case TABLE -> {
        tables.put(step.id(), rows(step));
        checkChanges(step);
        checkLastRows(step);
      }
      case GLOBAL -> tables.put(step.id(), rows(step));
    }
  }

  private Limits limitsOf(Step step) {
    List<Limits> inputs = step.inputs().stream().map(limits::get).toList();
    if (!step.readsTopic()) {
      return Limits.behind(step, inputs);
    }
    List<Write> read = inputOf(step.application());
    Limits byArrival = Limits.of(step, scenario, read);
    boolean isPunctualByWriters =
        step.kind() == Kind.LINK
            && inputs.stream().allMatch(Limits::isPunctual)
            && new Writers(step, scenario, read).holdTimeBack(writtenTo(step));
    return isPunctualByWriters ? byArrival.punctual() : byArrival;
  }

  /** By application. */
  private Map<Integer, List<Event>> writtenTo(Step link) {
    boolean changesKeys = scenario.chain().link(link).changesKeys();
    Map<Integer, List<Event>> written = new TreeMap<>();
    for (Step input : scenario.inputs(link)) {
      List<Event> own = written.computeIfAbsent(input.application(), any -> new ArrayList<>());
      output(input).forEach(record -> own.add(changesKeys ? rekeyed(record) : record));
    }
    return written;
  }

  private void checkLink(Step link) {
    List<Event> written = writtenTo(link).values().stream().flatMap(List::stream).toList();
    List<Event> stored = topic(link.name());
    Mismatch.requireSame(link, written, stored);
    Chain.Link topic = scenario.chain().link(link);
    if (topic.isCompacted()) {
      Map<String, Event> last = new TreeMap<>();
      stored.forEach(record -> last.put(record.key(), record));
      Mismatch.requireAmong(link, stored, output(link));
      Mismatch.requireAll(link, List.copyOf(last.values()), output(link));
    } else {
      boolean hasOneTaskPerKey = link.inputs().size() == 1 && !topic.changesKeys();
      requireInOrder(link, (hasOneTaskPerKey ? written : stored).stream());
    }
  }

  private void checkStream(Step step) {
    List<Event> input = input(step, 0);
    var timed = new TimedSteps(step, limits.get(step.id()).isPunctual(), input, output(step));
    switch (step.kind()) {
      case STREAM -> requireInOrder(step, input.stream().filter(record -> record.value() != null));
      case LINK -> checkLink(step);
      case MAP_ASYNC, REPARTITION -> requireInOrder(step, input.stream());
      case STREAM_AND_TABLE -> {
        Mismatch.requireSame(step, input, topic(step.topic(Output.ROWS)));
        requireInOrder(
            step,
            input.stream()
                .map(record -> record.result(Functions.pair(record.value(), record.value()))));
      }
      case STREAM_WITH_ORIGINS -> requireInOrder(step, withOrigins(step).stream());
      case WALL_CLOCK_TIMERS -> timed.checkWallClockTimers(topic(step.topic(Output.UPDATES)));
      case FILTER -> requireInOrder(step, good(input));
      case MAP ->
          requireInOrder(
              step,
              input.stream()
                  .map(record -> record.result(Functions.pair(record.key(), record.value()))));
      case FLAT_MAP ->
          requireInOrder(
              step,
              input.stream()
                  .flatMap(
                      record -> Functions.copies(record.value()).stream().map(record::result)));
      case CHANGES ->
          requireInOrder(
              step, input.stream().map(change -> change.result(Functions.id(change.value()))));
      case MERGE -> requireInAnyOrder(step, Stream.concat(input.stream(), input(step, 1).stream()));
      case KEY_BY -> requireInAnyOrder(step, input.stream().map(Oracle::rekeyed));
      case FAILING_KEY_BY -> requireInAnyOrder(step, good(input).map(Oracle::rekeyed));
      case SORTED -> timed.checkSorted();
      case TIMERS -> timed.checkTimers();
      case SILENCE -> timed.checkSilence(timeLagMs(scenario.input(step, 0)));
      case TUMBLING, HOPPING, DAILY, SLIDING, SESSION ->
          timed.checkWindows(
              topic(step.topic(Output.LATE)),
              topic(step.topic(Output.UPDATES)),
              scenario.timing().midnightMs());
      case JOIN_STREAMS -> timed.checkJoin(input(step, 1));
      case JOIN_TABLE, JOIN_IN_PROCESS -> checkLookups(step, record -> visibleRows(step, record));
      case JOIN_GLOBAL, JOIN_GLOBAL_IN_PROCESS ->
          checkLookups(step, record -> table(step, 1).atEnd(Values.key(record.value())));
      default -> throw new IllegalArgumentException(step + " makes no stream");
    }
  }

  /** How far time may be behind the timestamp of a record that this step emits. */
  private long timeLagMs(Step step) {
    return switch (step.kind()) {
      case STREAM -> scenario.graceMs(step);
      case SORTED -> 0;
      case FILTER, MAP_ASYNC, JOIN_TABLE -> timeLagMs(scenario.input(step, 0));
      default -> Limits.UNBOUNDED_MS; // Behind keyBy, for instance, the slowest input counts.
    };
  }

  private List<Event> withOrigins(Step source) {
    Map<Integer, Long> ends = new HashMap<>();
    List<Event> results = new ArrayList<>();
    for (Event record : input(source, 0)) {
      int partition = scenario.cluster().partitionOf(record.in(source.name()));
      long offset = ends.merge(partition, 1L, Long::sum) - 1;
      if (record.value() != null) {
        results.add(
            record.result(record.value() + Functions.place(source.name(), partition, offset)));
      }
    }
    return results;
  }

  private Choices visibleRows(Step join, Event record) {
    Limits stream = limits.get(join.inputs().get(0));
    Limits table = limits.get(join.inputs().get(1));
    if (stream.isLookup() && table.isLookup()) {
      return Choices.ANY; // Both sides are read first.
    }
    if (table.isOnlyLookup() && !table.isHeld()) {
      return table(join, 1).atEnd(record.key());
    }
    if (stream.isOnlyLookup() && !stream.isHeld()) {
      return Choices.of((String) null); // The stream is read before any row.
    }
    long slackMs =
        awaitsTime(scenario.input(join, 1))
            ? Limits.UNBOUNDED_MS
            : Math.max(stream.slackMs(), table.slackMs());
    return table(join, 1)
        .between(
            record.key(),
            record.timestampMs() - slackMs,
            stream.isHeld() ? Rows.END_MS : record.timestampMs() + slackMs);
  }

  /** A join never sees an expired row, but tables that follow the row wait for its deletion. */
  private boolean awaitsTime(Step table) {
    return table.expires()
        ? table.inputs().stream().map(limits::get).anyMatch(Limits::isHeld)
        : limits.get(table.id()).isHeld();
  }

  /** Each record has one result with a visible row, or none where an inner join may find no row. */
  private void checkLookups(Step step, Function<Event, Choices> visible) {
    Map<Event, Choices> results = new HashMap<>();
    List<Event> permitted = new ArrayList<>();
    List<Event> required = new ArrayList<>();
    for (Event record : input(step, 0)) {
      Event left = record.result(Functions.id(record.value()));
      Choices own = visible.apply(record).map(row -> step.type().join(record.value(), row));
      results.merge(left, own, Choices::or);
      permitted.add(left);
      if (step.type() == Step.JoinType.LEFT || !own.permits(null)) {
        required.add(left);
      }
    }
    List<Event> joined = new ArrayList<>();
    for (Event result : output(step)) {
      Event left = result.result(result.value().substring(0, result.value().indexOf('+')));
      if (results.containsKey(left) && !results.get(left).permits(result.value())) {
        throw Mismatch.wrong(step, "has " + result + " in place of " + results.get(left).values());
      }
      joined.add(left);
    }
    Mismatch.requireAmong(step, permitted, joined);
    Mismatch.requireAll(step, required, joined);
  }

  private Rows rows(Step step) {
    return switch (step.kind()) {
      case TABLE -> Rows.latest(input(step, 0));
      case LOOKUP_TABLE, GLOBAL_TABLE -> Rows.latest(input(step, 0)).readFirst();
      case SUM, PROCESS_STATE -> Rows.sums(input(step, 0));
      case LAST -> Rows.latest(input(step, 0));
      case EXPIRING_TABLE, EXPIRING_SUM ->
          expiringChanges(step)
              .map(Oracle::rowsAfter)
              .orElse(
                  (key, fromMs, toMs) ->
                      fromMs == Rows.END_MS ? Choices.of((String) null) : Choices.ANY);
      case VIEW -> table(step, 0).map(Oracle::view);
      case REPARTITION_TABLE -> table(step, 0);
      case AGGREGATE_BY -> table(step, 0).sumsByGroup(row -> true);
      case FAILING_AGGREGATE_BY -> table(step, 0).sumsByGroup(Functions::isGood);
      case JOIN_TABLES -> table(step, 0).join(table(step, 1), (key, row) -> key, step.type());
      case JOIN_FOREIGN_KEY ->
          table(step, 0)
              .join(
                  table(step, 1),
                  (key, row) -> row == null ? null : Values.keyOrNull(row),
                  step.type());
      default -> throw new IllegalArgumentException(step + " makes no table");
    };
  }

  private void checkChanges(Step step) {
    List<Event> input = input(step, 0);
    requireInAnyOrder(
        step,
        switch (step.kind()) {
          case TABLE, LOOKUP_TABLE, LAST -> changes(input, (row, value) -> value);
          case SUM, PROCESS_STATE -> changes(input, Functions::plus);
          case VIEW -> changes(input, (row, change) -> view(Functions.after(change)));
          case REPARTITION_TABLE -> input.stream();
          case EXPIRING_TABLE, EXPIRING_SUM ->
              expiringChanges(step).map(List::stream).orElseGet(() -> chained(step));
          default -> chained(step);
        });
  }

  /** Inputs interleave in any order, but each change must begin where the last has ended. */
  private Stream<Event> chained(Step table) {
    return changes(output(table), (row, change) -> Functions.after(change));
  }

  /** Empty when the records of a key are out of order, or may be late. */
  private Optional<List<Event>> expiringChanges(Step table) {
    List<Event> records = new ArrayList<>();
    Map<String, Event> deletions = new TreeMap<>();
    for (Event record : input(table, 0)) {
      var next = new Event(Event.OUT, record.key(), null, record.timestampMs() + table.sizeMs());
      Event planned = Objects.requireNonNullElse(deletions.put(record.key(), next), next);
      if (!limits.get(table.id()).isPunctual() || next.timestampMs() < planned.timestampMs()) {
        return Optional.empty();
      }
      if (planned.timestampMs() <= record.timestampMs()) {
        records.add(planned);
      }
      records.add(record);
    }
    records.addAll(deletions.values());
    boolean isSum = table.kind() == Kind.EXPIRING_SUM;
    return Optional.of(
        changes(
                records,
                (row, value) -> isSum && value != null ? Functions.plus(row, value) : value)
            .toList());
  }

  private static Rows rowsAfter(List<Event> changes) {
    return Rows.latest(changes).map(change -> change == null ? null : Functions.after(change));
  }

  private static Stream<Event> changes(List<Event> records, BinaryOperator<String> update) {
    Map<String, String> rows = new HashMap<>();
    List<Event> changes = new ArrayList<>();
    for (Event record : records) {
      String after = update.apply(rows.get(record.key()), record.value());
      String before = rows.put(record.key(), after);
      if (!Objects.equals(before, after)) {
        changes.add(record.result(Functions.change(before, after)));
      }
    }
    return changes.stream();
  }

  private void checkLastRows(Step step) {
    Rows written = Rows.latest(topic(step.topic(Output.ROWS)));
    Rows changed = rowsAfter(output(step));
    for (String key : Event.KEYS) {
      Choices expected = tables.get(step.id()).atEnd(key);
      for (Rows actual : List.of(written, changed)) {
        if (!actual.atEnd(key).equals(expected)) {
          throw Mismatch.incomplete(
              step,
              "row %s ends as %s in place of %s"
                  .formatted(key, actual.atEnd(key).values(), expected.values()));
        }
      }
    }
  }

  private void requireInAnyOrder(Step step, Stream<Event> expected) {
    Mismatch.requireSame(step, expected.toList(), output(step));
  }

  private void requireInOrder(Step step, Stream<Event> records) {
    List<String> expected = Comparison.SEQUENCE_PER_KEY.of(records.toList());
    List<String> actual = Comparison.SEQUENCE_PER_KEY.of(output(step));
    Mismatch.requireSame(step, expected, actual);
    if (!expected.equals(actual) && !isBehindMerge(step)) {
      throw Mismatch.wrong(step, "has the order " + actual + " in place of " + expected);
    }
  }

  /** Merged streams needn't be partitioned alike, so two tasks may have records of one key. */
  private boolean isBehindMerge(Step step) {
    return step.kind() == Kind.MERGE
        || (!step.inputs().isEmpty() && isBehindMerge(scenario.input(step, 0)));
  }

  private static String view(String row) {
    return row != null && Functions.isGood(row) ? Functions.coarse(row) : null;
  }

  private static Stream<Event> good(List<Event> records) {
    return records.stream().filter(record -> Functions.isGood(record.value()));
  }

  private static Event rekeyed(Event record) {
    return new Event(Event.OUT, Values.key(record.value()), record.value(), record.timestampMs());
  }

  private List<Write> inputOf(int application) {
    Set<String> read =
        scenario.steps().stream()
            .filter(step -> step.application() == application)
            .map(Step::name)
            .collect(Collectors.toSet());
    return committed.stream().filter(write -> read.contains(write.event().topic())).toList();
  }

  private List<Event> input(Step step, int index) {
    return step.inputs().isEmpty() ? topic(step.name()) : output(scenario.input(step, index));
  }

  private Rows table(Step step, int index) {
    return tables.get(step.inputs().get(index));
  }

  private List<Event> output(Step step) {
    return topic(step.topic(Output.RECORDS));
  }

  private List<Event> topic(String name) {
    return topics.getOrDefault(name, List.of());
  }
}
