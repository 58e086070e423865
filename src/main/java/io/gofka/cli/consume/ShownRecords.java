package io.gofka.cli.consume;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.KafkaRecord;
import io.gofka.common.Printable;
import io.gofka.tools.inspect.RecordPrinter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Makes what a printer writes {@link Printable}, for a terminal. Text keeps its lines and tabs.
 *
 * @param indent begins each further line of a record, so that such a line can't pass for a record
 */
record ShownRecords(RecordPrinter printer, String indent) implements RecordPrinter {
  static RecordPrinter of(RecordPrinter printer) {
    return new ShownRecords(printer, "");
  }

  @Override
  public void begin(OutputStream out) throws IOException {
    var printed = new ByteArrayOutputStream();
    printer.begin(printed);
    show(printed, out);
  }

  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    var printed = new ByteArrayOutputStream();
    printer.print(record, printed);
    show(printed, out);
  }

  private void show(ByteArrayOutputStream printed, OutputStream out) throws IOException {
    String text = Printable.withLayout(printed.toString(UTF_8));
    out.write(
        (indent.isEmpty() ? text : text.replaceAll("\n(?!\\z)", "\n" + indent)).getBytes(UTF_8));
  }
}
