package io.gofka.tools.input;

import io.gofka.client.NewRecord;
import io.gofka.schema.language.JsonKind;
import io.gofka.tools.inspect.CsvPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rows whose columns are the fields of the value. */
final class TableRows implements CsvInput.RowFormat {
  private static final Pattern WORD_START = Pattern.compile("_([a-z])");

  private final RowOptions options;
  private final CellJson converter;
  private final Optional<KeyColumn> key;
  private final ColumnTree value = ColumnTree.object();

  TableRows(CsvHeader header, CsvOptions csv, RowOptions options) throws BadLineException {
    this.options = options;
    this.converter = new CellJson(header, csv);
    this.key = KeyColumn.of(header, options);
    if (key.isEmpty() && options.encodesKeys()) {
      throw new BadLineException("there are no keys to encode; set --key-column");
    }
    if (options.keepPartitions() || options.missingValue().isPresent()) {
      throw new BadLineException(
          "these columns are fields of the value; --keep-partitions and --missing-value are for exported records");
    }
    for (int i = 0; i < header.columns().size(); i++) {
      String name = header.columns().get(i);
      if (!name.isEmpty() && !csv.skipColumns().contains(name)) {
        add(i, name, csv);
      }
    }
  }

  private void add(int index, String name, CsvOptions csv) throws BadLineException {
    List<String> path =
        spellings(name)
            .flatMap(each -> Stream.of(List.of(each), List.of(each.split("\\.", -1))))
            .filter(each -> !kindsAt(each).isEmpty())
            .findFirst()
            .orElse(List.of(name));
    Set<JsonKind> kinds = kindsAt(path);
    if (kinds.isEmpty() && options.schemas().encodes("value")) {
      if (key.map(KeyColumn::name).equals(Optional.of(name))) {
        return;
      }
      options
          .warnings()
          .accept(
              "the schema has no field for the column '%.60s'; rename the column, or name it in --skip-columns"
                  .formatted(name));
    }
    if (csv.jsonColumns().contains(name)) {
      kinds = CellJson.ALL_BUT_TEXT;
    }
    value.add(
        path,
        ColumnTree.column(index, name, kinds.isEmpty() ? CellJson.TEXT : kinds),
        this::kindsAt);
  }

  /** A schema may call the column "First Name" first_name or firstName. */
  private static Stream<String> spellings(String name) {
    String snakeCase = name.toLowerCase(Locale.ROOT).replace(' ', '_');
    return Stream.of(
            name,
            snakeCase,
            WORD_START
                .matcher(snakeCase)
                .replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT)))
        .distinct();
  }

  private Set<JsonKind> kindsAt(List<String> path) {
    return options.schemas().kindsAt("value", path);
  }

  @Override
  public NewRecord read(List<String> written) throws BadLineException {
    List<String> cells = new ArrayList<>(written);
    cells.replaceAll(CsvPrinter::withoutTextFormula);
    return options
        .topic()
        .record(
            key.isPresent() ? key.get().read(cells, converter) : null,
            options.data("value", value.json(cells, converter)));
  }
}
