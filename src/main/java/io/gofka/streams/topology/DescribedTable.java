package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.client.value.OwnTypes;
import io.gofka.client.value.TypedTopic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Change;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Table;
import io.gofka.streams.operator.Aggregator;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.ForeignKeyJoin;
import io.gofka.streams.operator.GroupAggregates;
import io.gofka.streams.operator.Joiner;
import io.gofka.streams.operator.Operator;
import io.gofka.streams.operator.OperatorContext;
import io.gofka.streams.operator.OwnCodecs;
import io.gofka.streams.operator.Repartitioning;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.operator.Tables;
import io.gofka.streams.operator.Update;
import io.gofka.streams.state.StateFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A {@link Table}: an output of a node, whose values are {@link Update}s, and the way to its rows.
 *
 * @param name of the state in which it is, or of which it is a view
 */
public record DescribedTable<K, V>(
    Description app,
    String name,
    Node.Input output,
    TableView<K, ?, V> view,
    Codec<V> codec,
    boolean hasGrace)
    implements Table<K, V> {
  public DescribedTable {
    output.node().tables.put(output.output(), this);
  }

  public static <K, V> DescribedTable<K, V> of(Table<K, V> table) {
    if (Objects.requireNonNull(table, "table") instanceof DescribedTable<K, V> ours) {
      return ours;
    }
    throw OwnTypes.refuse("Table", "Streams.table");
  }

  static <K, V> DescribedTable<K, V> of(Table<K, V> table, Description app) {
    DescribedTable<K, V> ours = of(table);
    app.requireOwn(ours.app);
    return ours;
  }

  /** Adds a node that keeps a table under a name that is claimed. */
  static <K, V> Table<K, V> stored(
      Description app,
      String name,
      String label,
      List<Node.Input> inputs,
      Codec<K> keyCodec,
      Codec<V> codec,
      boolean hasGrace,
      BiFunction<OperatorContext, TableView<K, V, V>, Operator<?, ?>> operator) {
    StateSpec state = app.state(name, StateFormat.TABLE);
    TableView<K, V, V> view = TableView.of(state.changelog(), state.format(), keyCodec, codec);
    Node node = app.add(label, inputs, context -> operator.apply(context, view));
    node.state = state;
    app.noteCodecs(name, keyCodec, codec);
    return new DescribedTable<>(app, name, node.output(0), view, codec, hasGrace);
  }

  /** The same for the rows of a topic. */
  static <K, V> Table<K, V> storing(
      Description app,
      String name,
      Node.Input source,
      Codec<K> keyCodec,
      Codec<V> codec,
      boolean hasGrace) {
    return stored(
        app, name, "table " + name, List.of(source), keyCodec, codec, hasGrace, Tables::store);
  }

  /** Notes that an input of a node needs all rows of this table. */
  private void feed(String follower, Node node, int port) {
    node.feeds.add(new Feed<>(InternalTopics.fill(app.name(), follower), this, node, port));
  }

  private Codec<K> keyCodec() {
    return view.keyCodec();
  }

  private Node add(String label, Function<OperatorContext, Operator<K, Update<V>>> operator) {
    return app.add(label, List.of(output), operator::apply);
  }

  @Override
  public Table<K, V> filter(Predicate<? super V> keep) {
    Objects.requireNonNull(keep, "keep");
    return viewOf("filter", (key, row) -> keep.test(row) ? row : null, codec);
  }

  @Override
  public <R> Table<K, R> map(Function<? super V, ? extends R> function, Codec<R> rows) {
    Objects.requireNonNull(function, "function");
    return viewOf("map", (key, row) -> function.apply(row), rows);
  }

  @Override
  public <R> Table<K, R> mapWithKey(
      BiFunction<? super K, ? super V, ? extends R> function, Codec<R> rows) {
    return viewOf("mapWithKey", Objects.requireNonNull(function, "function"), rows);
  }

  @SuppressWarnings("ReferenceEquality") // The very codec.
  private <R> Table<K, R> viewOf(
      String label, BiFunction<? super K, ? super V, ? extends R> function, Codec<R> rows) {
    Codec<R> placed =
        rows == codec ? rows : app.inState(name, Objects.requireNonNull(rows, "codec"));
    Node node = add(label, context -> Tables.view(context, function, placed));
    return new DescribedTable<>(
        app, name, node.output(0), view.<R>then(function), placed, hasGrace);
  }

  @Override
  public <T, R> Table<K, R> join(
      String as,
      Table<K, T> other,
      BiFunction<? super V, ? super T, ? extends R> joiner,
      Codec<R> rows) {
    return byKey(as, of(other, app), new Joiner<V, T, R>(Joiner.Type.INNER, joiner), rows);
  }

  @Override
  public <T, R> Table<K, R> leftJoin(
      String as,
      Table<K, T> other,
      BiFunction<? super V, ? super T, ? extends R> joiner,
      Codec<R> rows) {
    return byKey(as, of(other, app), new Joiner<V, T, R>(Joiner.Type.LEFT, joiner), rows);
  }

  @Override
  public <T, R> Table<K, R> outerJoin(
      String as,
      Table<K, T> other,
      BiFunction<? super V, ? super T, ? extends R> joiner,
      Codec<R> rows) {
    return byKey(as, of(other, app), new Joiner<V, T, R>(Joiner.Type.OUTER, joiner), rows);
  }

  private <T, R> Table<K, R> byKey(
      String as, DescribedTable<K, T> other, Joiner<V, T, R> joiner, Codec<R> rows) {
    Objects.requireNonNull(rows, "codec");
    app.claim(as, NameKind.TABLE_JOIN, joiner.type().method(), List.of(name, other.name));
    Table<K, R> joined =
        stored(
            app,
            as,
            joiner.type().method() + " " + as,
            List.of(output, other.output),
            keyCodec(),
            app.inState(as, rows),
            hasGrace && other.hasGrace,
            (context, result) -> Tables.join(context, view, other.view, joiner, result));
    feed(as, of(joined).output.node(), 0);
    other.feed(as, of(joined).output.node(), 1);
    return joined;
  }

  @Override
  public <F, T, R> Table<K, R> join(
      String as,
      Table<F, T> other,
      Function<? super V, ? extends F> foreignKey,
      BiFunction<? super V, ? super T, ? extends R> joiner,
      Codec<R> rows) {
    return byForeignKey(
        as, of(other, app), foreignKey, new Joiner<V, T, R>(Joiner.Type.INNER, joiner), rows);
  }

  @Override
  public <F, T, R> Table<K, R> leftJoin(
      String as,
      Table<F, T> other,
      Function<? super V, ? extends F> foreignKey,
      BiFunction<? super V, ? super T, ? extends R> joiner,
      Codec<R> rows) {
    return byForeignKey(
        as, of(other, app), foreignKey, new Joiner<V, T, R>(Joiner.Type.LEFT, joiner), rows);
  }

  private <F, T, R> Table<K, R> byForeignKey(
      String as,
      DescribedTable<F, T> other,
      Function<? super V, ? extends F> foreignKey,
      Joiner<V, T, R> joiner,
      Codec<R> rows) {
    var join =
        new ForeignKeyJoin<K, V, F, T, R>(
            view,
            other.view,
            other.codec,
            Objects.requireNonNull(foreignKey, "foreignKey"),
            joiner);
    Objects.requireNonNull(rows, "codec");
    app.claim(as, NameKind.FOREIGN_KEY_JOIN, joiner.type().method(), List.of(name, other.name));
    var requests =
        app.repartitioning(
            as + ".requests",
            InternalTopics.requests(app.name(), as),
            Source.Kind.STREAM,
            other.keyCodec(),
            Codec.bytes());
    var answers =
        app.repartitioning(
            as + ".answers",
            InternalTopics.answers(app.name(), as),
            Source.Kind.STREAM,
            keyCodec(),
            Codec.bytes());

    Node asked =
        app.through(
            requests,
            "subscribe " + as,
            List.of(output),
            context -> join.requests(context, requests.topic()));
    Node answering =
        app.add("subscriptions " + as, List.of(asked.output(0), other.output), join::answers);
    answering.state =
        new StateSpec(
            as + ".subscriptions", InternalTopics.subscriptions(app.name(), as), StateFormat.TIMED);
    Node answered =
        app.through(
            answers,
            "answer " + as,
            List.of(answering.output(0)),
            context ->
                (Operator<K, byte[]>)
                    record -> Repartitioning.value(context, answers.topic(), record));
    Table<K, R> joined =
        stored(
            app,
            as,
            joiner.type().method() + " " + as,
            List.of(answered.output(0), output),
            keyCodec(),
            app.inState(as, rows),
            hasGrace && other.hasGrace,
            join::results);
    // No row has subscribers yet. The fill's offsets show if the right table goes on without them.
    answering.feeds.add(new Feed<>(InternalTopics.rightFill(app.name(), as), other, answering, 1));
    feed(as, app.writerFor(asked), 0);
    feed(as, of(joined).output.node(), 1);
    return joined;
  }

  @Override
  public <G, A> Table<G, A> aggregateBy(
      String as,
      Function<? super V, ? extends G> group,
      Codec<G> groupCodec,
      Aggregate<V, A> aggregate) {
    Objects.requireNonNull(group, "group");
    Objects.requireNonNull(groupCodec, "codec");
    Aggregator<V, A> aggregator = Aggregator.of(aggregate).withCodec(own -> app.inState(as, own));
    if (aggregator.remove().isEmpty()) {
      throw new IllegalArgumentException(
          "aggregateBy "
              + as
              + " must take rows out of their groups again: make its aggregate by Aggregate.reversible");
    }
    app.claim(as, NameKind.AGGREGATE_BY, "", List.of(name));
    Source<G, V> topic = app.repartitioning(as, Source.Kind.TABLE, groupCodec, codec);
    Node grouped =
        app.through(
            topic,
            "group " + as,
            List.of(output),
            context -> Tables.<K, V, G>regroup(context, group, topic.topic(), aggregator));
    feed(as, app.writerFor(grouped), 0);
    return stored(
        app,
        as,
        "aggregateBy " + as,
        List.of(grouped.output(0)),
        topic.topic().key(),
        aggregator.codec().orElseThrow(),
        hasGrace,
        (context, table) -> new GroupAggregates<>(as, context, table, aggregator));
  }

  @Override
  public Table<K, V> repartition(String as) {
    app.claim(as, NameKind.REPARTITIONED_TABLE, "", List.of(name));
    Source<K, V> topic = app.repartitioning(as, Source.Kind.TABLE, keyCodec(), codec);
    Node moved =
        app.through(
            topic,
            "repartition " + as,
            List.of(output),
            context ->
                (Operator<K, Update<V>>)
                    record -> Repartitioning.row(context, topic.topic(), record));
    feed(as, app.writerFor(moved), 0);
    return stored(
        app,
        as,
        "table " + as,
        List.of(moved.output(0)),
        keyCodec(),
        topic.topic().value(),
        hasGrace,
        Tables::copy);
  }

  @Override
  public KeyedStream<K, Change<K, V>> changes() {
    Node node =
        add(
            "changes",
            context ->
                record ->
                    context.emit(
                        record.with(
                            new Change<>(
                                record.keyValue(),
                                Datum.valueOf(record.value().before()),
                                Datum.valueOf(record.value().after())))));
    node.endsTable = true;
    Codec<Change<K, V>> changes = OwnCodecs.change(keyCodec(), codec);
    app.storingCodecs.add(changes);
    return new DescribedStream<>(app, node.output(0), keyCodec(), Optional.of(changes), hasGrace);
  }

  @Override
  public void to(Topic<K, ? super V> topic) {
    TypedTopic<K, ? super V> typed = TypedTopic.of(topic);
    Node node =
        add(
            "to " + typed.name(),
            context ->
                record -> {
                  V row = Datum.valueOf(record.value().after());
                  context.writeLast(record.encodeFor(typed, record.keyValue(), row));
                });
    node.writesTo = typed.name();
    node.endsTable = true;
  }
}
