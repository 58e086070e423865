package io.gofka.log.partition;

import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.HeaderWalk;
import io.gofka.log.segment.Segment;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the aborted transactions that no index contains when a log is opened: those with a marker
 * in a part of a segment that had to be scanned. Used by {@link LogRecovery}, on a worker.
 */
final class AbortedRecovery {
  private final Disk disk;
  private final String folder;
  // For each scanned segment, the offset where the part without an index begins.
  private final Map<Segment, Long> unknownFrom = new HashMap<>();

  AbortedRecovery(Disk disk, String folder) {
    this.disk = disk;
    this.folder = folder;
  }

  /**
   * A segment had to be scanned.
   *
   * @param known the transactions in its index
   * @param fromOffset the index contains all markers before it
   */
  void scanned(Segment segment, List<AbortedTransaction> known, long fromOffset) {
    segment.installAborted(known);
    unknownFrom.put(segment, fromOffset);
  }

  /** The replay of the log has found the marker of an aborted transaction in {@code segment}. */
  void found(Segment segment, AbortedTransaction transaction) {
    Long from = unknownFrom.get(segment);
    if (from != null && transaction.lastOffset() >= from) {
      segment.onAborted(transaction);
    }
  }

  /**
   * Finds the transactions whose markers the replay doesn't reach because it begins at {@code
   * replayOffset}: the crash happened after a producer snapshot was written, but before the index
   * was.
   */
  void findBefore(long replayOffset, List<Segment> segments) throws IOException {
    for (int i = 0; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      Long from = unknownFrom.get(segment);
      if (from == null || from >= replayOffset || !hasMarker(segment, from, replayOffset)) {
        continue;
      }
      for (AbortedTransaction transaction :
          AbortedRebuild.of(disk, folder, segments.subList(0, i + 1)).run()) {
        if (transaction.lastOffset() < replayOffset) {
          found(segment, transaction);
        }
      }
    }
  }

  private boolean hasMarker(Segment segment, long fromOffset, long endOffset) throws IOException {
    if (segment.sizeBytes() == 0) {
      return false;
    }
    List<Long> markers = new ArrayList<>();
    int start = segment.index().positionForOffset(fromOffset - segment.baseOffset());
    DiskFile file = disk.open(segment.path());
    try {
      HeaderWalk.over(
          file,
          start,
          segment.sizeBytes(),
          segment.baseOffset(),
          batch -> {
            if (batch.isControl()
                && batch.baseOffset() >= fromOffset
                && batch.baseOffset() < endOffset) {
              markers.add(batch.baseOffset());
            }
          });
    } finally {
      file.release();
    }
    return !markers.isEmpty();
  }
}
