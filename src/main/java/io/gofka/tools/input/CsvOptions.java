package io.gofka.tools.input;

import java.util.List;
import java.util.Optional;

/**
 * What a user says about a CSV file. Delimiter and header are detected unless they are given.
 *
 * @param columnNames for a file without a header, or in place of the header in {@code headerLine}
 * @param nullText the cell that stands for null
 * @param jsonColumns their cells are numbers, booleans, objects or arrays, and not text
 * @param table whether every column is a field of the value, whatever its name
 */
public record CsvOptions(
    Optional<String> delimiter,
    Optional<Long> headerLine,
    List<String> columnNames,
    Optional<String> decimalMark,
    Optional<String> nullText,
    CellDates dates,
    List<String> jsonColumns,
    List<String> skipColumns,
    boolean table) {
  public static final CsvOptions DEFAULT =
      new CsvOptions(
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          Optional.empty(),
          CellDates.UNKNOWN,
          List.of(),
          List.of(),
          false);

  /**
   * @throws IllegalArgumentException with a message for the user
   */
  public CsvOptions {
    delimiter = delimiter.map(text -> text.equals("\\t") || text.equals("tab") ? "\t" : text);
    if (delimiter.filter(text -> text.length() != 1 || "\"\r\n".contains(text)).isPresent()) {
      throw new IllegalArgumentException(
          "The delimiter must be one character such as ';' or '\\t', not '"
              + delimiter.get()
              + "'");
    }
    if (headerLine.orElse(1L) < 1) {
      throw new IllegalArgumentException(
          "The header line must be 1 or more, not " + headerLine.get());
    }
    if (!List.of(".", ",").contains(decimalMark.orElse("."))) {
      throw new IllegalArgumentException(
          "The decimal mark must be '.' or ',', not '" + decimalMark.get() + "'");
    }
    if (columnNames.size() > CsvHeader.MAX_COLUMNS
        || (!columnNames.isEmpty() && columnNames.get(columnNames.size() - 1).isBlank())) {
      throw new IllegalArgumentException(
          "The column names must be up to "
              + CsvHeader.MAX_COLUMNS
              + " names, without a comma at the end");
    }
    columnNames = columnNames.stream().map(String::strip).toList();
    jsonColumns = jsonColumns.stream().map(String::strip).toList();
    skipColumns = skipColumns.stream().map(String::strip).toList();
  }

  boolean hasHeaderRow() {
    return columnNames.isEmpty() || headerLine.isPresent();
  }

  /** With each column under its name in the header. */
  CsvOptions namedAsIn(CsvHeader header) throws BadLineException {
    return new CsvOptions(
        delimiter,
        headerLine,
        columnNames,
        decimalMark,
        nullText,
        dates,
        header.namesOf(jsonColumns),
        header.namesOf(skipColumns),
        table);
  }
}
