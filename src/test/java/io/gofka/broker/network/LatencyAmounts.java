package io.gofka.broker.network;

/** Latencies that a test makes up. */
public final class LatencyAmounts {
  private final Latencies latencies = new Latencies();

  public void add(int requests, double ms) {
    for (int i = 0; i < requests; i++) {
      latencies.add((long) (ms * 1e6));
    }
  }

  /** Those so far. */
  public Latencies now() {
    return latencies.copy();
  }
}
