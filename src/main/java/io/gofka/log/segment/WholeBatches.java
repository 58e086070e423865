package io.gofka.log.segment;

import io.gofka.log.disk.LogCorruptException;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntConsumer;

/** Reads a segment batch by batch, and checks the CRC of each. One thread; has to be closed. */
public final class WholeBatches implements AutoCloseable {
  private final DiskFile file;
  private final String name;
  private final int end;
  private final IntConsumer onRead;
  private ByteBuf buffer;
  private int bufferPosition;
  private int position;
  private int nextPosition;
  private long nextOffset;
  private RecordBatch batch;

  /**
   * @param name of the segment, for errors
   * @param leastOffset the lowest offset that the first batch may have
   * @param from start of a batch
   * @param end end of a batch
   * @param bufferBytes memory to read into, unless a batch is larger
   * @param onRead called with the size of each read
   */
  public WholeBatches(
      DiskFile file,
      String name,
      long leastOffset,
      int from,
      int end,
      int bufferBytes,
      IntConsumer onRead) {
    this.file = file;
    this.name = name;
    this.end = end;
    this.nextPosition = from;
    this.bufferPosition = from;
    this.nextOffset = leastOffset;
    this.onRead = onRead;
    int capacity =
        Math.min(Math.max(bufferBytes, RecordBatch.HEADER_BYTES), Math.max(end - from, 1));
    this.buffer = PooledByteBufAllocator.DEFAULT.directBuffer(capacity, capacity);
  }

  /**
   * Moves to the next batch; false at the end.
   *
   * @throws LogCorruptException when the bytes are not a complete batch that continues the segment
   */
  public boolean next() throws IOException {
    position = nextPosition;
    if (position == end) {
      return false;
    }
    require(end - position >= RecordBatch.HEADER_BYTES, "ends within a batch");
    load(RecordBatch.HEADER_BYTES);
    RecordBatch header = new RecordBatch(buffer, position - bufferPosition);
    int size = header.sizeInBytes();
    require(header.magic() == RecordBatch.MAGIC, "has no valid batch");
    require(
        size >= RecordBatch.HEADER_BYTES && size <= end - position, "has a batch of invalid size");
    load(size);
    batch = new RecordBatch(buffer, position - bufferPosition);
    require(batch.crcMatches(), "has a batch whose CRC is wrong");
    require(
        batch.baseOffset() >= nextOffset && batch.lastOffsetDelta() >= 0, "has decreasing offsets");
    nextOffset = batch.nextOffset();
    nextPosition = position + size;
    return true;
  }

  /** The current batch with its records, valid until the next move. */
  public RecordBatch batch() {
    return batch;
  }

  /** Loads {@code length} bytes from the current position into the buffer. */
  private void load(int length) throws IOException {
    int from = position - bufferPosition;
    if (from + length <= buffer.writerIndex()) {
      return;
    }
    if (length > buffer.capacity()) {
      ByteBuf larger = PooledByteBufAllocator.DEFAULT.directBuffer(length, length);
      buffer.release();
      buffer = larger;
    }
    int wanted = Math.min(buffer.capacity(), end - position);
    ByteBuffer target = buffer.internalNioBuffer(0, wanted);
    int before = target.position();
    file.read(target, position);
    int read = target.position() - before;
    bufferPosition = position;
    buffer.setIndex(0, read);
    onRead.accept(read);
    require(read >= length, "is shorter than expected");
  }

  private void require(boolean holds, String otherwise) throws LogCorruptException {
    if (!holds) {
      throw new LogCorruptException(name + " " + otherwise + " at position " + position);
    }
  }

  @Override
  public void close() {
    buffer.release();
  }
}
