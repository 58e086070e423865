package io.gofka.tools.input;

import io.gofka.tools.input.CsvRows.Row;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

  private static final Pattern NUMBER_OR_DATE = Pattern.compile("\\s*+[-+]?\\d[-+\\d.,:/TZ ]*+");

  /**
   * The start of a file with some delimiter.
   *
   * @param isQuoted whether a line begins inside a quoted cell, or begins a row that ends in quotes
   */
  private record Reading(List<Row> rows, LongPredicate isQuoted) {}

  static HeaderSearch in(String start, CsvOptions options) throws IOException {
    Matcher declared = DECLARED.matcher(start);
    boolean isDeclared = declared.lookingAt();
    String delimiters = options.delimiter().orElse(isDeclared ? declared.group(1) : DELIMITERS);
    long firstLine = options.headerLine().orElse(isDeclared ? 2L : 1L);
    List<HeaderSearch> tries = new ArrayList<>();
    // With a wrong delimiter, the lines of a quoted cell look like rows.
    LongPredicate isQuoted = line -> false;
    for (int i = 0; i < delimiters.length(); i++) {
      char delimiter = delimiters.charAt(i);
      Reading reading = read(start, delimiter, firstLine);
      List<Row> rows = reading.rows();
      // Writers don't quote a '|', so a single column of such texts would look like a titled table.
      boolean mayHaveTitle = options.headerLine().isEmpty() && delimiter != '|';
      var found = new HeaderSearch(delimiter, rows, mayHaveTitle ? titleRows(rows) : 0);
      tries.add(found);
      if (found.hasColumns()) {
        isQuoted = isQuoted.or(reading.isQuoted());
      }
    }
    HeaderSearch best = tries.get(Math.max(0, delimiters.indexOf(',')));
    long mostRows = 0;
    for (HeaderSearch each : tries) {
      long rows = each.fittingRows(isQuoted);
      if (rows > mostRows) {
        best = each;
        mostRows = rows;
      }
    }
    return best;
  }

  private static Reading read(String start, char delimiter, long firstLine) throws IOException {
    List<Row> rows = new ArrayList<>();
    Set<Long> rowLines = new HashSet<>();
    long unknownFromLine = Long.MAX_VALUE;
    var reader = new CsvRows(new StringReader(start), delimiter, 1);
    try {
      for (Optional<Row> row = reader.next(); row.isPresent(); row = reader.next()) {
        rowLines.add(row.get().line());
        row.filter(each -> each.line() >= firstLine && each.width() > 0).ifPresent(rows::add);
      }
    } catch (BadLineException malformed) {
      // The start may end inside a row. A real mistake is named when the file is read.
      if (!reader.endsInQuotes()) {
        unknownFromLine = reader.line();
      }
    }
    long endLine = unknownFromLine;
    return new Reading(rows, line -> line < endLine && !rowLines.contains(line));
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
    Row row = rows.get(index);
    return index + 1 < rows.size()
        && rows.get(index + 1).line() > row.line() + String.join(",", row.cells()).lines().count();
  }

  private boolean hasColumns() {
    return !rows.isEmpty() && rows.get(index).cells().size() > 1;
  }

  private long fittingRows(LongPredicate isQuoted) {
    if (!hasColumns()) {
      return 0;
    }
    int width = rows.get(index).width();
    return rows.stream()
        .skip(index)
        .filter(row -> !isQuoted.test(row.line()))
        .filter(row -> row.width() <= width && row.cells().size() >= width)
        .count();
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
          "doesn't look like a header, because it has '%.40s'; add a row with the names of the columns, or set --header-line"
              .formatted(data.get()));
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
