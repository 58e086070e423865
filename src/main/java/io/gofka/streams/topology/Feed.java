package io.gofka.streams.topology;

import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.operator.Update;
import io.gofka.streams.state.StateEntry;
import java.util.List;
import java.util.Optional;

/**
 * The way of a table's rows into a join of tables, an {@code aggregateBy} or a repartitioned table.
 *
 * @param changelog of the {@link Fill} that passes the stored rows this way
 * @param port which input of {@code node} gets the rows
 */
public record Feed<K, V>(String changelog, DescribedTable<K, V> table, Node node, int port) {
  /** The node that stores the rows, before all views. */
  public Node storing() {
    Node before = table.output().node();
    while (before.state().isEmpty()) {
      before = before.inputs().get(0).node();
    }
    return before;
  }

  /** A stored row as the change that adds it; empty if a view leaves it out. */
  public Optional<Element<K, Update<V>>> asAdded(StateEntry stored, long timestampMs) {
    TableView<K, ?, V> view = table.view();
    Datum<K> key = Datum.stored(view.format().rowOf(stored.key()), view.keyCodec());
    return Optional.ofNullable(view.row(key.value(), stored.value()))
        .map(
            row ->
                new Element<>(
                    key, new Update<>(null, Datum.of(row, table.codec())), timestampMs, List.of()));
  }
}
