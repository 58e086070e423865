package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.OwnTypes;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.TypedTopic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.GlobalTable;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Origin;
import io.gofka.streams.ProcessedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Table;
import io.gofka.streams.WindowedTable;
import io.gofka.streams.Windows;
import io.gofka.streams.Within;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.Joiner;
import io.gofka.streams.operator.Operator;
import io.gofka.streams.operator.OperatorContext;
import io.gofka.streams.operator.OwnCodecs;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.operator.PlainValues;
import io.gofka.streams.operator.Repartitioning;
import io.gofka.streams.operator.Times;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** A {@link KeyedStream}: one output of a node, with what is known about its records. */
class DescribedStream<K, V> implements KeyedStream<K, V> {
  final Description app;
  final Node.Input output;
  final Codec<K> keyCodec;
  final Optional<Codec<V>> codec;
  final boolean hasGrace;

  /** See {@link StreamCodecs#input}. */
  private Optional<StreamCodecs.Input<V>> input = Optional.empty();

  /** A merge has added values that the program has never stored with {@link #codec}. */
  private boolean hasForeignValues;

  DescribedStream(
      Description app,
      Node.Input output,
      Codec<K> keyCodec,
      Optional<Codec<V>> codec,
      boolean hasGrace) {
    this.app = app;
    this.output = output;
    this.keyCodec = keyCodec;
    this.codec = codec;
    this.hasGrace = hasGrace;
  }

  static <K, V> DescribedStream<K, V> reading(
      Description app, Node.Input records, TypedTopic<K, V> topic) {
    var stream =
        new DescribedStream<>(app, records, topic.key(), Optional.of(topic.value()), false);
    stream.input = Optional.of(StreamCodecs.Input.of(topic));
    return stream;
  }

  static <K, V> DescribedStream<K, Optional<V>> readingWithTombstones(
      Description app, Node.Input records, TypedTopic<K, V> topic) {
    var stream =
        new DescribedStream<>(
            app, records, topic.key(), Optional.of(OwnCodecs.optional(topic.value())), false);
    stream.input = Optional.of(StreamCodecs.Input.withTombstones(topic));
    return stream;
  }

  private <T> DescribedStream<K, T> own(KeyedStream<K, T> other) {
    if (Objects.requireNonNull(other, "other") instanceof DescribedStream<K, T> ours) {
      app.requireOwn(ours.app);
      return ours;
    }
    throw OwnTypes.refuse("KeyedStream", "Streams.stream");
  }

  Node add(String label, Function<OperatorContext, Operator<K, V>> operator) {
    return into(app.add(label, List.of(output), operator::apply));
  }

  private Node addFunction(String label, Function<OperatorContext, Operator<K, V>> operator) {
    Node node = add(label, operator);
    node.results = Node.Results.COMPUTABLE;
    return node;
  }

  /** Notes this stream at the node's inputs that it feeds, and returns the node. */
  Node into(Node node) {
    for (int port = 0; port < node.inputs().size(); port++) {
      if (node.inputs().get(port).equals(output)) {
        node.streams.put(port, this);
      }
    }
    return node;
  }

  StreamCodecs<K, V> storingCodecs() {
    return codec
        .filter(
            value -> input.isPresent() || (!hasForeignValues && app.storingCodecs.contains(value)))
        .map(value -> new StreamCodecs<>(keyCodec, value, input))
        .orElseGet(
            () ->
                new StreamCodecs<>(
                    keyCodec, new PlainValues<>(app.classLoaders), Optional.empty()));
  }

  /** The stream behind a node that passes these values on. */
  KeyedStream<K, V> sameValues(Node node) {
    return sameValues(node, hasGrace);
  }

  private DescribedStream<K, V> sameValues(Node node, boolean withGrace) {
    if (node.results == Node.Results.UNKNOWN) {
      node.results = Node.Results.UNCHANGED;
    }
    var next = new DescribedStream<>(app, node.output(0), keyCodec, codec, withGrace);
    next.hasForeignValues = hasForeignValues;
    return next;
  }

  /** The stream behind a node that passes records on at once and unchanged. */
  private KeyedStream<K, V> sameRecords(Node node, boolean withGrace) {
    DescribedStream<K, V> next = sameValues(node, withGrace);
    next.input = input;
    return next;
  }

