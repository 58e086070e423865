package io.gofka.dashboard.login.sso;

import io.gofka.common.Clock;

/** A clock that stands still until the test sets it. */
final class TestClock implements Clock {
  long nowMs;

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public long timestampMs() {
    throw new AssertionError("Sessions must not depend on the date.");
  }
}
