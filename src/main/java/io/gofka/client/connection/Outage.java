package io.gofka.client.connection;

import java.util.Optional;

/**
 * Decides what to log while no node of a cluster can be reached. Without it, a consumer whose
 * brokers are away would look like one that has nothing to do. Restarts that take less than some
 * seconds aren't worth a line. Reads no clock.
 */
final class Outage {
  static final int PATIENCE_MS = 3_000;
  static final int PAUSE_MS = 60_000;

  private Optional<Long> nextLineMs = Optional.empty();
  private boolean isLogged;
  private boolean isTurnedAway;
  private volatile boolean isReached;

  /** Whether a node has answered, and no warning has followed. From any thread. */
  boolean isReached() {
    return isReached;
  }

  /** The warning to log now, if any, because a connection has failed. */
  Optional<String> onFailed(String problem, long nowMs) {
    if (nextLineMs.isEmpty()) {
      nextLineMs = Optional.of(nowMs + PATIENCE_MS);
    }
    if (nowMs < nextLineMs.get()) {
      return Optional.empty();
    }
    nextLineMs = Optional.of(nowMs + PAUSE_MS);
    isLogged = true;
    isReached = false;
    return Optional.of("No broker can be reached; trying again. Last problem: " + problem);
  }

  /** As {@link #onFailed}, for a connection that was opened, and closed at its first request. */
  Optional<String> onTurnedAway(String problem, long nowMs) {
    isTurnedAway = true;
    return onFailed(problem, nowMs);
  }

  /** As {@link #onAnswered}, unless nodes open connections only to turn the client away. */
  Optional<String> onOpened() {
    return isTurnedAway ? Optional.empty() : onAnswered();
  }

  /** The line to log now, if any, because a node has answered. */
  Optional<String> onAnswered() {
    boolean wasLogged = isLogged;
    nextLineMs = Optional.empty();
    isLogged = false;
    isTurnedAway = false;
    isReached = true;
    return wasLogged ? Optional.of("Brokers can be reached again") : Optional.empty();
  }
}