  /** The stream behind a node that makes new values. */
  <R> KeyedStream<K, R> newValues(Node node) {
    return new DescribedStream<>(app, node.output(0), keyCodec, Optional.empty(), hasGrace);
  }

  Codec<V> codecFor(String call) {
    codec.ifPresent(app.storingCodecs::add);
    hasForeignValues = false;
    return codec.orElseThrow(
        () ->
            new IllegalStateException(
                "%s stores the values that come from %s, and has no codec for them: add .withCodec(…) before it"
                    .formatted(call, output.node())));
  }

  void requireGrace(String call) {
    if (!hasGrace) {
      throw new IllegalStateException(
          call
              + " must know how far its records may be out of order: add .grace(…) to each stream before it. grace(Duration.ZERO) is one");
    }
  }

  @Override
  public KeyedStream<K, V> filter(Predicate<? super V> keep) {
    Objects.requireNonNull(keep, "keep");
    return sameRecords(
        addFunction(
            "filter",
            context ->
                record -> {
                  if (keep.test(record.value())) {
                    context.emit(record);
                  }
                }),
        hasGrace);
  }

  @Override
  public <R> KeyedStream<K, R> map(Function<? super V, ? extends R> function) {
    Objects.requireNonNull(function, "function");
    return newValues(
        addFunction(
            "map", context -> record -> context.emitIfAny(record, function.apply(record.value()))));
  }

  @Override
  public <R> KeyedStream<K, R> mapWithKey(BiFunction<? super K, ? super V, ? extends R> function) {
    Objects.requireNonNull(function, "function");
    return newValues(
        addFunction(
            "mapWithKey",
            context ->
                record ->
                    context.emitIfAny(record, function.apply(record.keyValue(), record.value()))));
  }

  @Override
  public <R> KeyedStream<K, R> mapWithOrigin(
      BiFunction<? super Origin, ? super V, ? extends R> function) {
    Objects.requireNonNull(function, "function");
    Node node =
        addFunction(
            "mapWithOrigin",
            context ->
                record ->
                    context.emitIfAny(record, function.apply(context.origin(), record.value())));
    node.readsOrigin = true;
    return newValues(node);
  }

  @Override
  public <R> KeyedStream<K, R> flatMap(
      Function<? super V, ? extends Iterable<? extends R>> function) {
    Objects.requireNonNull(function, "function");
    return newValues(
        addFunction(
            "flatMap",
            context ->
                record -> {
                  Iterable<? extends R> values = function.apply(record.value());
                  if (values != null) {
                    values.forEach(value -> context.emitIfAny(record, value));
                  }
                }));
  }

  @Override
  public KeyedStream<K, V> peek(BiConsumer<? super K, ? super V> action) {
    Objects.requireNonNull(action, "action");
    return sameValues(
        add(
            "peek",
            context ->
                record -> {
                  action.accept(record.keyValue(), record.value());
                  context.emit(record);
                }));
  }

  @Override
  public KeyedStream<K, StreamRecord<K, V>> records() {
    Node node =
        addFunction(
            "records",
            context ->
                record ->
                    context.emit(
                        record.with(
                            new StreamRecord<>(
                                record.keyValue(),
                                record.value(),
                                Instant.ofEpochMilli(record.timestampMs()),
                                record.headers()))));
    return new DescribedStream<>(
        app,
        node.output(0),
        keyCodec,
        codec.map(value -> OwnCodecs.record(keyCodec, value)),
        hasGrace);
  }

  @Override
  public <R> KeyedStream<K, R> mapAsync(
      int concurrency, Function<? super V, ? extends Uni<? extends R>> call) {
    Objects.requireNonNull(call, "call");
    if (concurrency < 1) {
      throw new IllegalArgumentException(
          "mapAsync needs a concurrency of at least 1, not " + concurrency);
    }
    Node node = add("mapAsync " + concurrency, context -> record -> context.call(record, call));
    node.concurrency = concurrency;
    return newValues(node);
  }

  @Override
  public KeyedStream<K, V> withCodec(Codec<V> values) {
    app.storingCodecs.add(values);
    return new DescribedStream<>(
        app, output, keyCodec, Optional.of(Objects.requireNonNull(values, "codec")), hasGrace);
  }

