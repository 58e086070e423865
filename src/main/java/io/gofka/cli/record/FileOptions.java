package io.gofka.cli.record;

import io.gofka.cli.ClientConnection;
import io.gofka.tools.input.CellDates;
import io.gofka.tools.input.CsvOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options of {@code produce} for CSV and JSON lines. */
final class FileOptions {
  private static final List<String> ONLY_FOR_CSV =
      List.of(
          "--delimiter",
          "--header-line",
          "--column-names",
          "--decimal-mark",
          "--date-order",
          "--time-zone",
          "--json-columns",
          "--skip-columns",
          "--table");

  @Option(names = "--csv", description = "The input is CSV. Each row is a record.")
  private boolean csv;

  @Option(names = "--jsonl", description = "The input is JSON lines. Each line is a value.")
  private boolean jsonl;

  @Option(
      names = "--key-column",
      paramLabel = "NAME",
      description =
          "The column of CSV, or the field of JSON lines, that has the key. A column may also be named by its number, from 1.")
  private String keyColumn;

  @Option(
      names = "--json-columns",
      paramLabel = "NAME",
      split = ",",
      description =
          "Columns with numbers, true and false, or other JSON. Default: the schema decides; without a schema, cells are text.")
  private List<String> jsonColumns = List.of();

  @Option(
      names = "--skip-columns",
      paramLabel = "NAME",
      split = ",",
      description = "Columns to leave out.")
  private List<String> skipColumns = List.of();

  @Option(
      names = "--delimiter",
      paramLabel = "CHAR",
      description = "What separates cells, such as ';' or '\\t'. Default: detected.")
  private String delimiter;

  @Option(
      names = "--header-line",
      paramLabel = "N",
      description = "The line with the names of the columns. Default: detected.")
  private Long headerLine;

  @Option(
      names = "--column-names",
      paramLabel = "NAMES",
      description =
          "Names for the columns of a file without a header, such as 'date,text,amount'. With --header-line, they replace that line.")
  private String columnNames;

  @Option(
      names = "--decimal-mark",
      paramLabel = "CHAR",
      description = "'.' or ','. Default: a number with two meanings, such as 1,234, is refused.")
  private String decimalMark;

  @Option(
      names = "--date-order",
      paramLabel = "ORDER",
      description = "dmy or mdy, for a date such as 01/02/2026 in a schema's field for dates.")
  private String dateOrder;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description = "Zone of timestamps in CSV that name none, such as UTC or Europe/Lisbon.")
  private String timeZone;

  @Option(
      names = "--table",
      description =
          "Every column is a field of the value, also if the columns are named like parts of a record: key, value, time.")
  private boolean table;

  /** Refuses options that don't go together. */
  void check(ClientConnection connection, ParseResult given) {
    for (String option : ONLY_FOR_CSV) {
      if (!csv && given.hasMatchedOption(option)) {
        throw connection.mistake(option + " is for CSV: add --csv");
      }
    }
    if (keyColumn != null && !hasRows()) {
      throw connection.mistake("--key-column needs --csv or --jsonl");
    }
    List<String> others = new ArrayList<>(List.of("--whole", "--key", "--key-separator"));
    others.addAll(
        csv ? List.of("--jsonl") : List.of("--null", "--keep-partitions", "--missing-value"));
    for (String option : others) {
      if (hasRows() && given.hasMatchedOption(option)) {
        throw connection.mistake(
            "%s and %s don't go together: %s"
                .formatted(
                    csv ? "--csv" : "--jsonl",
                    option,
                    option.startsWith("--key") ? "use --key-column" : "leave one out"));
      }
    }
    try {
      csvOptions(Optional.empty());
    } catch (IllegalArgumentException wrong) {
      throw connection.mistake(wrong.getMessage());
    }
  }

  /** Whether the input is CSV or JSON lines. */
  boolean hasRows() {
    return csv || jsonl;
  }

  boolean isCsv() {
    return csv;
  }

  Optional<String> keyColumn() {
    return Optional.ofNullable(keyColumn);
  }

  CsvOptions csvOptions(Optional<String> nullText) {
    return new CsvOptions(
        Optional.ofNullable(delimiter),
        Optional.ofNullable(headerLine),
        columnNames == null ? List.of() : List.of(columnNames.split(",", -1)),
        Optional.ofNullable(decimalMark),
        nullText,
        CellDates.of(Optional.ofNullable(dateOrder), Optional.ofNullable(timeZone)),
        jsonColumns,
        skipColumns,
        table);
  }
}
