package io.gofka.log.partition;

import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import java.io.IOException;

/**
 * Damage that keeps a log from being opened, because the batches there may have had transaction
 * markers, producers' sequence numbers, or a new leader epoch.
 *
 * @param cut the end of the intact batches. A bad sector may lie up to a scan's chunk behind it.
 * @param lastEpoch leader epoch of the batch before the damage; -1 if unknown
 * @param syncedOffset up to where other files prove that the log was durable
 * @param missingEndOffset for {@link Kind#MISSING}, where the next segment begins, or else the
 *     synced offset
 */
public record DamagedPlace(
    TopicIdPartition partition,
    LogCut cut,
    int lastEpoch,
    long syncedOffset,
    Kind kind,
    long missingEndOffset) {

  DamagedPlace(
      TopicIdPartition partition, LogCut cut, int lastEpoch, long syncedOffset, Kind kind) {
    this(partition, cut, lastEpoch, syncedOffset, kind, cut.offset());
  }

  /** What is known of the damage. */
  public enum Kind {
    /** A power failure or an unfinished write can explain it. */
    MAY_BE_TORN,
    /** The disk has changed batches that were completely written. */
    CHANGED,
    /**
     * A partition's only replica lacks batches that were durable: a segment is short or missing, as
     * in a copy that was made file by file while the log was written.
     */
    MISSING,
    /**
     * Changed batches of a partition's only replica, or missing batches before further batches,
     * where an open transaction may have ended.
     */
    IN_TRANSACTION,
    /** The disk doesn't give the bytes. It may still have them. */
    UNREADABLE
  }

  public String folder() {
    return LogDirectory.folderOf(partition);
  }

  public String path() {
    return LogFiles.segment(folder(), cut.baseOffset());
  }

  /** Removes the damage and all later batches. Blocks on the disk. */
  public void truncate(Disk disk) throws IOException {
    SegmentRecovery.noteCut(disk, folder());
    new LogTruncation(disk, folder(), partition).truncateAt(cut);
  }

  /** For {@link Kind#MISSING}. */
  public OffsetRange missingOffsets() {
    return new OffsetRange(cut.offset(), missingEndOffset);
  }

  /** Lets the log go on behind the {@link #missingOffsets}. Blocks on the disk. */
  public void leaveGap(Disk disk) throws IOException {
    new LogTruncation(disk, folder(), partition).leaveGap(cut, missingEndOffset, lastEpoch);
  }

  /** See {@code ProducerState.fenceTransactionsBefore}. Blocks on the disk. */
  public void fenceOpenTransactions(Disk disk) throws IOException {
    disk.open(LogFiles.in(folder(), LogFiles.name(cut.offset(), LogFiles.FENCE))).release();
    disk.syncFolder(folder());
  }

  DamagedPlace as(Kind other) {
    return new DamagedPlace(partition, cut, lastEpoch, syncedOffset, other);
  }
}
