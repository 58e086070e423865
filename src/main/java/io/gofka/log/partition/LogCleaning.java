package io.gofka.log.partition;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.compact.Aborted;
import io.gofka.log.compact.BatchFilter;
import io.gofka.log.compact.CleaningScope;
import io.gofka.log.compact.Expiry;
import io.gofka.log.compact.LastRecord;
import io.gofka.log.compact.OffsetMap;
import io.gofka.log.compact.SegmentGroups;
import io.gofka.log.compact.SegmentShape;
import io.gofka.log.compact.TransactionOutcomes;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.CleanerLimits;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.HeaderHash;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.log.segment.SegmentIndexer;
import io.gofka.log.segment.SegmentSummary;
import io.gofka.log.segment.SparseIndex;
import io.gofka.log.segment.WholeBatches;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;

/**
 * One round of compaction of one log. Called on worker threads, one method at a time: {@link
 * #readKeys}, then {@link #clean} for each group of segments in order.
 *
 * <p>It reads segments that are not written, renamed or removed meanwhile, and writes files that
 * are not part of the log; the log's owner puts them in place. {@link #abort} may be called on any
 * thread.
 */
public final class LogCleaning {
  /** How often to check for {@link #abort} while the throttle makes the cleaning wait. */
  private static final long WAIT_SLICE_MS = 50;

  private static final long NANOS_PER_MS = 1_000_000;

  /** Minimum size of the write buffer. */
  private static final int MIN_BUFFER_BYTES = 4 * 1024;

  private final Plan plan;
  private final CleanerLimits limits;
  private final Clock clock;
  private final LongConsumer pause;
  private final UUID hashKey;
  private Map<Long, List<AbortedTransaction>> abortedBySegment = Map.of();
  private OffsetMap lastOffsets;
  private BatchFilter filter;
  private TransactionOutcomes outcomes;
  private long endOffset;
  private long replacingEndOffset;
  private int unreadableBatches;
  private volatile boolean isAborted;

  /**
   * The work of one round.
   *
   * @param segments all below {@code scope.endOffset()}
   * @param producers last records of active producers, by producer id
   * @param isMirrored whether a mirror has created the topic, promoted or not
   * @param timestampMs wall clock
   */
  public record Plan(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      List<SegmentShape> segments,
      CleaningScope scope,
      long highWatermark,
      LogConfig config,
      Map<Long, LastRecord> producers,
      Expiry expiry,
      boolean isMirrored,
      AbortedLoad aborted,
      long timestampMs) {}

  /** The log is needed for something else. */
  static final class AbortedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /**
   * A segment to be replaced.
   *
   * @param file open; the receiver of this record has to release it
   */
  public record Replaced(
      long baseOffset,
      DiskFile file,
      Indexed indexed,
      Optional<List<AbortedTransaction>> aborted) {}

  /**
   * The result for a group: a new segment, durable under a temporary name, unless nothing has
   * changed.
   */
  public record Cleaned(
      List<SegmentShape> group,
      List<Replaced> replaced,
      Indexed indexed,
      List<AbortedTransaction> aborted,
      Removals removals,
      boolean changed) {
    public void release() {
      replaced.forEach(each -> each.file().release());
    }

    public long baseOffset() {
      return group.get(0).baseOffset();
    }
  }

  /**
   * @param hashKey random, so that the hashes of keys can't be predicted
   * @param pause blocks the calling worker for this many ms
   */
  public LogCleaning(
      Plan plan, CleanerLimits limits, UUID hashKey, Clock clock, LongConsumer pause) {
    this.plan = plan;
    this.limits = limits;
    this.clock = clock;
    this.pause = pause;
    this.hashKey = hashKey;
  }

  /** Ends the cleaning soon, with an {@link AbortedException}. */
  public void abort() {
    isAborted = true;
  }

  /**
   * The end of this round: when it has finished, the log has each key below this offset at most
   * once.
   */
  public long endOffset() {
    return endOffset;
  }

  /** Number of batches that stay unchanged because no consumer can read all of their records. */
  public int unreadableBatches() {
    return unreadableBatches;
  }

  // ---- keys

