package io.gofka.log.partition;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentList;
import io.gofka.log.segment.SegmentTail;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Decides where a log begins and which segments are deleted: those that are too old by the
 * timestamps of their records, those beyond the maximum size, and those below the log's start. On
 * the thread of the log's owner.
 *
 * <p>A tiered log deletes only what {@link LogTier} allows: segments that are in the bucket, by the
 * local retention or to make room, and records below the pointer's start. The total retention takes
 * effect by raising that start.
 *
 * <p>During a compaction the log's start moves at once, but segments are deleted only afterwards.
 * The compaction is not interrupted for this; otherwise a log that takes long to clean would never
 * be clean. The exception is a full or failed disk, which needs the space.
 */
final class LogRetention {
  private final PartitionLog log;
  private final SegmentList segments;
  private final LeaderEpochs epochs;
  private final RecoveryPoint recoveryPoint;
  private final LogSnapshots snapshots;
  private final Disk disk;
  // Removed from the log, but their files may still exist: the disk may fail before they are
  // renamed.
  private final List<Segment> undeleted = new ArrayList<>(0);
  private long logStartOffset;
  private long storedLogStart;
  // Used by workers only, except in the constructor.
  private long durableLogStart;

  LogRetention(
      PartitionLog log,
      SegmentList segments,
      LeaderEpochs epochs,
      RecoveryPoint recoveryPoint,
      LogSnapshots snapshots,
      Disk disk,
      long logStartOffset) {
    this.log = log;
    this.segments = segments;
    this.epochs = epochs;
    this.recoveryPoint = recoveryPoint;
    this.snapshots = snapshots;
    this.disk = disk;
    this.logStartOffset = logStartOffset;
    this.storedLogStart = logStartOffset;
    this.durableLogStart = logStartOffset;
  }

  long logStartOffset() {
    return logStartOffset;
  }

  /** See {@link PartitionLog#checkDeletableBefore}. */
  void checkDeletableBefore(long offset) {
    if (offset < 0 || offset > log.highWatermark()) {
      throw new ApiException(
          ErrorCode.OFFSET_OUT_OF_RANGE,
          log.partition()
              + " can be deleted up to the high watermark "
              + log.highWatermark()
              + ", not up to "
              + offset);
    }
  }

  /** See {@link PartitionLog#deleteBefore}. */
  void deleteBefore(long offset) {
    checkDeletableBefore(offset);
    if (offset <= logStartOffset) {
      return;
    }
    logStartOffset = offset;
    epochs.truncateFromStart(offset);
    dropFirst(segments.countBelow(logStartOffset));
    storeLogStart();
  }

  /** See {@link PartitionLog#enforceRetention}. */
  void enforce(long timestampMs) throws IOException {
    log.syncAndDeleteBefore(Math.min(log.tier().dueStartOffset(), log.highWatermark()));
    drop(countExpired(timestampMs, log.lastStableOffset()), timestampMs);
    drop(countExcess(log.lastStableOffset()), timestampMs);
    dropFirst(segments.countBelow(logStartOffset));
  }

  /**
   * See {@link PartitionLog#makeRoom}. Only segments that end before {@code endOffset} may be
   * deleted.
   */
  void makeRoom(long timestampMs, long endOffset) {
    if (isTiered()) {
      takeToMakeRoom(removable(segments.countBelow(endOffset)));
    } else {
      takeToMakeRoom(countExpired(timestampMs, endOffset));
      takeToMakeRoom(countExcess(endOffset));
    }
    takeToMakeRoom(segments.countBelow(Math.min(logStartOffset, endOffset)));
    deleteCovered().forEach(log::addDiskTask);
  }

  /**
   * Removed segments that no producer snapshot covers keep their files until the repair writes one.
   */
  private List<DiskTask> deleteCovered() {
    long covered = snapshots.coveredEndOffset(log.producers());
    if (segments.first().baseOffset() <= covered) {
      return deleteAgain();
    }
    int count =
        (int) undeleted.stream().skip(1).filter(next -> next.baseOffset() <= covered).count();
    return count == 0 ? List.of() : deleteAgain(count, undeleted.get(count).baseOffset());
  }

  /**
   * The tasks that must precede a repair's producer snapshot. Until the log's start is stored,
   * recovery checks removed segments against that snapshot, so their records and gaps have to be
   * durable.
   */
  List<DiskTask> proveRemoved() {
    long covered = snapshots.coveredEndOffset(log.producers());
    return undeleted.stream()
        .filter(
            each ->
                each.summary().coveredEndOffset() > covered
                    && each.isIndexed()
                    && each.knowsAborted())
        .map(this::prove)
        .toList();
  }

