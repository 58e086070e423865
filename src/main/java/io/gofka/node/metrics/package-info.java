/**
 * The HTTP server of a node: {@code /metrics} in Prometheus' text format, {@code /health/live} and
 * {@code /health/ready} for health checks. {@code RegistryPortVerticle} is a second server, for the
 * schema registry alone.
 *
 * <p>{@code ScrapeShell} collects the figures for each request, so that they cost nothing but
 * counting when they aren't used. Each {@code …Metrics} writes those of one subject, and has the
 * limit on their series. The lag of groups is calculated by {@code dashboard.area.group}.
 */
package io.gofka.node.metrics;
