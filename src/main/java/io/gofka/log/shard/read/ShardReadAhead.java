package io.gofka.log.shard.read;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentRange;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Loads and verifies records before a lagging consumer asks for them, so that the disk works while
 * the consumer does.
 *
 * <p>A read that needs a worker begins a {@link Sequence}. From the second read of a sequence on, a
 * worker loads as much ahead as the sequence has read, up to {@link #MAX_WINDOW_BYTES}. The bytes
 * go to the page cache only. One load runs at a time, so other work of the shard waits for one load
 * at most.
 */
final class ShardReadAhead {
  /** How far ahead of one consumer records are loaded. */
  static final int MAX_WINDOW_BYTES = 4 << 20;

  /** The kernel's own read-ahead serves a shorter sequence. */
  static final int MIN_SEQUENCE_BYTES = 256 << 10;

  /** What is loaded and not read yet, for all consumers of a shard together. */
  static final int MAX_UNREAD_BYTES = 64 << 20;

  /**
   * A sequence reads this much without read-ahead after a load was in vain: its bytes have left the
   * page cache or their verification has expired, or the system can't tell what is cached.
   */
  static final int PAUSE_BYTES = 32 << 20;

  /** For a further sequence, the sequence with the oldest read is forgotten. */
  static final int MAX_SEQUENCES = 1_024;

  /** A sequence without a read for this long is forgotten, and frees its share of the bytes. */
  static final long IDLE_MS = 30_000;

  /**
   * Reads that follow each other in one segment. Has no reference to the segment, which compaction
   * or a truncation may replace; wrong positions cost only a useless load.
   */
  private static final class Sequence {
    final TopicIdPartition partition;
    final long baseOffset;
    final int firstPosition;
    // The latest read.
    long offset;
    int from;
    int to;
    long readAtMs;
    int loadedTo;
    // Nothing is loaded ahead until a read ends at this position or later.
    long pausedTo;

    Sequence(TopicIdPartition partition, SegmentRange first) {
      this.partition = partition;
      this.baseOffset = first.segment().baseOffset();
      this.firstPosition = first.from();
    }

    boolean isContinuedBy(SegmentRange read) {
      return baseOffset == read.segment().baseOffset()
          && from <= read.from()
          && read.from() <= loadedTo;
    }

    int unreadBytes() {
      return loadedTo - to;
    }
  }

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final Map<TopicIdPartition, List<Sequence>> byPartition = new HashMap<>();
  private final Set<Sequence> byLatestRead = new LinkedHashSet<>();
  private final Set<Sequence> due = new LinkedHashSet<>();
  private long unreadBytes;
  private boolean isLoading;

  ShardReadAhead(PartitionTable table, Loop loop, ShardWork work, ShardFailures failures) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
  }

  /**
   * A consumer reads a range.
   *
   * @param load what a worker has to load for this read, if anything
   */
  void onRead(
      TopicIdPartition partition, long offset, SegmentRange range, Optional<SegmentRange> load) {
    boolean needsDisk = load.isPresent();
    if (!needsDisk && byPartition.isEmpty()) {
      return;
    }
    forgetIdle();
    Optional<Sequence> continued = continuedBy(partition, range);
    if (range.to() == range.segment().sizeBytes()) {
      continued.ifPresent(this::forget);
    } else if (continued.isPresent()) {
      Sequence sequence = continued.get();
      if (needsDisk && sequence.to < range.to() && range.to() <= sequence.loadedTo) {
        sequence.pausedTo = (long) range.to() + PAUSE_BYTES;
      }
      advance(sequence, offset, range, load.orElse(range).to());
      if (wantedBytes(sequence) > 0) {
        due.add(sequence);
      }
    } else if (needsDisk) {
      advance(begin(partition, range), offset, range, load.get().to());
    }
  }

  private Optional<Sequence> continuedBy(TopicIdPartition partition, SegmentRange range) {
    for (Sequence sequence : byPartition.getOrDefault(partition, List.of())) {
      if (sequence.isContinuedBy(range)) {
        return Optional.of(sequence);
      }
    }
    return Optional.empty();
  }

  private Sequence begin(TopicIdPartition partition, SegmentRange range) {
    if (byLatestRead.size() == MAX_SEQUENCES) {
      forget(byLatestRead.iterator().next());
    }
    Sequence sequence = new Sequence(partition, range);
    byPartition.computeIfAbsent(partition, first -> new ArrayList<>()).add(sequence);
    return sequence;
  }

  private void advance(Sequence sequence, long offset, SegmentRange range, int loadedTo) {
    unreadBytes -= sequence.unreadBytes();
    sequence.offset = offset;
    sequence.from = range.from();
    sequence.to = range.to();
    sequence.readAtMs = loop.nowMs();
    sequence.loadedTo = Math.max(sequence.loadedTo, loadedTo);
    unreadBytes += sequence.unreadBytes();
    byLatestRead.remove(sequence);
    byLatestRead.add(sequence);
  }

  /** How much to load for a sequence now: nothing until half of its window is read. */
  private int wantedBytes(Sequence sequence) {
    int readBytes = sequence.to - sequence.from;
    int sequenceBytes = sequence.to - sequence.firstPosition;
    if (sequence.to < sequence.pausedTo
        || sequence.from == sequence.firstPosition
        || sequenceBytes < MIN_SEQUENCE_BYTES
        || readBytes > MAX_WINDOW_BYTES) {
      return 0;
    }
    int share = Math.min(MAX_WINDOW_BYTES, MAX_UNREAD_BYTES / byLatestRead.size());
    int window = Math.max(readBytes, Math.min(share, sequenceBytes));
    int missing = window - sequence.unreadBytes();
    boolean isLow = sequence.unreadBytes() < Math.max(readBytes, window / 2);
    return isLow && unreadBytes + missing <= MAX_UNREAD_BYTES ? missing : 0;
  }

  /** Starts the next load unless one is running. Called after a read has its answer. */
  void maybeLoad() {
    while (!isLoading && !due.isEmpty()) {
      Sequence sequence = due.iterator().next();
      due.remove(sequence);
      table
          .partition(sequence.partition)
          .filter(table::isReadable)
          .filter(partition -> partition.led().isPresent() || partition.isReadableAsFollower())
          .ifPresent(partition -> maybeLoad(partition, sequence));
    }
  }

  private void maybeLoad(ShardPartition partition, Sequence sequence) {
    Optional<SegmentRange> next = nextRange(partition.log(), sequence);
    if (next.isEmpty()) {
      return;
    }
    try {
      Optional<ReadPreparation> load = ReadPreparation.of(partition, next.get(), loop.nowMs());
      if (load.isPresent()) {
        load(partition, sequence, load.get());
      } else {
        forget(sequence); // The consumer has reached records that need no verification.
      }
    } catch (IOException failure) {
      forget(sequence);
      failures.onReadFailure(partition, failure);
    }
  }

  private Optional<SegmentRange> nextRange(PartitionLog log, Sequence sequence) {
    if (sequence.offset < log.logStartOffset()) {
      return Optional.empty();
    }
    Segment segment = log.reader().segmentFor(sequence.offset);
    int bytes = Math.min(wantedBytes(sequence), segment.sizeBytes() - sequence.loadedTo);
    return bytes > 0 && segment.baseOffset() == sequence.baseOffset && segment.isIndexed()
        ? Optional.of(new SegmentRange(segment, sequence.loadedTo, sequence.loadedTo + bytes))
        : Optional.empty();
  }

  private void load(ShardPartition partition, Sequence sequence, ReadPreparation load) {
    isLoading = true;
    int to = load.loads().orElseThrow().to();
    unreadBytes += to - sequence.loadedTo;
    sequence.loadedTo = to;
    work.unordered(
        partition,
        load::run,
        result -> {
          load.apply(result, failures, loop.nowMs());
          onLoadEnded();
        },
        () -> {
          forget(sequence);
          onLoadEnded();
        });
  }

  private void onLoadEnded() {
    isLoading = false;
    maybeLoad();
  }

  private void forgetIdle() {
    while (!byLatestRead.isEmpty()) {
      Sequence oldest = byLatestRead.iterator().next();
      if (loop.nowMs() - oldest.readAtMs < IDLE_MS) {
        return;
      }
      forget(oldest);
    }
  }

  private void forget(Sequence sequence) {
    if (byLatestRead.remove(sequence)) {
      due.remove(sequence);
      unreadBytes -= sequence.unreadBytes();
      List<Sequence> ofPartition = byPartition.get(sequence.partition);
      ofPartition.remove(sequence);
      if (ofPartition.isEmpty()) {
        byPartition.remove(sequence.partition);
      }
    }
  }
}
