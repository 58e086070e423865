package io.gofka.streams.oracle;

import static java.time.Duration.ofMillis;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.GlobalTable;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.Window;
import io.gofka.streams.Windows;
import io.gofka.streams.Within;
import io.gofka.streams.differential.Values;
import io.gofka.streams.oracle.Step.JoinType;
import io.gofka.streams.oracle.Step.Output;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Describes the steps of one application through the public API. */
final class Wiring {
  private static final Codec<String> TEXT = Codec.string();

  private final Scenario scenario;
  private final Streams app;
  private final Function<String, Uni<String>> service;
  private final Map<Integer, KeyedStream<String, String>> streams = new HashMap<>();
  private final Map<Integer, Table<String, String>> tables = new HashMap<>();
  private final Map<Integer, GlobalTable<String, String>> globals = new HashMap<>();

  Wiring(Scenario scenario, Streams app, Function<String, Uni<String>> service) {
    this.scenario = scenario;
    this.app = app;
    this.service = service;
  }

  void describe(int application) {
    scenario.timing().idleAfter().ifPresent(app::idleAfter);
    for (Step step : scenario.steps()) {
      if (step.application() == application) {
        add(step);
      } else if (step.kind() == Step.Kind.LINK) {
        scenario.inputs(step).stream()
            .filter(input -> input.application() == application)
            .forEach(input -> write(streams.get(input.id()), step));
      }
    }
  }

  private void write(KeyedStream<String, String> stream, Step link) {
    if (scenario.chain().link(link).changesKeys()) {
      stream.to(Topic.ofStrings(link.name()), Values::key);
    } else {
      stream.to(Topic.ofStrings(link.name()));
    }
  }

  private void add(Step step) {
    switch (step.kind().output) {
      case STREAM -> {
        // Without withCodec, input records wait for a join as they were read.
        boolean hasCodec = step.kind() == Step.Kind.STREAM || step.kind() == Step.Kind.FILTER;
        var stream =
            hasCodec || scenario.omitsCodecs() ? newStream(step) : newStream(step).withCodec(TEXT);
        stream.to(topic(step, Output.RECORDS));
        streams.put(step.id(), stream);
      }
      case TABLE -> {
        var table = newTable(step);
        table
            .changes()
            .map(change -> Functions.change(change.before(), change.after()))
            .to(topic(step, Output.RECORDS));
        table.to(topic(step, Output.ROWS));
        tables.put(step.id(), table);
      }
      case GLOBAL -> globals.put(step.id(), app.globalTable(Topic.ofStrings(step.name())));
    }
  }

