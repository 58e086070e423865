package io.gofka.client;

import io.gofka.client.observe.OpenTelemetryTracer;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Objects;

/** Spans of client and Streams; needs {@code io.opentelemetry:opentelemetry-api} 1.31 or later. */
public final class OpenTelemetryTracing {
  private OpenTelemetryTracing() {}

  /**
   * Sends, calls of handlers and transactions get spans. Records carry their trace in the headers
   * of the configured propagators, such as {@code traceparent}.
   */
  public static Instrumentation of(OpenTelemetry openTelemetry) {
    return new OpenTelemetryTracer(Objects.requireNonNull(openTelemetry, "openTelemetry"));
  }
}
