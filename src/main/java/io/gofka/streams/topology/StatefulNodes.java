package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.ProcessedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Table;
import io.gofka.streams.WindowedTable;
import io.gofka.streams.Windows;
import io.gofka.streams.Within;
import io.gofka.streams.operator.Aggregator;
import io.gofka.streams.operator.Joiner;
import io.gofka.streams.operator.Processing;
import io.gofka.streams.operator.Sorter;
import io.gofka.streams.operator.StreamJoin;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.operator.Tables;
import io.gofka.streams.operator.Times;
import io.gofka.streams.operator.WindowShape;
import io.gofka.streams.operator.WindowState;
import io.gofka.streams.state.StateFormat;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/** Adds the operators that keep a stream's records or aggregates in state, under a claimed name. */
final class StatefulNodes<K, V> {
  private final DescribedStream<K, V> stream;
  private final Description app;
  private final Codec<K> keyCodec;

  StatefulNodes(DescribedStream<K, V> stream) {
    this.stream = stream;
    this.app = stream.app;
    this.keyCodec = stream.keyCodec;
  }

  KeyedStream<K, V> sorted(String name) {
    Codec<V> values = app.inState(name, stream.codecFor("sorted " + name));
    stream.requireGrace("sorted " + name);
    app.claim(name, NameKind.SORTED);
    app.noteCodecs(name, keyCodec, values);
    String changelog = InternalTopics.changelog(app.name(), name);
    return stream.sameValues(
        timed(
            name,
            Deadlines.within(0),
            stream.add(
                "sorted " + name, context -> new Sorter<>(context, changelog, keyCodec, values))));
  }

  private Node timed(String name, Deadlines deadlines, Node node) {
    node.deadlines = deadlines;
    node.state = app.state(name, StateFormat.TIMED);
    node.keyCodec = keyCodec;
    node.isTimed = true;
    node.onTimeUntil = deadlines.hasTimers() ? null : LongUnaryOperator.identity();
    return node;
  }

  private <A> Aggregator<V, A> aggregator(String name, Aggregate<V, A> aggregate) {
    return Aggregator.of(aggregate)
        .storedLike(() -> stream.codecFor("aggregate " + name))
        .withCodec(own -> app.inState(name, own));
  }

  <A> Table<K, A> aggregate(String name, Aggregate<V, A> aggregate) {
    Aggregator<V, A> aggregator = aggregator(name, aggregate);
    app.claim(name, NameKind.AGGREGATE);
    return DescribedTable.stored(
        app,
        name,
        "aggregate " + name,
        List.of(stream.output),
        keyCodec,
        aggregator.codec().orElseThrow(),
        stream.hasGrace,
        (context, table) -> Tables.aggregate(context, table, aggregator));
  }

  <A> Table<K, A> aggregate(String name, Aggregate<V, A> aggregate, Duration timeToLive) {
    TimeToLive expiring = TimeToLive.of(timeToLive);
    Aggregator<V, A> aggregator = aggregator(name, aggregate);
    app.claim(name, NameKind.AGGREGATE, TimeToLive.TRAIT, List.of());
    return expiring.table(
        app,
        name,
        "aggregate " + name,
        stream.output,
        keyCodec,
        aggregator.codec().orElseThrow(),
        stream.hasGrace,
        (context, table) -> Tables.aggregate(context, table, aggregator));
  }

  <A> WindowedTable<K, V, A> aggregate(String name, Windows windows, Aggregate<V, A> aggregate) {
    String call = "aggregate " + name;
    WindowShape shape = WindowShape.of(windows);
    Aggregator<V, A> aggregator = aggregator(name, aggregate);
    stream.requireGrace(call);
    if (shape.followsRecords() && aggregator.merge().isEmpty()) {
      throw new IllegalArgumentException(
          "%s, %s, must merge aggregates: make its aggregate by Aggregate.mergeable"
              .formatted(call, shape));
    }
    app.claim(name, NameKind.WINDOWS, shape.toString(), List.of());
    app.noteCodecs(name, keyCodec, aggregator.codec().orElseThrow());
    var state =
        new WindowState<>(
            app.state(name, StateFormat.TIMED).changelog(), shape, keyCodec, aggregator);
    Node node = timed(name, Deadlines.of(shape), stream.add(call + ", " + shape, state::operator));
    node.onTimeUntil = shape::onTimeUntilMs;
    return new DescribedWindows<>(app, node, state, stream.codec);
  }

  <T, R> KeyedStream<K, R> join(
      String name, DescribedStream<K, T> other, Within within, Joiner<V, T, R> joiner) {
    String call = joiner.type().method() + " " + name;
    Objects.requireNonNull(within, "within");
    long beforeMs = Times.of(within.before(), 0, "the time before a record");
    long afterMs = Times.of(within.after(), 0, "the time after a record");
    Codec<V> left = app.inState(name, stream.codecFor(call));
    Codec<T> right = app.inState(name, other.codecFor(call));
    stream.requireGrace(call);
    other.requireGrace(call);
    String distance = Times.text(beforeMs) + " before to " + Times.text(afterMs) + " after";
    app.claim(name, NameKind.STREAM_JOIN, joiner.type().method() + ", " + distance, List.of());
    app.noteCodecs(name, keyCodec, left, right);
    return stream.newValues(
        timed(
            name,
            Deadlines.within(beforeMs + afterMs),
            stream.into(
                other.into(
                    app.add(
                        call + ", " + distance,
                        List.of(stream.output, other.output),
                        context ->
                            new StreamJoin<>(
                                context, keyCodec, left, right, beforeMs, afterMs, joiner))))));
  }

  <S, R> ProcessedStream<K, S, R> process(
      String name,
      Codec<S> state,
      List<? extends Table<K, ?>> tables,
      Processor<K, ? super V, S, R> processor) {
    ProcessTables<K> lookups = ProcessTables.of(app, name, tables);
    Objects.requireNonNull(state, "state");
    Objects.requireNonNull(processor, "processor");
    app.claim(name, NameKind.PROCESS);
    app.noteCodecs(name, keyCodec, state);
    var view =
        TableView.of(
            app.state(name, StateFormat.TIMED).changelog(),
            StateFormat.TIMED,
            keyCodec,
            app.inState(name, state));
    Node node =
        timed(
            name,
            Deadlines.TIMERS,
            stream.into(
                app.add(
                    "process " + name,
                    lookups.after(stream.output),
                    context -> new Processing<K, V, S, R>(context, view, processor, lookups))));
    return new Processed<>(
        stream,
        node,
        new DescribedTable<>(
            app,
            name,
            node.output(Processing.STATE_OUTPUT),
            view,
            view.storedCodec(),
            stream.hasGrace));
  }

  private static final class Processed<K, S, R> extends DescribedStream<K, R>
      implements ProcessedStream<K, S, R> {
    private final Table<K, S> state;

    Processed(DescribedStream<K, ?> input, Node node, Table<K, S> state) {
      super(input.app, node.output(0), input.keyCodec, Optional.empty(), input.hasGrace);
      this.state = state;
    }

    @Override
    public Table<K, S> state() {
      return state;
    }
  }
}
