package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.schema.language.JsonKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The column that the user has chosen for the keys. */
final class KeyColumn {
  private final String name;
  private final int index;
  private final RowOptions options;
  private final ColumnTree json;

  private KeyColumn(CsvHeader header, String named, RowOptions options) throws BadLineException {
    this.index = header.indexOf(named);
    this.name = header.columns().get(index).isEmpty() ? named : header.columns().get(index);
    this.options = options;
    Function<List<String>, Set<JsonKind>> schema = path -> options.schemas().kindsAt("key", path);
    Optional<List<String>> field =
        Stream.of(List.of(named), List.of(name))
            .filter(path -> !schema.apply(path).isEmpty())
            .findFirst();
    if (field.isPresent()) {
      json = ColumnTree.object();
      json.add(field.get(), ColumnTree.column(index, name, schema.apply(field.get())), schema);
    } else {
      json = ColumnTree.column(index, name, schema.apply(List.of()));
    }
  }

  static Optional<KeyColumn> of(CsvHeader header, RowOptions options) throws BadLineException {
    Optional<String> named = options.keyColumn();
    return named.isEmpty()
        ? Optional.empty()
        : Optional.of(new KeyColumn(header, named.get(), options));
  }

  /** As the header has it. */
  String name() {
    return name;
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
