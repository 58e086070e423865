package io.gofka.dashboard.area.group;

import io.gofka.common.TopicPartition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Where the logs ended lately, so that the time of a record can be told from its offset. Remembers
 * a bounded number of ends, the latest ones of each partition.
 */
final class LogEnds {
  /** Of each partition, while there is room. */
  private static final int MAX_ENDS = 120;

  /** Of each partition, when there are many. */
  private static final int MIN_ENDS = 4;

  private static final int MAX_ALL = 200_000;

  /** Between two reports. */
  private static final long MAX_GAP_MS = 2_000;

  /** The log ended there from one time to the other, as far as it was seen. */
  private static final class End {
    final long offset;
    final long fromMs;
    long untilMs;

    End(long offset, long seenMs) {
      this.offset = offset;
      this.fromMs = seenMs;
      this.untilMs = seenMs;
    }
  }

  private final Map<TopicPartition, Deque<End>> ends = new HashMap<>();
  private final long maxGapMs;
  private int size;

  LogEnds() {
    this(MAX_GAP_MS);
  }

  /**
   * @param maxGapMs between two looks that are further apart, nobody knows when records came
   */
  LogEnds(long maxGapMs) {
    this.maxGapMs = maxGapMs;
  }

  /** A report says that the log ended there at this time. */
  void onSeen(TopicPartition partition, long offset, long seenMs) {
    Deque<End> known = ends.computeIfAbsent(partition, another -> new ArrayDeque<>(MIN_ENDS));
    End last = known.peekLast();
    if (last != null && offset < last.offset) { // The log is a new one, or was truncated.
      size -= known.size();
      known.clear();
      last = null;
    }
    if (last != null && offset == last.offset) {
      last.untilMs = Math.max(last.untilMs, seenMs);
      return;
    }
    if (last != null && seenMs <= last.untilMs) {
      return; // The same report.
    }
    known.add(new End(offset, seenMs));
    size++;
    while (known.size() > (size > MAX_ALL ? MIN_ENDS : MAX_ENDS)) {
      known.remove();
      size--;
    }
  }

  /**
   * When the record with this offset was written. Empty when that was before the ends that are
   * remembered, or between two looks that are too far apart; or when there is no such record yet.
   */
  OptionalLong writtenMs(TopicPartition partition, long offset) {
    Deque<End> known = ends.get(partition);
    if (known == null) {
      return OptionalLong.empty();
    }
    Iterator<End> latestFirst = known.descendingIterator();
    End after = null;
    while (latestFirst.hasNext()) {
      End end = latestFirst.next();
      if (end.offset <= offset) {
        return after == null || after.fromMs - end.untilMs > maxGapMs
            ? OptionalLong.empty()
            : OptionalLong.of(between(end, after, offset));
      }
      after = end;
    }
    return OptionalLong.empty();
  }

  /**
   * The offset of a record, and when it was written.
   *
   * @param offset the first one that didn't exist before that time
   */
  record Point(long offset, long writtenMs) {}

  /** The oldest end that is remembered. */
  Optional<Point> oldest(TopicPartition partition) {
    return Optional.ofNullable(ends.get(partition))
        .map(Deque::peekFirst)
        .map(end -> new Point(end.offset, end.fromMs));
  }

  /** As if the records between two looks had come evenly. */
  private static long between(End before, End after, long offset) {
    double share = (offset - before.offset + 1.0) / (after.offset - before.offset);
    return before.untilMs + Math.round(share * (after.fromMs - before.untilMs));
  }

  Set<TopicPartition> partitions() {
    return Set.copyOf(ends.keySet());
  }

  void remove(TopicPartition partition) {
    Deque<End> known = ends.remove(partition);
    size -= known == null ? 0 : known.size();
  }

  /** Nobody asks for the other partitions any more. */
  void retain(Set<TopicPartition> partitions) {
    ends.keySet().retainAll(partitions);
    size = ends.values().stream().mapToInt(Deque::size).sum();
  }
}
