package io.gofka.streams.topology;

import io.gofka.streams.GlobalTable;
import io.gofka.streams.Table;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.OperatorContext;
import io.gofka.streams.operator.Processing;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The tables that a processor may read: those given to {@code process}, and all global tables.
 *
 * @param name of the process
 */
record ProcessTables<K>(Description app, String name, List<DescribedTable<K, ?>> tables)
    implements Processing.Lookups<K> {
  static <K> ProcessTables<K> of(Description app, String name, List<? extends Table<K, ?>> tables) {
    List<DescribedTable<K, ?>> own = new ArrayList<>();
    for (Table<K, ?> table : Objects.requireNonNull(tables, "tables")) {
      own.add(DescribedTable.of(table, app));
    }
    own.forEach(table -> app.requireNoExpiringSource(table.name()));
    return new ProcessTables<>(app, name, List.copyOf(own));
  }

  /** The inputs of the process: its stream, and then the tables. */
  List<Node.Input> after(Node.Input stream) {
    List<Node.Input> inputs = new ArrayList<>(List.of(stream));
    tables.forEach(
        table -> inputs.add(new Node.Input(table.output().node(), table.output().output(), true)));
    return inputs;
  }

  @Override
  public <T> T row(OperatorContext context, Table<K, T> table, Element<K, ?> cause) {
    DescribedTable<K, T> rows = DescribedTable.of(table, app);
    if (!tables.contains(rows)) {
      throw new IllegalArgumentException(
          "process %1$s wasn't given the table %2$s: call process(\"%1$s\", codec, List.of(table), processor)"
              .formatted(name, rows.name()));
    }
    return rows.view().rowFor(context, cause);
  }

  @Override
  public <G, T> T row(OperatorContext context, GlobalTable<G, T> table, G key) {
    DescribedGlobalTable<G, T> rows = DescribedGlobalTable.of(table);
    app.requireOwn(rows.app());
    return rows.row(context, key);
  }
}
