package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.schema.language.JsonKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The column that the user has chosen for the keys. */
final class KeyColumn {
  private final String name;
  private final int index;
  private final RowOptions options;
  private final ColumnTree json;

  private KeyColumn(String name, int index, RowOptions options) throws BadLineException {
    this.name = name;
    this.index = index;
    this.options = options;
    Function<List<String>, Set<JsonKind>> schema = path -> options.schemas().kindsAt("key", path);
    if (options.keyIsField()) {
      json = ColumnTree.object();
      json.add(List.of(name), ColumnTree.column(index, name, schema.apply(List.of(name))), schema);
    } else {
      json = ColumnTree.column(index, name, schema.apply(List.of()));
    }
  }

  static Optional<KeyColumn> of(CsvHeader header, RowOptions options) throws BadLineException {
    Optional<String> name = options.keyColumn();
    return name.isEmpty()
        ? Optional.empty()
        : Optional.of(new KeyColumn(name.get(), header.columns().indexOf(name.get()), options));
  }

  byte[] read(List<String> cells, CellJson converter) throws BadLineException {
    String cell = cells.get(index);
    if (converter.isNull(cell)) {
      return null;
    }
    if (cell.isEmpty()) {
      throw new BadLineException("no key: the column '" + name + "' is empty");
    }
    return options.data(
        "key",
        options.schemas().encodes("key") ? json.json(cells, converter) : cell.getBytes(UTF_8));
  }
}
