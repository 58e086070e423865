package io.gofka.coordinator.runtime;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;

/**
 * How long requests wait until their records are committed. Part of {@link CoordinatorCore}.
 *
 * <p>While an in-sync replica lags, no record is committed, possibly until the replica is removed
 * from the ISR. The coordinator keeps waiting, because its records are in the log and take effect
 * as soon as they are committed. The clients get a retriable error after the timeout. So a request
 * may take effect after it has failed, and the client's next attempt may repeat it.
 */
final class CommitTimeouts<R> {
  private record Waiting<R>(long requestId, long deadlineMs, Effect<R> whenLate) {}

  private final long timeoutMs;

  /** In the order of their deadlines, since all wait equally long. */
  private final Deque<Waiting<R>> queue = new ArrayDeque<>();

  private final Set<Long> open = new HashSet<>();

  CommitTimeouts(long timeoutMs) {
    this.timeoutMs = timeoutMs;
  }

  /**
   * @param whenLate the effect that answers the request if it takes too long
   */
  void begin(long requestId, Effect<R> whenLate, long nowMs) {
    open.add(requestId);
    queue.add(new Waiting<>(requestId, nowMs + timeoutMs, whenLate));
  }

  /**
   * The outcome is known.
   *
   * @return false when the request was late and has been answered
   */
  boolean end(long requestId) {
    return open.remove(requestId);
  }

  /** When {@link #onTick} is due. */
  OptionalLong nextDeadlineMs() {
    while (!queue.isEmpty() && !open.contains(queue.peek().requestId)) {
      queue.remove();
    }
    return queue.isEmpty() ? OptionalLong.empty() : OptionalLong.of(queue.peek().deadlineMs);
  }

  void onTick(Step<R> step) {
    while (!queue.isEmpty() && queue.peek().deadlineMs <= step.nowMs()) {
      Waiting<R> late = queue.remove();
      if (end(late.requestId)) {
        step.add(late.whenLate);
      }
    }
  }
}
