package io.gofka.coordinator.group.epoch;

import java.util.OptionalLong;

/**
 * The heartbeat interval that members are told. They learn of changes only through heartbeats, and
 * one change is often followed by others, as when an application starts. So the interval is short
 * after a change, and grows back to the configured one.
 */
final class HeartbeatPace {
  /** Keeps one group at about 500 heartbeats per second. */
  private static final int MS_PER_MEMBER = 2;

  /** A member that waits for units asks at least once in so many short intervals. */
  private static final int MAX_WAITING_INTERVALS = 5;

  private OptionalLong changedMs = OptionalLong.empty();

  void onChange(long nowMs) {
    changedMs = OptionalLong.of(nowMs);
  }

  /**
   * @param shortMs 0 for none
   * @param waiting whether the member waits for units or for the next target assignment
   */
  int intervalMs(int usualMs, int shortMs, int numMembers, boolean waiting, long nowMs) {
    if (shortMs == 0) {
      return usualMs;
    }
    long leastMs = Math.max(shortMs, (long) MS_PER_MEMBER * numMembers);
    long mostMs = waiting ? Math.min(usualMs, MAX_WAITING_INTERVALS * leastMs) : usualMs;
    long grownMs = changedMs.isPresent() ? (nowMs - changedMs.getAsLong()) / 2 : mostMs;
    return (int) Math.min(mostMs, Math.max(leastMs, grownMs));
  }
}
