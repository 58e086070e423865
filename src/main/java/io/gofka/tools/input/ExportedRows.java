package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.schema.language.JsonKind;
import io.gofka.tools.inspect.CsvFormats;
import io.gofka.tools.inspect.CsvPrinter;
import io.gofka.tools.inspect.Field;
import io.gofka.tools.inspect.Field.Part;
import io.gofka.tools.inspect.TimeText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Rows as {@link CsvPrinter} writes them: each column is a part of a record, such as {@code key},
 * {@code time} or {@code value.customer.name}. Topic and offset aren't used.
 */
final class ExportedRows implements CsvInput.RowFormat {
  /** How a record without a timestamp is exported. */
  private static final String NO_TIMESTAMP = Instant.ofEpochMilli(-1).toString();

  private final RowOptions options;
  private final CellJson converter;
  private final CellDates dates;
  private final Optional<KeyColumn> keyColumn;
  private final int formatsColumn;
  private final Map<Part, Integer> wholeColumns = new EnumMap<>(Part.class);
  private final Map<Integer, String> headerColumns = new LinkedHashMap<>();

  /** For a key or value whose fields have columns. */
  private final Map<Part, ColumnTree> fieldColumns = new EnumMap<>(Part.class);

  /** Whether all columns are parts of a record, and the value is among them. */
  static boolean fits(CsvHeader header, CsvOptions csv) {
    List<String> names = header.columns().stream().filter(name -> isPart(name, csv)).toList();
    return names.stream().allMatch(name -> field(name).isPresent())
        && names.stream().anyMatch(name -> name.startsWith("value"));
  }

  private static boolean isPart(String name, CsvOptions csv) {
    return !name.isEmpty() && !name.equals(CsvFormats.COLUMN) && !csv.skipColumns().contains(name);
  }

  private static Optional<Field> field(String name) {
    try {
      return Optional.of(Field.list(name)).filter(all -> all.size() == 1).map(all -> all.get(0));
    } catch (IllegalArgumentException otherName) {
      return Optional.empty();
    }
  }

  ExportedRows(CsvHeader header, CsvOptions csv, RowOptions options) throws BadLineException {
    this.options = options;
    this.dates = csv.dates();
    this.converter = new CellJson(header, csv);
    this.keyColumn =
        KeyColumn.of(header, options)
            .filter(key -> !(key.name().equals("key") && isPart("key", csv)));
    this.formatsColumn =
        csv.skipColumns().contains(CsvFormats.COLUMN)
            ? -1
            : header.columns().indexOf(CsvFormats.COLUMN);
    Map<Part, Field> seen = new EnumMap<>(Part.class);
    for (int i = 0; i < header.columns().size(); i++) {
      if (isPart(header.columns().get(i), csv)) {
        Field field = field(header.columns().get(i)).orElseThrow();
        Field earlier = seen.put(field.part(), field);
        if (earlier != null && (earlier.isWhole() || field.isWhole())) {
          throw ColumnTree.overlap(earlier.name(), field.name());
        }
        add(i, field, csv);
      }
    }
    if (keyColumn.isPresent() && seen.containsKey(Part.KEY)) {
      throw new BadLineException(
          "the column '%s' has the keys; name it in --skip-columns, or leave out --key-column"
              .formatted(seen.get(Part.KEY).name()));
    }
    if (options.keepPartitions() && !seen.containsKey(Part.PARTITION)) {
      throw new BadLineException("--keep-partitions needs a column 'partition'");
    }
    if (formatsColumn < 0
        && wholeColumns.containsKey(Part.VALUE)
        && seen.size() < Part.values().length) {
      refuseUnusedColumns(seen);
      options
          .warnings()
          .accept(
              "the column 'value' is sent as the whole value; --table makes every column a field of the value");
    }
  }

  /**
   * An ordinary table can have the columns topic and value, too, but hardly all parts of a record.
   */
  private void refuseUnusedColumns(Map<Part, Field> columns) throws BadLineException {
    for (Field column : columns.values()) {
      boolean unused =
          column.part() == Part.TOPIC
              || column.part() == Part.OFFSET
              || (column.part() == Part.PARTITION && !options.keepPartitions());
      if (unused) {
        throw new BadLineException(
            "the column '%s' would not be sent; set --table to make every column a field of the value, or name it in --skip-columns"
                .formatted(column.name()));
      }
    }
  }

