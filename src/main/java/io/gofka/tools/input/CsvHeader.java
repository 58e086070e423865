package io.gofka.tools.input;

import io.gofka.common.Counts;
import io.gofka.tools.input.CsvRows.Row;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The header of a CSV file.
 *
 * @param columns their names, which may be empty
 */
public record CsvHeader(char delimiter, List<String> columns) {
  /** As many as a sheet of Excel has. */
  public static final int MAX_COLUMNS = 16_384;

  static CsvHeader of(char delimiter, Row row) {
    return new CsvHeader(
        delimiter, row.cells().stream().limit(row.width()).map(String::strip).toList());
  }

  /** Refuses a repeated name. */
  void check() throws BadLineException {
    Set<String> names = new HashSet<>();
    for (String name : columns) {
      if (!name.isEmpty() && !names.add(name)) {
        throw new BadLineException(
            "two columns are named '%.60s'; rename one, or set --column-names and --header-line"
                .formatted(name));
      }
    }
  }

  /**
   * The column that an option means: by its name, its name in another case, or its number from 1.
   */
  int indexOf(String named) throws BadLineException {
    if (!named.isEmpty() && columns.contains(named)) {
      return columns.indexOf(named);
    }
    int[] similar =
        IntStream.range(0, columns.size())
            .filter(i -> !named.isBlank() && columns.get(i).equalsIgnoreCase(named.strip()))
            .toArray();
    if (similar.length > 1) {
      throw new BadLineException(
          "'%.60s' could be the column '%.60s' or '%.60s'; write it as the header does"
              .formatted(named, columns.get(similar[0]), columns.get(similar[1])));
    }
    if (similar.length == 1) {
      return similar[0];
    }
    if (named.matches("[1-9]\\d{0,4}") && Integer.parseInt(named) <= columns.size()) {
      return Integer.parseInt(named) - 1;
    }
    throw new BadLineException(
        "there is no column '%.60s'; the header has: %.400s"
            .formatted(named, String.join(", ", columns)));
  }

  List<String> namesOf(List<String> named) throws BadLineException {
    List<String> names = new ArrayList<>();
    for (String each : named) {
      names.add(columns.get(indexOf(each)));
    }
    return names;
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
          "has %s, but the header has %s; put quotes around a cell with '%s' in it, or set --header-line or --column-names"
              .formatted(
                  Counts.of(row.width(), "cell"),
                  columns.size(),
                  delimiter == '\t' ? "\\t" : delimiter));
    }
    boolean isHeader = columns.size() > 1;
    for (int i = 0; i < columns.size(); i++) {

      isHeader = isHeader && cells.get(i).replace("\uFEFF", "").strip().equals(columns.get(i));
    }
    if (isHeader) {
      throw new BadLineException(
          "repeats the header; remove the row, or set --header-line if it is the only header");
    }
  }
}
