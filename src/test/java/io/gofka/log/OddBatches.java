package io.gofka.log;

import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Batches that are wrong inside, under a CRC that is right. */
public final class OddBatches {
  private OddBatches() {}

  /** One record at each of these times. */
  public static ByteBuf at(Codec codec, long... timestampsMs) {
    RecordBatchBuilder builder =
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT).compression(Compression.of(codec));
    for (long timestampMs : timestampsMs) {
      builder.add(timestampMs, Optional.empty(), Optional.of(Batches.utf8("value")));
    }
    return builder.build();
  }

  /** All records say that they are the first of their batch. */
  public static ByteBuf sameOffsets(Codec codec, long timestampMs, String... values) {
    ByteBuf records = Unpooled.buffer();
    for (String value : values) {
      ByteBuf single = Batches.plain(timestampMs, value);
      records.writeBytes(single.skipBytes(RecordBatch.HEADER_BYTES));
      single.release();
    }
    return with(records, codec, timestampMs, values);
  }

  /** The last byte of the last record is missing. */
  public static ByteBuf cutOff(Codec codec, long timestampMs, String... values) {
    ByteBuf whole = Batches.plain(timestampMs, values);
    ByteBuf records =
        Unpooled.copiedBuffer(
            whole.slice(
                RecordBatch.HEADER_BYTES, whole.readableBytes() - RecordBatch.HEADER_BYTES - 1));
    whole.release();
    return with(records, codec, timestampMs, values);
  }

  public static void setMaxTimestamp(ByteBuf batch, long timestampMs) {
    batch.setLong(RecordBatch.MAX_TIMESTAMP_AT, timestampMs);
    seal(batch);
  }

  /** The header that a batch of these values has, and other records behind it. */
  private static ByteBuf with(ByteBuf records, Codec codec, long timestampMs, String... values) {
    ByteBuf batch = Batches.plain(timestampMs, values);
    batch.writerIndex(RecordBatch.HEADER_BYTES);
    try (OutputStream deflating = Compression.of(codec).deflating(new ByteBufOutputStream(batch))) {
      records.readBytes(deflating, records.readableBytes());
    } catch (IOException impossible) { // Into memory.
      throw new UncheckedIOException(impossible);
    }
    batch.setShort(RecordBatch.ATTRIBUTES_AT, codec.id());
    batch.setInt(RecordBatch.LENGTH_AT, batch.readableBytes() - RecordBatch.LOG_OVERHEAD_BYTES);
    seal(batch);
    return batch;
  }

  private static void seal(ByteBuf batch) {
    batch.setInt(RecordBatch.CRC_AT, (int) new RecordBatch(batch, 0).computedCrc());
  }
}
