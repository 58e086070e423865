package io.gofka.log.partition;

import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.Span;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Removes the open transactions from a loaded producer snapshot that no later marker may end. Used
 * by {@link LogRecovery}, on a worker, for a snapshot below {@link Removals#continuableFrom}.
 *
 * <p>A marker after such a snapshot may have expired, or an operator may have given it up. Then the
 * transaction has no records left, or a restored marker, which may lie before the snapshot. So a
 * transaction stays open only if the log before the snapshot has its records without a marker. For
 * a transaction whose records are all in the bucket, see {@link
 * LogTier#beginsWithCompleteSnapshot}.
 *
 * <p>The snapshot's file stays, because it may be the only state of the producers whose batches are
 * deleted or in the bucket.
 */
final class OutdatedTransactions {
  private OutdatedTransactions() {}

  /** Reads the log from the oldest open transaction on. */
  static void removeFrom(LogSnapshots.Found snapshot, List<Segment> segments, LogReplay replay)
      throws IOException {
    ProducerState state = snapshot.state();
    if (state.openTransactions() == 0) {
      return;
    }
    List<ActiveProducer> open =
        state.describe().stream().filter(each -> each.transactionFirstOffset() >= 0).toList();
    long from = open.stream().mapToLong(ActiveProducer::transactionFirstOffset).min().orElseThrow();
    Set<Long> awaiting = awaitingMarkers(from, snapshot, segments, replay);
    for (ActiveProducer each : open) {
      if (!awaiting.contains(each.producerId())) {
        state.forgetTransaction(each.producerId());
      }
    }
  }

  private static Set<Long> awaitingMarkers(
      long from, LogSnapshots.Found snapshot, List<Segment> segments, LogReplay replay)
      throws IOException {
    var awaited = new AwaitedMarkers();
    // The replay must skip no damage from there on: it may hide a record or a marker.
    var producers = new LogSnapshots.Found(from, snapshot.state());
    for (Segment segment : segments) {
      if (segment.sizeBytes() > 0
          && segment.endOffset() > from
          && segment.baseOffset() < snapshot.offset()) {
        replay.over(
            segment,
            Span.around(from, segment),
            producers,
            batch -> {
              if (batch.baseOffset() < snapshot.offset()) {
                awaited.onBatch(batch);
              }
            });
      }
    }
    return awaited.producers(Set.of());
  }
}
