package io.gofka.client.group;

import io.gofka.client.connection.RetryBackoff;
import io.gofka.common.Backoff;
import java.util.random.RandomGenerator;

/** When a member sends its next request, and to which one it still expects an answer. */
final class Turns {
  private static final int RETRY_MS = 50;
  private static final int MAX_RETRY_MS = 1_000;

  /**
   * One rebalance is often followed by another, of which members learn by heartbeats. So the first
   * ones come soon, each after twice the time of the one before.
   */
  private static final int FIRST_HEARTBEAT_MS = 100;

  /** An interval of zero in an answer must not make the member send without a pause. */
  private static final int MIN_HEARTBEAT_MS = 10;

  private final int heartbeatIntervalMs;
  private final Backoff pauses;
  private boolean awaiting;
  private long dueMs = Long.MAX_VALUE;
  private int heartbeatPauseMs;

  /** Grows with each request and whenever earlier ones don't matter any more. */
  private int turn;

  Turns(int heartbeatIntervalMs, RetryBackoff backoff, RandomGenerator random) {
    this.heartbeatIntervalMs = heartbeatIntervalMs;
    this.pauses = backoff.or(RETRY_MS, MAX_RETRY_MS).begin(random);
  }

  /** A request is sent; its answer has to bring back this number. */
  int begin() {
    awaiting = true;
    return ++turn;
  }

  /** An answer has come. Returns whether it is the one that is expected. */
  boolean end(int toTurn) {
    boolean expected = awaiting && toTurn == turn;
    awaiting &= !expected;
    return expected;
  }

  /** Answers to earlier requests don't matter any more, and the next request is due. */
  void startOver(long nowMs) {
    awaiting = false;
    turn++;
    dueMs = nowMs;
  }

  void retryLater(long nowMs) {
    dueMs = nowMs + pauses.nextMs();
  }

  /** The first heartbeat of a generation is next. */
  void beginHeartbeats(long nowMs) {
    shortenHeartbeats();
    heartbeatLater(nowMs);
  }

  /** The assignment has changed, so the next heartbeats come soon. */
  void shortenHeartbeats() {
    heartbeatPauseMs = FIRST_HEARTBEAT_MS;
  }

  /** As {@link #heartbeatLater}, with an interval that the coordinator has asked for. */
  void heartbeatWithin(int intervalMs, long nowMs) {
    heartbeatLater(nowMs);
    dueMs = Math.min(dueMs, nowMs + Math.max(MIN_HEARTBEAT_MS, intervalMs));
  }

  boolean isAwaiting() {
    return awaiting;
  }

  /** The coordinator has answered: the next heartbeat is due after its interval. */
  void heartbeatLater(long nowMs) {
    pauses.reset();
    heartbeatPauseMs = Math.min(heartbeatPauseMs, heartbeatIntervalMs);
    dueMs = nowMs + heartbeatPauseMs;
    heartbeatPauseMs *= 2;
  }

  /** When the next request is due; never while an answer is expected. */
  long dueMs() {
    return awaiting ? Long.MAX_VALUE : dueMs;
  }
}
