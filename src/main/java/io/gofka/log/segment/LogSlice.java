package io.gofka.log.segment;

import io.gofka.common.Payload;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Complete batches of one segment that were found, but not read yet. Valid until the log is
 * changed.
 *
 * @param position of the first batch in the segment
 * @param length 0 when there is nothing to read
 * @param end why the slice ends there
 */
public record LogSlice(Optional<Segment> segment, int position, int length, End end) {
  /** What limits a slice. */
  public enum End {
    /** The reader may not see later records. */
    LAST_VISIBLE,
    /** The next segment has more: one read never spans two. */
    SEGMENT,
    /** The segment has more, but the reader's maximum bytes are reached. */
    MAX_BYTES
  }

  /**
   * Up to this size, records are copied to a buffer; larger ones are sent directly from the file.
   * CPU time measured on Linux over loopback with a header of 100 bytes: 16 KiB took 4.2 µs copied
   * and 5.8 µs with sendfile, 64 KiB 12.8 and 13.2, 256 KiB 57 and 49. Sendfile needs an additional
   * system call.
   */
  static final int MAX_COPIED_BYTES = 64 * 1024;

  public static final LogSlice NOTHING = new LogSlice(Optional.empty(), 0, 0);

  /** There are records, but not even one batch fits into the limit. */
  public static final LogSlice NO_ROOM = new LogSlice(Optional.empty(), 0, 0, End.MAX_BYTES);

  /** A slice that ends with the last visible record. */
  public LogSlice(Optional<Segment> segment, int position, int length) {
    this(segment, position, length, End.LAST_VISIBLE);
  }

  /** An offset after all records of the slice, and close to them. */
  public long endOffset() {
    return segment.orElseThrow().offsetBehind(position + length);
  }

  /**
   * Whether the bytes were just written, or just verified.
   *
   * @param nowMs monotonic
   */
  public boolean isVerified(long nowMs) {
    return length == 0 || segment.orElseThrow().isVerified(position, length, nowMs);
  }

  /**
   * The same for the reader that has just had a range loaded and verified. For this reader, the
   * range counts even if its verification has ended for other readers.
   *
   * @param loaded begins at or before the slice, and has no damage within the slice
   */
  public boolean isVerifiedWith(SegmentRange loaded, long nowMs) {
    if (length == 0 || segment.orElseThrow() != loaded.segment()) {
      return isVerified(nowMs);
    }
    int skipped = Math.max(0, Math.min(length, loaded.to() - position));
    return new LogSlice(segment, position + skipped, length - skipped).isVerified(nowMs);
  }

  /** The bytes in the form that a socket sends most efficiently; the caller owns them. */
  public Payload sendable() throws IOException {
    if (length <= MAX_COPIED_BYTES) {
      return Payload.of(buffer());
    }
    return segment.orElseThrow().file().region(position, length);
  }

  /** The bytes in memory; the caller owns them. */
  public ByteBuf buffer() throws IOException {
    if (length == 0) {
      return Unpooled.EMPTY_BUFFER;
    }
    return read(segment.orElseThrow().file(), position, length, PooledByteBufAllocator.DEFAULT);
  }

  public static ByteBuf read(DiskFile file, int position, int length, ByteBufAllocator allocator)
      throws IOException {
    ByteBuf bytes = allocator.directBuffer(length, length);
    boolean done = false;
    try {
      ByteBuffer target = bytes.internalNioBuffer(0, length);
      int from = target.position();
      file.read(target, position);
      if (target.position() - from != length) {
        throw new IOException(
            "the segment has "
                + (target.position() - from)
                + " bytes at "
                + position
                + ", not "
                + length);
      }
      bytes.writerIndex(length);
      done = true;
      return bytes;
    } finally {
      if (!done) {
        bytes.release();
      }
    }
  }
}
