package io.gofka.client.consume.order;

import io.gofka.client.fetch.FetchedLog;
import io.gofka.client.group.StartingPoint;
import io.gofka.common.TopicPartition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * A partition from its assignment, or a change of its position, until it moves: which records are
 * open, and so how far its offset may be committed.
 *
 * <p>A record belongs to one stay. When a partition moves away and comes back, acknowledgements of
 * records from before reach the old stay, and don't count for the new one.
 */
public final class PartitionStay {
  /** Records that may be taken behind the first one that isn't done. */
  static final int MAX_AHEAD = 1_000;

  /** Size of the records that may wait for others with the same key. */
  static final int MAX_WAITING_BYTES = 1024 * 1024;

  /** Longest run of records that are given to a handler at once. */
  static final int MAX_RUN = 128;

  private static final long UNKNOWN = -1;

  final TopicPartition partition;

  /** Taken and in their order; the first one isn't done. */
  private final Deque<PendingRecord> open = new ArrayDeque<>();

  /**
   * Records that have failed or held a transaction back, by offset, until they are committed. After
   * an abort, each of them is handled alone, and nothing behind it is taken until it is done.
   */
  private final NavigableMap<Long, PendingRecord> setbacks = new TreeMap<>();

  /** The log that its offsets belong to. */
  private FetchedLog log = new FetchedLog();

  private boolean begun;

  /** Committed in this stay. Where it began is committed, too, so that it is where it goes on. */
  private long committedOffset = UNKNOWN;

  private long endPosition;

  /** Doubles while handlers are fast; slow ones keep few records in memory. */
  private int runLength = 1;

  private PendingRecord toldOf;
  private long toldAtMs;

  /** No more records are taken: the partition is about to move, or has moved. */
  boolean ending;

  /** It is about to move, and its last records were aborted: its offset must not be committed. */
  boolean isAborted;

  /** No records are taken, and those that wait are in no lane, where they would hold up others. */
  boolean isPaused;

  /** The source may have records. */
  boolean hasRecords;

  /** It stands in the line of partitions from which records are taken. */
  boolean inLine;

  /** Size of its records that wait in lanes. */
  long waitingBytes;

  /** Number of its records that handlers have. */
  int handled;

  PartitionStay(TopicPartition partition) {
    this.partition = partition;
  }

  public TopicPartition partition() {
    return partition;
  }

  public FetchedLog log() {
    return log;
  }

  /** Before it begins: its first offset is a committed one. */
  public void continueAt(StartingPoint point) {
    log = new FetchedLog(point.leaderEpoch(), point.topicId());
  }

  /** What is committed for one of its offsets. */
  public StartingPoint pointAt(long offset) {
    return new StartingPoint(offset, log.epochBefore(offset), log.topicId());
  }

  void begin() {
    begun = true;
  }

  boolean hasBegun() {
    return begun;
  }

  void end(long position) {
    ending = true;
    endPosition = position;
  }

  void onTaken(PendingRecord record) {
    open.addLast(record);
    if (isSetBack(record)) {
      record.continueFrom(setbacks.put(record.offset, record));
    }
  }

  private boolean isSetBack(PendingRecord record) {
    return !setbacks.isEmpty() && setbacks.containsKey(record.offset);
  }

  void setBack(PendingRecord record) {
    setbacks.put(record.offset, record);
  }

  /** Sets back all records that aren't done. */
  void setBackAll() {
    open.stream().filter(record -> !record.isDone()).forEach(this::setBack);
  }

  /** It takes the place of a stay whose transaction was aborted. */
  void continueFrom(PartitionStay aborted, long nowMs) {
    log = aborted.log;
    setbacks.putAll(aborted.setbacks);
    for (PendingRecord record : setbacks.values()) {
      if (record.pauseAfterRewindMs > 0) {
        record.replayAtMs = nowMs + record.pauseAfterRewindMs;
        record.pauseAfterRewindMs = 0;
      }
    }
  }

  /** Whether the last record that was taken is set back, and not done. */
  boolean waitsForSetback() {
    PendingRecord last = open.peekLast();
    return last != null && !last.isDone() && isSetBack(last);
  }

  /** Whether a record is done or running behind one that is neither. */
  boolean hasGap() {
    boolean isWaiting = false;
    for (PendingRecord record : open) {
      boolean isHandled = record.isDone() || record.isRunning;
      if (isHandled && isWaiting && !record.isSkipped) {
        return true;
      }
      isWaiting |= !isHandled;
    }
    return false;
  }

  void onDone(PendingRecord record) {
    record.onDone();
    while (!open.isEmpty() && open.peekFirst().isDone()) {
      open.removeFirst();
    }
  }

  /** The first record that isn't done: nothing from it on may be committed. */
  Optional<PendingRecord> first() {
    return Optional.ofNullable(open.peekFirst());
  }

  /** Records that aren't done, and those behind them. */
  Iterable<PendingRecord> open() {
    return open;
  }

  /**
   * The next offset to read after a restart.
   *
   * @param position the offset behind everything that was taken, also behind gaps
   */
  public long committable(LongSupplier position) {
    if (!open.isEmpty()) {
      return open.peekFirst().offset;
    }
    return ending ? endPosition : position.getAsLong();
  }

  long committedOffset() {
    return committedOffset;
  }

  public void onCommitted(long offset) {
    committedOffset = offset;
    setbacks.headMap(offset).clear();
  }

  /**
   * @param maxAhead records that may be open already
   */
  boolean mayTake(int maxAhead) {
    return !ending && !isPaused && open.size() <= maxAhead && waitingBytes < MAX_WAITING_BYTES;
  }

  int runLength() {
    return runLength;
  }

  /** A run has ended: with its last record, or earlier because it took too long. */
  void onRun(int length, int done) {
    runLength =
        done == length ? Math.min(MAX_RUN, Math.max(runLength, 2 * length)) : Math.max(1, done);
  }

  /** Whether the last word about this stuck record is a minute old. */
  boolean mayTell(PendingRecord stuck, long nowMs) {
    if (toldOf == stuck && nowMs - toldAtMs < Consumption.STUCK_AFTER_MS) {
      return false;
    }
    toldOf = stuck;
    toldAtMs = nowMs;
    return true;
  }
}
