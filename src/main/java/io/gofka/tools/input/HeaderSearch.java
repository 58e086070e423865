package io.gofka.tools.input;

import io.gofka.tools.input.CsvRows.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the delimiter and the header in the start of a CSV file.
 *
 * @param rows of that start with this delimiter, without empty rows
 * @param index of the header in the rows; the rows before it are a title
 */
record HeaderSearch(char delimiter, List<Row> rows, int index) {
  /** In a tie the earlier delimiter wins: commas are the most likely to be part of the text. */
  private static final String DELIMITERS = "\t;,|";

  private static final int MAX_TITLE_ROWS = 10;

  /** Excel takes the delimiter from such a first line. */
  private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=([^\"\r\n])\"?[\r\n]");

  private static final Pattern OPENING_QUOTE = Pattern.compile("[" + DELIMITERS + "]\"");

  private static final Pattern NUMBER_OR_DATE = Pattern.compile("\\s*+[-+]?\\d[-+\\d.,:/TZ ]*+");

  static HeaderSearch in(String start, CsvOptions options) throws IOException {
    Matcher declared = DECLARED.matcher(start);
    boolean isDeclared = declared.lookingAt();
    String delimiters = options.delimiter().orElse(isDeclared ? declared.group(1) : DELIMITERS);
    long firstLine = options.headerLine().orElse(isDeclared ? 2L : 1L);
    List<CsvStart> readings = new ArrayList<>();
    List<HeaderSearch> tries = new ArrayList<>();
    for (int i = 0; i < delimiters.length(); i++) {
      char delimiter = delimiters.charAt(i);
      CsvStart reading = CsvStart.read(start, delimiter);
      readings.add(reading);
      List<Row> rows = reading.filledRowsFrom(firstLine);
      // Writers don't quote a '|', so a single column of such texts would look like a titled table.
      boolean mayHaveTitle =
          options.headerLine().isEmpty() && options.hasHeaderRow() && delimiter != '|';
      tries.add(new HeaderSearch(delimiter, rows, mayHaveTitle ? titleRows(rows) : 0));
    }
    LongPredicate isQuoted = CsvStart.quotedLines(readings);
    int named = options.columnNames().size();
    Optional<HeaderSearch> byNames =
        tries.stream()
            .filter(each -> named > 1 && each.fittingRows(named, isQuoted) > 0)
            .min(Comparator.comparingLong(each -> -each.fittingRows(named, isQuoted)));
    if (byNames.isPresent()) {
      return byNames.get();
    }
    return tries.stream()
        .filter(each -> each.fittingRows(isQuoted) > 0)
        .min(
            Comparator.comparing((HeaderSearch each) -> each.mayMisreadQuotes(each.rows.size()))
                .thenComparingLong(each -> -each.fittingRows(isQuoted))
                .thenComparing(HeaderSearch::hasQuoteInHeader)
                .thenComparingLong(each -> -each.fittingRows(line -> false))
                .thenComparingInt(each -> delimiters.indexOf(each.delimiter)))
        .orElse(tries.get(Math.max(0, delimiters.indexOf(','))));
  }

  /**
   * A title is narrower than the table. Its rows have a single cell, or an empty row below them.
   */
  private static int titleRows(List<Row> rows) {
    int[] widths = rows.stream().mapToInt(Row::width).filter(width -> width > 1).sorted().toArray();
    int usualWidth = widths.length == 0 ? 1 : widths[widths.length / 2];
    int title = 0;
    for (int i = 0;
        i + 1 < rows.size() && i < MAX_TITLE_ROWS && rows.get(i).width() < usualWidth;
        i++) {
      boolean single = rows.get(i).cells().stream().filter(cell -> !cell.isBlank()).count() == 1;
      if ((single && title == i) || hasGapBelow(rows, i)) {
        title = i + 1;
      }
    }
    long below = rows.size() - title - 1L;
    long wide = rows.stream().skip(title + 1L).filter(row -> row.cells().size() > 1).count();
    return 2 * wide >= below && wide > 0 && rows.get(title).width() >= usualWidth ? title : 0;
  }

  private static boolean hasGapBelow(List<Row> rows, int index) {
    return index + 1 < rows.size() && rows.get(index + 1).line() > rows.get(index).lastLine() + 1;
  }

  private boolean hasQuoteInHeader() {
    return rows.get(index).cells().stream().anyMatch(name -> name.contains("\""));
  }

  /** A title's rows fit too if empty cells fill them up, as a spreadsheet writes them. */
  private long fittingRows(LongPredicate isQuoted) {
    if (rows.isEmpty() || rows.get(index).cells().size() < 2) {
      return 0;
    }
    return fittingRows(rows.get(index).width(), isQuoted);
  }

  private long fittingRows(int width, LongPredicate isQuoted) {
    return rows.stream()
        .filter(row -> !isQuoted.test(row.line()))
        .filter(row -> row.width() <= width && row.cells().size() >= width)
        .count();
  }

  boolean mayBeginWithTitle() {
    return titleRows(rows) > 0;
  }

  long line() {
    return rows.isEmpty() ? 1 : rows.get(index).line();
  }

  /** Refuses a header that could also be a record or a title. */
  void requireCertainty() throws BadLineException {
    if (rows.isEmpty()) {
      return;
    }
    Optional<String> data = dataIn(rows.get(index));
    if (data.isPresent()) {
      throw new BadLineException(
          "doesn't look like a header, because it has '%.40s'; set --column-names for a file without a header, or else --header-line"
              .formatted(data.get()));
    }
    if (mayMisreadQuotes(index + 1)) {
      throw new BadLineException(
          "could be the header, or part of a quoted cell; correct the quotes up to this line, or set --header-line");
    }
    if (mayBeSingleColumn()) {
      throw new BadLineException(
          "could be the header, or a row of a single column with commas; set --header-line, or --delimiter to ';' for a single column");
    }
    if (rows.get(index).width() <= 2
        && hasGapBelow(rows, index)
        && dataIn(rows.get(index + 1)).isEmpty()) {
      throw new BadLineException(
          "could be the header or a title; set --header-line to %s or %s"
              .formatted(line(), rows.get(index + 1).line()));
    }
  }

  /**
   * Whether another delimiter would open a quoted cell in the first rows. Then a title without
   * empty cells may be the real header.
   */
  private boolean mayMisreadQuotes(int firstRows) {
    return index > 0
        && rows.get(0).cells().size() < rows.get(index).width()
        && rows.stream()
            .limit(firstRows)
            .filter(Row::hasBareQuote)
            .flatMap(row -> row.cells().stream())
            .anyMatch(OPENING_QUOTE.asPredicate());
  }

  /** A spreadsheet that writes semicolons doesn't quote a cell such as "Doe, Jane". */
  private boolean mayBeSingleColumn() {
    List<String> names = rows.get(index).cells();
    return delimiter == ','
        && index > 0
        && rows.get(index - 1).cells().size() == 1
        && !hasGapBelow(rows, index - 1)
        && (names.size() == 2 || names.stream().anyMatch(name -> name.startsWith(" ")));
  }

  private static Optional<String> dataIn(Row row) {
    return row.cells().stream().filter(NUMBER_OR_DATE.asMatchPredicate()).findFirst();
  }
}
