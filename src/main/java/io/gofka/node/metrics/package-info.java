/**
 * The HTTP server of a node: {@code /metrics} in Prometheus' text format, {@code /health/live} and
 * {@code /health/ready} for health checks.
 *
 * <p>{@link io.gofka.node.metrics.MetricsVerticle} collects the figures for each request, so that
 * they cost nothing when they aren't used.
 */
package io.gofka.node.metrics;
