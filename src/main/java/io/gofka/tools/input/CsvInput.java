package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.NewRecord;
import io.gofka.tools.input.CsvRows.Row;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/** The records of a CSV file: a record for each row below the header that isn't empty. */
public final class CsvInput implements RecordInput {
  /** The header is searched in so many characters and lines. */
  private static final int START_CHARS = 64 << 10;

  private static final int START_LINES = 100;

  /** Makes a record of the cells of a row. */
  interface RowFormat {
    NewRecord read(List<String> cells) throws BadLineException;
  }

  private final BufferedReader text;
  private final CsvOptions csv;
  private final RowOptions options;
  private CsvHeader header;
  private CsvRows rows;
  private NamelessColumns nameless;
  private long firstRowLine = 1;
  private boolean begun;

  /** Null if the header is missing or was refused. */
  private RowFormat format;

  /**
   * @param utf8 without a byte order mark; see {@link ToUtf8}
   */
  public CsvInput(InputStream utf8, CsvOptions csv, RowOptions options) {
    this.text = new BufferedReader(ToUtf8.reader(utf8, UTF_8));
    this.csv = csv;
    this.options = options;
  }

  /** For an input that begins below the header of its file. */
  void continueAt(long line, CsvHeader known) {
    header = known;
    rows = new CsvRows(text, known.delimiter(), line);
  }

  @Override
  public Optional<NewRecord> next() throws IOException, BadLineException {
    if (!begun) {
      begun = true;
      begin();
    }
    Optional<Row> row = format == null ? Optional.empty() : nextRow(firstRowLine);
    if (row.isEmpty()) {
      return Optional.empty();
    }
    header.checkRow(row.get());
    nameless.check(row.get().cells());
    return Optional.of(format.read(row.get().cells()));
  }

  private void begin() throws IOException, BadLineException {
    if (header == null) {
      readHeader();
    }
    header.check();
    nameless = new NamelessColumns(header, csv, options);
    CsvOptions named = csv.namedAsIn(header);
    format =
        !csv.table() && ExportedRows.fits(header, named)
            ? new ExportedRows(header, named, options)
            : new TableRows(header, named, options);
  }

  private void readHeader() throws IOException, BadLineException {
    String start = start();
    if (start.startsWith("PK\3\4")) {
      throw new BadLineException("this is a workbook or a ZIP archive; save the sheet as CSV");
    }
    if (start.lines().limit(1).anyMatch(line -> line.indexOf('\0') >= 0)) {
      throw new BadLineException(
          "has zero bytes; save the file as CSV, or set --charset to UTF-16LE if it is such text");
    }
    HeaderSearch found = HeaderSearch.in(start, csv);
    rows = new CsvRows(text, found.delimiter(), 1);
    if (!csv.hasHeaderRow()) {
      header = new CsvHeader(found.delimiter(), csv.columnNames());
      firstRowLine = found.line();
      if (found.mayBeginWithTitle()) {
        options
            .warnings()
            .accept(
                "this row is taken as a record; if it is a title, set --header-line to the title's last line");
      }
      return;
    }
    Row row =
        nextRow(csv.headerLine().orElse(found.line()))
            .orElseThrow(
                () ->
                    new BadLineException(
                        "the input ends before a header with the names of the columns"));
    if (csv.headerLine().isEmpty()) {
      found.requireCertainty();
    } else if (row.line() != csv.headerLine().get()) {
      throw new BadLineException(
          "is the first row after line %s, which has no header; correct --header-line"
              .formatted(csv.headerLine().get()));
    }
    header =
        csv.columnNames().isEmpty()
            ? CsvHeader.of(found.delimiter(), row)
            : new CsvHeader(found.delimiter(), csv.columnNames());
    if (found.index() > 0) {
      options
          .warnings()
          .accept(
              "this row is taken as the header, and the lines above it are skipped; --header-line chooses another line");
    }
    if (csv.columnNames().isEmpty() && row.cells().size() == 1 && csv.delimiter().isEmpty()) {
      options.warnings().accept("the header has a single column; if it has more, set --delimiter");
    }
  }

  private String start() throws IOException {
    var start = new StringBuilder();
    text.mark(START_CHARS + 1);
    for (long lines = 0;
        start.length() < START_CHARS && lines - START_LINES < csv.headerLine().orElse(0L); ) {
      int next = text.read();
      if (next < 0) {
        break;
      }
      start.append((char) next);
      lines += next == '\n' ? 1 : 0;
    }
    text.reset();
    return start.toString();
  }

  private Optional<Row> nextRow(long firstLine) throws IOException, BadLineException {
    Optional<Row> row = rows.next();
    while (row.isPresent() && (row.get().line() < firstLine || row.get().width() == 0)) {
      row = rows.next();
    }
    for (String cell : row.map(Row::cells).orElse(List.of())) {
      if (!ToUtf8.isText(cell)) {
        throw new BadLineException(
            "not UTF-8: set --charset, for instance to windows-1252, or save the file as CSV UTF-8");
      }
    }
    return row;
  }

  @Override
  public String place() {
    return "line " + line();
  }

  long line() {
    return rows == null ? 1 : rows.line();
  }

  Optional<CsvHeader> header() {
    return Optional.ofNullable(header);
  }

  boolean endsInQuotes() {
    return rows != null && rows.endsInQuotes();
  }
}