  /**
   * Records the last offset of each key, as far as memory allows.
   *
   * @return the groups of segments to clean
   */
  public List<List<SegmentShape>> readKeys() throws IOException {
    CleaningScope scope = plan.scope();
    abortedBySegment = plan.aborted().load();
    List<Aborted> aborted =
        abortedBySegment.values().stream()
            .flatMap(List::stream)
            .filter(each -> each.firstOffset() < scope.endOffset())
            .map(
                each ->
                    new Aborted(
                        each.producerId(),
                        each.firstOffset(),
                        each.lastOffset(),
                        each.lastStableOffset()))
            .toList();
    TransactionOutcomes dirtyOutcomes =
        new TransactionOutcomes(
            aborted.stream()
                .filter(each -> each.lastOffset() >= scope.firstDirtyOffset())
                .toList());
    lastOffsets =
        new OffsetMap(
            limits.keyBytes(),
            scope.endOffset() - scope.firstDirtyOffset(),
            limits.loadFactor(),
            hashKey.getMostSignificantBits(),
            hashKey.getLeastSignificantBits());
    endOffset = scope.firstDirtyOffset();
    boolean hasRoom = true;
    for (SegmentShape segment : plan.segments()) {
      if (hasRoom && segment.endOffset() > scope.firstDirtyOffset()) {
        hasRoom = readKeys(segment, dirtyOutcomes);
      }
    }
    if (hasRoom) {
      endOffset = scope.endOffset();
    }
    // The round also relies on the markers of its transactions, which a power failure or an unclean
    // election may take. They are committed, since the round ends below the last stable offset.
    boolean hasLaterMarker =
        dirtyOutcomes.awaitsCommitMarker()
            || aborted.stream().anyMatch(each -> each.lastOffset() >= endOffset);
    replacingEndOffset = hasLaterMarker ? plan.highWatermark() : endOffset;
    outcomes = new TransactionOutcomes(aborted);
    filter =
        new BatchFilter(
            lastOffsets,
            outcomes,
            plan.producers(),
            plan.expiry(),
            plan.isMirrored() ? scope.firstDirtyOffset() : Long.MAX_VALUE,
            endOffset,
            plan.config().cleaning().deleteRetentionMs(),
            plan.timestampMs());
    List<SegmentShape> concerned =
        plan.segments().stream().filter(each -> each.baseOffset() < endOffset).toList();
    return SegmentGroups.of(concerned, plan.config().segmentBytes());
  }

  /** Reads the whole segment even without room for its keys: only its end proves the offsets. */
  private boolean readKeys(SegmentShape segment, TransactionOutcomes dirtyOutcomes)
      throws IOException {
    boolean hasRoom = true;
    int hash = HeaderHash.INITIAL;
    try (DiskFile file = plan.disk().open(path(segment));
        WholeBatches batches = batches(segment, file)) {
      while (batches.next()) {
        RecordBatch batch = batches.batch();
        hash = HeaderHash.next(hash, batch);
        if (hasRoom && batch.nextOffset() > plan.scope().firstDirtyOffset()) {
          hasRoom = readKeys(batch, dirtyOutcomes);
        }
      }
    }
    requireSameHeaders(segment, hash);
    return hasRoom;
  }

  private boolean readKeys(RecordBatch batch, TransactionOutcomes dirtyOutcomes) {
    if (batch.isControl()) {
      dirtyOutcomes.isUnneeded(batch); // Only its effect matters here: it ends the transaction.
    } else if (!dirtyOutcomes.isAborted(batch) && !readKeys(batch)) {
      return false;
    }
    endOffset = Math.max(endOffset, batch.nextOffset());
    return true;
  }

  /**
   * No CRC covers a batch's offset. A false offset would remove the wrong records, and its copy
   * would get a valid hash, so that the damage could never be detected.
   */
  private void requireSameHeaders(SegmentShape segment, int hash) throws LogCorruptException {
    if (hash != segment.headerHash()) {
      throw new LogCorruptException(
          path(segment) + " has batches with another offset, leader epoch or size than it had");
    }
  }

  private boolean readKeys(RecordBatch batch) {
    if (!RawRecords.areReadable(batch)) {
      // The batch stays as it is and replaces no earlier records: they may be the only readable
      // ones.
      unreadableBatches++;
      return true;
    }
    try (RawRecords records = new RawRecords(batch)) {
      while (records.next()) {
        if (records.hasKey()
            && records.offset() >= plan.scope().firstDirtyOffset()
            && !lastOffsets.put(
                records.bytes(), records.keyAt(), records.keyLength(), records.offset())) {
          endOffset = Math.max(endOffset, records.offset());
          return false;
        }
      }
      return true;
    }
  }

  // ---- segments

