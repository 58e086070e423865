package io.gofka.metadata.node;

/**
 * How long a node that is told to stop still waits for its permit. A caller on another machine,
 * such as the preStop hook of Kubernetes, gets only advice, because anybody could be that caller. A
 * signal right after the answer proves that it was meant.
 *
 * <p>Confined to one thread, without I/O or clock; all times are monotonic.
 */
final class LastAdvice {
  /** Time after an answer in which a signal belongs to it. */
  static final long FOLLOWS_MS = 10_000;

  private long followedUntilMs = Long.MIN_VALUE;
  private long deadlineMs;

  /**
   * @param callersDeadlineMs until when the caller was willing to wait
   */
  void onAnswered(long callersDeadlineMs, long nowMs) {
    // A second caller must not shorten the wait that the first has asked for.
    deadlineMs =
        nowMs < followedUntilMs ? Math.max(deadlineMs, callersDeadlineMs) : callersDeadlineMs;
    followedUntilMs = nowMs + FOLLOWS_MS;
  }

  /** 0 for a stop without waiting. */
  long timeLeftMs(long nowMs) {
    return nowMs < followedUntilMs ? Math.max(0, deadlineMs - nowMs) : 0;
  }
}
