package io.gofka.platform.quota;

import java.util.List;

/**
 * Asks how a node's quotas are used.
 *
 * @param most how many clients the answer names
 */
public record MeasureQuotas(int most) {
  /**
   * @param accounts how many rates are measured
   * @param busiest those that are closest to their limit, or furthest above it
   */
  public record Measures(List<Throttled> throttled, int accounts, List<Use> busiest) {}

  /** Requests or connections that were above a quota since the start, and their throttle times. */
  public record Throttled(QuotaKind kind, long count, long totalMs) {}

  /**
   * @param user or address; empty if the quota is shared by all
   * @param clientId empty if the quota is shared by all
   * @param ratio of the measured rate to the limit
   */
  public record Use(QuotaKind kind, String user, String clientId, double ratio) {}
}
