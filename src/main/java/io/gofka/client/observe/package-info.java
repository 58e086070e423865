/**
 * Metrics and spans of a client. Its parts report to its {@link io.gofka.client.observe.Observer},
 * which begins an {@link io.gofka.client.observe.Observation} for each send and each call of a
 * handler. {@link io.gofka.client.observe.Metric} lists the meters.
 *
 * <p>{@link io.gofka.client.observe.Meters}, {@link io.gofka.client.observe.Tracer} and {@link
 * io.gofka.client.observe.Span} do nothing by default. Only {@code MicrometerMeters} and {@code
 * OpenTelemetryTracer} know the optional libraries, and they call them through {@code Guard}, so
 * that no failure there reaches a record.
 */
package io.gofka.client.observe;
