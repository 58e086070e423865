package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.schema.language.JsonKind;
import io.gofka.schema.language.SchemaLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Builds the JSON of a key or value from the cells of a row. A node is a column, or an object. */
final class ColumnTree {
  private static final int NO_COLUMN = -1;

  /** Enough for most rows, so that their JSON isn't copied while it grows. */
  private static final int FIRST_CHARS = 256;

  private final Set<JsonKind> kinds;
  private final String columnName;

  /** By their names in JSON, with quotes. */
  private final Map<String, ColumnTree> fields = new LinkedHashMap<>();

  private final int column;

  private ColumnTree(Set<JsonKind> kinds, int column, String columnName) {
    this.kinds = kinds;
    this.column = column;
    this.columnName = columnName;
  }

  static ColumnTree object() {
    return new ColumnTree(Set.of(), NO_COLUMN, "");
  }

  static ColumnTree column(int index, String name, Set<JsonKind> kinds) {
    return new ColumnTree(kinds, index, name);
  }

  /**
   * Adds a column as the field at a path.
   *
   * @param schema gives the kinds of JSON for each start of the path
   */
  void add(List<String> path, ColumnTree added, Function<List<String>, Set<JsonKind>> schema)
      throws BadLineException {
    if (path.size() > SchemaLimits.MAX_DEPTH) {
      throw new BadLineException(
          "the column '%.60s' is nested deeper than %s levels"
              .formatted(added.columnName, SchemaLimits.MAX_DEPTH));
    }
    ColumnTree parent = this;
    for (int depth = 1; depth <= path.size(); depth++) {
      ColumnTree wanted =
          depth == path.size()
              ? added
              : new ColumnTree(schema.apply(path.subList(0, depth)), NO_COLUMN, added.columnName);
      ColumnTree earlier = parent.fields.putIfAbsent(CellJson.quoted(path.get(depth - 1)), wanted);
      if (earlier != null && (earlier.column != NO_COLUMN || depth == path.size())) {
        throw overlap(earlier.columnName, added.columnName);
      }
      parent = earlier == null ? wanted : earlier;
    }
  }

  static BadLineException overlap(String column, String other) {
    return new BadLineException(
        "the columns '%.60s' and '%.60s' set the same field; name one of them in --skip-columns"
            .formatted(column, other));
  }

  boolean isEmptyIn(List<String> cells) {
    return column == NO_COLUMN
        ? fields.values().stream().allMatch(field -> field.isEmptyIn(cells))
        : cells.get(column).isEmpty();
  }

  byte[] json(List<String> cells, CellJson converter) throws BadLineException {
    return content(cells, converter).orElse("null").getBytes(UTF_8);
  }

  private Optional<String> content(List<String> cells, CellJson converter) throws BadLineException {
    if (column != NO_COLUMN) {
      return converter.of(columnName, cells.get(column), kinds);
    }
    if (kinds.contains(JsonKind.NULL) && isEmptyIn(cells)) {
      return Optional.of("null");
    }
    var object = new StringBuilder(FIRST_CHARS).append('{');
    for (Map.Entry<String, ColumnTree> field : fields.entrySet()) {
      Optional<String> json = field.getValue().content(cells, converter);
      if (json.isPresent() && !(json.get().equals("{}") && field.getValue().isEmptyIn(cells))) {
        object
            .append(object.length() > 1 ? "," : "")
            .append(field.getKey())
            .append(':')
            .append(json.get());
      }
    }
    return Optional.of(object.append('}').toString());
  }
}