  /**
   * Writes one new segment for a group. After a failure, no file is left.
   *
   * @return to be released by the caller
   */
  public Cleaned clean(List<SegmentShape> group, long nextBaseOffset) throws IOException {
    CleanedSegment.Target target = target(group.get(0).baseOffset());
    var memory = PooledByteBufAllocator.DEFAULT;
    int bufferBytes = Math.max(limits.bufferBytes(), MIN_BUFFER_BYTES);
    var output =
        new CleanedSegment(target, target.create(), memory.directBuffer(bufferBytes), this::spend);
    var thinning = new BatchThinning(memory.directBuffer(), memory.directBuffer());
    List<Replaced> replaced = new ArrayList<>(group.size());
    boolean done = false;
    try {
      boolean changed = group.size() > 1;
      for (SegmentShape segment : group) {
        changed |= copy(segment, replaced, thinning, output);
      }
      List<AbortedTransaction> withRecordsLeft = withRecordsLeft();
      if (changed) {
        output.complete(nextBaseOffset, withRecordsLeft);
      } else {
        target.discard();
      }
      done = true;
      Removals removals = new Removals(filter.takeExpiredEndOffset(), replacingEndOffset);
      return new Cleaned(group, replaced, output.indexed(), withRecordsLeft, removals, changed);
    } finally {
      thinning.release();
      output.close();
      if (!done) {
        replaced.forEach(each -> each.file().release());
        target.discard();
      }
    }
  }

  private List<AbortedTransaction> withRecordsLeft() {
    return outcomes.takeWithRecordsLeft().stream()
        .map(
            each ->
                new AbortedTransaction(
                    each.producerId(),
                    each.firstOffset(),
                    each.lastOffset(),
                    each.lastStableOffset()))
        .toList();
  }

  /** Removes a new segment that is not going to be put in place. */
  public void discard(Cleaned cleaned) throws IOException {
    target(cleaned.baseOffset()).discard();
  }

  /** Copies the remaining records of a segment; returns whether anything has changed. */
  private boolean copy(
      SegmentShape segment, List<Replaced> replaced, BatchThinning thinning, CleanedSegment output)
      throws IOException {
    boolean changed = false;
    SegmentIndexer old = indexer(segment.baseOffset());
    DiskFile file = plan.disk().open(path(segment));
    boolean done = false;
    try (WholeBatches batches = batches(segment, file)) {
      while (batches.next()) {
        old.add(batches.batch(), plan.config().indexIntervalBytes());
        int from = output.buffer().writerIndex();
        changed |= !filter.filter(batches.batch(), thinning, output.buffer());
        output.onAppended(from);
      }
      requireSameHeaders(segment, old.summary().headerHash());
      done = true;
    } finally {
      if (!done) {
        file.release();
      }
    }
    List<AbortedTransaction> aborts =
        abortedBySegment.getOrDefault(segment.baseOffset(), List.of());
    old.abortedTransactions(aborts.size());
    replaced.add(
        new Replaced(
            segment.baseOffset(),
            file,
            new Indexed(old.summary(), old.index()),
            Optional.of(aborts)));
    return changed;
  }

  private static SegmentIndexer indexer(long baseOffset) {
    return new SegmentIndexer(baseOffset, SegmentSummary.empty(baseOffset), new SparseIndex());
  }

  private WholeBatches batches(SegmentShape segment, DiskFile file) {
    return new WholeBatches(
        file,
        path(segment),
        segment.baseOffset(),
        0,
        segment.sizeBytes(),
        limits.bufferBytes(),
        this::spend);
  }

  private String path(SegmentShape segment) {
    return LogFiles.segment(plan.folder(), segment.baseOffset());
  }

  /** Waits for the throttle; throws {@link AbortedException} after {@link #abort}. */
  private void spend(int bytes) {
    long place = limits.throttle().reserve(bytes, clock.nowMs() * NANOS_PER_MS);
    long waitMs = waitMs(place);
    while (!isAborted && waitMs > 0) {
      pause.accept(Math.min(waitMs, WAIT_SLICE_MS));
      waitMs = waitMs(place);
    }
    if (isAborted) {
      throw new AbortedException();
    }
  }

  private long waitMs(long place) {
    return limits.throttle().waitNanos(place, clock.nowMs() * NANOS_PER_MS) / NANOS_PER_MS;
  }

  private CleanedSegment.Target target(long baseOffset) {
    return new CleanedSegment.Target(
        plan.disk(),
        plan.folder(),
        plan.partition(),
        baseOffset,
        plan.config().indexIntervalBytes());
  }
}
