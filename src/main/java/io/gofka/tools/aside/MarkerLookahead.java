package io.gofka.tools.aside;

import io.gofka.protocol.message.ReadSetAsideRequest;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.tools.aside.BatchPage.BatchPlace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Reads ahead to the markers that end transactions. It remembers the outcomes of a limited number
 * of batches, and reads ahead again from the first batch after these.
 */
final class MarkerLookahead {
  private static final int MAX_BATCHES = 100_000;

  private final Function<ReadSetAsideRequest, BatchPage> pages;
  private final Map<BatchPlace, Outcome> outcomes = new HashMap<>();
  private final Map<Long, List<BatchPlace>> openByProducer = new HashMap<>();

  MarkerLookahead(Function<ReadSetAsideRequest, BatchPage> pages) {
    this.pages = pages;
  }

  /**
   * @param batch of that page, and no control batch
   */
  Outcome outcomeOf(BatchPage page, RecordBatch batch) {
    if (!batch.isTransactional()) {
      return Outcome.COMMITTED;
    }
    if (!outcomes.containsKey(page.placeOf(batch))) {
      readFrom(page);
    }
    return outcomes.get(page.placeOf(batch));
  }

  private void readFrom(BatchPage first) {
    outcomes.clear();
    openByProducer.clear();
    BatchPage page = first;
    note(page);
    // Damage may hide a marker, and then the producer's next marker is of another transaction.
    while (!openByProducer.isEmpty() && page.damage().isEmpty() && page.next().isPresent()) {
      page = pages.apply(page.next().orElseThrow());
      note(page);
    }
  }

  private void note(BatchPage page) {
    boolean hasRoom = outcomes.size() < MAX_BATCHES;
    for (RecordBatch batch : page.batches()) {
      if (batch.isControl()) {
        EndTxnMarker.in(batch).ifPresent(marker -> end(batch.producerId(), marker));
      } else if (batch.isTransactional() && hasRoom) {
        BatchPlace place = page.placeOf(batch);
        outcomes.put(place, Outcome.OPEN);
        openByProducer.computeIfAbsent(batch.producerId(), id -> new ArrayList<>()).add(place);
      }
    }
  }

  private void end(long producerId, EndTxnMarker marker) {
    Outcome outcome =
        marker.type() == EndTxnMarker.Type.COMMIT ? Outcome.COMMITTED : Outcome.ABORTED;
    openByProducer
        .getOrDefault(producerId, List.of())
        .forEach(place -> outcomes.put(place, outcome));
    openByProducer.remove(producerId);
  }
}
