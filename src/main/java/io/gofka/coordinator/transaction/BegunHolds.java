package io.gofka.coordinator.transaction;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The ids of the latest holds that this broker has begun for one partition of {@code
 * __transaction_state}. They outlive an election: otherwise a late duplicate of a request could
 * begin an interrupted {@link CommitHold} again, and the release would confirm it.
 */
final class BegunHolds {
  /** With the minimum distance between holds, these are the holds of 25 seconds or more. */
  private static final int MAX_REMEMBERED = 256;

  private final Deque<Long> ids = new ArrayDeque<>();

  /** Returns false if the hold has begun before. */
  boolean tryBegin(long holdId) {
    if (ids.contains(holdId)) {
      return false;
    }
    if (ids.size() == MAX_REMEMBERED) {
      ids.removeFirst();
    }
    ids.addLast(holdId);
    return true;
  }
}
