package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;
import java.util.Map;
import java.util.Optional;

/**
 * The requests of one API.
 *
 * @param errors rate of the responses that report any
 * @param p50 milliseconds that those of the last ten seconds took; empty when there was none. A
 *     fetch may wait for records, which counts
 */
public record ReportedRequests(
    double rate, double errors, Optional<Double> p50, Optional<Double> p99) {
  /** By the name of the API, such as {@code Produce}. */
  public static final Section<Map<String, ReportedRequests>> SECTION = new Section<>("requests") {};
}
