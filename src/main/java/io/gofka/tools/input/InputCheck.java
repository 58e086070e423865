package io.gofka.tools.input;

import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.tools.inspect.DataFormat;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of reading an input without sending it.
 *
 * @param records the number of good rows
 * @param preview the first records
 * @param problems the first bad rows; the check ends at {@link #MAX_PROBLEMS}
 */
public record InputCheck(long records, List<Shown> preview, List<Problem> problems) {
  public static final int MAX_PROBLEMS = 10;

  private static final int PREVIEW_RECORDS = 5;
  private static final int PREVIEW_CHARS = 1_000;

  /** A record as its readers will see it. A key or value is empty for null. */
  public record Shown(String place, Optional<String> key, Optional<String> value) {
    public JsonObject json() {
      return JsonObject.of("place", place, "key", key.orElse(null), "value", value.orElse(null));
    }
  }

  public record Problem(String place, String reason) {}

  public static InputCheck of(RecordInput input, RowOptions options) throws IOException {
    long records = 0;
    List<Shown> preview = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    while (problems.size() < MAX_PROBLEMS) {
      try {
        Optional<NewRecord> next = input.next();
        if (next.isEmpty()) {
          break;
        }
        if (records++ < PREVIEW_RECORDS) {
          EncodedRecord record = RecordInput.encoded(next.get(), 0);
          preview.add(
              new Shown(
                  input.place(),
                  shown("key", record.key(), record.headers(), options),
                  shown("value", record.value(), record.headers(), options)));
        }
      } catch (BadLineException bad) {
        problems.add(new Problem(input.place(), bad.getMessage()));
      }
    }
    return new InputCheck(records, preview, problems);
  }

  private static Optional<String> shown(
      String part, byte[] data, List<Header> headers, RowOptions options) {
    return Optional.ofNullable(data)
        .map(bytes -> options.schemas().decode(part, bytes, headers))
        .flatMap(bytes -> options.format(part).print(bytes).or(() -> DataFormat.AUTO.print(bytes)))
        .map(
            text ->
                text.codePointCount(0, text.length()) > PREVIEW_CHARS
                    ? text.substring(0, text.offsetByCodePoints(0, PREVIEW_CHARS)) + "..."
                    : text);
  }
}
