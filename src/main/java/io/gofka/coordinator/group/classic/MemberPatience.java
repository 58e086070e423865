package io.gofka.coordinator.group.classic;

import io.gofka.coordinator.group.classic.ClassicTimer.Kind;

/**
 * How long the members of a {@link ClassicGroup} need to show that they are alive, after a test has
 * skipped some time: they send heartbeats at intervals that only they know.
 */
final class MemberPatience {
  /** The default of {@code heartbeat.interval.ms}, for members that have sent no two heartbeats. */
  private static final long USUAL_INTERVAL_MS = 3_000;

  /** A busy machine delays heartbeats. */
  private static final long LEAST_MARGIN_MS = 1_000;

  private static final long NONE = -1;

  private long lastHeartbeatMs = NONE;
  private long intervalMs = NONE;

  void onHeartbeat(long nowMs) {
    if (lastHeartbeatMs != NONE) {
      intervalMs = Math.max(intervalMs, nowMs - lastHeartbeatMs);
    }
    lastHeartbeatMs = nowMs;
  }

  /** There are no heartbeats during a rebalance. */
  void onRebalance() {
    lastHeartbeatMs = NONE;
  }

  long ms() {
    long usualMs = intervalMs == NONE ? USUAL_INTERVAL_MS : intervalMs;
    return usualMs + Math.max(LEAST_MARGIN_MS, usualMs / 2);
  }

  /** How long a timer of a group has to run. */
  static long ms(ClassicGroup group, ClassicTimer timer) {
    if (timer.kind() == Kind.SESSION) {
      return group.has(timer.memberId()) ? ms(group.member(timer.memberId())) : 0;
    }
    return group.initialDelay().isPresent()
        ? 0
        : group.members().stream().mapToLong(member -> member.patience().ms()).max().orElse(0);
  }

  private static long ms(ClassicMember member) {
    // A request under way is answered in its own time.
    return member.awaitsJoin() || member.awaitsSync() ? Integer.MAX_VALUE : member.patience().ms();
  }
}
