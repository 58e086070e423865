package io.gofka.streams.status;

import io.vertx.core.json.JsonObject;

/**
 * What an application does in a {@link io.gofka.streams.task.Doubt}, as far as {@code APP.streams}
 * tells. Each start stores it in the record {@code strictness}, which earlier releases ignore.
 *
 * <p>Release 0.4.0 is always strict, and leaves no such record. Its records {@code stop} and {@code
 * times} give it away: they lack the field {@link #MAY_BE_LENIENT}.
 */
public enum Strictness {
  /** The application is new, or only earlier releases have run it. */
  UNKNOWN,
  /** It goes on, as release 0.3.0 did. */
  LENIENT,
  /** It stops or waits. */
  STRICT;

  static final String KEY = "strictness";
  static final String MAY_BE_LENIENT = "mayBeLenient";

  JsonObject toJson() {
    return JsonObject.of("lenient", this == LENIENT);
  }

  static Strictness read(Fields record) {
    return record.isTrue("lenient") ? LENIENT : STRICT;
  }
}
