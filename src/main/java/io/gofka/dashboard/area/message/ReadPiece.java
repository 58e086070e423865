package io.gofka.dashboard.area.message;

import io.gofka.client.NewRecord;
import io.gofka.common.Clock;
import io.gofka.tools.input.CsvHeader;
import io.gofka.tools.input.InputCheck;
import io.gofka.tools.input.LineSchemas;
import io.gofka.tools.input.RecordInput;
import io.gofka.tools.input.RowOptions;
import io.gofka.tools.input.TextPiece;
import io.gofka.tools.input.TopicRules;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * What a piece of a file has become.
 *
 * @param warnings each with the first place that it applies to
 */
record ReadPiece(
    InputCheck check,
    List<Placed> records,
    Map<String, String> warnings,
    TextPiece.Text rest,
    Optional<CsvHeader> header) {
  private static final int MAX_WARNINGS = 10;

  record Placed(String place, NewRecord record) {}

  /** May compute for a while. */
  static ReadPiece of(FileRequest request, LineSchemas schemas, TopicRules rules)
      throws IOException {
    Map<String, String> warnings = new LinkedHashMap<>();
    var current = new AtomicReference<RecordInput>();
    RowOptions options =
        request.options(
            schemas.forTopic(rules),
            why -> {
              if (warnings.size() < MAX_WARNINGS) {
                warnings.putIfAbsent(why, current.get().place());
              }
            });
    TextPiece piece = request.piece(options);
    current.set(piece);
    List<Placed> records = new ArrayList<>();
    RecordInput collecting =
        rules
            .applyTo(piece, Clock.SYSTEM, options)
            .then(request.retentionCheck(rules))
            .then(
                record -> {
                  records.add(new Placed(piece.place(), record));
                  return record;
                });
    InputCheck check = InputCheck.of(collecting, options);
    return new ReadPiece(check, records, warnings, piece.rest(), piece.header());
  }

  JsonObject answer() {
    JsonObject answer =
        new JsonObject()
            .put("records", check.records())
            .put(
                "preview",
                new JsonArray(check.preview().stream().map(InputCheck.Shown::json).toList()))
            .put(
                "problems",
                new JsonArray(
                    check.problems().stream()
                        .map(bad -> remark(bad.place(), bad.reason()))
                        .toList()))
            .put(
                "warnings",
                new JsonArray(
                    warnings.entrySet().stream()
                        .map(each -> remark(each.getValue(), each.getKey()))
                        .toList()))
            .put("rest", rest.text())
            .put("line", rest.firstLine());
    header.ifPresent(
        known ->
            answer
                .put("columns", new JsonArray(known.columns()))
                .put("delimiter", String.valueOf(known.delimiter())));
    return answer;
  }

  private static JsonObject remark(String place, String text) {
    return JsonObject.of("place", place, "text", text);
  }
}
