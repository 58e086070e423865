package io.gofka.streams.operator;

import io.gofka.streams.state.StoreException;

/**
 * The second half of {@code aggregateBy}: removes a row's old value from its group, and adds the
 * new value.
 *
 * <p>The table has kept the row by now, and will remove its value later. So no policy may give up a
 * change here: {@link Tables#regroup} finds bad rows while the table's change can be undone.
 */
public final class GroupAggregates<G, V, A> implements Operator<G, Update<V>> {
  private final String name;
  private final OperatorContext context;
  private final StoredTable<G, A> groups;
  private final Aggregator<V, A> aggregator;

  public GroupAggregates(
      String name, OperatorContext context, TableView<G, A, A> table, Aggregator<V, A> aggregator) {
    this.name = name;
    this.context = context;
    this.groups = new StoredTable<>(context, table, 0);
    this.aggregator = aggregator;
  }

  @Override
  public void onRecord(Element<G, Update<V>> record) {
    context.ifGivenUp(() -> onRecord(record));
    V removed = Datum.valueOf(record.value().before());
    V added = Datum.valueOf(record.value().after());
    var group = groups.row(record.key());
    A aggregate = group.value();
    if (aggregate == null && removed != null && aggregator.neverDeletes()) {
      throw new StoreException(
          "aggregateBy %s has to remove a row from a group that never had a row, so its stored groups come from other functions. Give it a new name, which computes it again from its table. Its functions must always give the same answer for a row"
              .formatted(name),
          null);
    }
    if (aggregate != null && removed != null) {
      aggregate = aggregator.remove().orElseThrow().apply(aggregate, removed);
    }
    group.set(added == null ? aggregate : aggregator.plus(aggregate, added), record);
  }
}
