package io.gofka.log.partition;

import io.gofka.log.compact.SegmentShape;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.HeaderWalk;
import io.gofka.log.segment.Segment;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Rebuilds the list of a segment's aborted transactions from the log when its index is damaged. A
 * marker doesn't say where its transaction began, so all earlier segments have to be read.
 * Transactions that began in deleted segments are listed as beginning at the log's start, which
 * makes no difference to readers. For a worker.
 */
public final class AbortedRebuild {
  private final Disk disk;
  private final String folder;
  private final List<Part> parts;

  /** What a worker has to know about a segment. */
  private record Part(long baseOffset, int sizeBytes) {}

  private AbortedRebuild(Disk disk, String folder, List<Part> parts) {
    this.disk = disk;
    this.folder = folder;
    this.parts = parts;
  }

  /**
   * @param segments all segments from the first one to the one whose list is rebuilt
   */
  static AbortedRebuild of(Disk disk, String folder, List<Segment> segments) {
    return new AbortedRebuild(
        disk,
        folder,
        segments.stream()
            .map(segment -> new Part(segment.baseOffset(), segment.sizeBytes()))
            .toList());
  }

  /** The same from the segments' shapes. */
  static AbortedRebuild ofShapes(Disk disk, String folder, List<SegmentShape> segments) {
    return new AbortedRebuild(
        disk,
        folder,
        segments.stream()
            .map(segment -> new Part(segment.baseOffset(), segment.sizeBytes()))
            .toList());
  }

  /** May only run while no segment can be renamed. */
  public List<AbortedTransaction> run() throws IOException {
    // Only open transactions matter here, and those are kept whatever the limit is.
    ProducerState state = new ProducerState(new ProducerMemory(0));
    List<AbortedTransaction> aborted = new ArrayList<>();
    List<String> names = disk.list(folder);
    for (Part part : parts) {
      aborted.clear();
      if (names.contains(LogFiles.name(part.baseOffset(), LogFiles.SEGMENT))) {
        walk(part, state, aborted);
      } // Otherwise it was deleted in the meantime.
    }
    return aborted;
  }

  private void walk(Part part, ProducerState state, List<AbortedTransaction> aborted)
      throws IOException {
    String path = LogFiles.segment(folder, part.baseOffset());
    DiskFile file = disk.open(path);
    try {
      int end =
          HeaderWalk.over(
              file,
              0,
              part.sizeBytes(),
              part.baseOffset(),
              batch -> state.appended(batch, 0).ifPresent(aborted::add));
      if (end != part.sizeBytes()) {
        throw new IOException(
            path + " is readable only up to byte " + end + " of " + part.sizeBytes());
      }
    } finally {
      file.release();
    }
  }
}
