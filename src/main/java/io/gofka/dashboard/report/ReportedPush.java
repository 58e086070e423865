package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;
import java.util.Map;
import java.util.Optional;

/**
 * The main figures that a client has pushed to this broker; of several series, the highest.
 *
 * @param series the number of all that it has pushed
 */
public record ReportedPush(
    String client,
    String address,
    int series,
    Optional<Double> latencyMs,
    Optional<Double> queueMs,
    Optional<Double> lag) {
  /** By client instance id, for the interest {@code {most: number}}. */
  public static final Section<Map<String, ReportedPush>> SECTION = new Section<>("pushed") {};
}
