package io.gofka.streams.instance;

/** Runs an action not later than at the earliest time that it has been set to. */
final class Alarm {
  private final Scope scope;
  private final Runnable action;
  private Scope waiting;
  private long atMs = Long.MAX_VALUE;

  Alarm(Scope scope, Runnable action) {
    this.scope = scope;
    this.action = action;
  }

  /**
   * @param timeMs monotonic; {@link Long#MAX_VALUE} for never
   */
  void set(long timeMs) {
    if (timeMs >= atMs) {
      return;
    }
    if (waiting != null) {
      waiting.end();
    }
    long nowMs = scope.now().nowMs();
    atMs = timeMs;
    waiting = scope.inner();
    waiting.later(
        Math.max(timeMs, nowMs + 1) - nowMs,
        () -> {
          waiting.end();
          atMs = Long.MAX_VALUE;
          action.run();
        });
  }
}
