package io.gofka.log.aside;

import io.gofka.common.ClockMoves;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.segment.BatchScanner;
import io.gofka.log.segment.SegmentSummary;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;

/**
 * How old a set-aside folder's newest record is. As in a log, a segment without timestamps is as
 * old as its last write. So are the records of a segment that can't be read because of damage.
 *
 * @param maxTimestampMs of all readable records; -1 for none
 * @param undatedMs the last write of any other records; -1 if there are no such records
 * @param setAsideMs no record was written later
 */
public record FolderAge(long maxTimestampMs, long undatedMs, long setAsideMs) {
  private static final long NONE = RecordBatch.NO_TIMESTAMP;

  /** Blocks on the disk, and reads all records that no index covers. */
  public static FolderAge of(Disk disk, SetAsideFolder folder) throws IOException {
    var age = new FolderAge(NONE, NONE, folder.note().timestampMs());
    for (String name : disk.list(folder.name())) {
      long baseOffset = LogFiles.offset(name, LogFiles.SEGMENT).orElse(-1);
      if (baseOffset >= 0) {
        age = age.withSegment(disk, folder, baseOffset);
      }
    }
    return age.maxTimestampMs < 0 && age.undatedMs < 0 ? age.withUndated(age.setAsideMs) : age;
  }

  public long newestMs(ClockMoves moves) {
    return Math.max(undatedMs, maxTimestampMs + moves.totalMs(setAsideMs));
  }

  private FolderAge withSegment(Disk disk, SetAsideFolder folder, long baseOffset)
      throws IOException {
    String path = LogFiles.segment(folder.name(), baseOffset);
    int size = (int) Math.min(disk.size(path), Integer.MAX_VALUE);
    SegmentSummary indexed =
        FolderSurvey.indexed(disk, folder.name(), folder.note().partition(), baseOffset, size);
    long maxMs = indexed.maxTimestampMs();
    boolean isWhole = true;
    try (DiskFile file = disk.open(path);
        var scanner =
            new BatchScanner(
                file,
                indexed.sizeBytes(),
                size,
                indexed.endOffset(),
                BatchScanner.SCAN_CHUNK_BYTES)) {
      while (scanner.next()) {
        if (scanner.crcMatches()) {
          maxMs = Math.max(maxMs, scanner.header().maxTimestamp());
        } else {
          isWhole = false;
        }
      }
      isWhole &= scanner.nextPosition() == size;
    } catch (UnreadableException badSector) {
      isWhole = false;
    }
    var age = new FolderAge(Math.max(maxTimestampMs, maxMs), undatedMs, setAsideMs);
    return size == 0 || (isWhole && maxMs >= 0) ? age : age.withUndated(disk.lastWrittenMs(path));
  }

  private FolderAge withUndated(long writtenMs) {
    return new FolderAge(maxTimestampMs, Math.max(undatedMs, writtenMs), setAsideMs);
  }
}
