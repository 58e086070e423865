package io.gofka.dashboard.area.message;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.platform.security.Operation;
import io.gofka.tools.inspect.FieldCounts;
import io.gofka.tools.inspect.FieldValue;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * Counts the records of a selection by some fields, in the steps of {@link ResultSteps}. The caller
 * adds up the steps.
 */
final class CountCall {
  /** A step ends with the record whose values reach this, so each record that is read counts. */
  private static final int STEP_BYTES = 1 << 20;

  /** The values are JSON texts, since a browser would round large numbers. */
  private record Count(List<String> values, long count) {
    static Count of(FieldCounts.Row row) {
      return new Count(row.values().stream().map(FieldValue::json).toList(), row.count());
    }
  }

  private CountCall() {}

  static Call of(ResultSteps steps) {
    return new Call(
        "records.count",
        "GET",
        "/topics/{topic}/counts",
        Access.RECORDS,
        Permission.onTopic(Operation.READ),
        "Counts the next records by the values of some fields. Ask again with the rest until it is empty, and add up the counts.",
        List.of(
            ResultSteps.TOPIC,
            ResultSteps.QUERY,
            ResultSteps.RANGES,
            Field.required(
                "by",
                Field.Type.TEXT,
                "A field such as value.country, or several with commas between them.")),
        asked -> count(steps, asked));
  }

  private static Future<JsonObject> count(ResultSteps steps, Arguments asked) {
    Selection selection = steps.selection(asked);
    FieldCounts counts = FieldCounts.by(asked.text("by"), Long.MAX_VALUE);
    return steps
        .step(
            asked,
            selection,
            record -> {
              counts.add(selection.decoder().decode(record));
              return counts.usedBytes() < STEP_BYTES;
            })
        .map(
            answer ->
                answer.put(
                    "counts", RecordJson.list(counts.rows().stream().map(Count::of).toList())));
  }
}