  private KeyedStream<String, String> newStream(Step step) {
    String name = step.name();
    Duration size = ofMillis(step.sizeMs());
    Duration grace = ofMillis(scenario.graceMs(step));
    boolean isInner = step.type() == JoinType.INNER;
    return switch (step.kind()) {
      case STREAM, LINK -> {
        var all = app.stream(Topic.ofStrings(name));
        yield scenario.chain().withoutGrace().contains(step.application()) ? all : all.grace(grace);
      }
      case STREAM_AND_TABLE -> {
        var all = app.streamWithTombstones(Topic.ofStrings(name)).grace(grace);
        all.toWithTombstones(topic(step, Output.ROWS), value -> value);
        yield all.leftJoin(
            app.table(Topic.ofStrings(name)),
            (value, row) -> Functions.pair(value.orElse(null), row));
      }
      case STREAM_WITH_ORIGINS ->
          app.stream(Topic.ofStrings(name))
              .grace(grace)
              .repartition(name + "-moved")
              .mapWithOrigin(
                  (origin, value) ->
                      value + Functions.place(origin.topic(), origin.partition(), origin.offset()));
      case JOIN_GLOBAL_IN_PROCESS -> joinInProcess(step, globals.get(step.inputs().get(1)));
      case WALL_CLOCK_TIMERS -> {
        var all =
            stream(step, 0)
                .process(
                    name,
                    Codec.int64(),
                    new Reminders((key, timer) -> key.setWallClockTimer(timer, size)));
        all.filter(value -> value.startsWith(TimedSteps.REMINDER)).to(topic(step, Output.UPDATES));
        yield all.filter(value -> !value.startsWith(TimedSteps.REMINDER));
      }
      case JOIN_IN_PROCESS -> joinInProcess(step, table(step, 1));
      case FILTER -> stream(step, 0).filter(Functions::isGood);
      case MAP -> stream(step, 0).mapWithKey(Functions::pair);
      case FLAT_MAP -> stream(step, 0).flatMap(Functions::copies);
      case MAP_ASYNC -> stream(step, 0).mapAsync(3, service);
      case MERGE -> stream(step, 0).merge(stream(step, 1));
      case KEY_BY -> storable(step, 0).keyBy(name, Values::key, TEXT);
      case FAILING_KEY_BY -> {
        skipFailures();
        yield storable(step, 0).keyBy(name, Values::key, TEXT).map(Functions::requireGood);
      }
      case REPARTITION -> storable(step, 0).repartition(name);
      case SORTED -> storable(step, 0).sorted(name);
      case TIMERS ->
          stream(step, 0)
              .process(
                  name,
                  Codec.int64(),
                  new Reminders((key, timer) -> key.setTimer(timer, key.timestamp().plus(size))));
      case SILENCE -> stream(step, 0).process(name, TEXT, new Silence(size));
      case TUMBLING -> windows(step, Windows.tumbling(size));
      case HOPPING -> windows(step, Windows.hopping(size, ofMillis(step.shortSizeMs())));
      case DAILY -> windows(step, Windows.daily(zone()));
      case SLIDING -> windows(step, Windows.sliding(size));
      case SESSION -> windows(step, Windows.session(size));
      case JOIN_STREAMS -> joinStreams(step, storable(step, 0), storable(step, 1));
      case JOIN_TABLE ->
          isInner
              ? stream(step, 0).join(table(step, 1), Functions::pair)
              : stream(step, 0).leftJoin(table(step, 1), Functions::pair);
      case JOIN_GLOBAL -> {
        var global = globals.get(step.inputs().get(1));
        yield isInner
            ? stream(step, 0).join(global, Values::key, Functions::pair)
            : stream(step, 0).leftJoin(global, Values::key, Functions::pair);
      }
      case CHANGES ->
          table(step, 0)
              .changes()
              .map(change -> Functions.id(Functions.change(change.before(), change.after())))
              .grace(grace);
      default -> throw new IllegalArgumentException(step + " makes no stream");
    };
  }

  private Table<String, String> newTable(Step step) {
    String name = step.name();
    return switch (step.kind()) {
      case TABLE -> app.table(Topic.ofStrings(name));
      case LOOKUP_TABLE -> app.lookupTable(Topic.ofStrings(name));
      case SUM -> stream(step, 0).aggregate(name, sum(value -> value));
      case EXPIRING_TABLE -> app.table(Topic.ofStrings(name), ofMillis(step.sizeMs()));
      case EXPIRING_SUM ->
          stream(step, 0).aggregate(name, sum(value -> value), ofMillis(step.sizeMs()));
      case LAST -> storable(step, 0).aggregate(name, Aggregate.last());
      case PROCESS_STATE ->
          stream(step, 0)
              .<String, String>process(
                  name, TEXT, (value, key) -> key.setState(Functions.plus(key.state(), value)))
              .state();
      case VIEW -> table(step, 0).filter(Functions::isGood).map(Functions::coarse, TEXT);
      case REPARTITION_TABLE -> table(step, 0).repartition(name);
      case AGGREGATE_BY -> table(step, 0).aggregateBy(name, Values::key, TEXT, sum(value -> value));
      case FAILING_AGGREGATE_BY -> {
        skipFailures();
        // A skipped row is missing from the table before the aggregate, which no other step may
        // share.
        yield table(step, 0)
            .repartition(name + "-rows")
            .aggregateBy(name, Values::key, TEXT, sum(Functions::requireGood));
      }
      case JOIN_TABLES ->
          switch (step.type()) {
            case INNER -> table(step, 0).join(name, table(step, 1), Functions::pair, TEXT);
            case LEFT -> table(step, 0).leftJoin(name, table(step, 1), Functions::pair, TEXT);
            case OUTER -> table(step, 0).outerJoin(name, table(step, 1), Functions::pair, TEXT);
          };
      case JOIN_FOREIGN_KEY ->
          step.type() == JoinType.INNER
              ? table(step, 0).join(name, table(step, 1), Values::keyOrNull, Functions::pair, TEXT)
              : table(step, 0)
                  .leftJoin(name, table(step, 1), Values::keyOrNull, Functions::pair, TEXT);
      default -> throw new IllegalArgumentException(step + " makes no table");
    };
  }

