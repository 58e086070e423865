package io.gofka.client.fetch;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Takes the fetched records of several partitions in turns, each up to the end of its range. Knows
 * when all ranges have ended.
 */
final class RecordMixer {
  /** The end of a range that has none. */
  static final long NO_END = Long.MAX_VALUE;

  /** How many records of a partition are taken before it is the turn of the next. */
  static final int TURN_RECORDS = 32;

  /** What has been fetched. */
  interface Source {
    /**
     * Takes one record of a partition after the other.
     *
     * @param target returns whether it wants more
     * @return false when all that was fetched is taken
     */
    boolean take(TopicPartition partition, Predicate<StoredRecord> target);

    /** The offset that {@link #take} continues at. */
    long position(TopicPartition partition);

    /** Nothing more of this partition is needed. */
    void remove(TopicPartition partition);
  }

  private final Source source;
  private final Map<TopicPartition, Long> ends = new HashMap<>();
  private final Set<TopicPartition> turns = new LinkedHashSet<>();

  /**
   * @param ends the first offset of each partition that doesn't belong to its range
   */
  RecordMixer(Source source, Map<TopicPartition, Long> ends) {
    this.source = source;
    this.ends.putAll(ends);
  }

  /** Partitions whose range hasn't ended. */
  Set<TopicPartition> open() {
    return ends.keySet();
  }

  boolean isOver() {
    return ends.isEmpty();
  }

  /** A partition that the topic didn't have before. */
  void addWithoutEnd(TopicPartition partition) {
    ends.put(partition, NO_END);
  }

  /** There are records of a partition, where there were none. */
  void onRecords(TopicPartition partition) {
    if (ends.containsKey(partition)) {
      turns.add(partition);
    }
  }

  /** The position has moved, perhaps over the end: nothing but gaps can be between. */
  void onPosition(TopicPartition partition, long position) {
    if (position >= ends.getOrDefault(partition, NO_END)) {
      ends.remove(partition);
      turns.remove(partition);
      source.remove(partition);
    }
  }

  boolean hasEnd(TopicPartition partition) {
    return ends.getOrDefault(partition, NO_END) != NO_END;
  }

  /** The parts of the ranges that lie before these offsets, and haven't been taken. */
  OffsetRanges unreadBefore(Map<TopicPartition, Long> offsets) {
    var unread = new OffsetRanges(new HashMap<>(), new HashMap<>());
    ends.forEach(
        (partition, end) -> {
          long from = source.position(partition);
          long until = Math.min(end, offsets.getOrDefault(partition, from));
          if (from < until) {
            unread.starts().put(partition, from);
            unread.ends().put(partition, until);
          }
        });
    return unread;
  }

  /**
   * Takes the records of the next partition in turn.
   *
   * @param target returns whether it wants more
   * @return false when there are no records
   */
  boolean takeTurn(Predicate<StoredRecord> target) {
    Iterator<TopicPartition> next = turns.iterator();
    if (!next.hasNext()) {
      return false;
    }
    TopicPartition partition = next.next();
    next.remove();
    long end = ends.get(partition);
    int[] left = {TURN_RECORDS};
    if (source.take(
        partition, record -> record.offset() < end && target.test(record) && --left[0] > 0)) {
      turns.add(partition);
    }
    onPosition(partition, source.position(partition));
    return true;
  }
}
