package io.gofka.streams.task;

import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.JoinPlan;
import java.util.ArrayList;
import java.util.List;

/** A {@link JoinPlan.Lane} in one task. */
abstract class Lane {
  /** A change that is written within this time of a live record may be seen or not. */
  private static final long LIVE_MS = 1_000;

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
  int rank;

  /** Of the next record, after {@link #look}; {@code null} when no record is at hand. */
  Place next;

  /** The timestamp of the record that was chosen last. */
  long reachedMs = Times.NONE;

  /** Sets {@link #next}. Returns a step that needs no waiting, or {@code null}. */
  abstract Step look();

  /** The step of the next record. */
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

  final boolean holdsBack(Lane waiting) {
    return (next != null && isBefore(next.orderMs(), waiting)) || mayGetEarlier(waiting);
  }

  /** Whether a record of this lane with that timestamp goes before the next record of a lane. */
  final boolean isBefore(long orderMs, Lane other) {
    return orderMs == other.next.orderMs() ? rank < other.rank : orderMs < other.next.orderMs();
  }
}
