package io.gofka.log.partition;

import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.Span;
import io.gofka.protocol.record.EndTxnMarker;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the aborted transactions that no index contains when a log is opened: those with a marker
 * in a part of a segment that had to be scanned. Used by {@link LogRecovery}, on a worker.
 */
final class AbortedRecovery {
  // For each scanned segment, the offset where the part without an index begins.
  private final Map<Segment, Long> unknownFrom = new HashMap<>();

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
  void findBefore(long replayOffset, List<Segment> segments, LogReplay replay) throws IOException {
    int needed = 0;
    for (int i = 0; i < segments.size(); i++) {
      if (hasUnknownAbort(segments.get(i), replayOffset, replay)) {
        needed = i + 1;
      }
    }
    // A marker doesn't say where its transaction began, so all earlier segments are read.
    LogSnapshots.Found producers = noProducers();
    for (Segment segment : segments.subList(0, needed)) {
      if (segment.sizeBytes() > 0) {
        replay.over(
            segment,
            Span.whole(segment),
            producers,
            batch ->
                producers
                    .state()
                    .appended(batch, 0)
                    .filter(transaction -> transaction.lastOffset() < replayOffset)
                    .ifPresent(transaction -> found(segment, transaction)));
      }
    }
  }

  /** Only open transactions matter here, and they are kept whatever the limit is. */
  private static LogSnapshots.Found noProducers() {
    return new LogSnapshots.Found(0, new ProducerState(new ProducerMemory(0)));
  }

  private boolean hasUnknownAbort(Segment segment, long endOffset, LogReplay replay)
      throws IOException {
    long from = unknownFrom.getOrDefault(segment, endOffset);
    if (from >= Math.min(endOffset, segment.endOffset())) {
      return false;
    }
    Set<EndTxnMarker.Type> markers = EnumSet.noneOf(EndTxnMarker.Type.class);
    replay.over(
        segment,
        Span.around(from, segment),
        noProducers(),
        batch -> {
          if (batch.isControl() && batch.baseOffset() >= from && batch.baseOffset() < endOffset) {
            EndTxnMarker.in(batch).ifPresent(marker -> markers.add(marker.type()));
          }
        });
    return markers.contains(EndTxnMarker.Type.ABORT);
  }
}