  private DiskTask prove(Segment segment) {
    String name = LogFiles.name(segment.baseOffset(), LogFiles.SEGMENT);
    SegmentTail tail = SegmentTail.of(segment, log.flushedOffset());
    DiskTask index = recoveryPoint.writeIndex(segment);
    return () -> {
      if (!disk.list(log.folder()).contains(name)) {
        return; // An earlier attempt has deleted the file.
      }
      DiskFile file = disk.open(segment.path());
      try {
        segment.syncs().rewrite(tail, file, segment.path()); // The roll's sync may have failed.
        segment.syncs().sync(file);
      } catch (LogCorruptException lost) {
        return; // Damage to removed records must not stop the repair that deletes them.
      } finally {
        file.release();
      }
      index.run();
      disk.syncFolder(log.folder());
    };
  }

  private int countExpired(long timestampMs, long endOffset) {
    LogConfig config = log.config();
    long keptMs = limit(config.retentionMs(), config.localRetentionMs());
    // The bucket keeps records with timestamps in the future, so they needn't fill the disk.
    ToLongFunction<Segment> newestMs =
        isTiered()
            ? segment -> segment.newestPastMs(config.moves(), timestampMs)
            : segment -> segment.newestMs(config.moves());
    return keptMs < 0
        ? 0
        : removable(segments.countOlderThan(timestampMs - keptMs, endOffset, newestMs));
  }

  private int countExcess(long endOffset) {
    long keptBytes = limit(log.config().retentionBytes(), log.config().localRetentionBytes());
    return keptBytes < 0 ? 0 : removable(segments.countBeyond(keptBytes, endOffset));
  }

  /** The one that applies to this disk; negative for none. */
  private long limit(long total, long local) {
    if (isTiered()) {
      return local;
    }
    return log.config().delete() ? total : -1;
  }

  /**
   * How many of the first {@code count} segments the bucket allows to go. What counts is where the
   * log then begins: the segment before a gap stays until an upload covers the gap, which would
   * otherwise look like lost records.
   */
  private int removable(int count) {
    if (count == 0 || !isTiered()) {
      return count;
    }
    int uploaded = Math.min(count, countBefore(log.tier().deletableEndOffset()));
    long start =
        uploaded < segments.count() ? segments.get(uploaded).baseOffset() : log.logEndOffset();
    return Math.min(uploaded, countBefore(log.tier().requestStart(start)));
  }

  private int countBefore(long startOffset) {
    return startOffset >= log.logEndOffset() ? segments.count() : segments.countBelow(startOffset);
  }

  private boolean isTiered() {
    return log.tier().pointer().isPresent();
  }

  private void takeToMakeRoom(int count) {
    int stay = segments.last().sizeBytes() > 0 ? 1 : 2;
    int covered = segments.countBelow(snapshots.coveredEndOffset(log.producers()));
    int most = Math.min(Math.min(count, covered), segments.count() - stay);
    if (most > 0) {
      log.compaction().endEarly();
      if (!log.compaction().holdsSegments()) {
        takeFirst(most);
      }
    }
  }

  /**
   * Deletes all files of removed segments without writing anything, with a single task for all, so
   * that no crash leaves a hole. The new log start is stored only when there is space for it.
   * Earlier deletion tasks for the same files may still run afterwards.
   */
  List<DiskTask> deleteAgain() {
    return undeleted.isEmpty() ? List.of() : deleteAgain(undeleted.size(), logStartOffset);
  }

  /**
   * The same for the first {@code count} removed segments, after which the log starts at {@code
   * offset}.
   */
  private List<DiskTask> deleteAgain(int count, long offset) {
    storedLogStart = Math.max(storedLogStart, offset);
    DiskTask withSpace =
        new DiskTask() {
          @Override
          public void run() throws IOException {
            write(offset);
          }

          @Override
          public void done() {
            secureProducers();
          }
        };
    List<DiskTask> tasks = new ArrayList<>();
    if (isTiered()) {
      Segment first = count < undeleted.size() ? undeleted.get(count) : segments.first();
      tasks.add(snapshots.syncExisting(first.baseOffset())); // The deletion syncs the folder first.
    }
    // This segment shows where the log ends, and the failure may have delayed the creation of its
    // file.
    tasks.add(segments.first()::create);
    tasks.add(deletion(List.copyOf(undeleted.subList(0, count)), Optional.of(withSpace)));
    return tasks;
  }

