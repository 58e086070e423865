package io.gofka.cli.consume;

import io.gofka.cli.text.Times;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.common.Printable;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordPrinter;
import io.gofka.tools.inspect.SchemaText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes each record as a line: its value, or key, separator and value.
 *
 * @param separator between key and value; empty to write only the value
 * @param details whether the line begins with the time and the place of the record, and ends with
 *     its headers and schemas
 * @param labelsUnknown whether data whose schema is unknown has that in front
 * @param nullText what stands for no key or no value
 */
record TextPrinter(
    RecordDecoder decoder,
    Optional<String> separator,
    boolean details,
    boolean labelsUnknown,
    String nullText)
    implements RecordPrinter {
  private static final String GAP = "  ";

  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    if (details) {
      write(
          out,
          Times.text(record.timestamp(), ZoneId.systemDefault())
              + GAP
              + record.topic()
              + "-"
              + record.partition()
              + "@"
              + record.offset()
              + GAP);
    }
    Optional<SchemaText> ofKey = separator.flatMap(printed -> decoder.keySchema(record));
    Optional<SchemaText> ofValue = decoder.valueSchema(record);
    if (separator.isPresent()) {
      write(out, decoder.keyFormat(), record.key(), ofKey);
      write(out, separator.get());
    }
    write(out, decoder.valueFormat(), record.value(), ofValue);
    if (details && !record.headers().isEmpty()) {
      write(out, GAP + "[" + Printable.of(headers(record, ", ")) + "]");
    }
    for (Optional<SchemaText> schema : List.of(ofKey, ofValue)) {
      if (details && schema.flatMap(SchemaText::json).isPresent()) {
        write(out, GAP + "(" + Printable.of(schema.get().label()) + ")");
      }
    }
    out.write('\n');
  }

  void writeKey(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    write(out, decoder.keyFormat(), record.key(), decoder.keySchema(record));
  }

  void writeValue(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    write(out, decoder.valueFormat(), record.value(), decoder.valueSchema(record));
  }

  String headers(KafkaRecord<byte[], byte[]> record, String between) {
    return record.headers().stream().map(this::text).collect(Collectors.joining(between));
  }

  private void write(OutputStream out, DataFormat format, byte[] data, Optional<SchemaText> schema)
      throws IOException {
    Optional<String> json = schema.flatMap(SchemaText::json);
    if (labelsUnknown && schema.isPresent() && json.isEmpty()) {
      write(out, Printable.of(schema.get().label()) + ": ");
    }
    if (data == null || json.isPresent()) {
      write(out, json.orElse(nullText));
    } else if (format.chosenFor(data) == DataFormat.TEXT) {
      out.write(data);
    } else {
      write(out, format.print(data).or(() -> DataFormat.AUTO.print(data)).orElseThrow());
    }
  }

  private static void write(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
  }

  private String text(Header header) {
    return header.name()
        + "="
        + (header.value() == null ? nullText : DataFormat.AUTO.print(header.value()).orElseThrow());
  }
}
