package io.gofka.streams.status;

import io.vertx.core.json.JsonObject;

/**
 * Why an instance has stopped by itself: the record {@code stop}. The next start deletes it.
 *
 * @param cause may quote a record
 */
public record LastStop(String cause, long timestampMs) {
  static final String KEY = "stop";

  /** The remedy comes last, so a cause may be longer than other texts. */
  private static final int MAX_CAUSE_CHARS = 2_000;

  JsonObject toJson() {
    return JsonObject.of(
        "cause", Fields.shortened(cause, MAX_CAUSE_CHARS), "timestampMs", timestampMs);
  }

  static LastStop read(Fields stop) {
    return new LastStop(stop.text("cause", MAX_CAUSE_CHARS), stop.count("timestampMs"));
  }
}
