package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;
import java.util.Map;

/**
 * A connection of a Kafka client.
 *
 * @param in rate of the bytes that the node receives
 * @param out rate of the bytes that it sends
 */
public record ReportedConnection(
    String client, String software, String address, long since, double in, double out) {
  /** The busiest ones by their numbers, for the interest {@code {most: number}}. */
  public static final Section<Map<Long, ReportedConnection>> SECTION =
      new Section<>("connections") {};
}
