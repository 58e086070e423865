package io.gofka.cli.consume;

import io.gofka.tools.inspect.CsvPrinter;
import io.gofka.tools.inspect.FieldValue;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How a table is printed, a line for each row.
 *
 * @param head makes the line before the rows from the names of the columns
 * @param row makes a line from these names and the row's values
 */
record RowFormat(
    Function<List<String>, String> head, BiFunction<List<String>, List<FieldValue>, String> row) {

  /** PostgreSQL takes an empty cell without quotes for NULL, and {@code \.} for the data's end. */
  private static final Pattern NEEDS_QUOTES =
      Pattern.compile("[\",\\r\\n]|\\A(?:\\z|\\s|\\\\\\.)|\\s\\z");

  static final RowFormat JSON =
      new RowFormat(
          names -> "",
          (names, values) ->
              IntStream.range(0, names.size())
                  .mapToObj(
                      i -> new FieldValue(names.get(i), false).json() + ":" + values.get(i).json())
                  .collect(Collectors.joining(",", "{", "}\n")));

  static final RowFormat SPREADSHEET =
      new RowFormat(CsvPrinter::head, (names, values) -> CsvPrinter.row(values));

  static final RowFormat PLAIN_CSV =
      new RowFormat(
          names ->
              names.stream().map(RowFormat::csvCell).collect(Collectors.joining(",", "", "\n")),
          (names, values) -> line(values, ",", "", RowFormat::csvCell));

  static RowFormat withTabs(String nullText) {
    return new RowFormat(
        names -> "",
        (names, values) ->
            line(
                values,
                "\t",
                nullText,
                text -> text.replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r")));
  }

  private static String line(
      List<FieldValue> values, String separator, String nullText, Function<String, String> cell) {
    return values.stream()
        .map(value -> value.equals(FieldValue.NULL) ? nullText : cell.apply(value.text()))
        .collect(Collectors.joining(separator, "", "\n"));
  }

  private static String csvCell(String text) {
    return NEEDS_QUOTES.matcher(text).find() ? '"' + text.replace("\"", "\"\"") + '"' : text;
  }
}
