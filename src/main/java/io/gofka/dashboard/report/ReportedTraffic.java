package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;
import java.util.Map;
import java.util.Optional;

/**
 * What clients send to a node and fetch from it. A figure is empty until it has been measured.
 *
 * @param connections that are open
 * @param in rate of the bytes that clients send
 * @param out rate of the bytes that they fetch
 * @param recordsIn rate of the records that they send
 * @param produceP50 milliseconds that the produce requests of the last ten seconds took
 */
public record ReportedTraffic(
    int connections,
    Optional<Double> in,
    Optional<Double> out,
    Optional<Double> recordsIn,
    Optional<Double> produceP50,
    Optional<Double> produceP99) {
  public static final Section<ReportedTraffic> SECTION = new Section<>("traffic") {};

  /** The last steps, by their number. */
  public static final Section<Map<Long, TrafficStep>> HISTORY = new Section<>("trafficSteps") {};
}
