package io.gofka.dashboard.area.group;

import io.gofka.client.admin.UnreadOffsets;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
import io.gofka.dashboard.area.group.LogEnds.Point;
import io.gofka.dashboard.report.LeaderReports.LogState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How far one group has read one partition, and since when the first record behind that waits.
 *
 * <p>The time comes from the ends of the log that were seen lately; of older records, the leader
 * tells it, see {@link #mustAsk}. Until it has answered, the time is calculated from what is known
 * of other records.
 */
final class GroupPosition {
  /** Records before Kafka existed have a wrong time, for instance one in seconds. */
  private static final long FIRST_PLAUSIBLE_MS = 1_293_840_000_000L; // 2011

  /** Clocks may differ so much. */
  private static final long MAX_AHEAD_MS = 60_000;

  /** A commit may be reported earlier than the log's end by so much. */
  private static final long MAX_REPORT_DELAY_MS = 5_000;

  /** So few records that wait for so long can be markers of transactions, which nobody reads. */
  private static final int MAX_MARKERS = 5;

  private static final long MARKER_MS = 3_000;

  /** Who has not committed for so long reads no more. */
  private static final long STOPPED_MS = 60_000;

  private static final long UNKNOWN = -1;

  private final TopicPartition partition;
  private long offset = UNKNOWN;
  private long committedMs;
  private long maxRecords = Long.MAX_VALUE;

  /** There is nothing to read before this offset. */
  private long nothingBefore;

  /** What {@link #writtenMs} is about. */
  private long waiting = UNKNOWN;

  private long writtenMs = UNKNOWN;
  private Optional<Point> lastKnown = Optional.empty();
  private boolean answered;
  private boolean mustAsk;
  private long checkedMs;

  /** The highest end of the log so far: a new leader may report a lower one for a moment. */
  private long highestEnd = UNKNOWN;

  private long highestEndSeenMs;
  private long arrivedMs;

  GroupPosition(TopicPartition partition) {
    this.partition = partition;
  }

  TopicPartition partition() {
    return partition;
  }

  /** Returns how many records the group has read since its commit before this one. */
  long onCommitted(long newOffset, long atMs) {
    long read = offset == UNKNOWN ? 0 : Math.max(0, newOffset - offset);
    if (newOffset != offset) {
      nothingBefore = 0;
    }
    offset = newOffset;
    committedMs = atMs;
    return read;
  }

  /** A share group may be done with records after its start offset: only so many are left. */
  void limitRecords(long records) {
    maxRecords = records;
  }

  /** The first offset that the group reads next, and that the log has. */
  private long next(LogState log) {
    boolean mayBeNewerThanLog = committedMs >= log.seenMs() - MAX_REPORT_DELAY_MS;
    long committed = mayBeNewerThanLog ? Math.min(offset, log.end()) : offset;
    long from = UnreadOffsets.of(committed, log.start(), log.end()).from();
    return Math.min(Math.max(from, nothingBefore), log.end());
  }

  PartitionLag lag(LogState log, LogEnds ends, long nowMs) {
    onSeen(log);
    long from = next(log);
    long records = Math.min(log.end() - from, maxRecords);
    if (records == 0) {
      waiting = UNKNOWN;
      mustAsk = false;
      return new PartitionLag(offset, committedMs, log.start(), log.end(), 0, 0, true);
    }
    if (from != waiting) {
      waiting = from;
      answered = false;
      OptionalLong seen = ends.writtenMs(partition, from);
      writtenMs = seen.orElse(UNKNOWN);
    }
    if (writtenMs != UNKNOWN) {
      lastKnown = Optional.of(new Point(from, writtenMs));
      arrivedMs = Math.max(arrivedMs, writtenMs);
    }
    OptionalLong between = between(from, ends);
    long sinceMs =
        writtenMs != UNKNOWN ? writtenMs : between.orElseGet(() -> guess(from, log, ends, nowMs));
    long behindMs = Math.max(0, nowMs - sinceMs);
    mustAsk =
        !answered && (writtenMs == UNKNOWN || (records <= MAX_MARKERS && behindMs > MARKER_MS));
    boolean exact = writtenMs != UNKNOWN || between.isPresent();
    return new PartitionLag(offset, committedMs, log.start(), log.end(), records, behindMs, exact);
  }

  private void onSeen(LogState log) {
    if (log.end() > highestEnd) {
      arrivedMs = Math.max(arrivedMs, highestEndSeenMs); // The look before may be long ago.
    }
    if (log.end() >= highestEnd) {
      highestEnd = log.end();
      highestEndSeenMs = log.seenMs();
    }
  }

  /** A record is known to have been written at this time or later; 0 when that is known of none. */
  long arrivedMs() {
    return arrivedMs;
  }

  /** From the record at which the group was before, and the oldest end of the log that was seen. */
  private OptionalLong between(long from, LogEnds ends) {
    Optional<Point> later = ends.oldest(partition).filter(point -> point.offset() > from);
    if (later.isEmpty() || lastKnown.isEmpty() || lastKnown.get().offset() > from) {
      return OptionalLong.empty();
    }
    Point before = lastKnown.get();
    double share = (double) (from - before.offset()) / (later.get().offset() - before.offset());
    return OptionalLong.of(
        before.writtenMs() + Math.round(share * (later.get().writtenMs() - before.writtenMs())));
  }

  /**
   * As if records had always come as quickly as now, or as if the group had read all before it
   * stopped.
   */
  private long guess(long from, LogState log, LogEnds ends, long nowMs) {
    boolean reads = nowMs - committedMs < STOPPED_MS;
    long writtenThenMs =
        Math.min(committedMs, ends.oldest(partition).map(Point::writtenMs).orElse(nowMs));
    return reads && log.recordsPerSecond() > 0
        ? Math.min(
            writtenThenMs, nowMs - Math.round(1_000 * (log.end() - from) / log.recordsPerSecond()))
        : writtenThenMs;
  }

  /** Whether the record that waits was neither read nor seen to arrive. */
  boolean isEstimated() {
    return waiting != UNKNOWN && writtenMs == UNKNOWN;
  }

  /** Whether the leader has to be asked for the record at {@link #waiting}. */
  boolean mustAsk() {
    return mustAsk;
  }

  /** Whether the record that waits was last known to exist long ago. */
  boolean mayBeDeleted(long nowMs) {
    return waiting != UNKNOWN && nowMs - Math.max(writtenMs, checkedMs) > STOPPED_MS;
  }

  /** When {@link #askAgain} was last called. */
  long checkedMs() {
    return checkedMs;
  }

  /** The leader is to be asked although the time is known. Holds until the next calculation. */
  void askAgain(long nowMs) {
    mustAsk = true;
    checkedMs = nowMs;
  }

  /** Offset of the record that waits for the group. */
  long waiting() {
    return waiting;
  }

  /**
   * The leader has answered.
   *
   * @param asked the offset it was asked for
   * @param found offset of the first record from there on, or of the log's end
   * @param timestampMs of that record; empty when there is none
   */
  void onAnswer(long asked, long found, OptionalLong timestampMs, long nowMs) {
    OptionalLong plausible =
        timestampMs.isPresent() && isPlausible(timestampMs.getAsLong(), nowMs)
            ? OptionalLong.of(Math.min(timestampMs.getAsLong(), nowMs))
            : OptionalLong.empty();
    plausible.ifPresent(atMs -> lastKnown = Optional.of(new Point(found, atMs)));
    if (asked != waiting) {
      return; // The group has gone on; its place is calculated from this one.
    }
    answered = true;
    mustAsk = false;
    nothingBefore = found;
    if (timestampMs.isPresent() && found != waiting) {
      waiting = found;
      writtenMs = UNKNOWN;
    }
    if (writtenMs == UNKNOWN && plausible.isPresent()) {
      writtenMs = plausible.getAsLong();
    }
  }

  private static boolean isPlausible(long timestampMs, long nowMs) {
    return timestampMs >= FIRST_PLAUSIBLE_MS && timestampMs <= nowMs + MAX_AHEAD_MS;
  }
}
