/**
 * Metrics that clients push to a broker (KIP-714).
 *
 * <p>{@link io.gofka.broker.telemetry.Subscription}s say which clients send what. {@link
 * io.gofka.broker.telemetry.PushingClients} checks their requests and keeps the latest values,
 * {@link io.gofka.broker.telemetry.OtlpMetrics} reads what they send, and {@link
 * io.gofka.broker.telemetry.TelemetryVerticle} runs both.
 */
package io.gofka.broker.telemetry;
