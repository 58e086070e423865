package io.gofka.client.fetch;

import io.gofka.protocol.message.FetchResponse.AbortedTransaction;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells which batches of an answer belong to aborted transactions. The broker sends the producer
 * and the first offset of each such transaction; it ends at its producer's next abort marker.
 *
 * <p>Must see every batch of the answer, in order. Source: KIP-98.
 */
final class AbortedTransactions {
  private final Deque<AbortedTransaction> notBegun;
  private final Set<Long> producers = new HashSet<>();

  AbortedTransactions(List<AbortedTransaction> aborted) {
    notBegun =
        new ArrayDeque<>(
            aborted.stream()
                .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                .toList());
  }

  /** Moves to the next batch; true when its records must be left out. */
  boolean contains(RecordBatch batch) {
    while (!notBegun.isEmpty() && notBegun.peek().firstOffset() <= batch.lastOffset()) {
      producers.add(notBegun.remove().producerId());
    }
    if (batch.isControl()) {
      if (producers.contains(batch.producerId()) && isAbort(batch)) {
        producers.remove(batch.producerId());
      }
      return false;
    }
    return batch.isTransactional() && producers.contains(batch.producerId());
  }

  private static boolean isAbort(RecordBatch batch) {
    return EndTxnMarker.in(batch)
        .filter(marker -> marker.type() == EndTxnMarker.Type.ABORT)
        .isPresent();
  }
}
