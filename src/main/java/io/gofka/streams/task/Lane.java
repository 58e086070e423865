package io.gofka.streams.task;

import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.JoinPlan;
import java.util.ArrayList;
import java.util.List;

/** A {@link JoinPlan.Lane} in one task. */
abstract class Lane {
  /** A change that is written within this time of a live record may be seen or not. */
  static final long LIVE_MS = 1_000;

  /** A record doesn't wait for input that is written this much later, whatever its timestamp. */
  private static final long OVERTAKE_AFTER_MS = 5_000;

  /**
   * What decides when a record goes.
   *
   * @param orderMs its timestamp; {@link Times#NONE} goes first
   * @param sinceMs monotonic: a sender that has caught up since then has nothing before the record
   */
  record Place(long orderMs, long sinceMs) {
    /**
     * @param seen when the record was known to exist
     */
    static Place of(long orderMs, Now seen) {
      boolean isLive = orderMs >= seen.timestampMs() - LIVE_MS;
      return new Place(orderMs, seen.nowMs() - (isLive ? LIVE_MS : 0));
    }
  }

  final List<Lane> awaited = new ArrayList<>();
  final List<JoinPlan.Calls> calls = new ArrayList<>();

  /** The stages whose due entries wait for the same lanes as this lane's records. */
  final List<Stage> timed = new ArrayList<>();

  JoinPlan.Rank rank = JoinPlan.Rank.TABLE;

  /** Of the next record, after {@link #look}; {@code null} when no record is at hand. */
  Place next;

  /** The timestamp of the record that was chosen last. */
  long reachedMs = Times.NONE;

  /** The entries of {@link #timed} that are due before this timestamp wait for no lane any more. */
  long releasedMs = Times.NONE;

  /** Sets {@link #next}. Returns a step that needs no waiting, or {@code null}. */
  abstract Step look();

  /** The step of the next record; {@code null} while its operator is full. */
  abstract Step choose();

  /** The key of the chosen record; may be {@code null}. */
  abstract Datum<?> key();

  abstract boolean hasBacklog();

  long storedRecords() {
    return 0;
  }

  /** Whether the next record has been let through already, and waits for no lane again. */
  boolean isChosen() {
    return false;
  }

  /** Whether a record that isn't at hand may have to go before the next record of a lane. */
  abstract boolean mayGetEarlier(Lane waiting);

  /** A step that brings such a record closer, or {@code null}. */
  Step readOn(Lane waiting) {
    return null;
  }

  /** Monotonic: the records from all input that existed then have left this lane. */
  long doneAtMs() {
    return Long.MIN_VALUE;
  }

  /** Returns whether {@link #next} is now a record that only much newer input holds back. */
  boolean lookForOvertaker(long nowMs) {
    long writtenByMs = next.sinceMs() + OVERTAKE_AFTER_MS;
    return nowMs >= writtenByMs
        && awaited.stream().noneMatch(lane -> lane.holdsBack(this, writtenByMs));
  }

  /** Counts only the records from input that existed at a monotonic time. */
  boolean holdsBack(Lane waiting, long writtenByMs) {
    return holdsBack(waiting) && doneAtMs() < writtenByMs;
  }

  /**
   * Whether a window, a timer or a deletion that may be waiting has to go before the next record.
   */
  final boolean isBehindEntries() {
    for (int i = 0; i < timed.size() && next.orderMs() > releasedMs; i++) {
      if (timed.get(i).isDueAt(next.orderMs())) {
        return true;
      }
    }
    return false;
  }

  final boolean holdsBack(Lane waiting) {
    return (next != null && isBefore(next.orderMs(), waiting)) || mayGetEarlier(waiting);
  }

  /** Whether a record of this lane with that timestamp goes before the next record of a lane. */
  final boolean isBefore(long orderMs, Lane other) {
    return orderMs == other.next.orderMs()
        ? rank.compareTo(other.rank) < 0
        : orderMs < other.next.orderMs();
  }
}
