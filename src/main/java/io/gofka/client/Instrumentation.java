package io.gofka.client;

/**
 * Metrics or spans for {@link Gofka.Builder#instrument}. Get one from {@link MicrometerMetrics} or
 * {@link OpenTelemetryTracing}; several clients may share it.
 */
public interface Instrumentation {}
