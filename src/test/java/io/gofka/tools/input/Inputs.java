package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.tools.inspect.DataFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads inputs for tests. */
final class Inputs {
  private Inputs() {}

  static RowOptions options(String keyColumn, LineSchemas schemas, Consumer<String> warnings) {
    return new RowOptions(
        Records.TOPIC,
        Optional.ofNullable(keyColumn),
        DataFormat.AUTO,
        DataFormat.AUTO,
        false,
        Optional.empty(),
        schemas,
        warnings);
  }

  static RowOptions plain(String keyColumn) {
    return options(keyColumn, LineSchemas.NONE, warning -> {});
  }

  static CsvInput csv(String text, CsvOptions csv, RowOptions options) throws IOException {
    return new CsvInput(
        ToUtf8.of(new ByteArrayInputStream(Records.utf8(text)), Optional.empty()), csv, options);
  }

  /** Each record as "PLACE KEY VALUE", and each bad row as "PLACE: REASON". */
  static List<String> all(RecordInput input) throws IOException {
    List<String> all = new ArrayList<>();
    while (true) {
      try {
        Optional<EncodedRecord> next = input.next().map(Records::sent);
        if (next.isEmpty()) {
          return all;
        }
        all.add(input.place() + " " + text(next.get().key()) + " " + text(next.get().value()));
      } catch (BadLineException bad) {
        all.add(input.place() + ": " + bad.getMessage());
      }
    }
  }

  private static String text(byte[] data) {
    return data == null ? "null" : new String(data, UTF_8);
  }
}
