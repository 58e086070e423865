package io.gofka.log.partition;

import io.gofka.log.compact.CleaningScope;
import io.gofka.log.compact.Expiry;
import io.gofka.log.compact.SegmentShape;
import io.gofka.log.disk.FileRemoval;
import io.gofka.log.partition.LogCleaning.Cleaned;
import io.gofka.log.partition.LogCleaning.Plan;
import io.gofka.log.partition.LogCleaning.Replaced;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentList;
import io.gofka.platform.disk.Disk;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The compaction state of a log: how far it is clean, whether it can be cleaned now, and the
 * replacement of segments. On the thread of the log's owner.
 *
 * <p>During a cleaning, no segment is removed, and only the last one is written to.
 */
public final class LogCompaction {
  private final PartitionLog log;
  private final SegmentList segments;
  private final Disk disk;
  private CleanerCheckpoint checkpoint = CleanerCheckpoint.NEVER_CLEANED;
  private long notBeforeMs = Long.MIN_VALUE;
  // Aborts the cleaning or repair that is in progress.
  private Optional<Runnable> running = Optional.empty();
  private boolean swapping;

  LogCompaction(PartitionLog log, SegmentList segments, Disk disk) {
    this.log = log;
    this.segments = segments;
    this.disk = disk;
  }

  // ---- how far it is clean

  /**
   * Sets the stored state. A clean offset beyond the log's end is dropped, because new records will
   * be written there.
   */
  void restore(CleanerCheckpoint stored) {
    checkpoint = stored.cleanOffset() <= log.logEndOffset() ? stored : stored.allDirty();
  }

  public long firstDirtyOffset() {
    return checkpoint.cleanOffset();
  }

  /** Each key occurs at most once below the offset. */
  public void cleanedUpTo(long offset) {
    store(new CleanerCheckpoint(offset, Math.max(offset, checkpoint.gapsEndOffset()), removals()));
  }

  /** Always written by a disk task: these run in order, so the latest state is stored last. */
  private void store(CleanerCheckpoint next) {
    checkpoint = next;
    log.addDiskTask(() -> next.write(disk, log.folder(), log.partition()));
  }

  // ---- what it may lack

  /** Whether compaction may have changed the batches of a segment. */
  public boolean mayHaveChanged(Segment segment) {
    return checkpoint.mayHaveGaps(segment.baseOffset());
  }

  public Removals removals() {
    return checkpoint.removals();
  }

  /** Changes when records are removed from the log, or brought back by a repair. */
  public long segmentsHash() {
    long hash = 0;
    for (Segment segment : segments.all()) {
      if (segment != segments.last() && mayHaveChanged(segment)) {
        hash = 31 * (31 * hash + segment.summary().headerHash()) + segment.sizeBytes();
      }
    }
    return hash;
  }

  /** The checkpoint that also covers gaps before this offset, and these removals. */
  private CleanerCheckpoint covering(long gapsEndOffset, Removals more) {
    return new CleanerCheckpoint(
        checkpoint.cleanOffset(),
        Math.max(gapsEndOffset, checkpoint.gapsEndOffset()),
        removals().and(more));
  }

  /**
   * See {@link PartitionLog#mustAnnounceGaps}. The batches don't show what the leader has removed
   * from them, or because of which records; but it compacts only what is committed.
   *
   * @param areGivenUp whether the leader has said that compaction has removed nothing
   * @param beforeStoring called when the checkpoint is about to be stored
   */
  boolean announceGaps(
      List<RecordBatch> batches,
      long leaderHighWatermark,
      boolean areGivenUp,
      Runnable beforeStoring) {
    long offset = log.logEndOffset();
    long missingEnd = 0;
    long restoredEnd = 0;
    for (RecordBatch batch : batches) {
      if (batch.recordsCount() < batch.nextOffset() - batch.baseOffset()) {
        missingEnd = batch.nextOffset();
      } else if (batch.baseOffset() != offset) {
        missingEnd = batch.baseOffset();
      }
      offset = batch.nextOffset();
      if (RestoredMarkers.isRestoredCommit(batch)) {
        restoredEnd = offset; // Such markers may fill all given-up offsets, and leave no gap.
      }
    }
    if (missingEnd == 0 && restoredEnd == 0) {
      return false;
    }
    long committed = missingEnd == 0 ? 0 : Math.max(missingEnd, leaderHighWatermark);
    Removals removals =
        areGivenUp ? new Removals(0, 0, missingEnd) : new Removals(committed, committed);
    CleanerCheckpoint next = covering(offset, removals.and(new Removals(0, 0, restoredEnd)));
    if (next.equals(checkpoint)) {
      return false;
    }
    beforeStoring.run();
    store(next);
    return true;
  }