  private void drop(int count, long timestampMs) throws IOException {
    if (count > 0 && count == segments.count() && !log.compaction().holdsSegments()) {
      log.roll(
          timestampMs); // At least one segment must remain, because it stores the log's end offset.
    }
    dropFirst(count);
  }

  private void dropFirst(int count) {
    if (count > 0 && !log.compaction().holdsSegments()) {
      List<Segment> gone = takeFirst(count);
      secureProducers();
      storeLogStart();
      log.addDiskTask(deletion(gone, Optional.empty()));
    }
  }

  /**
   * How far the log's start may move towards {@code offset}, if recovery must still find the
   * transactions that begin at {@code openOffset} or later. The first segment must then begin no
   * later than these transactions, or have a complete producer snapshot.
   */
  long lastStartThatRestores(long openOffset, long offset) {
    long start = offset;
    for (int i = segments.countBelow(offset); i > 0; i--) {
      long baseOffset = segments.get(i).baseOffset();
      if (baseOffset <= openOffset || restoresTransactionsAt(baseOffset)) {
        break;
      }
      start = Math.max(logStartOffset, segments.get(i - 1).baseOffset());
    }
    return Math.min(start, offset);
  }

  /** See {@link LogTier#beginsWithCompleteSnapshot}. */
  boolean beginsWithCompleteSnapshot() {
    long firstOffset = segments.first().baseOffset();
    return firstOffset == 0 || restoresTransactionsAt(firstOffset);
  }

  /** A snapshot that may have {@link OutdatedTransactions} counts as incomplete. */
  private boolean restoresTransactionsAt(long offset) {
    return offset >= log.compaction().removals().continuableFrom()
        && snapshots.isCompleteAt(offset);
  }

  /** See {@link PartitionLog#prepareTruncationTo}. */
  void prepareTruncationTo(long offset) {
    if (offset < logStartOffset) {
      prepareFullTruncation();
    } else if (offset < log.logEndOffset()) {
      secureProducers();
    }
  }

  /** See {@link PartitionLog#prepareFullTruncation}. */
  void prepareFullTruncation() {
    long firstOffset = segments.first().baseOffset();
    if (firstOffset > 0 && firstOffset < log.logEndOffset() && !snapshots.existsAt(firstOffset)) {
      secureProducers();
    }
    if (logStartOffset > firstOffset) {
      // Without the first segment, recovery can use only a snapshot at the log's start.
      secureProducersBefore(logStartOffset);
    }
  }

  /** The deleted records of a tiered log still exist, so their producers must stay known. */
  private void secureProducers() {
    secureProducersBefore(segments.first().baseOffset());
  }

  /** The same for a log whose first segment may begin at {@code offset} after a crash. */
  private void secureProducersBefore(long offset) {
    if (isTiered()) {
      log.addDiskTask(snapshots.secure(offset, log.producers()));
    }
  }

  private List<Segment> takeFirst(int count) {
    List<Segment> gone = segments.removeFirst(count);
    undeleted.addAll(gone);
    log.durability().onRemoved(gone);
    logStartOffset = Math.max(logStartOffset, segments.first().baseOffset());
    epochs.truncateFromStart(logStartOffset);
    return gone;
  }

  /** Before the files are deleted, so that the next start knows that they are not lost. */
  private void storeLogStart() {
    if (log.isOnDisk() && logStartOffset > storedLogStart) {
      long offset = logStartOffset;
      storedLogStart = offset;
      // Stored in two files: if one is lost, the other keeps the deleted records from coming back.
      log.addDiskTask(recoveryPoint.storeLogStart(log.flushedOffset()));
      log.addDiskTask(() -> write(offset));
    }
  }

  /** A task that was delayed by a lack of space must not overwrite a later value. */
  private synchronized void write(long offset) throws IOException {
    if (offset > durableLogStart) {
      LogStartFile.write(disk, log.folder(), log.partition(), offset);
      durableLogStart = offset;
    }
  }

  private DiskTask deletion(List<Segment> gone, Optional<DiskTask> storeLogStart) {
    return new SegmentDeletion(
        disk,
        log.folder(),
        gone.stream().map(Segment::baseOffset).toList(),
        log.config().fileDeleteDelayMs(),
        storeLogStart,
        () -> deleted(gone),
        log::addDiskTask);
  }

  /** Segments are deleted in order, so all earlier ones are gone, too. */
  private void deleted(List<Segment> gone) {
    long last = gone.get(gone.size() - 1).baseOffset();
    undeleted.removeIf(each -> each.baseOffset() <= last);
    gone.forEach(Segment::close);
  }
}
