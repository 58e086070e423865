package io.gofka.cli.consume;

import io.gofka.client.KafkaRecord;
import io.gofka.tools.inspect.DecodedRecord;
import io.gofka.tools.inspect.Field;
import io.gofka.tools.inspect.FieldValue;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordPrinter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/** Writes some fields of each record in a line. */
record ColumnPrinter(
    RecordDecoder decoder,
    List<Field> columns,
    BiFunction<Field, FieldValue, String> cell,
    Collector<CharSequence, ?, String> line)
    implements RecordPrinter {
  static ColumnPrinter withTabs(RecordDecoder decoder, List<Field> columns, String nullText) {
    return new ColumnPrinter(
        decoder,
        columns,
        (field, value) ->
            value.equals(FieldValue.NULL)
                ? nullText
                : value.text().replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r"),
        Collectors.joining("\t", "", "\n"));
  }

  static ColumnPrinter asJson(RecordDecoder decoder, List<Field> columns) {
    return new ColumnPrinter(
        decoder,
        columns,
        (field, value) -> new FieldValue(field.name(), false).json() + ":" + value.json(),
        Collectors.joining(",", "{", "}\n"));
  }

  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    DecodedRecord decoded = decoder.decode(record);
    out.write(
        columns.stream()
            .map(field -> cell.apply(field, field.cell(decoded).orElse(FieldValue.NULL)))
            .collect(line)
            .getBytes(StandardCharsets.UTF_8));
  }
}
