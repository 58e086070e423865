package io.gofka.tools.admin;

import io.gofka.common.Clock;
import java.time.Duration;

/**
 * Decides how long a slow request is repeated. One attempt can outlast the time limit, so a request
 * also gets a least number of attempts: it survives several restarts during a rolling upgrade.
 */
final class Outage {
  private static final int MIN_ATTEMPTS = 5;

  private final Duration limit;
  private int failures;
  private long firstFailureMs;

  /**
   * @param limit from the first failure on; zero for a single attempt
   */
  Outage(Duration limit) {
    this.limit = limit;
  }

  /** Counts a failed attempt, and tells whether another attempt follows. */
  boolean goesOn() {
    long nowMs = Clock.SYSTEM.nowMs();
    if (failures == 0) {
      firstFailureMs = nowMs;
    }
    failures++;
    return !limit.isZero()
        && (failures < MIN_ATTEMPTS || nowMs - firstFailureMs < limit.toMillis());
  }
}
