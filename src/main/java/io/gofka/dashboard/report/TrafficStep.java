package io.gofka.dashboard.report;

/**
 * Bytes per second that clients have sent and fetched in one step of the traffic chart. Steps are
 * numbered since 1970.
 */
public record TrafficStep(long in, long out) {
  public static final long STEP_MS = 5_000;

  /** 15 minutes. */
  public static final int STEPS = 180;

  public TrafficStep plus(TrafficStep more) {
    return new TrafficStep(in + more.in, out + more.out);
  }
}
