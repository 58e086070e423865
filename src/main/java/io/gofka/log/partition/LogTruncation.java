package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.log.segment.BatchScanner;
import io.gofka.log.segment.IndexFile;
import io.gofka.log.segment.SegmentSummary;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Truncates a log on disk; for a worker, while nothing else is done with the log. Afterwards {@link
 * LogRecovery} opens the log again, as after a crash.
 *
 * <p>Indexes, snapshots, leader epochs and the synced offset that refer to truncated records are
 * removed durably before the records are: otherwise a crash in between would look like a loss. So
 * at every moment the log on disk is valid, and ends at its old end, its new end, or in between.
 */
final class LogTruncation {
  private final Disk disk;
  private final String folder;
  private final TopicIdPartition partition;
  private final CleanerCheckpoint cleaned;
  private final boolean hasDeletedSegments;
  private final boolean hasScrubState;
  private final List<Long> baseOffsets = new ArrayList<>();
  private final List<Long> indexOffsets = new ArrayList<>();
  private final List<Long> snapshotOffsets = new ArrayList<>();

  LogTruncation(Disk disk, String folder, TopicIdPartition partition) throws IOException {
    this.disk = disk;
    this.folder = folder;
    this.partition = partition;
    this.cleaned = CleanerCheckpoint.read(disk, folder, partition);
    List<String> names = disk.list(folder);
    this.hasDeletedSegments = names.stream().anyMatch(name -> name.endsWith(LogFiles.DELETED));
    this.hasScrubState = names.contains(LogFiles.SCRUB_STATE);
    for (String name : names) {
      LogFiles.offset(name, LogFiles.SEGMENT).ifPresent(baseOffsets::add);
      LogFiles.offset(name, LogFiles.INDEX).ifPresent(indexOffsets::add);
      LogFiles.offset(name, LogFiles.PRODUCERS).ifPresent(snapshotOffsets::add);
    }
  }

  /**
   * Removes all batches from the first one whose last offset is at or after {@code offset}.
   *
   * @param offset not before the log's start
   */
  void truncateTo(long offset) throws IOException {
    truncateAt(find(offset));
  }

  /** Changes nothing. */
  LogCut find(long offset) throws IOException {
    int containing = baseOffsets.size() - 1;
    while (containing > 0 && baseOffsets.get(containing) >= offset) {
      containing--; // Also when a segment begins at the offset: an earlier batch may extend to it.
    }
    long baseOffset = baseOffsets.get(containing);
    try (DiskFile file = disk.open(LogFiles.segment(folder, baseOffset))) {
      try {
        return find(file, baseOffset, offset, BatchScanner.SCAN_CHUNK_BYTES);
      } catch (UnreadableException perhapsBehindTheCut) {
        return find(file, baseOffset, offset, RecordBatch.HEADER_BYTES);
      }
    }
  }

  void truncateAt(LogCut cut) throws IOException {
    long baseOffset = cut.baseOffset();
    int containing = baseOffsets.indexOf(baseOffset);
    DiskFile file = disk.open(LogFiles.segment(folder, baseOffset));
    try {
      begin();
      long covered = coveredEnd(baseOffset);
      boolean changed = cut.position() < file.size() || covered > cut.wantedOffset();
      forgetFrom(cut.offset(), baseOffset, changed);
      deleteLastFirst(baseOffsets.subList(containing + 1, baseOffsets.size()));
      file.truncate(cut.position());
      // Only the new size counts as durable: recovery writes unsynced records again.
      file.sync();
      if (!cleaned.equals(CleanerCheckpoint.NEVER_CLEANED)) {
        cleaned
            .truncatedTo(cut.offset(), baseOffset, changed ? 0 : covered)
            .write(disk, folder, partition);
      }
      disk.delete(LogFiles.in(folder, LogFiles.TRUNCATION));
    } finally {
      file.release();
    }
  }

  /**
   * Replaces the rest of a segment by an empty batch up to {@code endOffset}, so that no offset is
   * used twice. Later segments stay. After a crash, the same offsets are still missing, or the
   * batch is complete: recovery takes a torn batch without records for missing offsets.
   */
  void leaveGap(LogCut cut, long endOffset, int leaderEpoch) throws IOException {
    // The files that go next may be the only proof of the missing offsets.
    SyncedOffsetFile.raiseTo(disk, folder, partition, endOffset);
    for (long index : indexOffsets) {
      if (cut.baseOffset() <= index && index < endOffset) {
        disk.delete(LogFiles.index(folder, index));
      }
    }
    for (long snapshot : snapshotOffsets) {
      if (cut.offset() < snapshot && snapshot <= endOffset) {
        disk.delete(LogFiles.producers(folder, snapshot)); // It has the effect of lost markers.
      }
    }
    ByteBuf gap = Filler.withoutProducer(cut.offset(), endOffset);
    new RecordBatch(gap, 0).assign(cut.offset(), Math.max(0, leaderEpoch));
    try (DiskFile file = disk.open(LogFiles.segment(folder, cut.baseOffset()))) {
      file.truncate(cut.position());
      file.sync();
      disk.syncFolder(folder);
      file.write(gap, 0, gap.readableBytes(), cut.position());
      file.sync();
    }
  }

  /**
   * Until the truncation is complete, the compaction state proves nothing about durability, and the
   * log may still have gaps.
   */
  private void begin() throws IOException {
    disk.write(LogFiles.in(folder, LogFiles.TRUNCATION), new byte[0]);
    if (!cleaned.equals(CleanerCheckpoint.NEVER_CLEANED)) {
      cleaned.allDirty().write(disk, folder, partition);
    }
  }

