package io.gofka.mirror.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;

/** Batches that have the same bytes each time. */
final class MadeUpBatches {
  static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);
  static final long TIMESTAMP_MS = 1_700_000_000_000L;

  private MadeUpBatches() {}

  static RecordBatchBuilder newBatch() {
    return new RecordBatchBuilder(HEAP);
  }

  /** Each record is {@code key=value}, or a key alone for a tombstone. */
  static ByteBuf records(RecordBatchBuilder builder, String... records) {
    for (String record : records) {
      String[] parts = record.split("=", -1);
      builder.add(
          TIMESTAMP_MS,
          parts[0].getBytes(UTF_8),
          parts.length == 1 ? null : parts[1].getBytes(UTF_8));
    }
    return builder.build();
  }

  static RecordBatch batch(long offset, String... records) {
    return at(offset, records(newBatch(), records));
  }

  static RecordBatch marker(long offset, EndTxnMarker.Type type) {
    return at(offset, new EndTxnMarker(type, 0).batch(HEAP, 7, (short) 0, TIMESTAMP_MS));
  }

  static RecordBatch filler(long offset) {
    ByteBuf bytes = records(newBatch().producer(Long.MAX_VALUE, (short) 0, 0), "a");
    bytes.setInt(RecordBatch.LENGTH_AT, RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD_BYTES);
    return at(offset, bytes.setInt(RecordBatch.RECORDS_COUNT_AT, 0));
  }

  static RecordBatch at(long offset, ByteBuf bytes) {
    RecordBatch batch = new RecordBatch(bytes, 0);
    batch.assign(offset, 0);
    return batch;
  }
}
