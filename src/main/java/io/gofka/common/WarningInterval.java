package io.gofka.common;

/** Limits a repeated warning to once in an interval. Confined to one thread. */
public final class WarningInterval {
  private final long intervalMs;
  private long nextMs = Long.MIN_VALUE;

  public WarningInterval(long intervalMs) {
    this.intervalMs = intervalMs;
  }

  /** Whether a warning may be logged now. */
  public boolean isOver(long nowMs) {
    return nowMs >= nextMs;
  }

  /** Call it when the warning is logged. */
  public void begin(long nowMs) {
    nextMs = nowMs + intervalMs;
  }

  /** Whether a warning may be logged now; if so, the next interval begins. */
  public boolean tryBegin(long nowMs) {
    boolean isOver = isOver(nowMs);
    if (isOver) {
      begin(nowMs);
    }
    return isOver;
  }
}
