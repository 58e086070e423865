package io.gofka.tools.input;

import io.gofka.common.Counts;
import io.gofka.tools.input.CsvRows.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The header of a CSV file.
 *
 * @param columns their names; a column whose name is empty must be empty too
 */
public record CsvHeader(char delimiter, List<String> columns) {
  /** As many as a sheet of Excel has. */
  public static final int MAX_COLUMNS = 16_384;

  static CsvHeader of(char delimiter, Row row) {
    return new CsvHeader(
        delimiter, row.cells().stream().limit(row.width()).map(String::strip).toList());
  }

  /** Refuses a repeated name, and options that name no column. */
  void check(List<String> namedByOptions) throws BadLineException {
    Set<String> names = new HashSet<>();
    for (String name : columns) {
      if (!name.isEmpty() && !names.add(name)) {
        throw new BadLineException("two columns are named '%.60s'; rename one".formatted(name));
      }
    }
    for (String name : namedByOptions) {
      if (!names.contains(name)) {
        throw new BadLineException(
            "there is no column '%.60s'; the header has: %.400s"
                .formatted(name, String.join(", ", columns)));
      }
    }
  }

  /** Refuses a row whose cells don't match the columns. */
  void checkRow(Row row) throws BadLineException {
    List<String> cells = row.cells();
    if (cells.size() < columns.size()) {
      throw new BadLineException(
          "has %s, but the header has %s; complete or remove the row"
              .formatted(Counts.of(cells.size(), "cell"), columns.size()));
    }
    if (row.width() > columns.size()) {
      throw new BadLineException(
          "has %s, but the header has %s; put quotes around a cell with '%s' in it, or set --header-line"
              .formatted(
                  Counts.of(row.width(), "cell"),
                  columns.size(),
                  delimiter == '\t' ? "\\t" : delimiter));
    }
    boolean isHeader = columns.size() > 1;
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).isEmpty() && !cells.get(i).isBlank()) {
        throw new BadLineException(
            "column %s has '%.40s', but no name; name it in the header"
                .formatted(i + 1, cells.get(i)));
      }
      isHeader = isHeader && cells.get(i).replace("\uFEFF", "").strip().equals(columns.get(i));
    }
    if (isHeader) {
      throw new BadLineException("repeats the header; remove the row");
    }
  }
}
