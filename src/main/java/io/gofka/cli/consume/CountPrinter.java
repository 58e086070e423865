package io.gofka.cli.consume;

import io.gofka.client.KafkaRecord;
import io.gofka.common.Counts;
import io.gofka.common.Printable;
import io.gofka.tools.inspect.Field;
import io.gofka.tools.inspect.FieldCounts;
import io.gofka.tools.inspect.FieldValue;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordPrinter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Counts records for {@code --count-by}, and prints the counts after the last record.
 *
 * @param isShown whether the output is a terminal
 */
record CountPrinter(RecordDecoder decoder, FieldCounts counts, RowFormat format, boolean isShown)
    implements RecordPrinter {
  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) {
    counts.add(decoder.decode(record));
  }

  @Override
  public void end(OutputStream out) throws IOException {
    List<String> names =
        Stream.concat(counts.fields().stream().map(Field::name), Stream.of("count")).toList();
    write(format.head().apply(names), out);
    for (FieldCounts.Row row : counts.rows()) {
      var count = new FieldValue(Long.toString(row.count()), true);
      write(
          format
              .row()
              .apply(names, Stream.concat(row.values().stream(), Stream.of(count)).toList()),
          out);
    }
  }

  private void write(String line, OutputStream out) throws IOException {
    out.write((isShown ? Printable.withLayout(line) : line).getBytes(StandardCharsets.UTF_8));
  }

  /** Says which records the counts leave out. */
  Optional<String> gap() {
    return counts.uncounted() == 0
        ? Optional.empty()
        : Optional.of(
            "The counts are exact, but leave out %s with further values, for which the memory is too small. Choose fewer records with --filter or --from, or a field with fewer values."
                .formatted(Counts.of(counts.uncounted(), "record")));
  }
}
