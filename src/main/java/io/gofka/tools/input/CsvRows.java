package io.gofka.tools.input;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.gofka.common.Counts;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Cuts CSV into rows of bounded size. This is the only class that uses the CSV library. */
final class CsvRows {
  /** A quote that is never closed takes no more memory than a row of this size. */
  static final int MAX_ROW_CHARS = 4 << 20;

  /**
   * @param line where the row begins
   * @param hasBareQuote whether a cell that isn't quoted has a quote
   */
  record Row(long line, List<String> cells, boolean hasBareQuote) {
    long lastLine() {
      return line + (String.join(",", cells) + ",").lines().count() - 1;
    }

    /** The number of cells up to the last cell that isn't blank. */
    int width() {
      int width = cells.size();
      while (width > 0 && cells.get(width - 1).isBlank()) {
        width--;
      }
      return width;
    }
  }

  private final Iterator<Row> rows;
  private final long firstLine;
  private long line;
  private boolean hasReadAll;
  private boolean broken;

  CsvRows(Reader text, char delimiter, long firstLine) {
    this.firstLine = firstLine;
    this.line = firstLine;
    Reader watched =
        new FilterReader(text) {
          @Override
          public int read(char[] target, int offset, int length) throws IOException {
            int read = super.read(target, offset, length);
            hasReadAll = read < 0;
            return read;
          }
        };
    rows =
        CsvReader.builder()
            .fieldSeparator(delimiter)
            .skipEmptyLines(false)
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
            .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
            .allowUnclosedQuote(false)
            .maxBufferSize(MAX_ROW_CHARS)
            .build(new RowBuilder(), watched)
            .iterator();
  }

  /** After a failure there are no more rows, because nobody knows where the next row begins. */
  Optional<Row> next() throws IOException, BadLineException {
    try {
      return !broken && rows.hasNext() ? Optional.of(rows.next()) : Optional.empty();
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    } catch (CsvParseException malformed) {
      broken = true;
      throw new BadLineException(explain(malformed));
    }
  }

  private String explain(CsvParseException malformed) {
    if (hasReadAll) {
      return "a quote in this row is never closed; write a quote inside a quoted cell as \"\"";
    }
    return (malformed + " " + malformed.getCause()).contains("after closing quote")
        ? "text follows the closing quote of a cell; close each quote, and write a quote inside a quoted cell as \"\""
        : "the row has more than %s characters or %s cells; look for a quote that is never closed"
            .formatted(Counts.text(MAX_ROW_CHARS), Counts.text(CsvHeader.MAX_COLUMNS));
  }

  /** Where the row begins that was read or refused last. */
  long line() {
    return line;
  }

  boolean endsInQuotes() {
    return broken && hasReadAll;
  }

  private final class RowBuilder extends AbstractBaseCsvCallbackHandler<Row> {
    private List<String> cells;
    private int chars;
    private boolean hasBareQuote;

    @Override
    protected void handleBegin(long startingLine) {
      line = firstLine + startingLine - 1;
      cells = new ArrayList<>();
      chars = 0;
      hasBareQuote = false;
    }

    @Override
    protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
      chars += length;
      if (chars > MAX_ROW_CHARS || index >= CsvHeader.MAX_COLUMNS) {
        throw new CsvParseException("The row is too large.");
      }
      String cell = new String(buffer, offset, length);
      hasBareQuote = hasBareQuote || (!quoted && cell.contains("\""));
      cells.add(cell);
    }

    @Override
    protected Row buildRecord() {
      return new Row(line, cells, hasBareQuote);
    }
  }
}
