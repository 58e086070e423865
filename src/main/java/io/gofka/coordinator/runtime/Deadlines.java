package io.gofka.coordinator.runtime;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The timers of a {@link StateMachine}, in monotonic ms: for the next heartbeat of a member, for
 * example, or for the end of a transaction. Each timer has at most one deadline.
 *
 * @param <T> names a timer; compared by {@code equals}
 */
public final class Deadlines<T> {
  /**
   * A tick that is later than this means that the whole process was paused. Requests that clients
   * sent in time are still waiting in the sockets, so no deadline has really passed.
   */
  public static final long STANDSTILL_MS = 1_000;

  /** Added to the length of the pause: time for clients to send their next request. */
  private static final long STANDSTILL_GRACE_MS = 3_000;

  private record Entry<T>(long deadlineMs, long sequence, T timer) {}

  private final Map<T, Entry<T>> entries = new HashMap<>();
  private final TreeSet<Entry<T>> queue =
      new TreeSet<>(
          Comparator.<Entry<T>>comparingLong(Entry::deadlineMs).thenComparingLong(Entry::sequence));
  private long nextSequence;

  /** Sets the deadline of {@code timer}, in place of an earlier one. */
  public void arm(T timer, long deadlineMs) {
    cancel(timer);
    Entry<T> entry = new Entry<>(deadlineMs, nextSequence++, timer);
    entries.put(timer, entry);
    queue.add(entry);
  }

  /** Sets the deadline of {@code timer} unless it has one. */
  public void armIfAbsent(T timer, long deadlineMs) {
    if (!entries.containsKey(timer)) {
      arm(timer, deadlineMs);
    }
  }

  public void cancel(T timer) {
    Entry<T> entry = entries.remove(timer);
    if (entry != null) {
      queue.remove(entry);
    }
  }

  /** The earliest deadline. */
  public OptionalLong next() {
    return queue.isEmpty() ? OptionalLong.empty() : OptionalLong.of(queue.first().deadlineMs);
  }

  /**
   * To be called with each tick, before {@link #pollDue}: postpones all deadlines if the process
   * was paused.
   */
  public void allowForStandstill(long nowMs) {
    if (queue.isEmpty() || nowMs - queue.first().deadlineMs <= STANDSTILL_MS) {
      return;
    }
    long byMs = nowMs - queue.first().deadlineMs + STANDSTILL_GRACE_MS;
    for (Entry<T> entry : List.copyOf(queue)) {
      arm(entry.timer, entry.deadlineMs + byMs);
    }
  }

  /**
   * Time was skipped: all deadlines come earlier.
   *
   * @param leastMs how long a timer runs at least from now on, unless its deadline was earlier
   */
  public void skip(long nowMs, long byMs, ToLongFunction<T> leastMs) {
    for (Entry<T> entry : List.copyOf(queue)) {
      long earliestMs = Math.min(entry.deadlineMs, nowMs + leastMs.applyAsLong(entry.timer));
      arm(entry.timer, Math.max(entry.deadlineMs - byMs, earliestMs));
    }
  }

  /** Removes and returns the first timer whose deadline is {@code nowMs} or earlier. */
  public Optional<T> pollDue(long nowMs) {
    if (queue.isEmpty() || queue.first().deadlineMs > nowMs) {
      return Optional.empty();
    }
    Entry<T> entry = queue.pollFirst();
    entries.remove(entry.timer);
    return Optional.of(entry.timer);
  }

  /** Removes and returns all timers that are due, the earliest first. */
  public List<T> pollAllDue(long nowMs) {
    List<T> due = new ArrayList<>();
    for (Optional<T> next = pollDue(nowMs); next.isPresent(); next = pollDue(nowMs)) {
      due.add(next.get());
    }
    return due;
  }

  /** The earlier of two deadlines, of which either may be missing. */
  public static OptionalLong earliest(OptionalLong one, OptionalLong other) {
    return one.isEmpty() || (other.isPresent() && other.getAsLong() < one.getAsLong())
        ? other
        : one;
  }
}
