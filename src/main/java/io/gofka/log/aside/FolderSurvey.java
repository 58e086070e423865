package io.gofka.log.aside;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogStartFile;
import io.gofka.log.segment.BatchScanner;
import io.gofka.log.segment.IndexFile;
import io.gofka.log.segment.SegmentSummary;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes a log that is not open, and may be damaged, without changing its files. */
public final class FolderSurvey {
  private static final Pattern PARTITION = Pattern.compile("(.+)-(\\d{1,9})");

  private static final List<String> SIDE_FILES =
      List.of(
          LogFiles.INDEX,
          LogFiles.PRODUCERS,
          LogFiles.PARTITION_METADATA,
          LogFiles.OWNER,
          LogFiles.LEADER_EPOCHS,
          LogFiles.RECENT_EPOCHS,
          LogFiles.FENCE,
          LogFiles.LOG_START,
          LogFiles.SYNCED_OFFSET,
          LogFiles.BRANCH,
          LogFiles.CLEANER_OFFSET,
          LogFiles.CLEANER_REMOVALS,
          LogFiles.GIVEN_UP_OFFSET,
          LogFiles.MOVES);

  private final Disk disk;
  private final String folder;
  private final TopicIdPartition partition;

  private FolderSurvey(Disk disk, String folder, TopicIdPartition partition) {
    this.disk = disk;
    this.folder = folder;
    this.partition = partition;
  }

  /**
   * A note with the leader epoch of the last readable batch. Blocks on the disk.
   *
   * @param original {@code topic-N}; the partition is -1 if a long name has lost its number
   */
  public static SetAsideNote of(Disk disk, String folder, String original) throws IOException {
    UUID id = LogDirectory.topicIdOf(disk, folder, original).orElse(Uuids.ZERO);
    return new FolderSurvey(disk, folder, partitionOf(id, original)).note();
  }

  static TopicIdPartition partitionOf(UUID id, String original) {
    Matcher name = PARTITION.matcher(original);
    return name.matches()
        ? new TopicIdPartition(id, name.group(1), Integer.parseInt(name.group(2)))
        : new TopicIdPartition(id, original, -1);
  }

  /** False also if the folder has a file that is not known to be a log's. Blocks on the disk. */
  public static boolean hasNoRecords(Disk disk, String folder) throws IOException {
    for (String name : disk.list(folder)) {
      if (SIDE_FILES.stream().noneMatch(name::endsWith)
          && (LogFiles.offset(name, LogFiles.SEGMENT).isEmpty()
              || disk.size(LogFiles.in(folder, name)) > 0)) {
        return false;
      }
    }
    return true;
  }

  private SetAsideNote note() throws IOException {
    List<Long> baseOffsets = new ArrayList<>();
    long writtenMs = 0;
    for (String name : disk.list(folder)) {
      String file = LogFiles.in(folder, name);
      writtenMs = Math.max(writtenMs, disk.lastWrittenMs(file));
      OptionalLong baseOffset = LogFiles.offset(name, LogFiles.SEGMENT);
      if (baseOffset.isPresent() && disk.size(file) > 0) {
        baseOffsets.add(baseOffset.getAsLong());
      }
    }
    long start = storedStart();
    var end = new OffsetAndEpoch(start, LeaderEpochs.NONE);
    if (!baseOffsets.isEmpty()) {
      start = Math.max(start, baseOffsets.get(0));
      end = end(baseOffsets.get(baseOffsets.size() - 1));
    }
    return new SetAsideNote(
        partition,
        start,
        Math.max(start, end.offset()),
        end.leaderEpoch(),
        SetAsideReason.UNKNOWN,
        writtenMs);
  }

  private long storedStart() throws IOException {
    try {
      return LogStartFile.read(disk, folder, partition);
    } catch (LogCorruptException | UnreadableException damaged) {
      return 0;
    }
  }

  /** Reads only what the segment's index doesn't cover. */
  private OffsetAndEpoch end(long baseOffset) throws IOException {
    try (DiskFile file = disk.open(LogFiles.segment(folder, baseOffset))) {
      int size = (int) Math.min(file.size(), Integer.MAX_VALUE);
      SegmentSummary indexed = indexed(disk, folder, partition, baseOffset, size);
      var known = new OffsetAndEpoch(indexed.endOffset(), indexed.lastEpoch());
      return scan(file, indexed.sizeBytes(), size, known, BatchScanner.SCAN_CHUNK_BYTES);
    }
  }

  /** What a segment's index covers; nothing if there is no index that fits. */
  static SegmentSummary indexed(
      Disk disk, String folder, TopicIdPartition partition, long baseOffset, int sizeBytes)
      throws IOException {
    return DerivedFiles.read(disk, LogFiles.index(folder, baseOffset), IndexFile.HEADER_BYTES)
        .flatMap(header -> IndexFile.decodeSummary(header, partition, baseOffset))
        .filter(summary -> summary.sizeBytes() <= sizeBytes)
        .orElse(SegmentSummary.empty(baseOffset));
  }

  private static OffsetAndEpoch scan(
      DiskFile file, int from, int size, OffsetAndEpoch known, int chunkBytes) throws IOException {
    OffsetAndEpoch end = known;
    int position = from;
    try (var scanner = new BatchScanner(file, from, size, known.offset(), chunkBytes)) {
      while (scanner.next()) {
        end =
            new OffsetAndEpoch(
                scanner.header().nextOffset(), scanner.header().partitionLeaderEpoch());
        position = scanner.nextPosition();
      }
    } catch (UnreadableException somewhereInTheChunk) {
      if (chunkBytes > RecordBatch.HEADER_BYTES) {
        return scan(file, position, size, end, RecordBatch.HEADER_BYTES);
      }
    }
    return end;
  }
}
