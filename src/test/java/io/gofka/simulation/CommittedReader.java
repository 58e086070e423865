package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.log.message.ReadResult;
import io.gofka.log.message.ReadResult.AbortedTransaction;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A {@code read_committed} consumer of one partition, from any replica. It skips aborted records as
 * Kafka's consumer does, by the list in each answer, and compares the result with the markers in
 * the log. Now and then it goes back to an earlier offset.
 */
final class CommittedReader {
  private final TransactionWorkload workload;
  private final DataClients clients;
  private final World world;
  private final TopicPartition partition;
  private long position;

  CommittedReader(TransactionWorkload workload, TopicPartition partition) {
    this.workload = workload;
    this.clients = workload.dataClients();
    this.world = workload.cluster().world();
    this.partition = partition;
  }

  /** Empty when it has read all that is committed. */
  Optional<String> missing() {
    long end = workload.records(partition.topic(), partition.partition()).end();
    return position == end
        ? Optional.empty()
        : Optional.of("the consumer of %s is at %d of %d".formatted(partition, position, end));
  }

  void poll() {
    clients.machine().afterwards(world.about(clients.gapMicros()), this::fetch);
  }

  private void fetch() {
    SimulatedBroker broker =
        clients
            .ask(partition.topic(), partition.partition())
            .map(PartitionImage::replicas)
            .flatMap(ids -> workload.broker(ids.get((int) world.between(0, ids.size() - 1))))
            .orElse(null);
    if (broker == null) {
      poll();
      return;
    }
    if (!workload.isHealed() && world.chance(0.1)) {
      position = world.between(0, position);
    }
    workload
        .calls()
        .ask(clients.machine(), broker, () -> read(broker), workload.sessionTimeoutMs())
        .onComplete(this::onAnswer, cause -> poll());
  }

  private Future<ReadResult> read(SimulatedBroker broker) {
    TopicImage topic = broker.services().image().topic(partition.topic()).orElse(null);
    if (topic == null) {
      return Future.failedFuture(new Calls.Refused(broker.name()));
    }
    int maxBytes = (int) world.between(200, 4_000);
    ReadRecords read =
        new ReadRecords(
            clients.nextReadId(),
            List.of(
                new PartitionRead(
                    topic.partition(partition.partition()), position, maxBytes, -1, -1)),
            1,
            maxBytes,
            (int) workload.sessionTimeoutMs() / 2,
            IsolationLevel.READ_COMMITTED,
            Form.BUFFER,
            Source.ANY_REPLICA);
    return broker
        .services()
        .bus()
        .request(LogAddresses.LOG_READ.at(0), read)
        .map(
            results -> {
              workload.onTouched(broker);
              requireStable(broker, results.get(0));
              return DataConsumer.copied(results.get(0));
            });
  }

  private void requireStable(SimulatedBroker broker, ReadResult result) {
    long firstOpen = workload.transactions().firstOpenOffset(partition);
    if (result.error() == ErrorCode.NONE && result.lastStableOffset() > firstOpen) {
      throw new Violation(
          "the last stable offset is not beyond an open transaction",
          "%s answers %s, one is open since %d".formatted(broker.name(), result, firstOpen));
    }
  }

  private void onAnswer(ReadResult result) {
    ByteBuf bytes = (ByteBuf) result.records().part();
    List<AbortedTransaction> ahead = new ArrayList<>(result.abortedTransactions());
    Set<Long> aborting = new HashSet<>();
    for (int at = bytes.readerIndex(); at < bytes.writerIndex(); ) {
      RecordBatch batch = new RecordBatch(bytes, at);
      at += batch.sizeInBytes();
      for (AbortedTransaction aborted : List.copyOf(ahead)) {
        if (aborted.firstOffset() <= batch.lastOffset()) {
          aborting.add(aborted.producerId());
          ahead.remove(aborted);
        }
      }
      if (!batch.isControl()) {
        check(
            batch,
            aborting.contains(batch.producerId())
                ? EndTxnMarker.Type.ABORT
                : EndTxnMarker.Type.COMMIT,
            result);
      } else if (EndTxnMarker.in(batch).orElseThrow().type() == EndTxnMarker.Type.ABORT) {
        aborting.remove(batch.producerId());
      }
      position = batch.nextOffset();
    }
    if (bytes.isReadable()) {
      fetch();
    } else {
      poll();
    }
  }

  private void check(RecordBatch batch, EndTxnMarker.Type takenFor, ReadResult result) {
    clients.countRead();
    Optional<EndTxnMarker.Type> outcome =
        workload.transactions().outcome(partition, batch.baseOffset());
    if (!outcome.equals(Optional.of(takenFor))) {
      throw new Violation(
          "read_committed gives the committed records and no others",
          "the batch at %d is taken for %s, its marker is %s: %s"
              .formatted(batch.baseOffset(), takenFor, outcome, result));
    }
  }
}
