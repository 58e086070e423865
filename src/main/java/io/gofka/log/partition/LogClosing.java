package io.gofka.log.partition;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentList;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Closes a log that is one of many in its directory. Used by the log's owner, in three steps:
 *
 * <ol>
 *   <li>The tasks of {@link #prepare} write what has to become durable.
 *   <li>The owner syncs the folders of all logs with one {@link Disk#syncTogether}, and calls
 *       {@link #onFolderSynced} if that has succeeded.
 *   <li>The task of {@link #finish} syncs the segments, because only a file's own sync is certain
 *       to report its write errors; after step 2, that sync has nothing to write. The task also
 *       syncs what step 2 has not, and then stores that the log is durable.
 * </ol>
 *
 * <p>Even with nothing to write, a segment's sync makes the device flush its cache. So the owner
 * may waive that sync, see {@link #onErrorsReported}.
 *
 * <p>A log with a short tail behind its recovery point stores only its synced offset. Reading that
 * tail at the next start costs less than writing and reading an index, a snapshot and the epochs. A
 * damaged log always gets its index: damage in a synced tail keeps a log from being opened.
 */
public final class LogClosing {
  private final PartitionLog log;
  private final SegmentList segments;
  private final RecoveryPoint recoveryPoint;
  private final StagedFiles staged;
  private final End end;
  private final boolean keepsRecoveryPoint;
  private boolean areErrorsReported;

  /** What the staged files depend on. */
  private record End(Segment active, int sizeBytes, List<OffsetAndEpoch> epochs) {}

  LogClosing(PartitionLog log, SegmentList segments, RecoveryPoint recoveryPoint, Disk disk) {
    this.log = log;
    this.segments = segments;
    this.recoveryPoint = recoveryPoint;
    this.staged = new StagedFiles(disk);
    this.end = currentEnd();
    this.keepsRecoveryPoint = recoveryPoint.isNearEnd(end.active());
  }

  private End currentEnd() {
    return new End(segments.last(), segments.last().sizeBytes(), log.epochStarts());
  }

  public PartitionLog log() {
    return log;
  }

  /** False for the short tail of an undamaged log that an earlier sync or stop has made durable. */
  public boolean hasWork() {
    return !keepsRecoveryPoint
        || !log.damage().isEmpty()
        || log.durability().storedSyncedOffset() < log.logEndOffset();
  }

  /** The tasks to be run before the folders are synced. */
  public List<DiskTask> prepare() {
    List<DiskTask> tasks = new ArrayList<>(0);
    log.durability().rewriteUnproven().ifPresent(tasks::add);
    if (!keepsRecoveryPoint) {
      tasks.add(recoveryPoint.stage(end.active(), staged));
    }
    return tasks;
  }

  /** The folder was synced after all disk tasks of the log had ended. */
  public void onFolderSynced() {
    if (end.equals(currentEnd())) {
      segments.all().forEach(Segment::nameSynced);
      staged.onSynced();
    }
  }

  /** After {@link #onFolderSynced}: that sync counts for the segments too. */
  public void onErrorsReported() {
    areErrorsReported = true;
  }

  /** The last task of the log. */
  public Optional<DiskTask> finish() throws IOException {
    if (!end.equals(currentEnd()) || (keepsRecoveryPoint && !log.damage().isEmpty())) {
      return log.close();
    }
    LogDurability durability = log.durability();
    long endOffset = log.logEndOffset();
    boolean isSynced = areErrorsReported && !durability.excludesSharedSync();
    if (keepsRecoveryPoint) {
      return hasWork()
          ? Optional.of(isSynced ? durability.noteSynced(endOffset) : log.flush())
          : Optional.empty();
    }
    List<DiskTask> proofs = recoveryPoint.advance(end.active(), staged::replaceEventually);
    return Optional.of(
        isSynced ? durability.noteSynced(endOffset, proofs) : durability.sync(endOffset, proofs));
  }
}
