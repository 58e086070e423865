package io.gofka.tools.input;

import io.gofka.tools.input.CsvRows.Row;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * The start of a CSV file, read with a delimiter that may be wrong.
 *
 * @param openLine where a last row begins whose quote isn't closed
 */
record CsvStart(List<Row> rows, OptionalLong openLine) {
  static CsvStart read(String start, char delimiter) throws IOException {
    List<Row> rows = new ArrayList<>();
    var reader = new CsvRows(new StringReader(start), delimiter, 1);
    try {
      for (Optional<Row> row = reader.next(); row.isPresent(); row = reader.next()) {
        rows.add(row.get());
      }
    } catch (BadLineException malformed) {
      // The start may end inside a row. A real mistake is named when the file is read.
    }
    return new CsvStart(
        rows, reader.endsInQuotes() ? OptionalLong.of(reader.line()) : OptionalLong.empty());
  }

  /**
   * The lines inside quoted cells, which look like rows with a wrong delimiter. A wrong delimiter
   * can also take a closing quote for an opening quote, so the earliest such cell decides.
   */
  static LongPredicate quotedLines(List<CsvStart> readings) {
    return readings.stream()
        .filter(reading -> reading.rows.stream().anyMatch(row -> row.cells().size() > 1))
        .min(Comparator.comparingLong(CsvStart::firstRowOfSeveralLines))
        .map(CsvStart::ownQuotedLines)
        .orElse(line -> false);
  }

  List<Row> filledRowsFrom(long firstLine) {
    return rows.stream().filter(row -> row.line() >= firstLine && row.width() > 0).toList();
  }

  private long firstRowOfSeveralLines() {
    return rows.stream()
        .filter(row -> row.lastLine() > row.line())
        .mapToLong(Row::line)
        .findFirst()
        .orElse(openLine.orElse(Long.MAX_VALUE));
  }

  private LongPredicate ownQuotedLines() {
    Set<Long> lines = new HashSet<>();
    rows.forEach(row -> LongStream.rangeClosed(row.line() + 1, row.lastLine()).forEach(lines::add));
    return line -> line >= openLine.orElse(Long.MAX_VALUE) || lines.contains(line);
  }
}
