package io.gofka.coordinator.share.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/** What the members of a simulation have seen and done, and the promises about that. */
final class ShareHistory {
  /** A lock, as far as the member can rely on it without a renewal. */
  record Held(long offset, String member, int leaderEpoch, long untilMs) {}

  final Set<Long> accepted = new HashSet<>();
  final Map<Integer, Long> electionsMs = new HashMap<>();
  final Set<Long> rejected = new HashSet<>();
  final Set<Long> deadLetters = new HashSet<>();

  private final MemoryShareState state;
  private final int limit;
  private final int backoffMs;
  private final Map<Long, TreeSet<Integer>> counts = new HashMap<>();
  private final Map<Long, List<Held>> holders = new HashMap<>();
  private final Map<Long, Integer> countWhenConfirmed = new HashMap<>();

  /** The earliest time at which each delivery can have ended. */
  private final Map<Held, Long> endsMs = new HashMap<>();

  private final Map<Long, Held> lastDeliveries = new HashMap<>();

  /**
   * @param backoffMs after the first delivery; the maximum is three times as long
   */
  ShareHistory(MemoryShareState state, int limit, int backoffMs) {
    this.backoffMs = backoffMs;
    this.state = state;
    this.limit = limit;
  }

  void onDelivered(Held held, int count, long nowMs) {
    long offset = held.offset();
    assertTrue(count <= limit, () -> offset + " is delivered beyond its limit");
    assertTrue(count <= state.deliveryCount(offset), () -> offset + " has an unstored count");
    assertTrue(
        counts.computeIfAbsent(offset, first -> new TreeSet<>()).add(count),
        () -> offset + " is delivered twice with count " + count);
    // An answer of a replaced leader may be late, but it can't be a new delivery.
    assertTrue(
        count <= countWhenConfirmed.getOrDefault(offset, limit),
        () -> offset + " is delivered after a confirmed accept or reject");
    List<Held> earlier = holders.computeIfAbsent(offset, first -> new ArrayList<>());
    for (Held other : earlier) {
      assertFalse(
          other.leaderEpoch() == held.leaderEpoch() && other.untilMs() > nowMs,
          () -> offset + " has two holders");
    }
    earlier.add(held);
    checkBackoff(held, count, nowMs);
  }

  private void checkBackoff(Held held, int count, long nowMs) {
    Held last = lastDeliveries.put(held.offset(), held);
    endsMs.put(held, held.untilMs());
    long sinceMs =
        last != null && last.leaderEpoch() == held.leaderEpoch()
            ? endsMs.get(last)
            : electionsMs.getOrDefault(held.leaderEpoch(), 0L);
    assertTrue(
        backoffMs == 0 || nowMs - sinceMs >= (long) Math.min(count - 1, 3) * backoffMs,
        () -> held + " is delivery " + count + ", only " + (nowMs - sinceMs) + " ms later");
  }

  /** The member no longer relies on its locks. */
  void onDisconnected(String member, long nowMs) {
    holders.keySet().forEach(offset -> onReleased(offset, member, nowMs));
  }

  void onReleased(long offset, String member, long nowMs) {
    holders.get(offset).stream()
        .filter(held -> held.member().equals(member))
        .forEach(held -> endsMs.merge(held, nowMs, Math::min));
    holders.get(offset).removeIf(held -> held.member().equals(member));
  }

  /** Whether a member relies on a lock of this leader, and has not rejected the record. */
  boolean isHeld(long offset, int leaderEpoch, long nowMs) {
    return !rejected.contains(offset)
        && holders.getOrDefault(offset, List.of()).stream()
            .anyMatch(held -> held.leaderEpoch() == leaderEpoch && held.untilMs() > nowMs);
  }

  void onConfirmed(long offset) {
    countWhenConfirmed.putIfAbsent(offset, state.deliveryCount(offset));
  }

  /**
   * @param oneLeader then every stored count has been a delivery
   * @param isOwed false for the offsets that have no record to deliver
   */
  void checkAllDone(long endOffset, boolean oneLeader, LongPredicate isOwed) {
    assertEquals(endOffset, state.startOffset, "the group has reached the end");
    for (long offset : LongStream.range(0, endOffset).filter(isOwed).toArray()) {
      String story = offset + " with the deliveries " + counts.get(offset);
      assertTrue(accepted.contains(offset) || deadLetters.contains(offset), story + " is lost");
      if (deadLetters.contains(offset) && !rejected.contains(offset)) {
        assertEquals(limit, state.deliveryCount(offset), story + " is given up early");
      }
      if (oneLeader) {
        TreeSet<Integer> all = counts.get(offset);
        assertEquals(all.last(), all.size(), story + " has lost a delivery");
      }
    }
  }
}
