package io.gofka.cli.consume;

import io.gofka.client.KafkaRecord;
import io.gofka.tools.inspect.CsvPrinter;
import io.gofka.tools.inspect.RecordPrinter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;

/** Warns at the first record that {@code produce} couldn't make again from its row of CSV. */
final class CsvLossWarning implements RecordPrinter {
  private final CsvPrinter printer;
  private final Consumer<String> notes;
  private boolean hasWarned;

  CsvLossWarning(CsvPrinter printer, Consumer<String> notes) {
    this.printer = printer;
    this.notes = notes;
  }

  @Override
  public void begin(OutputStream out) throws IOException {
    printer.begin(out);
  }

  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    printer.print(record, out);
    Optional<String> loss = hasWarned ? Optional.empty() : printer.loss(record);
    if (loss.isPresent()) {
      hasWarned = true;
      notes.accept(loss.get() + " To send the records again, use --csv --exact.");
    }
  }
}
