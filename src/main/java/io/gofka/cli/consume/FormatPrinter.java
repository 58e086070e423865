package io.gofka.cli.consume;

import io.gofka.client.KafkaRecord;
import io.gofka.tools.inspect.Field;
import io.gofka.tools.inspect.FieldValue;
import io.gofka.tools.inspect.RecordPrinter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Writes each record by a format string, which has the letters of kcat's. */
final class FormatPrinter implements RecordPrinter {
  private static final Pattern PIECE =
      Pattern.compile("(?s)%\\{[^}]*}|\\\\x\\p{XDigit}{2}|[%\\\\].?|[^%\\\\]+");

  private final TextPrinter text;
  private final UnaryOperator<RecordPrinter> data;
  private final List<RecordPrinter> pieces = new ArrayList<>();

  /**
   * @param text says how keys, values and headers are written
   * @param data is applied to the parts that come from a record; the format itself may have colours
   * @throws IllegalArgumentException when the format has something unknown
   */
  FormatPrinter(String format, TextPrinter text, UnaryOperator<RecordPrinter> data) {
    this.text = text;
    this.data = data;
    PIECE.matcher(format).results().map(MatchResult::group).map(this::piece).forEach(pieces::add);
  }

  private RecordPrinter piece(String piece) {
    return switch (piece) {
      case "%s" -> data.apply(text::writeValue);
      case "%k" -> data.apply(text::writeKey);
      case "%S" -> of(record -> record.value() == null ? -1 : record.value().length);
      case "%K" -> of(record -> record.key() == null ? -1 : record.key().length);
      case "%h" -> of(record -> text.headers(record, ","));
      case "%t" -> of(KafkaRecord::topic);
      case "%p" -> of(KafkaRecord::partition);
      case "%o" -> of(KafkaRecord::offset);
      case "%T" -> of(record -> record.timestamp().toEpochMilli());
      case "%%", "\\\\" -> constant(piece.substring(1));
      case "\\n" -> constant("\n");
      case "\\r" -> constant("\r");
      case "\\t" -> constant("\t");
      default -> other(piece);
    };
  }

  private RecordPrinter other(String piece) {
    if (piece.startsWith("%{") && piece.endsWith("}")) {
      List<Field> fields = Field.list(piece.substring(2, piece.length() - 1));
      if (fields.size() == 1) {
        return of(
            record ->
                fields
                    .get(0)
                    .cell(text.decoder().decode(record))
                    .filter(value -> !value.equals(FieldValue.NULL))
                    .map(FieldValue::text)
                    .orElse(text.nullText()));
      }
    } else if (piece.startsWith("\\x") && piece.length() > 2) {
      int code = HexFormat.fromHexDigits(piece.substring(2));
      return (record, out) -> out.write(code);
    } else if (!piece.startsWith("%") && !piece.startsWith("\\")) {
      return constant(piece);
    }
    throw new IllegalArgumentException(
        "--format has '"
            + piece
            + "'; it knows %s %k %h %t %p %o %T %S %K %{value.field} %% \\n \\r \\t \\x00 \\\\");
  }

  private static RecordPrinter constant(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return (record, out) -> out.write(bytes);
  }

  private RecordPrinter of(Function<KafkaRecord<byte[], byte[]>, Object> part) {
    return data.apply(
        (record, out) -> out.write(part.apply(record).toString().getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    for (RecordPrinter piece : pieces) {
      piece.print(record, out);
    }
  }
}
