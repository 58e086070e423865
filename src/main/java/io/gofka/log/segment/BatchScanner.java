package io.gofka.log.segment;

import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Reads a segment's batch headers in order, in chunks. Ends where the next bytes can't be a
 * complete batch that continues the log. One thread; has to be closed.
 */
public final class BatchScanner implements AutoCloseable {
  /** For searches, which usually end after a few headers. */
  static final int SEARCH_CHUNK_BYTES = 4 * 1024;

  /** For reading a whole segment. */
  public static final int SCAN_CHUNK_BYTES = 256 * 1024;

  /** With reversed bits, as the CRC is computed. */
  private static final int CRC32C_POLYNOMIAL = 0x82f63b78;

  private final DiskFile file;
  private final int end;
  private final ByteBuf chunk;
  private int chunkPosition;
  private int chunkBytes;
  private int position = -1;
  private int nextPosition;
  private long nextOffset;
  // A copy: computing a batch's CRC replaces the content of the chunk.
  private final ByteBuf headerBytes;
  private final RecordBatch header;

  /**
   * @param position start of a batch
   * @param end of the segment
   * @param nextOffset the lowest offset that the first batch may have
   */
  public BatchScanner(DiskFile file, int position, int end, long nextOffset, int chunkSize) {
    this.file = file;
    this.end = end;
    this.nextPosition = position;
    this.chunkPosition = position;
    this.nextOffset = nextOffset;
    int capacity = Math.min(chunkSize, Math.max(RecordBatch.HEADER_BYTES, end - position));
    this.chunk = PooledByteBufAllocator.DEFAULT.directBuffer(capacity, capacity);
    this.headerBytes =
        PooledByteBufAllocator.DEFAULT.directBuffer(
            RecordBatch.HEADER_BYTES, RecordBatch.HEADER_BYTES);
    this.header = new RecordBatch(headerBytes, 0);
  }

  /** Moves to the next batch; false when there is none, and the scanner stays at its position. */
  public boolean next() throws IOException {
    if (!load(nextPosition, RecordBatch.HEADER_BYTES)) {
      return false;
    }
    RecordBatch found = new RecordBatch(chunk, nextPosition - chunkPosition);
    int size = found.sizeInBytes();
    if (!fits(nextPosition, found)
        || found.baseOffset() < nextOffset
        || found.lastOffsetDelta() < 0
        || found.nextOffset() < nextOffset) {
      return false;
    }
    nextOffset = found.nextOffset();
    chunk.getBytes(nextPosition - chunkPosition, headerBytes, 0, RecordBatch.HEADER_BYTES);
    position = nextPosition;
    nextPosition += size;
    return true;
  }

  /** Whether a batch with this header can begin at that position, and ends within the segment. */
  boolean fits(int start, RecordBatch batch) {
    return batch.magic() == RecordBatch.MAGIC
        && batch.sizeInBytes() >= RecordBatch.HEADER_BYTES
        && batch.sizeInBytes() <= end - start;
  }

  /** A copy of the bytes at any position, unchecked. The scanner doesn't move. */
  Optional<RecordBatch> headerAt(int start) throws IOException {
    if (!load(start, RecordBatch.HEADER_BYTES)) {
      return Optional.empty();
    }
    byte[] copy = new byte[RecordBatch.HEADER_BYTES];
    chunk.getBytes(start - chunkPosition, copy);
    return Optional.of(new RecordBatch(Unpooled.wrappedBuffer(copy), 0));
  }

  /** Header of the current batch, valid until the next move. The records may not be in memory. */
  public RecordBatch header() {
    return header;
  }

  /** Position of the current batch. */
  public int position() {
    return position;
  }

  /** End position of the current batch; before the first one, the start of the scan. */
  public int nextPosition() {
    return nextPosition;
  }

