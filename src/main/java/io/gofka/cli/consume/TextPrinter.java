package io.gofka.cli.consume;

import io.gofka.cli.text.Times;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.inspect.DataFormat;
import io.gofka.client.inspect.RecordDecoder;
import io.gofka.client.inspect.RecordPrinter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes each record as a line: its value, or key, separator and value.
 *
 * @param separator between key and value; empty to write only the value
 * @param details whether the line begins with the time and the place of the record, and ends with
 *     its headers
 * @param nullText what stands for no key or no value
 */
record TextPrinter(
    DataFormat keyFormat,
    DataFormat valueFormat,
    Optional<String> separator,
    boolean details,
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
    if (separator.isPresent()) {
      write(out, keyFormat, record.key());
      write(out, separator.get());
    }
    write(out, valueFormat, record.value());
    if (details && !record.headers().isEmpty()) {
      write(out, GAP + "[" + headers(record, ", ") + "]");
    }
    out.write('\n');
  }

  RecordDecoder decoder() {
    return new RecordDecoder(keyFormat, valueFormat);
  }

  String headers(KafkaRecord<byte[], byte[]> record, String between) {
    return record.headers().stream().map(this::text).collect(Collectors.joining(between));
  }

  void write(OutputStream out, DataFormat format, byte[] data) throws IOException {
    if (data == null) {
      write(out, nullText);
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
