package io.gofka.protocol.record;

import io.gofka.common.ErrorCode;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes a producer's batch again, for topics with another {@code compression.type}, and when the
 * offsets within the batch are wrong. The records pass through a small buffer; their content and
 * the producer's fields in the header stay the same.
 */
public final class Recompressor {
  private Recompressor() {}

  /**
   * Only reads the batch, so it may run on any thread.
   *
   * @param records the result of {@link BatchValidator}
   * @return a new batch from reader index to writer index; the caller owns it
   * @throws RecordsRefusedException MESSAGE_TOO_LARGE when the result exceeds {@code maxBytes}
   */
  public static ByteBuf recompress(
      RecordBatch batch,
      CheckedRecords records,
      Compression target,
      int maxBytes,
      ByteBufAllocator allocator)
      throws RecordsRefusedException {
    ByteBuf out = allocator.buffer(batch.sizeInBytes());
    boolean done = false;
    try {
      out.writeBytes(batch.bytes(), batch.start(), RecordBatch.HEADER_BYTES);
      try (RecordBytes in = RecordBytes.of(batch);
          OutputStream deflating = target.deflating(new Capped(out, maxBytes))) {
        if (records.inOrder()) {
          in.copyTo(deflating, Long.MAX_VALUE);
        } else {
          renumber(in, batch.recordsCount(), deflating);
        }
      }
      int kept = batch.attributes() & ~(RecordBatch.CODEC_MASK | RecordBatch.DELETE_HORIZON_BIT);
      out.setShort(RecordBatch.ATTRIBUTES_AT, kept | target.codec().id());
      out.setInt(RecordBatch.LENGTH_AT, out.readableBytes() - RecordBatch.LOG_OVERHEAD_BYTES);
      out.setLong(RecordBatch.MAX_TIMESTAMP_AT, records.maxTimestampMs());
      new RecordBatch(out, 0).updateCrc();
      done = true;
      return out;
    } catch (TooLargeException tooLarge) {
      throw new RecordsRefusedException(
          ErrorCode.MESSAGE_TOO_LARGE,
          "in "
              + target.codec().configName()
              + " the record batch exceeds the topic's max.message.bytes of "
              + maxBytes);
    } catch (IOException | RuntimeException broken) {
      throw new RecordsRefusedException(
          ErrorCode.INVALID_RECORD, "records can't be decompressed: " + broken.getMessage());
    } finally {
      if (!done) {
        out.release();
      }
    }
  }

  /** Sets the offset delta of each record to its index in the batch. */
  private static void renumber(RecordBytes in, int count, OutputStream out) throws IOException {
    ByteBuf start = Unpooled.buffer();
    for (int i = 0; i < count; i++) {
      int length = in.readVarint();
      long end = in.position() + length;
      int attributes = in.read();
      long timestampDelta = in.readVarlong();
      in.readVarint(); // Skips the wrong offset delta.
      long rest = end - in.position();
      start.clear();
      Varints.write(start, 1 + Varints.size(timestampDelta) + Varints.size(i) + rest);
      start.writeByte(attributes);
      Varints.write(start, timestampDelta);
      Varints.write(start, i);
      start.readBytes(out, start.readableBytes());
      in.copyTo(out, rest);
    }
  }

  private static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** Stops when the batch exceeds the topic's maximum size, before it fills the memory. */
  private static final class Capped extends OutputStream {
    private final ByteBufOutputStream out;
    private final int maxBytes;

    Capped(ByteBuf out, int maxBytes) {
      this.out = new ByteBufOutputStream(out);
      this.maxBytes = maxBytes;
    }

    @Override
    public void write(int value) throws IOException {
      check(1);
      out.write(value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      check(length);
      out.write(bytes, offset, length);
    }

    private void check(int length) throws IOException {
      if ((long) out.buffer().readableBytes() + length > maxBytes) {
        throw new TooLargeException();
      }
    }
  }
}
