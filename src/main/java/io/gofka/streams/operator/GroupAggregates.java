package io.gofka.streams.operator;

import io.gofka.client.value.CodecFailures;

/**
 * The second half of {@code aggregateBy}: removes a row's old value from its group, and adds the
 * new value.
 *
 * <p>The table has kept the row by now. So a policy may give up an addition only if it will give up
 * the removal of that value, too. That holds for a value which can't be added to the empty
 * aggregate: this test doesn't depend on the other rows.
 */
public final class GroupAggregates<G, V, A> implements Operator<G, Update<V>> {
  private final OperatorContext context;
  private final StoredTable<G, A> groups;
  private final Aggregator<V, A> aggregator;

  public GroupAggregates(
      OperatorContext context, TableView<G, A, A> table, Aggregator<V, A> aggregator) {
    this.context = context;
    this.groups = new StoredTable<>(context, table, 0);
    this.aggregator = aggregator;
  }

  @Override
  public void onRecord(Element<G, Update<V>> record) {
    Datum<V> before = record.value().before();
    Datum<V> after = record.value().after();
    if (context.givesUp()) {
      context.ifGivenUp(() -> apply(record, ifAddable(before), ifAddable(after)));
      requireAddable(Datum.valueOf(before));
      requireAddable(Datum.valueOf(after));
    }
    apply(record, Datum.valueOf(before), Datum.valueOf(after));
  }

  private void apply(Element<G, ?> cause, V removed, V added) {
    var group = groups.row(cause.key());
    A aggregate = group.value();
    if (aggregate != null && removed != null) {
      aggregate = aggregator.remove().orElseThrow().apply(aggregate, removed);
    }
    group.set(added == null ? aggregate : aggregator.plus(aggregate, added), cause);
  }

  private void requireAddable(V value) {
    if (value != null) {
      aggregator.plus(null, value);
    }
  }

  private V ifAddable(Datum<V> row) {
    V value = Datum.valueOf(row);
    try {
      requireAddable(value);
      return value;
    } catch (Exception | AssertionError | StackOverflowError failure) {
      if (CodecFailures.isOutage(failure)) {
        throw failure;
      }
      return null;
    }
  }
}
