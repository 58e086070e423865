package io.gofka.chaos.traffic;

/** How many records are due, at a constant rate. After a pause it doesn't make up for it. */
final class Pace {
  private static final long MOST_LATE_MS = 500;

  private final long perSecond;
  private double lastMs;

  Pace(long perSecond, long nowMs) {
    this.perSecond = perSecond;
    this.lastMs = nowMs;
  }

  /** Records since the last call. */
  int due(long nowMs) {
    lastMs = Math.max(lastMs, (double) nowMs - MOST_LATE_MS);
    int due = (int) ((nowMs - lastMs) * perSecond / 1_000);
    lastMs += due * 1_000.0 / perSecond;
    return due;
  }
}
