package io.gofka.protocol.record;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * A batch without records that lets a mirrored log continue at a higher offset, after its source
 * has deleted the records in between. Its producer has no epoch, so no client can write one.
 */
public final class Filler {
  private static final long PRODUCER_ID = Long.MAX_VALUE;

  private Filler() {}

  /** A filler that takes this offset; the caller owns it. */
  public static ByteBuf at(long offset) {
    return empty(PRODUCER_ID, offset, offset + 1);
  }

  /** An empty batch as compaction leaves it. Unlike a filler, it changes no producer's state. */
  public static ByteBuf withoutProducer(long startOffset, long endOffset) {
    return empty(RecordBatch.NO_PRODUCER_ID, startOffset, endOffset);
  }

  private static ByteBuf empty(long producerId, long offset, long endOffset) {
    ByteBuf bytes = Unpooled.wrappedBuffer(new byte[RecordBatch.HEADER_BYTES]);
    bytes.setInt(RecordBatch.LENGTH_AT, RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD_BYTES);
    bytes.setByte(RecordBatch.MAGIC_AT, RecordBatch.MAGIC);
    bytes.setInt(RecordBatch.LAST_OFFSET_DELTA_AT, Math.toIntExact(endOffset - 1 - offset));
    bytes.setLong(RecordBatch.BASE_TIMESTAMP_AT, RecordBatch.NO_TIMESTAMP);
    bytes.setLong(RecordBatch.MAX_TIMESTAMP_AT, RecordBatch.NO_TIMESTAMP);
    bytes.setLong(RecordBatch.PRODUCER_ID_AT, producerId);
    bytes.setShort(RecordBatch.PRODUCER_EPOCH_AT, RecordBatch.NO_PRODUCER_EPOCH);
    bytes.setInt(RecordBatch.BASE_SEQUENCE_AT, RecordBatch.NO_SEQUENCE);
    RecordBatch batch = new RecordBatch(bytes, 0);
    batch.assign(offset, RecordBatch.NO_LEADER_EPOCH);
    batch.updateCrc();
    return bytes;
  }

  /** Needs only the batch's header. */
  public static boolean is(RecordBatch batch) {
    return batch.producerId() == PRODUCER_ID
        && batch.producerEpoch() == RecordBatch.NO_PRODUCER_EPOCH
        && batch.recordsCount() == 0;
  }
}