  @Override
  public KeyedStream<K, V> grace(Duration outOfOrder) {
    long graceMs = Times.of(outOfOrder, 0, "a grace");
    Node node =
        add(
            "grace " + Times.text(graceMs),
            context ->
                new Operator<>() {
                  @Override
                  public void onRecord(Element<K, V> record) {
                    context.emit(record);
                  }

                  @Override
                  public long timePassedOn(long timeMs) {
                    return Math.max(Times.minus(timeMs, graceMs), context.completeMs());
                  }
                });
    node.deadlines = new Deadlines(graceMs, graceMs, false);
    node.graceMs = graceMs;
    return sameRecords(node, true);
  }

  @Override
  public KeyedStream<K, V> merge(KeyedStream<K, ? extends V> other) {
    DescribedStream<K, ? extends V> second = own(other);
    Node node = into(second.into(app.addPlain("merge", List.of(output, second.output))));
    DescribedStream<K, V> merged = sameValues(node, hasGrace && second.hasGrace);
    merged.hasForeignValues |= second.hasForeignValues || !codec.equals(second.codec);
    return merged;
  }

  @Override
  public <N> KeyedStream<N, V> keyBy(
      String name, Function<? super V, ? extends N> key, Codec<N> newKeyCodec) {
    Objects.requireNonNull(key, "key");
    Codec<N> keys =
        PlacedCodec.key(
            Objects.requireNonNull(newKeyCodec, "codec"),
            InternalTopics.repartition(app.name(), name));
    return repartitioned(
        "keyBy",
        name,
        keys,
        record ->
            record.with(
                Element.requireComputed(Datum.<N>key(key.apply(record.value()), keys)),
                record.value()));
  }

  @Override
  public KeyedStream<K, V> repartition(String name) {
    return repartitioned("repartition", name, keyCodec, record -> record);
  }

  private <N> KeyedStream<N, V> repartitioned(
      String method,
      String name,
      Codec<N> newKeyCodec,
      Function<Element<K, V>, Element<N, V>> rekey) {
    Codec<V> values = codecFor(method + " " + name);
    app.claim(name, NameKind.REPARTITIONING);
    app.noteCodecs(name, newKeyCodec, values);
    Source<N, V> topic = app.repartitioning(name, Source.Kind.STREAM, newKeyCodec, values);
    Node node =
        app.through(
            topic,
            method + " " + name,
            List.of(output),
            context ->
                (Operator<K, V>)
                    record -> Repartitioning.value(context, topic.topic(), rekey.apply(record)));
    return new DescribedStream<>(app, node.output(0), newKeyCodec, codec, hasGrace);
  }

  private StatefulNodes<K, V> stateful() {
    return new StatefulNodes<>(this);
  }

  @Override
  public KeyedStream<K, V> sorted(String name) {
    return stateful().sorted(name);
  }

  @Override
  public <A> Table<K, A> aggregate(String name, Aggregate<V, A> aggregate) {
    return stateful().aggregate(name, aggregate);
  }

  @Override
  public <A> Table<K, A> aggregate(String name, Aggregate<V, A> aggregate, Duration timeToLive) {
    return stateful().aggregate(name, aggregate, timeToLive);
  }

  @Override
  public <A> WindowedTable<K, V, A> aggregate(
      String name, Windows windows, Aggregate<V, A> aggregate) {
    return stateful().aggregate(name, windows, aggregate);
  }

  @Override
  public <T, R> KeyedStream<K, R> join(
      Table<K, T> table, BiFunction<? super V, ? super T, ? extends R> joiner) {
    return lookUp(table, new Joiner<V, T, R>(Joiner.Type.INNER, joiner));
  }

  @Override
  public <T, R> KeyedStream<K, R> leftJoin(
      Table<K, T> table, BiFunction<? super V, ? super T, ? extends R> joiner) {
    return lookUp(table, new Joiner<V, T, R>(Joiner.Type.LEFT, joiner));
  }

  private <T, R> KeyedStream<K, R> lookUp(Table<K, T> table, Joiner<V, T, R> joiner) {
    DescribedTable<K, T> rows = DescribedTable.of(table, app);
    app.requireNoExpiringSource(rows.name());
    return newValues(
        into(
            app.add(
                joiner.type().method() + " " + rows.name(),
                List.of(output, new Node.Input(rows.output().node(), rows.output().output(), true)),
                context ->
                    (Operator<K, V>)
                        record -> {
                          if (joiner.type() == Joiner.Type.INNER) {
                            record.requireKey();
                          }
                          context.emitIfAny(
                              record,
                              joiner.apply(record.value(), rows.view().rowFor(context, record)));
                        })));
  }

