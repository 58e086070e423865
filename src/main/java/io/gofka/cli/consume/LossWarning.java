package io.gofka.cli.consume;

import io.gofka.client.KafkaRecord;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordPrinter;
import io.gofka.tools.inspect.SchemaText;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;

/** Warns at the first record that {@code produce} couldn't make again from its line of text. */
final class LossWarning implements RecordPrinter {
  private final TextPrinter printer;
  private final boolean hasNullText;
  private final Consumer<String> notes;
  private boolean hasWarned;

  LossWarning(TextPrinter printer, boolean hasNullText, Consumer<String> notes) {
    this.printer = printer;
    this.hasNullText = hasNullText;
    this.notes = notes;
  }

  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    printer.print(record, out);
    if (hasWarned) {
      return;
    }
    RecordDecoder decoder = printer.decoder();
    Optional<String> loss =
        loss("value", decoder.valueFormat(), record.value(), decoder.valueSchema(record));
    if (loss.isEmpty() && printer.separator().isPresent()) {
      loss = loss("key", decoder.keyFormat(), record.key(), decoder.keySchema(record));
    }
    if (loss.isPresent()) {
      hasWarned = true;
      notes.accept(
          "%s@%s %s. To copy records unchanged, use --json with both consume and produce."
              .formatted(RecordSource.partitionOf(record), record.offset(), loss.get()));
    }
  }

  private Optional<String> loss(
      String part, DataFormat format, byte[] data, Optional<SchemaText> schema) {
    if (schema.flatMap(SchemaText::json).isPresent()) {
      return Optional.of("has a " + part + " with a schema, which is printed as JSON");
    }
    if (data == null) {
      return hasNullText
          ? Optional.empty()
          : Optional.of("has no " + part + ", which is printed as 'null'");
    }
    DataFormat used = format.chosenFor(data);
    if (used == DataFormat.TEXT) {
      return hasLineEnd(data)
          ? Optional.of("has a " + part + " of several lines")
          : Optional.empty();
    }
    if (format == DataFormat.AUTO) {
      return Optional.of(
          "has a %s that isn't text, which is printed as base64. To read it, name its format, such as --%s-format int64"
              .formatted(part, part));
    }
    return format.print(data).isEmpty()
        ? Optional.of(
            "has a "
                + part
                + " that isn't "
                + format.label()
                + ", which is printed as text or base64")
        : Optional.empty();
  }

  private static boolean hasLineEnd(byte[] text) {
    for (byte each : text) {
      if (each == '\n') {
        return true;
      }
    }
    return false;
  }
}
