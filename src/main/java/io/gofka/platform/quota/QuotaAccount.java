package io.gofka.platform.quota;

/** The use of one quota by the clients that share it. Thread-safe: they are on any data loop. */
final class QuotaAccount {
  private final QuotaWindow window;
  private final SampledRate rate;
  private final MutationCredit credit;

  /** Of the latest use. */
  private double limit;

  QuotaAccount(QuotaWindow window, double limit, long nowMs) {
    this.window = window;
    this.rate = new SampledRate(window);
    this.credit = new MutationCredit(window, nowMs);
    this.limit = limit;
    rate.add(0, nowMs); // A new account must not look idle before its first use.
  }

  /** Counts an amount; returns the throttle time. */
  synchronized long add(double amount, double limit, long nowMs) {
    this.limit = limit;
    rate.add(amount, nowMs);
    return rate.throttleMs(limit, nowMs);
  }

  /** Counts an amount only if it is within the limit; returns the throttle time otherwise. */
  synchronized long addIfAllowed(double amount, double limit, long nowMs) {
    long throttleMs = add(amount, limit, nowMs);
    if (throttleMs > 0) {
      rate.add(-amount, nowMs);
    }
    return throttleMs;
  }

  /**
   * The throttle time that an amount would cause; counts nothing. An amount that can never fit into
   * the window is allowed while the rate is within the limit, or it would wait forever.
   */
  synchronized long probe(double amount, double limit, long nowMs) {
    double probed = amount > limit * (window.wholeMs() / 1_000.0) ? 0 : amount;
    long throttleMs = add(probed, limit, nowMs);
    rate.add(-probed, nowMs);
    return throttleMs;
  }

  /** Spends credit, or gives it back; returns the throttle time. */
  synchronized long spend(double amount, double limit, long nowMs) {
    this.limit = limit;
    rate.add(amount, nowMs);
    credit.spend(amount, limit, nowMs);
    return credit.throttleMs(limit, nowMs);
  }

  /** Spends credit unless it is negative already; returns the throttle time in that case. */
  synchronized long spendIfAllowed(double amount, double limit, long nowMs) {
    long throttleMs = credit.throttleMs(limit, nowMs);
    if (throttleMs == 0) {
      spend(amount, limit, nowMs);
    }
    return throttleMs;
  }

  synchronized double usedRatio(long nowMs) {
    return Math.max(0, rate.perSecond(nowMs) / limit);
  }

  /** Whether a new account would behave the same. */
  synchronized boolean isIdle(long nowMs) {
    return rate.isEmpty(nowMs) && credit.isFull(limit, nowMs);
  }
}
