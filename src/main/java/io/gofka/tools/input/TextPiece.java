package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.NewRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A piece of a file that is read in several requests, between which the server keeps nothing. The
 * piece may end anywhere. What isn't read is its {@link #rest}, with which the next piece begins.
 */
public final class TextPiece implements RecordInput {
  /** Records can be much larger than their rows, since each record repeats the header's names. */
  public static final int MAX_BYTES = 4 << 20;

  private static final int MAX_RECORDS = 5_000;
  private static final Pattern CSV_LINE_END = Pattern.compile("\r\n|\n|\r(?!\\z)");
  private static final Pattern JSON_LINE_END = Pattern.compile("\n");

  /**
   * @param firstLine the number in the file of the text's first line
   * @param more whether the file goes on after the text
   */
  public record Text(String text, long firstLine, boolean more) {
    /** What follows the last complete line before a line. */
    private Text from(long line, Pattern lineEnd) {
      Matcher ends = lineEnd.matcher(text);
      int start = 0;
      long number = firstLine;
      for (; number < line && ends.find(); number++) {
        start = ends.end();
      }
      return new Text(text.substring(start), number, more);
    }

    private InputStream completeLines(Pattern lineEnd) {
      int cut = more ? from(Long.MAX_VALUE, lineEnd).text.length() : 0;
      return new ByteArrayInputStream(text.substring(0, text.length() - cut).getBytes(UTF_8));
    }
  }

  private final Text text;
  private final RecordInput input;
  private final LongSupplier line;
  private final Pattern lineEnd;
  private long firstUnreadLine = Long.MAX_VALUE;
  private int records;
  private long bytes;

  private TextPiece(Text text, RecordInput input, LongSupplier line, Pattern lineEnd) {
    this.text = text;
    this.input = input;
    this.line = line;
    this.lineEnd = lineEnd;
  }

  /**
   * @param header empty for the first piece, which must have the header
   */
  public static TextPiece ofCsv(
      Text text, Optional<CsvHeader> header, CsvOptions csv, RowOptions options)
      throws IOException {
    InputStream lines = text.completeLines(CSV_LINE_END);
    var input =
        new CsvInput(header.isEmpty() ? ToUtf8.of(lines, Optional.empty()) : lines, csv, options);
    header.ifPresent(known -> input.continueAt(text.firstLine(), known));
    return new TextPiece(text, input, input::line, CSV_LINE_END);
  }

  public static TextPiece ofJsonLines(Text text, LineFormat format) throws IOException {
    LineReader reader = LineReader.of(text.completeLines(JSON_LINE_END), Optional.empty());
    return new TextPiece(
        text,
        new LineInput(reader, format, true),
        () -> text.firstLine() + reader.line() - 1,
        JSON_LINE_END);
  }

  @Override
  public Optional<NewRecord> next() throws IOException, BadLineException {
    try {
      Optional<NewRecord> record = input.next();
      if (record.isEmpty() || (records < MAX_RECORDS && bytes < MAX_BYTES)) {
        records++;
        bytes += record.isEmpty() ? 0 : RecordInput.bytes(record.get());
        return record;
      }
    } catch (BadLineException bad) {
      if (!(text.more()
          && input instanceof CsvInput csv
          && csv.endsInQuotes()
          && header().isPresent())) {
        throw bad;
      }
    }
    firstUnreadLine = line.getAsLong();
    return Optional.empty();
  }

  @Override
  public String place() {
    return "line " + line.getAsLong();
  }

  /** Valid once all records are read, and no row was bad. */
  public Text rest() {
    Text rest = text.from(firstUnreadLine, lineEnd);
    return text.more() || firstUnreadLine != Long.MAX_VALUE
        ? rest
        : new Text("", rest.firstLine(), false);
  }

  public Optional<CsvHeader> header() {
    return input instanceof CsvInput csv ? csv.header() : Optional.empty();
  }
}
