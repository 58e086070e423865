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

/** Writes some fields of each record in a line. */
final class ColumnPrinter implements RecordPrinter {
  private final RecordDecoder decoder;
  private final List<Field> columns;
  private final List<String> names;
  private final RowFormat format;

  ColumnPrinter(RecordDecoder decoder, List<Field> columns, RowFormat format) {
    this.decoder = decoder;
    this.columns = columns;
    this.names = columns.stream().map(Field::name).toList();
    this.format = format;
  }

  @Override
  public void begin(OutputStream out) throws IOException {
    out.write(format.head().apply(names).getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    DecodedRecord decoded = decoder.decode(record);
    List<FieldValue> values =
        columns.stream().map(field -> field.cell(decoded).orElse(FieldValue.NULL)).toList();
    out.write(format.row().apply(names, values).getBytes(StandardCharsets.UTF_8));
  }
}