  @Override
  public <G, T, R> KeyedStream<K, R> join(
      GlobalTable<G, T> table,
      Function<? super V, ? extends G> key,
      BiFunction<? super V, ? super T, ? extends R> joiner) {
    return lookUp(table, key, new Joiner<V, T, R>(Joiner.Type.INNER, joiner));
  }

  @Override
  public <G, T, R> KeyedStream<K, R> leftJoin(
      GlobalTable<G, T> table,
      Function<? super V, ? extends G> key,
      BiFunction<? super V, ? super T, ? extends R> joiner) {
    return lookUp(table, key, new Joiner<V, T, R>(Joiner.Type.LEFT, joiner));
  }

  private <G, T, R> KeyedStream<K, R> lookUp(
      GlobalTable<G, T> table, Function<? super V, ? extends G> key, Joiner<V, T, R> joiner) {
    Objects.requireNonNull(key, "key");
    DescribedGlobalTable<G, T> rows = DescribedGlobalTable.of(table);
    app.requireOwn(rows.app());
    return newValues(
        add(
            joiner.type().method() + " global " + rows.topic().name(),
            context ->
                record ->
                    context.emitIfAny(
                        record,
                        joiner.apply(
                            record.value(), rows.row(context, key.apply(record.value()))))));
  }

  @Override
  public <T, R> KeyedStream<K, R> join(
      String name,
      KeyedStream<K, T> other,
      Within within,
      BiFunction<? super V, ? super T, ? extends R> joiner) {
    return stateful()
        .join(name, own(other), within, new Joiner<V, T, R>(Joiner.Type.INNER, joiner));
  }

  @Override
  public <T, R> KeyedStream<K, R> leftJoin(
      String name,
      KeyedStream<K, T> other,
      Within within,
      BiFunction<? super V, ? super T, ? extends R> joiner) {
    return stateful().join(name, own(other), within, new Joiner<V, T, R>(Joiner.Type.LEFT, joiner));
  }

  @Override
  public <T, R> KeyedStream<K, R> outerJoin(
      String name,
      KeyedStream<K, T> other,
      Within within,
      BiFunction<? super V, ? super T, ? extends R> joiner) {
    return stateful()
        .join(name, own(other), within, new Joiner<V, T, R>(Joiner.Type.OUTER, joiner));
  }

  @Override
  public <S, R> ProcessedStream<K, S, R> process(
      String name, Codec<S> state, Processor<K, ? super V, S, R> processor) {
    return process(name, state, List.of(), processor);
  }

  @Override
  public <S, R> ProcessedStream<K, S, R> process(
      String name,
      Codec<S> state,
      List<? extends Table<K, ?>> tables,
      Processor<K, ? super V, S, R> processor) {
    return stateful().process(name, state, tables, processor);
  }

  @Override
  public void to(Topic<K, ? super V> topic) {
    write(TypedTopic.of(topic), Element::keyValue, value -> value);
  }

  @Override
  public <N> void to(Topic<N, ? super V> topic, Function<? super V, ? extends N> key) {
    Objects.requireNonNull(key, "key");
    write(TypedTopic.of(topic), record -> key.apply(record.value()), value -> value);
  }

  private <N, R> void write(
      TypedTopic<N, R> topic, Function<Element<K, V>, N> key, Function<V, R> value) {
    Node node =
        add(
            "to " + topic.name(),
            context ->
                record ->
                    context.write(
                        record.encodeFor(topic, key.apply(record), value.apply(record.value()))));
    node.writesTo = topic.name();
  }

  @Override
  public <R> void toWithTombstones(Topic<K, R> topic, Function<? super V, Optional<R>> value) {
    TypedTopic<K, R> typed = TypedTopic.of(topic);
    own(this.<Optional<R>>map(value)).write(typed, Element::keyValue, row -> row.orElse(null));
  }

  @Override
  public void send(BiFunction<? super K, ? super V, NewRecord> function) {
    Objects.requireNonNull(function, "record");
    Node node =
        add(
            "send",
            context ->
                record -> {
                  NewRecord made = function.apply(record.keyValue(), record.value());
                  if (made != null) {
                    context.write(RecordToSend.of(made).encode(record.timestampMs()));
                  }
                });
    node.writesAnyTopic = true;
  }
}
