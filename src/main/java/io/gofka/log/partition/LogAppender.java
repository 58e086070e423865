package io.gofka.log.partition;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentList;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Assigns positions to appended batches. Part of {@link PartitionLog}, on its thread.
 *
 * <p>On a leader, batches get their offsets and the current leader epoch. On a follower, they keep
 * those of the leader, so that the records are identical byte for byte; the boundaries of segments
 * may differ. Mirrored batches keep the offsets of their source.
 */
final class LogAppender {
  private final PartitionLog log;
  private final SegmentList segments;
  private final RecoveryPoint recoveryPoint;
  private final double jitter;
  private RollRules rollRules;
  // Whether an append has started to create the folder, and whether one has succeeded.
  private boolean begun;
  private boolean onDisk = true;

  /**
   * @param jitter 0 to 1: the fraction of the segment jitter that applies to this log
   */
  LogAppender(PartitionLog log, SegmentList segments, RecoveryPoint recoveryPoint, double jitter) {
    this.log = log;
    this.segments = segments;
    this.recoveryPoint = recoveryPoint;
    this.jitter = jitter;
    this.rollRules = new RollRules(log.config(), jitter);
  }

  /** The log is new: the first append creates its folder. */
  void notOnDisk() {
    onDisk = false;
  }

  /**
   * Creates the folder and the segment's file now, because something is written before the first
   * append. That append may have a much higher offset and go to another segment.
   */
  void makeOnDisk() {
    if (onDisk) {
      return;
    }
    begun = true;
    Segment first = segments.first();
    log.addDiskTask(
        new DiskTask() {
          @Override
          public void run() throws IOException {
            log.makeFolder();
            first.create();
          }

          @Override
          public void done() {
            onDisk = true;
          }
        });
  }

  /** See {@link PartitionLog#beginFolder}. */
  DiskTask beginFolder() {
    begun = true;
    Segment first = segments.first();
    return new DiskTask() {
      @Override
      public void run() throws IOException {
        first.requireRoom();
        log.makeFolder();
        first.create();
      }

      @Override
      public void done() {
        onDisk = true;
      }

      @Override
      public void discard() {
        begun = log.ownsFolder();
      }
    };
  }

  void updateConfig(LogConfig changed) {
    rollRules = new RollRules(changed, jitter);
  }

  double jitter() {
    return jitter;
  }

  /** Whether the folder may exist. */
  boolean hasBegun() {
    return begun || onDisk;
  }

  /** Whether the folder exists. */
  boolean isOnDisk() {
    return onDisk;
  }

  /** Whether the active segment should have been available for compaction by now (wall clock). */
  boolean mustRollForCompaction(long timestampMs) {
    return rollRules.isOverdueForCompaction(segments.last(), timestampMs);
  }

  // ---- on a leader

  /** See {@link PartitionLog#begin}. */
  LogAppend begin(List<RecordBatch> batches, int sizeBytes, int leaderEpoch, long timestampMs)
      throws IOException {
    if (sizeBytes > log.config().segmentBytes()) {
      throw new ApiException(
          ErrorCode.RECORD_LIST_TOO_LARGE,
          sizeBytes + " bytes don't fit into a segment of " + log.config().segmentBytes());
    }
    assign(batches, log.logEndOffset(), leaderEpoch);
    return begin(batches, sizeBytes, timestampMs);
  }

  private static void assign(List<RecordBatch> batches, long baseOffset, int leaderEpoch) {
    long offset = baseOffset;
    for (int i = 0; i < batches.size(); i++) {
      RecordBatch batch = batches.get(i);
      batch.assign(offset, leaderEpoch);
      offset = batch.nextOffset();
    }
  }