  private LogCut find(DiskFile file, long baseOffset, long offset, int chunkBytes)
      throws IOException {
    int size = (int) Math.min(file.size(), Integer.MAX_VALUE);
    try (BatchScanner scanner = new BatchScanner(file, 0, size, baseOffset, chunkBytes)) {
      long end = baseOffset;
      while (end < offset && scanner.next()) {
        if (scanner.header().lastOffset() >= offset) {
          return new LogCut(offset, baseOffset, scanner.position(), end);
        }
        end = scanner.header().nextOffset();
      }
      return new LogCut(offset, baseOffset, scanner.nextPosition(), end);
    }
  }

  /** Start of the next segment according to this one's index; 0 when there is none. */
  private long coveredEnd(long baseOffset) throws IOException {
    return DerivedFiles.read(disk, LogFiles.index(folder, baseOffset), IndexFile.HEADER_BYTES)
        .flatMap(header -> IndexFile.decodeSummary(header, partition, baseOffset))
        .map(SegmentSummary::coveredEndOffset)
        .orElse(0L);
  }

  private void forgetFrom(long endOffset, long baseOffset, boolean cut) throws IOException {
    for (long index : indexOffsets) {
      if (index > baseOffset || (index == baseOffset && cut)) {
        disk.delete(LogFiles.index(folder, index));
      }
    }
    for (long snapshot : snapshotOffsets) {
      if (snapshot > endOffset) {
        disk.delete(LogFiles.producers(folder, snapshot));
      }
    }
    String epochsFile = LogFiles.in(folder, LogFiles.LEADER_EPOCHS);
    Optional<byte[]> stored = DerivedFiles.read(disk, epochsFile, LogFiles.MAX_SIDE_FILE_BYTES);
    Optional<LeaderEpochs> epochs =
        stored
            .flatMap(content -> Stamp.fromText(partition, LogFiles.LEADER_EPOCHS, content))
            .flatMap(LeaderEpochs::decode);
    if (epochs.isPresent()) {
      epochs.get().truncateFromEnd(endOffset);
      disk.replaceEventually(
          epochsFile, Stamp.text(partition, LogFiles.LEADER_EPOCHS, epochs.get().encode()));
    } else if (stored.isPresent()) {
      disk.delete(epochsFile); // It may become readable again.
    }
    SyncedOffsetFile.truncateTo(disk, folder, partition, endOffset);
    disk.syncFolder(folder);
  }

  /**
   * Removes all records; the log then begins at {@code offset}, whatever offsets it had before. The
   * producer state is durable before that start is.
   *
   * @param oldStartOffset snapshots up to this offset stay until the new start is durable: a tiered
   *     log that keeps its old start has no other state of the producers before it
   */
  void truncateFullyAndStartAt(long offset, Optional<byte[]> producerState, long oldStartOffset)
      throws IOException {
    begin();
    for (long index : indexOffsets) {
      disk.delete(LogFiles.index(folder, index));
    }
    List<Long> kept = new ArrayList<>();
    for (long snapshot : snapshotOffsets) {
      if (snapshot > oldStartOffset) {
        disk.delete(LogFiles.producers(folder, snapshot));
      } else if (snapshot != offset) { // The snapshot at the new start is handled below.
        kept.add(snapshot);
      }
    }
    disk.delete(LogFiles.in(folder, LogFiles.LEADER_EPOCHS));
    disk.delete(LogFiles.in(folder, LogFiles.SYNCED_OFFSET));
    disk.syncFolder(folder);
    deleteLastFirst(baseOffsets);
    disk.delete(LogFiles.in(folder, LogFiles.CLEANER_OFFSET));
    disk.delete(LogFiles.in(folder, LogFiles.CLEANER_REMOVALS));
    disk.delete(LogFiles.in(folder, LogFiles.GIVEN_UP_OFFSET));
    if (hasScrubState) {
      disk.delete(LogFiles.in(folder, LogFiles.SCRUB_STATE));
    }
    if (producerState.isPresent()) {
      String name = LogFiles.name(offset, LogFiles.PRODUCERS);
      disk.replace(LogFiles.in(folder, name), Stamp.binary(partition, name, producerState.get()));
    } else if (snapshotOffsets.contains(offset)) {
      // Only now: the old first segment may have begun there.
      disk.delete(LogFiles.producers(folder, offset));
      disk.syncFolder(folder);
    }
    LogStartFile.write(disk, folder, partition, offset);
    for (long snapshot : kept) {
      disk.delete(LogFiles.producers(folder, snapshot));
      if (snapshot > offset) {
        disk.syncFolder(folder); // After the truncation, it would look like a loss of records.
      }
    }
    disk.delete(LogFiles.in(folder, LogFiles.TRUNCATION));
  }

  /**
   * From the end, and each one durably where a hole left by a crash could not be told from a gap of
   * compaction, or from a deletion.
   */
  private void deleteLastFirst(List<Long> segments) throws IOException {
    List<Long> lastFirst = new ArrayList<>(segments);
    Collections.reverse(lastFirst);
    for (long gone : lastFirst) {
      disk.delete(LogFiles.segment(folder, gone));
      if (hasDeletedSegments || !cleaned.equals(CleanerCheckpoint.NEVER_CLEANED)) {
        disk.syncFolder(folder);
      }
    }
    disk.syncFolder(folder);
  }
}