  private KeyedStream<String, String> joinInProcess(Step step, Table<String, String> table) {
    return stream(step, 0)
        .<String, String>process(
            step.name(),
            TEXT,
            List.of(table),
            (value, key) ->
                Optional.ofNullable(step.type().join(value, key.row(table))).ifPresent(key::emit));
  }

  private KeyedStream<String, String> joinInProcess(Step step, GlobalTable<String, String> table) {
    return stream(step, 0)
        .<String, String>process(
            step.name(),
            TEXT,
            (value, key) ->
                Optional.ofNullable(step.type().join(value, key.row(table, Values.key(value))))
                    .ifPresent(key::emit));
  }

  private void skipFailures() {
    app.onFailure(FailurePolicy.skip().retries(0));
  }

  private static Aggregate<String, String> sum(UnaryOperator<String> read) {
    return Aggregate.reversible(
        TEXT,
        () -> "0",
        (sum, value) -> Functions.plus(sum, read.apply(value)),
        (sum, value) -> Functions.minus(sum, read.apply(value)));
  }

  private static KeyedStream<String, String> joinStreams(
      Step step, KeyedStream<String, String> left, KeyedStream<String, String> right) {
    var within = new Within(ofMillis(step.shortSizeMs()), ofMillis(step.sizeMs()));
    return switch (step.type()) {
      case INNER -> left.join(step.name(), right, within, Functions::pair);
      case LEFT -> left.leftJoin(step.name(), right, within, Functions::pair);
      case OUTER -> left.outerJoin(step.name(), right, within, Functions::pair);
    };
  }

  /** The value of a window lists its records. */
  private KeyedStream<String, String> windows(Step step, Windows windows) {
    var table =
        stream(step, 0)
            .records()
            .map(record -> TimedSteps.member(record.value(), record.timestamp().toEpochMilli()))
            .aggregate(
                step.name(),
                windows,
                Aggregate.<String, String>mergeable(
                    TEXT, () -> "", Values::inAnyOrder, Values::inAnyOrder));
    table.late().to(topic(step, Output.LATE));
    table.updates().map(Wiring::text).to(topic(step, Output.UPDATES));
    return table.results().map(Wiring::text);
  }

  private static String text(Window<String, String> window) {
    return Values.window(
        window.start().toEpochMilli(), window.end().toEpochMilli(), window.value());
  }

  private ZoneOffset zone() {
    Instant midnight = Instant.ofEpochMilli(scenario.timing().midnightMs());
    return ZoneOffset.ofTotalSeconds(
        -midnight.atOffset(ZoneOffset.UTC).toLocalTime().toSecondOfDay());
  }

  private KeyedStream<String, String> stream(Step step, int input) {
    return streams.get(step.inputs().get(input));
  }

  private KeyedStream<String, String> storable(Step step, int input) {
    return scenario.omitsCodecs() ? stream(step, input).withCodec(TEXT) : stream(step, input);
  }

  private Table<String, String> table(Step step, int input) {
    return tables.get(step.inputs().get(input));
  }

  private static Topic<String, String> topic(Step step, Output output) {
    return Topic.ofStrings(step.topic(output));
  }

  /** Emits the last value of a key that has had no record for this long. */
  private record Silence(Duration length) implements Processor<String, String, String, String> {
    @Override
    public void onRecord(String value, KeyContext<String, String, String> key) {
      key.setState(Functions.id(value));
      key.setTimer("silent", key.timestamp().plus(length));
    }

    @Override
    public void onTimer(String name, KeyContext<String, String, String> key) {
      key.emit(key.state());
      key.setState(null);
    }
  }

  /** Passes each record on, and emits it again after a delay. */
  private record Reminders(BiConsumer<KeyContext<?, ?, ?>, String> setTimer)
      implements Processor<String, String, Long, String> {
    @Override
    public void onRecord(String value, KeyContext<String, Long, String> key) {
      key.setState(key.state() == null ? 1 : key.state() + 1);
      String timer = key.state().toString();
      key.map("values", TEXT, TEXT).put(timer, value);
      setTimer.accept(key, timer);
      key.emit(Functions.id(value));
    }

    @Override
    public void onTimer(String name, KeyContext<String, Long, String> key) {
      key.emit(TimedSteps.REMINDER + Functions.id(key.map("values", TEXT, TEXT).get(name)));
    }
  }
}
