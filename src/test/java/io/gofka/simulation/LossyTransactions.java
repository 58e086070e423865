package io.gofka.simulation;

import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What must hold of the logs at the end, although they have lost committed batches on the way: no
 * transaction stays open, none is committed against its producer's will, and one that began after
 * the last power failure is there whole. The last two need an epoch for each transaction.
 */
final class LossyTransactions {
  private final TransactionWorkload workload;

  LossyTransactions(TransactionWorkload workload) {
    this.workload = workload;
  }

  /** Applies the markers to the transactions as soon as none is open; until then, names one. */
  Optional<String> anyOpen() {
    List<Runnable> markings = new ArrayList<>();
    List<TopicPartition> partitions =
        Stream.concat(
                IntStream.range(0, TransactionWorkload.OUTPUT_PARTITIONS)
                    .mapToObj(index -> new TopicPartition(TransactionWorkload.OUTPUT, index)),
                Stream.of(new TopicPartition(TopicImage.CONSUMER_OFFSETS, 0)))
            .toList();
    for (TopicPartition partition : partitions) {
      Optional<List<RecordBatch>> log =
          workload.committedLog(partition.topic(), partition.partition());
      if (log.isEmpty()) {
        return Optional.of(partition + " is not committed");
      }
      Map<Long, List<RecordBatch>> open = new HashMap<>();
      for (RecordBatch batch : log.get()) {
        if (batch.isControl()) {
          EndTxnMarker.Type type = EndTxnMarker.in(batch).orElseThrow().type();
          for (RecordBatch ended : open.getOrDefault(batch.producerId(), List.of())) {
            markings.add(() -> onMarked(partition, ended, type));
          }
          open.remove(batch.producerId());
        } else if (batch.isTransactional()) {
          open.computeIfAbsent(batch.producerId(), any -> new ArrayList<>()).add(batch);
        }
      }
      if (!open.isEmpty()) {
        RecordBatch first = open.values().iterator().next().get(0);
        return Optional.of(partition + " has " + workload.transactions().of(partition, first));
      }
    }
    markings.forEach(Runnable::run);
    return Optional.empty();
  }

  private void onMarked(TopicPartition partition, RecordBatch batch, EndTxnMarker.Type type) {
    ClientTransaction transaction = workload.transactions().of(partition, batch);
    boolean isOutput = partition.topic().equals(TransactionWorkload.OUTPUT);
    if (!workload.transactions().hasOwnEpoch(transaction)) {
      return;
    }
    if (isAfterLosses(transaction)) {
      transaction.onMarked(type, isOutput ? batch.recordsCount() : 0);
    } else if (type == EndTxnMarker.Type.COMMIT
        && !transaction.requested().equals(Optional.of(type))) {
      throw new Violation("only its producer commits a transaction", transaction.toString());
    }
  }

  private boolean isAfterLosses(ClientTransaction transaction) {
    return transaction.beganMicros() > workload.lastLossMicros();
  }

  void requireLaterOnesAreWhole() {
    workload.transactions().all().stream()
        .filter(each -> workload.transactions().hasOwnEpoch(each) && isAfterLosses(each))
        .forEach(ClientTransaction::requireWholeIfCommitted);
  }
}