  /**
   * After an unclean election, this log may lack values without having the records that replace
   * them. Those keys are deleted from now on, without a tombstone that another replica could copy.
   */
  void becomeLeader() {
    long endOffset = log.logEndOffset();
    if (removals().replacingEndOffset() > endOffset) {
      store(
          new CleanerCheckpoint(
              checkpoint.cleanOffset(),
              checkpoint.gapsEndOffset(),
              new Removals(endOffset + 1, endOffset, removals().givenUpEndOffset())));
    }
  }

  /** Whether recovery would attribute missing records before this offset to compaction. */
  boolean mayHaveTakenUpTo(long offset) {
    return checkpoint.hasTakenUpTo(offset);
  }

  // ---- whether and what to clean

  /**
   * After a failure: no cleaning before this time (wall clock); {@link Long#MAX_VALUE} for never.
   */
  public void failedUntil(long timestampMs) {
    notBeforeMs = timestampMs;
  }

  /**
   * What could be cleaned now; empty when the log can't be cleaned.
   *
   * @param timestampMs wall clock
   */
  public Optional<CleaningScope> scope(long timestampMs) {
    return scope(timestampMs, durableAndDecided());
  }

  /** What could be cleaned if all records were durable and committed. */
  public Optional<CleaningScope> scopeOnceDurable(long timestampMs) {
    return scope(timestampMs, log.logEndOffset());
  }

  private Optional<CleaningScope> scope(long timestampMs, long stableOffset) {
    if (!log.config().compact()
        || !log.isOnDisk()
        || running.isPresent()
        || swapping
        || timestampMs < notBeforeMs
        || segments.count() == 1
        || !log.damage().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        CleaningScope.of(
            complete(),
            checkpoint.cleanOffset(),
            log.logStartOffset(),
            stableOffset,
            log.config().cleaning(),
            timestampMs));
  }

  /** Only records that are durable, committed and not in an open transaction are compacted. */
  private long durableAndDecided() {
    return Math.min(log.flushedOffset(), Math.min(log.lastStableOffset(), log.highWatermark()));
  }

  /**
   * Segments that get no more records. The last segment with records is never included, even when
   * an empty one follows: its last records show a follower where the log ends, and a follower joins
   * the ISR only after it has reached that end.
   */
  private List<SegmentShape> complete() {
    int open = segments.last().sizeBytes() > 0 ? 1 : 2;
    List<SegmentShape> shapes = new ArrayList<>(segments.count());
    for (Segment segment : segments.all().subList(0, Math.max(0, segments.count() - open))) {
      shapes.add(shape(segment));
    }
    return shapes;
  }

  static SegmentShape shape(Segment segment) {
    return new SegmentShape(
        segment.baseOffset(),
        segment.endOffset(),
        segment.sizeBytes(),
        segment.createdMs(),
        segment.firstTimestampMs(),
        segment.maxTimestampMs(),
        segment.summary().headerHash());
  }

  /** The work for one round of cleaning. */
  public Plan plan(CleaningScope scope, Expiry expiry, boolean isMirrored, long timestampMs) {
    List<SegmentShape> concerned =
        complete().stream().filter(each -> each.endOffset() <= scope.endOffset()).toList();
    return new Plan(
        disk,
        log.folder(),
        log.partition(),
        concerned,
        scope,
        log.highWatermark(),
        log.config(),
        log.lastRecords(),
        expiry,
        isMirrored,
        new AbortedLoad(disk, log, segments.all()),
        timestampMs);
  }

