package io.gofka.tools.input;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The columns without a name that no option mentions. They can't be sent, so they must be empty.
 * Only the first column may number the rows, as pandas and R do.
 */
final class NamelessColumns {
  private static final Pattern ROW_NUMBER = Pattern.compile("0|[1-9]\\d{0,8}");

  private final Set<Integer> indexes = new TreeSet<>();
  private final Consumer<String> warnings;
  private boolean hasWarned;

  NamelessColumns(CsvHeader header, CsvOptions csv, RowOptions options) throws BadLineException {
    this.warnings = options.warnings();
    for (int i = 0; i < header.columns().size(); i++) {
      if (header.columns().get(i).isEmpty()) {
        indexes.add(i);
      }
    }
    for (String skipped : csv.skipColumns()) {
      indexes.remove(header.indexOf(skipped));
    }
    if (options.keyColumn().isPresent()) {
      indexes.remove(header.indexOf(options.keyColumn().get()));
    }
    for (String json : csv.jsonColumns()) {
      if (header.columns().get(header.indexOf(json)).isEmpty()) {
        throw new BadLineException(
            "column %s of --json-columns has no name; set --column-names and --header-line"
                .formatted(json));
      }
    }
  }

  void check(List<String> cells) throws BadLineException {
    for (int index : indexes) {
      String cell = cells.get(index);
      if (index == 0 && ROW_NUMBER.matcher(cell).matches()) {
        warnOfRowNumbers();
      } else if (!cell.isBlank()) {
        throw new BadLineException(
            ("column %1$s has '%2$.40s', but no name; set --skip-columns or --key-column to %1$s,"
                    + " or name all columns with --column-names and --header-line")
                .formatted(index + 1, cell));
      }
    }
  }

  private void warnOfRowNumbers() {
    if (!hasWarned) {
      hasWarned = true;
      warnings.accept(
          "the first column has no name, and is left out as the numbers of the rows; to use it, set --key-column to 1, or --column-names and --header-line");
    }
  }
}
