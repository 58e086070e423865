package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * {@code cleaner-offset}: what compaction has done to a log, two decimal numbers on separate lines,
 * with a stamp. The file remains when the topic is no longer compacted.
 *
 * @param cleanOffset below it, the log has each key at most once; also proves that the log was
 *     durable up to there, since only durable records are compacted
 * @param gapsEndOffset segments that begin below it may have gaps because of compaction; stored
 *     durably before compaction removes the first record. In all other segments a gap means a loss.
 * @param removals stored in files of their own, which are written first
 */
public record CleanerCheckpoint(long cleanOffset, long gapsEndOffset, Removals removals) {
  static final CleanerCheckpoint NEVER_CLEANED = new CleanerCheckpoint(0, 0);

  /** Used when the file can't be read: any gap may be caused by compaction. */
  static final CleanerCheckpoint UNKNOWN = new CleanerCheckpoint(0, Long.MAX_VALUE);

  private static final int MAX_BYTES = 256;

  public CleanerCheckpoint {
    if (cleanOffset < 0 || gapsEndOffset < 0) {
      throw new IllegalArgumentException(
          "clean up to " + cleanOffset + ", gaps up to " + gapsEndOffset);
    }
  }

  /** A checkpoint without knowledge of what was removed. */
  CleanerCheckpoint(long cleanOffset, long gapsEndOffset) {
    this(cleanOffset, gapsEndOffset, Removals.assumed(cleanOffset, gapsEndOffset));
  }

  public static CleanerCheckpoint read(Disk disk, String folder, TopicIdPartition partition)
      throws IOException {
    Optional<byte[]> file = disk.readStart(LogFiles.in(folder, LogFiles.CLEANER_OFFSET), MAX_BYTES);
    if (file.isEmpty()) {
      return NEVER_CLEANED;
    }
    Optional<CleanerCheckpoint> stored =
        Stamp.fromText(partition, LogFiles.CLEANER_OFFSET, file.get())
            .flatMap(CleanerCheckpoint::decode);
    if (stored.isEmpty()) {
      return UNKNOWN;
    }
    long clean = stored.get().cleanOffset();
    long gapsEnd = stored.get().gapsEndOffset();
    return new CleanerCheckpoint(
        clean, gapsEnd, Removals.read(disk, folder, partition, clean, gapsEnd));
  }

  private static Optional<CleanerCheckpoint> decode(byte[] text) {
    List<String> lines = new String(text, StandardCharsets.UTF_8).lines().toList();
    try {
      return lines.size() != 2
          ? Optional.empty()
          : Optional.of(
              new CleanerCheckpoint(Long.parseLong(lines.get(0)), Long.parseLong(lines.get(1))));
    } catch (IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  /** Writes all files durably; for a worker. */
  void write(Disk disk, String folder, TopicIdPartition partition) throws IOException {
    removals.write(disk, folder, partition, gapsEndOffset);
    byte[] lines = (cleanOffset + "\n" + gapsEndOffset + "\n").getBytes(StandardCharsets.UTF_8);
    disk.replace(
        LogFiles.in(folder, LogFiles.CLEANER_OFFSET),
        Stamp.text(partition, LogFiles.CLEANER_OFFSET, lines));
  }

  /**
   * The checkpoint after a truncation, which brings back nothing that was removed.
   *
   * @param endOffset the new end of the log
   * @param lastBaseOffset base offset of the new last segment
   * @param coveredEndOffset end of the range that was compacted after {@code endOffset}, if any
   */
  CleanerCheckpoint truncatedTo(long endOffset, long lastBaseOffset, long coveredEndOffset) {
    long gapsEnd = Math.max(Math.max(endOffset, coveredEndOffset), lastBaseOffset + 1);
    return new CleanerCheckpoint(
        Math.min(cleanOffset, endOffset), Math.min(gapsEndOffset, gapsEnd), removals);
  }

  /** The same, without the claim that any part of the log is clean and durable. */
  CleanerCheckpoint allDirty() {
    return dirtyFrom(0);
  }

  /** The same, without that claim from this offset on. */
  CleanerCheckpoint dirtyFrom(long offset) {
    return new CleanerCheckpoint(Math.min(cleanOffset, offset), gapsEndOffset, removals);
  }

  /** Whether compaction may have removed records from the segment with this base offset. */
  boolean mayHaveGaps(long baseOffset) {
    return baseOffset < gapsEndOffset;
  }

  /** Whether missing records before an offset can only have been removed by compaction. */
  public boolean hasTakenUpTo(long offset) {
    return offset <= gapsEndOffset && gapsEndOffset != Long.MAX_VALUE;
  }
}
