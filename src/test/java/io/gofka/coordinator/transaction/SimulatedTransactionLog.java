package io.gofka.coordinator.transaction;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.LogRecord;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.protocol.record.RecordReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Reads and writes records of {@code __transaction_state} for a simulation in another package. */
public final class SimulatedTransactionLog {
  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);
  private static final TransactionRecordCodec CODEC = new TransactionRecordCodec();

  private SimulatedTransactionLog() {}

  /** What a record says about a transactional id; see {@link TransactionMetadata}. */
  public record Stored(
      TransactionState state,
      ProducerIdAndEpoch producer,
      Optional<ProducerIdAndEpoch> previous,
      ProducerIdAndEpoch successor,
      Optional<EndTxnMarker.Type> outcome,
      Set<TopicPartition> partitions) {
    private static Stored of(TransactionMetadata metadata) {
      return new Stored(
          metadata.state(),
          metadata.producer(),
          metadata.previous(),
          metadata.successor(),
          metadata.outcome(),
          metadata.partitions());
    }
  }

  /**
   * @param each gets the transactional id and its state, which is empty for a tombstone
   */
  public static void read(RecordBatch batch, BiConsumer<String, Optional<Stored>> each) {
    try (RecordReader records = new RecordReader(batch)) {
      while (records.next()) {
        LogRecord record = records.record();
        TransactionRecord read =
            CODEC.read(record.key().orElseThrow(), record.value()).orElseThrow();
        each.accept(read.transactionalId(), read.value().map(Stored::of));
      }
    }
  }

  /** A batch that gives the id a producer with only so many further epochs. */
  public static ByteBuf withFewEpochsLeft(
      String id, long producerId, int epochsLeft, long timestampMs) {
    var producer =
        new ProducerIdAndEpoch(producerId, (short) (TransactionMetadata.LAST_EPOCH - epochsLeft));
    var metadata = TransactionMetadata.initialized(producer, Optional.empty(), 1_000, timestampMs);
    TransactionRecord record = new TransactionRecord(id, Optional.of(metadata));
    return new RecordBatchBuilder(HEAP)
        .add(timestampMs, Optional.of(CODEC.key(HEAP, record)), CODEC.value(HEAP, record))
        .build();
  }
}