  private void add(int index, Field field, CsvOptions csv) throws BadLineException {
    List<String> path =
        field
            .names()
            .orElseThrow(
                () ->
                    new BadLineException(
                        "the column '%.60s' has only a part of an array; export the whole array, or set --table"
                            .formatted(field.name())));
    boolean isJson = csv.jsonColumns().contains(field.name());
    if (isJson && (path.isEmpty() || field.part() == Part.HEADERS)) {
      throw new BadLineException(
          "the column '%.60s' is no field of a key or value; remove it from --json-columns, or set --table"
              .formatted(field.name()));
    }
    if (path.isEmpty()) {
      wholeColumns.put(field.part(), index);
    } else if (field.part() == Part.HEADERS) {
      headerColumns.put(index, path.get(0));
    } else {
      Function<List<String>, Set<JsonKind>> schema =
          steps -> options.schemas().kindsAt(name(field.part()), steps);
      Set<JsonKind> kinds = isJson ? CellJson.ALL_BUT_TEXT : schema.apply(path);
      if (kinds.isEmpty()) {
        kinds = Set.of(JsonKind.STRING);
        options
            .warnings()
            .accept("fields without a schema are sent as text, unless --json-columns names them");
      }
      fieldColumns
          .computeIfAbsent(field.part(), part -> ColumnTree.object())
          .add(path, ColumnTree.column(index, field.name(), kinds), schema);
    }
  }

  private static String name(Part part) {
    return part == Part.KEY ? "key" : "value";
  }

  @Override
  public NewRecord read(List<String> written) throws BadLineException {
    List<String> cells = written.stream().map(CsvPrinter::original).toList();
    ExportedCells row =
        ExportedCells.of(
            formatsColumn < 0 ? Optional.empty() : Optional.of(cells.get(formatsColumn)), options);
    List<Header> headers = row.headers(cell(Part.HEADERS, cells));
    headerColumns.forEach(
        (index, name) -> {
          if (!cells.get(index).isEmpty()) {
            headers.add(new Header(name, cells.get(index).getBytes(UTF_8)));
          }
        });
    byte[] key =
        keyColumn.isPresent()
            ? keyColumn.get().read(cells, converter)
            : data(Part.KEY, cells, row, headers);
    NewRecord record =
        options.topic().record(key, data(Part.VALUE, cells, row, headers)).headers(headers);
    String time = cell(Part.TIME, cells);
    if (!time.isBlank() && !time.equals(NO_TIMESTAMP)) {
      record = record.timestamp(timestamp(time));
    }
    return options.keepPartitions()
        ? record.partition(JsonLines.partition(cell(Part.PARTITION, cells)))
        : record;
  }

  private String cell(Part part, List<String> cells) {
    return wholeColumns.containsKey(part) ? cells.get(wholeColumns.get(part)) : "";
  }

  private byte[] data(Part part, List<String> cells, ExportedCells row, List<Header> headers)
      throws BadLineException {
    ColumnTree fields = fieldColumns.get(part);
    if (fields != null && !fields.isEmptyIn(cells)) {
      return row.text(name(part), fields.json(cells, converter), headers);
    }
    if (fields != null && part == Part.VALUE && options.missingValue().isEmpty()) {
      throw new BadLineException(
          "no field of the value is set, so the row is a tombstone or a record without these fields; export it with --exact to tell them apart");
    }
    if (!wholeColumns.containsKey(part)) {
      return row.missing(name(part));
    }
    String cell = cell(part, cells);
    return converter.isNull(cell) ? null : row.data(name(part), cell, headers);
  }

  private Instant timestamp(String cell) throws BadLineException {
    String iso;
    try {
      iso = dates.iso(cell.strip(), true);
    } catch (BadLineException unclear) {
      throw new BadLineException("'%.40s' is %s".formatted(cell, unclear.getMessage()));
    }
    return TimeText.parse(iso, ZoneOffset.UTC)
        .filter(JsonLines::isTimestamp)
        .orElseThrow(
            () ->
                new BadLineException(
                    "'%.40s' is no time such as 2026-01-01T09:14:00Z; correct it, or name its column in --skip-columns"
                        .formatted(cell)));
  }
}
