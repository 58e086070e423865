package io.gofka.client.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Header;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.context.propagation.TextMapPropagator;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenTelemetryTracerTest {
  private static final String PARENT = "00-" + "a".repeat(32) + "-" + "b".repeat(16) + "-01";

  @Test
  void spanReplacesTheTraceOfARecordAndKeepsItsOtherHeaders() {
    TextMapPropagator both =
        TextMapPropagator.composite(
            W3CTraceContextPropagator.getInstance(), W3CBaggagePropagator.getInstance());
    var tracer =
        new OpenTelemetryTracer(OpenTelemetry.propagating(ContextPropagators.create(both)));
    Span span = tracer.carriedBy(List.of(header("traceparent", PARENT)));

    List<Header> written =
        span.writeTo(
            List.of(
                header("traceparent", PARENT.replace('a', 'c')),
                header("tracestate", "of=another"),
                header("baggage", "2 suitcases")));

    assertEquals(
        List.of("baggage: 2 suitcases", "traceparent: " + PARENT),
        written.stream().map(it -> it.name() + ": " + new String(it.value(), UTF_8)).toList());
  }

  private static Header header(String name, String text) {
    return new Header(name, text.getBytes(UTF_8));
  }
}
