package io.gofka.broker.telemetry;

import java.nio.ByteBuffer;

/**
 * A client sends its metrics.
 *
 * @param terminating whether this is its last push
 * @param compressionType as in record batches
 * @param metrics OTLP's MetricsData, compressed
 */
public record MetricsPush(
    ClientTraits client,
    int subscriptionId,
    boolean terminating,
    int compressionType,
    ByteBuffer metrics) {}
