package io.gofka.protocol.record;

import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * Builds one record batch (magic 2) with base offset 0, for records written by this node itself or
 * by the client. By default it is uncompressed, not idempotent, and has create time.
 *
 * <p>Add records, then call {@link #build} once, or {@link #release}.
 */
public final class RecordBatchBuilder {
  private static final int FIRST_BYTES = 256;

  private final ByteBufAllocator allocator;
  // Begins with room for the header.
  private final ByteBuf batch;
  private Compression compression = Compression.NONE;
  private long producerId = RecordBatch.NO_PRODUCER_ID;
  private short producerEpoch = RecordBatch.NO_PRODUCER_EPOCH;
  private int baseSequence = RecordBatch.NO_SEQUENCE;
  private int flags;
  private int count;
  private long baseTimestampMs = RecordBatch.NO_TIMESTAMP;
  private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;

  public RecordBatchBuilder(ByteBufAllocator allocator) {
    this(allocator, FIRST_BYTES);
  }

  /**
   * @param expectedBytes size of the batch before compression; a larger one costs copies
   */
  public RecordBatchBuilder(ByteBufAllocator allocator, int expectedBytes) {
    this(allocator, allocator.buffer(expectedBytes));
  }

  /**
   * @param allocator for the compressed batch
   * @param empty takes the batch before compression, from index 0 on; the builder owns it
   */
  public RecordBatchBuilder(ByteBufAllocator allocator, ByteBuf empty) {
    this.allocator = allocator;
    this.batch = empty.writeZero(RecordBatch.HEADER_BYTES);
  }

  public RecordBatchBuilder compression(Compression value) {
    compression = value;
    return this;
  }

  /** Makes the batch one of an idempotent producer. */
  public RecordBatchBuilder producer(long id, short epoch, int firstSequence) {
    producerId = id;
    producerEpoch = epoch;
    baseSequence = firstSequence;
    return this;
  }

  /** Marks the batch as part of the producer's transaction. */
  public RecordBatchBuilder transactional() {
    flags |= RecordBatch.TRANSACTIONAL_BIT;
    return this;
  }

  /** Marks the batch as one of control records. */
  public RecordBatchBuilder control() {
    flags |= RecordBatch.CONTROL_BIT;
    return this;
  }

  /**
   * Adds a record without headers. The buffers' readable bytes are copied; they are not consumed.
   *
   * @param timestampMs wall clock
   */
  public RecordBatchBuilder add(long timestampMs, Optional<ByteBuf> key, Optional<ByteBuf> value) {
    begin(timestampMs, fieldSize(key) + fieldSize(value) + Varints.size(0));
    writeField(key);
    writeField(value);
    Varints.write(batch, 0);
    return this;
  }

  /**
   * Adds a record from arrays.
   *
   * @param timestampMs wall clock
   * @param key null when there is none
   * @param value null for a tombstone
   * @param headers name (UTF-8) and value of each header in turn; a value may be null
   */
  public RecordBatchBuilder add(long timestampMs, byte[] key, byte[] value, byte[]... headers) {
    int size = fieldSize(key) + fieldSize(value) + Varints.size(headers.length / 2);
    for (byte[] part : headers) {
      size += fieldSize(part);
    }
    begin(timestampMs, size);
    writeField(key);
    writeField(value);
    Varints.write(batch, headers.length / 2);
    for (byte[] part : headers) {
      writeField(part);
    }
    return this;
  }

  /** Writes what comes before the key. */
  private void begin(long timestampMs, int sizeFromKey) {
    if (count == 0) {
      baseTimestampMs = timestampMs;
    }
    maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
    long timestampDelta = timestampMs - baseTimestampMs;
    Varints.write(
        batch, 1 + Varints.size(timestampDelta) + Varints.size(count) + (long) sizeFromKey);
    batch.writeByte(0);
    Varints.write(batch, timestampDelta);
    Varints.write(batch, count);
    count++;
  }

  /** Number of records so far. */
  public int count() {
    return count;
  }

  /** Size of the batch so far, before compression. */
  public int sizeInBytes() {
    return batch.readableBytes();
  }

  /** The batch, from reader index to writer index; the caller owns it. */
  public ByteBuf build() {
    if (count == 0) {
      throw new IllegalStateException("a batch without records can't be appended");
    }
    if (compression.codec() == Codec.NONE) {
      writeHeader(batch);
      return batch;
    }
    ByteBuf out = allocator.buffer(batch.readableBytes());
    try {
      out.writeZero(RecordBatch.HEADER_BYTES);
      try (OutputStream deflating = compression.deflating(new ByteBufOutputStream(out))) {
        batch.skipBytes(RecordBatch.HEADER_BYTES);
        batch.readBytes(deflating, batch.readableBytes());
      }
      writeHeader(out);
      return out;
    } catch (IOException | RuntimeException failure) {
      out.release();
      throw failure instanceof IOException io
          ? new UncheckedIOException(io)
          : (RuntimeException) failure;
    } finally {
      batch.release();
    }
  }

  /** Releases the memory of a batch that isn't built. */
  public void release() {
    batch.release();
  }

  private void writeHeader(ByteBuf out) {
    out.setInt(RecordBatch.LENGTH_AT, out.readableBytes() - RecordBatch.LOG_OVERHEAD_BYTES);
    out.setInt(RecordBatch.PARTITION_LEADER_EPOCH_AT, RecordBatch.NO_LEADER_EPOCH);
    out.setByte(RecordBatch.MAGIC_AT, RecordBatch.MAGIC);
    out.setShort(RecordBatch.ATTRIBUTES_AT, flags | compression.codec().id());
    out.setInt(RecordBatch.LAST_OFFSET_DELTA_AT, count - 1);
    out.setLong(RecordBatch.BASE_TIMESTAMP_AT, baseTimestampMs);
    out.setLong(RecordBatch.MAX_TIMESTAMP_AT, maxTimestampMs);
    out.setLong(RecordBatch.PRODUCER_ID_AT, producerId);
    out.setShort(RecordBatch.PRODUCER_EPOCH_AT, producerEpoch);
    out.setInt(RecordBatch.BASE_SEQUENCE_AT, baseSequence);
    out.setInt(RecordBatch.RECORDS_COUNT_AT, count);
    new RecordBatch(out, 0).updateCrc();
  }

  private static int fieldSize(Optional<ByteBuf> field) {
    int length = field.map(ByteBuf::readableBytes).orElse(-1);
    return Varints.size(length) + Math.max(length, 0);
  }

  private static int fieldSize(byte[] field) {
    return field == null ? Varints.size(-1) : Varints.size(field.length) + field.length;
  }

  private void writeField(Optional<ByteBuf> field) {
    Varints.write(batch, field.map(ByteBuf::readableBytes).orElse(-1));
    field.ifPresent(bytes -> batch.writeBytes(bytes, bytes.readerIndex(), bytes.readableBytes()));
  }

  private void writeField(byte[] field) {
    if (field == null) {
      Varints.write(batch, -1);
    } else {
      Varints.write(batch, field.length);
      batch.writeBytes(field);
    }
  }
}