  /**
   * The current batch with its records, valid until the next move or check; empty when it is larger
   * than a chunk.
   */
  public Optional<RecordBatch> whole() throws IOException {
    int size = nextPosition - position;
    return size <= chunk.capacity() && load(position, size)
        ? Optional.of(new RecordBatch(chunk, position - chunkPosition))
        : Optional.empty();
  }

  /** Reads the whole current batch and checks its CRC. */
  public boolean crcMatches() throws IOException {
    return crcMatches(bytes -> {});
  }

  /** The same; {@code reader} gets all bytes of the batch in order, each part during the call. */
  public boolean crcMatches(Consumer<ByteBuffer> reader) throws IOException {
    reader.accept(headerBytes.nioBuffer(0, RecordBatch.ATTRIBUTES_AT));
    return crcDifference(position, header, reader) == 0;
  }

  /** The same for any batch that {@link #fits}, with the length and the CRC of this header. */
  boolean crcMatches(int start, RecordBatch batch) throws IOException {
    return crcDifference(start, batch, bytes -> {}) == 0;
  }

  /**
   * Whether the header fields under the CRC are right: the CRC matches, or a single flipped bit in
   * the records explains why it doesn't. Each bit of a batch changes the CRC in its own way.
   */
  boolean crcConfirmsHeader() throws IOException {
    long difference = crcDifference(position, header, bytes -> {});
    return difference == 0
        || bitThatCauses(difference, header).orElse(0) >= RecordBatch.HEADER_BYTES * Byte.SIZE;
  }

  /** The bit whose flip explains a wrong CRC, counted from the start of a batch that fits. */
  OptionalLong flippedBit(int start, RecordBatch batch) throws IOException {
    return bitThatCauses(crcDifference(start, batch, bytes -> {}), batch);
  }

  private static OptionalLong bitThatCauses(long difference, RecordBatch batch) {
    if (difference <= 0) {
      return OptionalLong.empty();
    }
    if (Long.bitCount(difference) == 1) {
      int bitOfCrc = Integer.numberOfTrailingZeros(Integer.reverseBytes((int) difference));
      return OptionalLong.of(RecordBatch.CRC_AT * Byte.SIZE + bitOfCrc);
    }
    long lastBit = (long) Byte.SIZE * batch.sizeInBytes() - 1;
    int change = 1;
    for (long bit = lastBit; bit >= RecordBatch.ATTRIBUTES_AT * Byte.SIZE; bit--) {
      change = (change >>> 1) ^ ((change & 1) * CRC32C_POLYNOMIAL);
      if (change == (int) difference) {
        return OptionalLong.of(bit);
      }
    }
    return OptionalLong.empty();
  }

  /** The bits in which the computed CRC differs from the stored CRC; -1 if the file ends early. */
  private long crcDifference(int start, RecordBatch batch, Consumer<ByteBuffer> reader)
      throws IOException {
    long expected = batch.crc();
    CRC32C crc = new CRC32C();
    int batchEnd = start + batch.sizeInBytes();
    int at = start + RecordBatch.ATTRIBUTES_AT;
    while (at < batchEnd) {
      if (!load(at, 1)) {
        return -1;
      }
      int length = Math.min(batchEnd, chunkPosition + chunkBytes) - at;
      ByteBuffer part = chunk.nioBuffer(at - chunkPosition, length);
      crc.update(part.duplicate());
      reader.accept(part);
      at += length;
    }
    return crc.getValue() ^ expected;
  }

  @Override
  public void close() {
    chunk.release();
    headerBytes.release();
  }

  /** Loads {@code length} bytes from {@code from} into the chunk; false beyond the end. */
  private boolean load(int from, int length) throws IOException {
    if (from >= chunkPosition && from + length <= chunkPosition + chunkBytes) {
      return true;
    }
    if (length > end - from) {
      return false;
    }
    int wanted = Math.min(chunk.capacity(), end - from);
    var target = chunk.nioBuffer(0, wanted);
    file.read(target, from);
    chunkPosition = from;
    chunkBytes = target.position();
    return chunkBytes >= length;
  }
}
