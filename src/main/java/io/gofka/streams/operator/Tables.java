package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.client.value.TypedTopic;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The operators that make and change tables. */
public final class Tables {
  private Tables() {}

  /** Stores the rows that come from a topic. */
  public static <K, V> Operator<K, Update<V>> store(
      OperatorContext context, TableView<K, V, V> table) {
    var rows = new StoredTable<>(context, table, 0);
    return record -> {
      record.requireKey();
      rows.row(record.key()).store(record.value().after(), record);
    };
  }

  /** Stores the rows of a repartitioned table. A row whose change is given up is deleted. */
  public static <K, V> Operator<K, Update<V>> copy(
      OperatorContext context, TableView<K, V, V> table) {
    Operator<K, Update<V>> storing = store(context, table);
    return record -> {
      context.ifGivenUp(
          () -> storing.onRecord(record),
          () -> storing.onRecord(record.with(new Update<>(null, null))));
      storing.onRecord(record);
    };
  }

  public static <K, V, A> Operator<K, V> aggregate(
      OperatorContext context, TableView<K, A, A> table, Aggregator<V, A> aggregator) {
    var rows = new StoredTable<>(context, table, 0);
    return record -> {
      record.requireKey();
      var row = rows.row(record.key());
      row.set(aggregator.plus(row.value(), record.value()), record);
    };
  }

  public static <K, V, R> Operator<K, Update<V>> view(
      OperatorContext context,
      BiFunction<? super K, ? super V, ? extends R> function,
      Codec<R> codec) {
    BiFunction<K, Datum<V>, Datum<R>> viewOf =
        (key, row) -> row == null ? null : Datum.of(function.apply(key, row.value()), codec);
    return record -> {
      if (!context.isUsed(0)) {
        return;
      }
      K key = record.keyValue();
      Datum<R> after = viewOf.apply(key, record.value().after());
      Update<R> update;
      try {
        update = new Update<>(viewOf.apply(key, record.value().before()), after);
      } catch (RuntimeException forOldRow) {
        if (!context.givesUp() || UndecodableStateException.isCauseOf(forOldRow)) {
          throw forOldRow;
        }
        // Outputs and joins need only the new row, and must not miss it.
        context.emit(record.with(new Update<>(Datum.failed(forOldRow), after)));
        return;
      }

      if (!update.changesNothing()) {
        context.emit(record.with(update));
      }
    };
  }

  /** The first half of {@code aggregateBy}: tells the old group and the new one of each change. */
  public static <K, V, G> Operator<K, Update<V>> regroup(
      OperatorContext context,
      Function<? super V, ? extends G> group,
      TypedTopic<G, V> topic,
      Aggregator<V, ?> aggregator) {
    Function<Datum<V>, Datum<G>> groupOf =
        row -> row == null ? null : Datum.key(group.apply(row.value()), topic.key());
    return record -> {
      Update<V> update = record.value();
      Datum<G> from = groupOf.apply(update.before());
      Datum<G> to = groupOf.apply(update.after());
      if (to == null && update.after() != null && context.givesUp()) {
        context.countSkipped(); // A failure would leave the old row in the table and its group.
      } else if (update.after() != null) {
        Element.requireComputed(to);
      }
      if (to != null && context.givesUp()) {
        // A bad row must fail here, where the policy can still keep it out of the table.
        aggregator.plus(null, update.after().value());
      }
      if (from != null && Arrays.equals(from.bytes(), Datum.bytesOf(to))) {
        Repartitioning.change(context, topic, record.with(to, update));
        return;
      }
      if (from != null) {
        Repartitioning.change(
            context, topic, record.with(from, new Update<>(update.before(), null)));
      }
      if (to != null) {
        Repartitioning.change(context, topic, record.with(to, new Update<>(null, update.after())));
      }
    };
  }

  /**
   * Joins two tables by their key. The result is stored, so that its value before is always right.
   */
  public static <K, V, T, R> Operator<K, Update<V>> join(
      OperatorContext context,
      TableView<K, ?, V> left,
      TableView<K, ?, T> right,
      Joiner<V, T, R> joiner,
      TableView<K, R, R> result) {
    var rows = new StoredTable<>(context, result, 0);
    return new Operator.WithSecond<K, Update<V>, Update<T>>() {
      @Override
      public void onRecord(Element<K, Update<V>> record) {
        R joined =
            joiner.apply(Datum.valueOf(record.value().after()), right.row(context, record.key()));
        rows.row(record.key()).set(joined, record);
      }

      @Override
      public void dropResults(Element<K, ?> change) {
        rows.row(change.key()).set(null, change);
      }

      @Override
      public void onSecond(Element<K, Update<T>> record) {
        R joined =
            joiner.apply(left.row(context, record.key()), Datum.valueOf(record.value().after()));
        rows.row(record.key()).set(joined, record);
      }
    };
  }
}
