package io.gofka.client.consume.order;

import io.gofka.client.consume.order.Lane.State;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * All lanes that have records, and those among them whose first record may start now. Has no clock:
 * times are parameters.
 */
final class Lanes {
  /** What the first record of a lane waits for. */
  enum Need {
    /** A handler, together with others or not. */
    ANY_HANDLER,
    /** A handler for it alone, after a list with it has failed. */
    OWN_HANDLER,
    /** No handler: it is given up. */
    DEAD_LETTER
  }

  private final Map<Object, Lane> lanes = new HashMap<>();
  private final Map<Need, Deque<Lane>> ready = new EnumMap<>(Need.class);
  private final PriorityQueue<Lane> resting =
      new PriorityQueue<>(Comparator.comparingLong(lane -> lane.restsUntilMs));

  Lanes() {
    for (Need need : Need.values()) {
      ready.put(need, new ArrayDeque<>());
    }
  }

  /** The lane of a partition, a key, or a single record. */
  Lane of(Object key) {
    return lanes.computeIfAbsent(key, Lane::new);
  }

  /** Whether a record of this lane could start at once. */
  boolean isFree(Object key) {
    Lane lane = lanes.get(key);
    return lane == null
        || (lane.waiting.isEmpty() && (lane.state != State.HELD || !lane.holder.started));
  }

  /** The first record that a handler has of this lane. */
  Optional<PendingRecord> holding(Object key) {
    return Optional.ofNullable(lanes.get(key))
        .filter(lane -> lane.state == State.HELD && lane.holder.started)
        .map(lane -> lane.holder.records.get(0));
  }

  /** Adds a record behind the others of its lane. */
  void add(PendingRecord record) {
    record.lane.waiting.addLast(record);
    record.stay.waitingBytes += record.sizeBytes();
    if (record.lane.state == State.IDLE) {
      release(record.lane);
    }
  }

  /** Moves the first record of a lane to the task that holds it. */
  void moveFirst(Lane lane, HandlerTask task) {
    PendingRecord record = lane.waiting.removeFirst();
    record.stay.waitingBytes -= record.sizeBytes();
    record.stay.handled++;
    task.records.add(record);
    task.sizeBytes += record.sizeBytes();
  }

  /** Moves records until the task is full, or one must be handled alone. */
  void moveAll(Lane lane, HandlerTask task, int maxRecords) {
    while (!lane.waiting.isEmpty()
        && task.records.size() < maxRecords
        && need(lane) == Need.ANY_HANDLER) {
      moveFirst(lane, task);
    }
  }

  /**
   * Takes the records of a task back: the first ones are done, the others wait again, before those
   * behind them. Those of partitions that have moved are forgotten.
   */
  void giveBack(HandlerTask task, int done) {
    for (int i = task.records.size() - 1; i >= 0; i--) {
      PendingRecord record = task.records.get(i);
      record.stay.handled--;
      record.isRunning = false;
      if (i >= done && !record.stay.ending) {
        record.onGivenBack();
        if (!record.stay.isPaused) {
          record.lane.waiting.addFirst(record);
          record.stay.waitingBytes += record.sizeBytes();
        }
      }
    }
    for (PendingRecord record : task.records.subList(0, done)) {
      record.stay.onDone(record);
    }
  }

  boolean isReady(Need need) {
    return !ready.get(need).isEmpty();
  }

  /** A lane whose first record may start, now held by this task; null when there is none. */
  Lane hold(Need need, HandlerTask task) {
    Lane lane = ready.get(need).pollFirst();
    if (lane != null) {
      lane.state = State.HELD;
      lane.holder = task;
    }
    return lane;
  }

  /** The next record of this lane may start. */
  void release(Lane lane) {
    lane.holder = null;
    if (lane.waiting.isEmpty()) {
      lane.state = State.IDLE;
      lanes.remove(lane.key);
    } else if (lane.waiting.peekFirst().restsFirst) {
      lane.waiting.peekFirst().restsFirst = false;
      rest(lane, lane.waiting.peekFirst().replayAtMs);
    } else {
      lane.state = State.READY;
      ready.get(need(lane)).addLast(lane);
    }
  }

  private static Need need(Lane lane) {
    PendingRecord first = lane.waiting.peekFirst();
    if (first.givenUpFor != null) {
      return Need.DEAD_LETTER;
    }
    return first.alone ? Need.OWN_HANDLER : Need.ANY_HANDLER;
  }

  /** The next record of this lane may start at that time. */
  void rest(Lane lane, long untilMs) {
    lane.holder = null;
    lane.state = State.RESTING;
    lane.restsUntilMs = untilMs;
    resting.add(lane);
  }

  /** Lanes whose pause is over may go on. */
  void wake(long nowMs) {
    while (!resting.isEmpty() && resting.peek().restsUntilMs <= nowMs) {
      release(resting.poll());
    }
  }

  /** When {@link #wake} has something to do. */
  OptionalLong nextWakeMs() {
    return resting.isEmpty() ? OptionalLong.empty() : OptionalLong.of(resting.peek().restsUntilMs);
  }

  /** Drops the records of a partition that wait; others of their lanes go on. */
  void drop(PartitionStay stay) {
    Set<Lane> touched = new LinkedHashSet<>();
    for (PendingRecord record : stay.open()) {
      if (!record.isDone()) {
        touched.add(record.lane);
      }
    }
    touched.forEach(lane -> drop(stay, lane));
    stay.waitingBytes = 0;
  }

  /** The records of a partition that was paused wait in their lanes again, in their order. */
  void putBack(PartitionStay stay) {
    for (PendingRecord record : stay.open()) {
      if (!record.isDone() && !record.isRunning) {
        record.lane = of(record.lane.key);
        record.restsFirst |= record.failures > 0;
        add(record);
      }
    }
  }

  private void drop(PartitionStay stay, Lane lane) {
    PendingRecord first = lane.waiting.peekFirst();
    boolean moves = lane.state != State.HELD && first != null && first.stay == stay;
    if (moves) {
      (lane.state == State.RESTING ? resting : ready.get(need(lane))).remove(lane);
    }
    lane.waiting.removeIf(record -> record.stay == stay);
    if (moves) {
      release(lane);
    }
  }
}
