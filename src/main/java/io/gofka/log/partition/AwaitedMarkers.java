package io.gofka.log.partition;

import io.gofka.protocol.record.RecordBatch;
import java.util.HashSet;
import java.util.Set;

/** Finds the producers whose last transactional records in a part of a log have no marker there. */
public final class AwaitedMarkers {
  private final Set<Long> awaiting = new HashSet<>();
  private final Set<Long> marked = new HashSet<>();

  /** The batches come in the order of the log. */
  public void onBatch(RecordBatch batch) {
    if (!batch.isTransactional() || batch.recordsCount() == 0) {
      return;
    }
    if (batch.isControl()) {
      awaiting.remove(batch.producerId());
      marked.add(batch.producerId());
    } else {
      awaiting.add(batch.producerId());
    }
  }

  /**
   * @param earlier the result for the batches before this part
   */
  public Set<Long> producers(Set<Long> earlier) {
    Set<Long> all = new HashSet<>(earlier);
    all.removeAll(marked);
    all.addAll(awaiting);
    return all;
  }
}
