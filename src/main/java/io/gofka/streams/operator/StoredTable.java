package io.gofka.streams.operator;

import io.gofka.streams.state.BatchedState;
import io.gofka.streams.state.Bytes;
import java.util.Arrays;

/** The rows that an operator keeps. Passes each change of them on. */
final class StoredTable<K, V> {
  private final OperatorContext context;
  private final TableView<K, V, V> table;
  private final BatchedState state;
  private final int output;

  StoredTable(OperatorContext context, TableView<K, V, V> table, int output) {
    this.context = context;
    this.table = table;
    this.state = context.state(table.changelog());
    this.output = output;
  }

  Row row(Datum<K> key) {
    return new Row(table.storedKey(key));
  }

  /** One row, as it was when it was asked for. */
  final class Row {
    private final Bytes key;
    private final byte[] before;

    private Row(Bytes key) {
      this.key = key;
      this.before = state.get(key);
    }

    /** A copy, which may be changed; {@code null} when there is none. */
    V value() {
      return before == null ? null : Datum.decode(before, table.storedCodec());
    }

    void set(V value, Element<K, ?> cause) {
      store(Datum.of(value, table.storedCodec()), cause);
    }

    /** {@code null} deletes it. */
    void store(Datum<V> after, Element<K, ?> cause) {
      if (Arrays.equals(before, Datum.bytesOf(after))) {
        return;
      }
      if (after == null) {
        state.delete(key);
      } else {
        state.put(key, after.bytes(), before == null);
      }
      if (context.isUsed(output)) {
        context.emit(
            output, cause.with(new Update<>(Datum.stored(before, table.storedCodec()), after)));
      }
    }
  }
}
