package io.gofka.streams.differential;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.differential.StreamTwin.Join;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.ValueJoiner;

/**
 * An operator on a table, in both libraries.
 *
 * @param topics those that it reads besides the table
 */
record TableTwin(
    String name,
    List<String> topics,
    BiFunction<Streams, Table<String, String>, Table<String, String>> ours,
    BiFunction<StreamsBuilder, KTable<String, String>, KTable<String, String>> theirs) {
  private static final Codec<String> TEXT = Codec.string();

  static TableTwin byKey(String id, Join join) {
    String topic = Event.TABLE + "-" + id;
    return new TableTwin(
        join + " join of tables",
        List.of(topic),
        (app, left) -> {
          Table<String, String> right = app.table(Topic.ofStrings(topic));
          return switch (join) {
            case INNER -> left.join(id, right, Values::pair, TEXT);
            case LEFT -> left.leftJoin(id, right, Values::pair, TEXT);
            case OUTER -> left.outerJoin(id, right, Values::pair, TEXT);
          };
        },
        (builder, left) -> {
          KTable<String, String> right = builder.table(topic);
          return switch (join) {
            case INNER -> left.join(right, Values::pair);
            case LEFT -> left.leftJoin(right, Values::pair);
            case OUTER -> left.outerJoin(right, Values::pair);
          };
        });
  }

  static TableTwin byForeignKey(String id, boolean isLeft) {
    String topic = Event.TABLE + "-" + id;
    Function<String, String> key = Values::keyOrNull;
    ValueJoiner<String, String, String> pair = Values::pair;
    return new TableTwin(
        (isLeft ? "LEFT" : "INNER") + " join by a foreign key",
        List.of(topic),
        (app, left) -> {
          Table<String, String> right = app.table(Topic.ofStrings(topic));
          return isLeft
              ? left.leftJoin(id, right, key, Values::pair, TEXT)
              : left.join(id, right, key, Values::pair, TEXT);
        },
        (builder, left) -> {
          KTable<String, String> right = builder.table(topic);
          return isLeft ? left.leftJoin(right, key, pair) : left.join(right, key, pair);
        });
  }

  static TableTwin aggregateBy(String id) {
    return new TableTwin(
        "aggregateBy",
        List.of(),
        (app, rows) ->
            rows.filter(row -> Values.keyOrNull(row) != null)
                .aggregateBy(
                    id,
                    Values::keyOrNull,
                    TEXT,
                    Aggregate.reversible(TEXT, () -> "0", Values::plus, Values::minus)),
        (builder, rows) ->
            rows.groupBy((key, row) -> KeyValue.pair(Values.keyOrNull(row), row))
                .aggregate(
                    () -> "0",
                    (group, row, sum) -> Values.plus(sum, row),
                    (group, row, sum) -> Values.minus(sum, row)));
  }

  static TableTwin filter(Predicate<String> keep) {
    return new TableTwin(
        "filter",
        List.of(),
        (app, rows) -> rows.filter(keep),
        (builder, rows) -> rows.filter((key, row) -> keep.test(row)));
  }

  /** Makes equal rows of different ones. */
  static TableTwin mapAndRepartition(String id) {
    return new TableTwin(
        "map, repartition",
        List.of(),
        (app, rows) -> rows.map(row -> "m" + Values.number(row, 4), TEXT).repartition(id),
        (builder, rows) -> rows.mapValues(row -> "m" + Values.number(row, 4)));
  }

  TableTwin then(TableTwin next) {
    return new TableTwin(
        name + "; " + next.name,
        Stream.concat(topics.stream(), next.topics.stream()).toList(),
        (app, rows) -> next.ours.apply(app, ours.apply(app, rows)),
        (builder, rows) -> next.theirs.apply(builder, theirs.apply(builder, rows)));
  }
}
