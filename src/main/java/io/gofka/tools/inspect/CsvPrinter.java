package io.gofka.tools.inspect;

import io.gofka.client.KafkaRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes CSV (RFC 4180) for spreadsheets. A byte order mark tells Excel that it is UTF-8. What
 * would run as a formula gets an apostrophe in front. What would become another number or a date,
 * such as 007, is written as {@code ="007"}.
 *
 * @param columns none for all parts of a record
 * @param withFormats whether each row ends with its {@link CsvFormats}
 */
public record CsvPrinter(RecordDecoder decoder, List<Field> columns, boolean withFormats)
    implements RecordPrinter {
  public static final List<Field> ALL =
      Field.list("topic, partition, offset, time, key, value, headers");

  /** A spreadsheet shows longer numbers rounded. */
  private static final Pattern SAFE_NUMBER =
      Pattern.compile("(?!.{17})-?(?:0|[1-9]\\d{0,10})(?:\\.\\d*[1-9])?");

  private static final Pattern SAFE_JSON_NUMBER =
      Pattern.compile("(?!.{17})-?(?:0|[1-9]\\d{0,10})\\.\\d+");

  /** A text in a formula can have 255 characters. */
  private static final Pattern NUMBER_OR_DATE =
      Pattern.compile(
          "(?i)(?=.{1,255}$)(?=\\D*\\d)(?:[-+\\d.,:/e%$€£() ]|[ap]m"
              + "|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6})++");

  /**
   * Also behind apostrophes, so that a reader can tell the added apostrophe from the text's own.
   */
  private static final Pattern FORMULA = Pattern.compile("(?U)'*+(?:[\\t\\r]|\\s*+[-+=@＝＋－＠])");

  private static final Pattern TEXT_FORMULA = Pattern.compile("=\"[^\"]*+\"");
  private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\t\\r\\n]|^ | $");

  public CsvPrinter {
    columns = columns.isEmpty() ? ALL : List.copyOf(columns);
  }

  public CsvPrinter(RecordDecoder decoder, List<Field> columns) {
    this(decoder, columns, false);
  }

  /** Writes all that is needed to make the same records again. */
  public static CsvPrinter exact(RecordDecoder decoder) {
    return new CsvPrinter(decoder, ALL, true);
  }

  /**
   * A sentence about the record, if the cell for its key, value or headers can't be read again
   * exactly.
   */
  public Optional<String> loss(KafkaRecord<byte[], byte[]> record) {
    if (withFormats) {
      return Optional.empty();
    }
    return columns.stream()
        .filter(Field::isWhole)
        .map(Field::part)
        .filter(part -> CsvFormats.isNeeded(part, record, decoder))
        .findFirst()
        .map(
            part ->
                "This CSV doesn't say how to restore the %s of %s-%s@%s."
                    .formatted(
                        part.name().toLowerCase(Locale.ROOT),
                        record.topic(),
                        record.partition(),
                        record.offset()));
  }

  /** The text for which this printer writes a cell. */
  public static String original(String cell) {
    return cell.startsWith("'") && FORMULA.matcher(cell).lookingAt()
        ? cell.substring(1)
        : withoutTextFormula(cell);
  }

  /** 007 for {@code ="007"}, which many programs write for spreadsheets. */
  public static String withoutTextFormula(String cell) {
    return cell.startsWith("=") && TEXT_FORMULA.matcher(cell).matches()
        ? cell.substring(2, cell.length() - 1)
        : cell;
  }

  @Override
  public void begin(OutputStream out) throws IOException {
    out.write(
        head(cells(Field::name, () -> CsvFormats.COLUMN).toList())
            .getBytes(StandardCharsets.UTF_8));
  }

  /** The beginning of a file with these columns. */
  public static String head(List<String> names) {
    return "\uFEFF" + line(names.stream().map(CsvPrinter::withoutFormula));
  }

  public static String row(List<FieldValue> values) {
    return line(values.stream().map(CsvPrinter::cell));
  }

  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    DecodedRecord decoded =
        withFormats ? decoder.decode(record).restorable() : decoder.decode(record);
    Stream<String> cells =
        cells(
            column -> column.cell(decoded).map(CsvPrinter::cell).orElse(""),
            () -> CsvFormats.of(decoded, decoder).cell());
    out.write(line(cells).getBytes(StandardCharsets.UTF_8));
  }

  private Stream<String> cells(Function<Field, String> cell, Supplier<String> formats) {
    return withFormats
        ? Stream.concat(columns.stream().map(cell), Stream.of(formats.get()))
        : columns.stream().map(cell);
  }

  private static String cell(FieldValue value) {
    String text = value.text();
    if (value.equals(FieldValue.NULL)) {
      return "";
    }
    if (SAFE_NUMBER.matcher(text).matches()
        || (value.isJson() && SAFE_JSON_NUMBER.matcher(text).matches())) {
      return text;
    }
    if (NUMBER_OR_DATE.matcher(text).matches()) {
      return "=\"" + text + "\"";
    }
    return withoutFormula(text);
  }

  private static String withoutFormula(String text) {
    return FORMULA.matcher(text).lookingAt() ? "'" + text : text;
  }

  private static String line(Stream<String> cells) {
    return cells.map(CsvPrinter::quoted).collect(Collectors.joining(",", "", "\r\n"));
  }

  private static String quoted(String cell) {
    return NEEDS_QUOTES.matcher(cell).find() ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
  }
}
