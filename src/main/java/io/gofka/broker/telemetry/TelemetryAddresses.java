package io.gofka.broker.telemetry;

import io.gofka.platform.bus.Address;

/** The addresses of the metrics that clients push. */
public final class TelemetryAddresses {
  /**
   * Which metrics a client is to push. Answered by TelemetryVerticle, on brokers. Errors:
   * THROTTLING_QUOTA_EXCEEDED, INVALID_REQUEST.
   */
  public static final Address<ClientTraits, RequestedMetrics> TELEMETRY_SUBSCRIPTION =
      new Address<>("telemetry.subscription");

  /**
   * A client's metrics. Errors: the same, and UNKNOWN_SUBSCRIPTION_ID,
   * UNSUPPORTED_COMPRESSION_TYPE, TELEMETRY_TOO_LARGE, INVALID_RECORD.
   */
  public static final Address<MetricsPush, Void> TELEMETRY_PUSH = new Address<>("telemetry.push");

  /** What clients have pushed. Answered by TelemetryVerticle, on brokers. No errors. */
  public static final Address<ListPushed, ListPushed.Pushed> TELEMETRY_LIST =
      new Address<>("telemetry.list");

  private TelemetryAddresses() {}
}
