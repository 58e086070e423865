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
   *
   * <p>These headers replace your headers of the same name. A record with a malformed header begins
   * a new trace. Exceptions of an exporter or propagator are logged once a minute, and don't affect
   * records.
   *
   * <ul>
   *   <li>{@code send TOPIC} is a child of the span that is current at the subscription, or else of
   *       the span in the record's headers. It ends with the answer, which arrives in the
   *       subscriber's span.
   *   <li>{@code process TOPIC}, for each try, is a child of the span in the record's headers. A
   *       batch has links to its records' spans instead. The span ends with the handler; with
   *       {@code stream()}, at {@code ack()}, {@code release()} or {@code reject()}.
   *   <li>{@code transaction} is a child of the span that is current at the subscription. It ends
   *       with the commit or abort.
   * </ul>
   *
   * <p>A handler is called in its span. Sends in its {@code Uni} are children of that span on any
   * thread. On another thread, your own code sees the span only with your framework's context
   * propagation. A dead letter continues the trace of its record. {@code read} makes no spans.
   */
  public static Instrumentation of(OpenTelemetry openTelemetry) {
    return new OpenTelemetryTracer(Objects.requireNonNull(openTelemetry, "openTelemetry"));
  }
}
