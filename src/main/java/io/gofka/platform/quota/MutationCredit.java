package io.gofka.platform.quota;

/**
 * The token bucket of KIP-599. Credit grows at the rate of the quota, up to that of a whole window.
 * A change of any size may begin while the credit isn't negative.
 *
 * <p>Not thread-safe. Times are monotonic, and rates are per second.
 */
final class MutationCredit {
  private final QuotaWindow window;

  /** Cut down to the burst at the first use. */
  private double credit = Double.MAX_VALUE;

  private long updatedMs;

  MutationCredit(QuotaWindow window, long nowMs) {
    this.window = window;
    this.updatedMs = nowMs;
  }

  /** A negative amount is given back. */
  void spend(double amount, double rate, long nowMs) {
    credit = Math.min(burst(rate), credit(rate, nowMs) - amount);
    updatedMs = Math.max(updatedMs, nowMs);
  }

  double credit(double rate, long nowMs) {
    return Math.min(burst(rate), credit + rate * (Math.max(0, nowMs - updatedMs) / 1_000.0));
  }

  /** Time until the credit is no longer negative. */
  long throttleMs(double rate, long nowMs) {
    return Math.max(0, Math.round(-credit(rate, nowMs) / rate * 1_000));
  }

  boolean isFull(double rate, long nowMs) {
    return credit(rate, nowMs) >= burst(rate);
  }

  private double burst(double rate) {
    return window.wholeMs() / 1_000.0 * rate;
  }
}