  private LogAppend begin(List<RecordBatch> batches, int sizeBytes, long timestampMs)
      throws IOException {
    RecordBatch last = batches.get(batches.size() - 1);
    if (rollRules.mustRoll(
        segments.last(), sizeBytes, maxTimestampMs(batches), last.lastOffset(), timestampMs)) {
      log.roll(timestampMs);
    } else if (recoveryPoint.isDue(segments.last())) {
      log.proveUpToNow();
    }
    begun = true;
    return new LogAppend(
        batches,
        sizeBytes,
        last.partitionLeaderEpoch(),
        segments.last(),
        onDisk ? () -> {} : log::makeFolder);
  }

  private static long maxTimestampMs(List<RecordBatch> batches) {
    long max = RecordBatch.NO_TIMESTAMP;
    for (int i = 0; i < batches.size(); i++) {
      max = Math.max(max, batches.get(i).maxTimestamp());
    }
    return max;
  }

  /** See {@link PartitionLog#extend}. */
  boolean extend(LogAppend append, List<RecordBatch> batches, int sizeBytes, long timestampMs) {
    if (!append.hasRoomFor(sizeBytes)
        || append.position() + (long) append.sizeBytes() + sizeBytes
            > log.config().segmentBytes()) {
      return false;
    }
    assign(batches, append.endOffset(), append.leaderEpoch());
    Segment segment = append.segment();
    long firstTimestampMs =
        segment.sizeBytes() > 0
            ? segment.firstTimestampMs()
            : append.batches().get(0).maxTimestamp();
    if (rollRules.isBehind(
        segment,
        firstTimestampMs,
        maxTimestampMs(batches),
        batches.get(batches.size() - 1).lastOffset(),
        timestampMs)) {
      return false; // The batch will get other offsets.
    }
    append.add(batches, sizeBytes);
    return true;
  }

  // ---- on a follower, and for a mirror

  /** See {@link PartitionLog#beginWithOffsets}. */
  LogAppend beginWithOffsets(List<RecordBatch> batches, long timestampMs) throws IOException {
    RecordBatch first = batches.get(0);
    if (first.baseOffset() < log.logEndOffset()
        || first.partitionLeaderEpoch() < log.latestEpoch()) {
      throw new IllegalStateException(
          log.partition()
              + " ends at "
              + log.logEndOffset()
              + ", offset "
              + first
              + " can't be appended");
    }
    if (first.lastOffset() - segments.last().baseOffset() > Integer.MAX_VALUE) {
      log.rollTo(first.baseOffset(), timestampMs);
    }
    int count = 1;
    int sizeBytes = first.sizeInBytes();
    int roomBytes = log.config().segmentBytes();
    Segment active = segments.last();
    if (active.sizeBytes() > 0 && sizeBytes <= roomBytes - active.sizeBytes()) {
      roomBytes -= active.sizeBytes();
    }
    while (count < batches.size()) {
      RecordBatch next = batches.get(count);
      if (sizeBytes + (long) next.sizeInBytes() > roomBytes
          || next.lastOffset() - active.baseOffset() > Integer.MAX_VALUE) {
        break;
      }
      sizeBytes += next.sizeInBytes();
      count++;
    }
    return begin(batches.subList(0, count), sizeBytes, timestampMs);
  }

  // ---- on both

  /** See {@link PartitionLog#commit}. */
  void commit(LogAppend append, long timestampMs, long nowMs) {
    Segment segment = append.segment();
    if (segment != segments.last() || segment.sizeBytes() != append.position()) {
      throw new IllegalStateException(
          log.partition() + " was changed during an append at " + append.position());
    }
    append.handOver();
    onDisk = true;
    for (int i = 0; i < append.batches().size(); i++) {
      RecordBatch batch = append.batches().get(i);
      log.beginEpoch(batch.partitionLeaderEpoch(), batch.baseOffset());
      segment.appended(batch, log.config().indexIntervalBytes(), timestampMs, nowMs);
      log.producers().appended(batch, timestampMs).ifPresent(segment::onAborted);
    }
    recoveryPoint.onAppended(nowMs);
    Optional<DiskTask> note = recoveryPoint.recentEpochs().onAppended(append.leaderEpoch());
    if (note.isPresent()) {
      log.addDiskTask(note.get());
    }
  }
}