  /** The base offset of the next segment. */
  public long nextBaseOffset(SegmentShape segment) {
    List<Segment> all = segments.all();
    for (int i = all.size() - 1; i > 0; i--) {
      if (all.get(i - 1).baseOffset() == segment.baseOffset()) {
        return all.get(i).baseOffset();
      }
    }
    throw new IllegalStateException(log.partition() + " has no segment after " + segment);
  }

  /** The work for the repair of a segment that is complete and durable. */
  public SegmentRewrite rewrite(Segment segment) throws IOException {
    return new SegmentRewrite(
        log, disk, segment, new AbortedLoad(disk, log, segments.upTo(segment)));
  }

  // ---- during a cleaning or a repair

  /**
   * @param abort ends the work early
   */
  public void begin(Runnable abort) {
    running = Optional.of(abort);
  }

  public void end() {
    running = Optional.empty();
  }

  /** Whether a cleaning is in progress or being completed, so that no segment may be removed. */
  boolean holdsSegments() {
    return running.isPresent() || swapping;
  }

  /** Ends a cleaning early, because its segments are needed. */
  void endEarly() {
    running.ifPresent(Runnable::run);
  }

  /** The topic's settings have changed. */
  void onConfig() {
    if (!log.config().compact()) {
      endEarly();
    }
  }

  /**
   * Issues the disk tasks that replace the old segments by the new one. Until the replacement is
   * done, readers use the old ones, which stay open.
   */
  public void replace(Cleaned cleaned) {
    replace(cleaned, checkpoint.cleanOffset(), cleaned.indexed().summary().coveredEndOffset());
  }

  /**
   * @param cleanOffset of the log with the new segment
   * @param gapsEndOffset the new segment has no new gaps from there on
   */
  void replace(Cleaned cleaned, long cleanOffset, long gapsEndOffset) {
    Map<Long, Replaced> replaced = new HashMap<>();
    cleaned.replaced().forEach(each -> replaced.put(each.baseOffset(), each));
    List<Segment> old =
        segments.all().stream().filter(each -> replaced.containsKey(each.baseOffset())).toList();
    if (old.size() != replaced.size()) {
      throw new IllegalStateException(log.partition() + " was changed while it was cleaned");
    }
    for (Segment segment : old) {
      Replaced opened = replaced.get(segment.baseOffset());
      segment.pin(opened.file(), opened.indexed(), opened.aborted());
    }
    CleanerCheckpoint next = covering(gapsEndOffset, cleaned.removals()).dirtyFrom(cleanOffset);
    if (!next.equals(checkpoint)) {
      store(next); // Before any record is removed.
    }
    swapping = true; // Until the replacement is done; after a disk failure that may take long.
    List<Long> baseOffsets = old.stream().map(Segment::baseOffset).toList();
    log.addDiskTask(
        new SegmentSwap(
            disk,
            log.folder(),
            log.partition(),
            baseOffsets,
            () -> swapped(cleaned, old),
            () -> notSwapped(old)));
  }

  /** Whether a replacement of segments has begun and not ended. */
  public boolean isSwapping() {
    return swapping;
  }

  private void notSwapped(List<Segment> old) {
    swapping = false;
    old.forEach(Segment::unpin);
  }

  private void swapped(Cleaned cleaned, List<Segment> old) {
    Segment last = old.get(old.size() - 1);
    Segment segment =
        new Segment(
            disk,
            log.folder(),
            cleaned.baseOffset(),
            last.createdMs(),
            cleaned.indexed().summary());
    segment.installAborted(cleaned.aborted());
    last.writtenMs().ifPresent(segment::writtenAt);
    segment
        .writtenMs()
        .ifPresent(writtenMs -> log.addDiskTask(() -> disk.noteWritten(segment.path(), writtenMs)));
    segments.replace(old, segment);
    swapping = false;
    old.forEach(Segment::close);
    log.addDiskTask(
        new FileRemoval(
            disk,
            SegmentSwap.deleted(log.folder(), old.stream().map(Segment::baseOffset).toList()),
            log.config().fileDeleteDelayMs()));
  }
}
