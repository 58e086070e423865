package io.gofka.dashboard.area.message;

import io.gofka.client.KafkaRecord;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.gofka.tools.inspect.CsvPrinter;
import io.gofka.tools.inspect.JsonPrinter;
import io.gofka.tools.inspect.RecordPrinter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The records of a selection as JSON lines or CSV, in the steps of {@link ResultSteps}. */
final class ExportCall {
  /** A step ends with the record that reaches this. */
  private static final int STEP_BYTES = 1 << 20;

  private ExportCall() {}

  static Call of(ResultSteps steps) {
    return new Call(
        "records.export",
        "GET",
        "/topics/{topic}/export",
        Access.RECORDS,
        Permission.onTopic(Operation.READ),
        "The next piece of a file with whole records. Ask again with the rest until it is empty.",
        List.of(
            ResultSteps.TOPIC,
            ResultSteps.QUERY,
            ResultSteps.RANGES,
            Field.required(
                "format",
                Field.Type.TEXT,
                "jsonl, csv, or csv-exact for all parts of each record and their formats.")),
        asked -> export(steps, asked));
  }

  private static Future<JsonObject> export(ResultSteps steps, Arguments asked) {
    Selection selection = steps.selection(asked);
    RecordPrinter printer =
        switch (asked.text("format")) {
          case "jsonl" -> new JsonPrinter(selection.decoder());
          case "csv" -> new CsvPrinter(selection.decoder(), selection.columns());
          case "csv-exact" -> CsvPrinter.exact(selection.decoder());
          default ->
              throw Refused.badRequest(
                  "format must be jsonl, csv or csv-exact, not " + asked.text("format") + ".");
        };
    Piece piece = new Piece(printer, asked.optionalText("ranges").isEmpty());
    return steps
        .step(asked, selection, piece::add)
        .map(
            answer ->
                piece
                    .loss
                    .map(sentence -> answer.put("inexact", sentence))
                    .orElse(answer)
                    .put("records", piece.records)
                    .put("text", piece.text.toString(StandardCharsets.UTF_8)));
  }

  private static final class Piece {
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private final RecordPrinter printer;
    private int records;
    private Optional<String> loss = Optional.empty();

    Piece(RecordPrinter printer, boolean isFirst) {
      this.printer = printer;
      try {
        if (isFirst) {
          printer.begin(text);
        }
      } catch (IOException impossible) {
        throw new IllegalStateException(impossible);
      }
    }

    boolean add(KafkaRecord<byte[], byte[]> record) {
      try {
        printer.print(record, text);
      } catch (IOException impossible) {
        throw new IllegalStateException(impossible);
      }
      if (loss.isEmpty() && printer instanceof CsvPrinter csv) {
        loss = csv.loss(record);
      }
      records++;
      return text.size() < STEP_BYTES;
    }
  }
}
