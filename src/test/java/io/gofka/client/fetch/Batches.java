package io.gofka.client.fetch;

import io.gofka.client.value.StoredRecord;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * A log as a broker would send it: each batch follows the one before, unless a test leaves a gap.
 */
final class Batches {
  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);
  private static final long TIMESTAMP_MS = 1_700_000_000_000L;

  private final ByteBuf bytes = Unpooled.buffer();
  private long nextOffset;
  private int leaderEpoch;

  Batches(long firstOffset) {
    nextOffset = firstOffset;
  }

  long nextOffset() {
    return nextOffset;
  }

  /** The following batches are written by another leader. */
  Batches epoch(int epoch) {
    leaderEpoch = epoch;
    return this;
  }

  /** Compaction has removed records here. */
  Batches gap(int records) {
    nextOffset += records;
    return this;
  }

  /** One batch; the value of a record is its offset. */
  Batches records(int count) {
    return add(new RecordBatchBuilder(HEAP), count);
  }

  /** The same within a transaction. */
  Batches transactional(long producerId, int count) {
    return add(
        new RecordBatchBuilder(HEAP).producer(producerId, (short) 0, 0).transactional(), count);
  }

  /** One batch as Kafka's producer writes it. */
  Batches ofKafka(CompressionType codec, List<byte[]> values) {
    SimpleRecord[] records =
        values.stream()
            .map(value -> new SimpleRecord(TIMESTAMP_MS, value))
            .toArray(SimpleRecord[]::new);
    return add(
        Unpooled.wrappedBuffer(
            MemoryRecords.withRecords(Compression.of(codec).build(), records).buffer()));
  }

  private Batches add(RecordBatchBuilder batch, int count) {
    for (int i = 0; i < count; i++) {
      ByteBuf value = Unpooled.copiedBuffer("" + (nextOffset + i), StandardCharsets.UTF_8);
      batch.add(TIMESTAMP_MS, Optional.empty(), Optional.of(value));
    }
    return add(batch.build());
  }

  Batches end(long producerId, EndTxnMarker.Type how) {
    return add(new EndTxnMarker(how, 0).batch(HEAP, producerId, (short) 0, TIMESTAMP_MS));
  }

  private Batches add(ByteBuf batch) {
    RecordBatch header = new RecordBatch(batch, batch.readerIndex());
    header.assign(nextOffset, leaderEpoch);
    nextOffset = header.nextOffset();
    bytes.writeBytes(batch);
    batch.release();
    return this;
  }

  /** From reader index to writer index. */
  ByteBuf bytes() {
    return bytes.duplicate();
  }

  /** The offsets of the records, checked against their values. */
  static List<Long> take(Supplier<StoredRecord> source) {
    List<Long> offsets = new ArrayList<>();
    for (StoredRecord record = source.get(); record != null; record = source.get()) {
      String value = new String(record.value(), StandardCharsets.UTF_8);
      if (!value.equals("" + record.offset())) {
        throw new AssertionError("offset " + record.offset() + " has value " + value);
      }
      offsets.add(record.offset());
    }
    return offsets;
  }
}
