package io.gofka.protocol.record.compression;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4SafeDecompressor;
import net.jpountz.xxhash.StreamingXXHash32;
import net.jpountz.xxhash.XXHash32;

/**
 * Inflates one lz4 frame, a block at a time. Like Kafka's own clients, it doesn't support
 * dictionaries or linked blocks. Source: lz4 frame format 1.6.
 */
final class Lz4Pieces implements InflatedPieces {
  private static final LZ4SafeDecompressor DECOMPRESSOR = Lz4Library.CODECS.safeDecompressor();
  private static final XXHash32 HASH = Lz4Library.hashes().hash32();

  private static final int MAGIC = 0x184d2204;
  private static final int VERSION_MASK = 0xc0;
  private static final int VERSION = 0x40;
  private static final int INDEPENDENT_BLOCKS_FLAG = 0x20;
  private static final int BLOCK_CHECKSUM_FLAG = 0x10;
  private static final int CONTENT_SIZE_FLAG = 0x08;
  private static final int CONTENT_CHECKSUM_FLAG = 0x04;
  private static final int UNSUPPORTED_FLAGS = 0x03;

  private static final int MIN_BLOCK_SIZE_ID = 4;

  /** The highest bit of a block's size: the block is stored uncompressed. */
  static final int STORED_BIT = 0x80000000;

  /** The highest compression ratio that the format can reach. */
  private static final int MAX_RATIO = 255;

  /** Text usually stays below this ratio. */
  private static final int USUAL_RATIO = 8;

  /** A piece on the heap keeps at most so many times its size in memory. */
  private static final int MAX_SHARED_FACTOR = 4;

  private static final int SLACK_BYTES = 64;
  private static final int COPY_BYTES = 8 * 1024;

  private final ByteBuffer in;
  private final PieceBuffer buffer = new PieceBuffer();
  private final int maxBlockBytes;
  private final boolean hasBlockChecksums;
  private final Optional<StreamingXXHash32> content;
  private byte[] borrowed; // From BlockArrays, while the current piece is in it.
  private boolean finished;

  /** Reads from position to limit; takes over the buffer's position and order. */
  Lz4Pieces(ByteBuffer compressed, boolean checksHeader) throws IOException {
    in = compressed.order(ByteOrder.LITTLE_ENDIAN);
    if (readInt() != MAGIC) {
      throw new IOException("invalid beginning of an lz4 frame");
    }
    int descriptorAt = in.position();
    int flags = readByte();
    int blockSizeId = readByte() >>> 4;
    if ((flags & VERSION_MASK) != VERSION
        || (flags & UNSUPPORTED_FLAGS) != 0
        || (flags & INDEPENDENT_BLOCKS_FLAG) == 0
        || blockSizeId < MIN_BLOCK_SIZE_ID
        || blockSizeId >= 8) {
      throw new IOException(
          "an lz4 frame with dictionary, linked blocks or of another version can't be read");
    }
    if ((flags & CONTENT_SIZE_FLAG) != 0) {
      need(Long.BYTES);
      in.getLong();
    }
    int expected = HASH.hash(in, descriptorAt, in.position() - descriptorAt, 0) >>> 8 & 0xff;
    if (readByte() != expected && checksHeader) {
      throw new IOException("the lz4 frame's header has a wrong checksum");
    }
    maxBlockBytes = 1 << (8 + 2 * blockSizeId);
    hasBlockChecksums = (flags & BLOCK_CHECKSUM_FLAG) != 0;
    content =
        (flags & CONTENT_CHECKSUM_FLAG) == 0
            ? Optional.empty()
            : Optional.of(Lz4Library.hashesInJava().newStreamingHash32(0));
  }

  @Override
  public ByteBuffer next() throws IOException {
    while (!finished) {
      giveBack();
      int header = readInt();
      if (header == 0) {
        end();
        break;
      }
      ByteBuffer piece = block(header & ~STORED_BIT, (header & STORED_BIT) != 0);
      if (piece.hasRemaining()) {
        content.ifPresent(hash -> update(hash, piece));
        return piece;
      }
    }
    return buffer.room(0).flip();
  }

  private ByteBuffer block(int size, boolean isStored) throws IOException {
    if (size > maxBlockBytes) {
      throw new IOException("an lz4 block of " + size + " bytes, the maximum is " + maxBlockBytes);
    }
    need(size);
    int from = in.position();
    in.position(from + size);
    if (hasBlockChecksums && HASH.hash(in, from, size, 0) != readInt()) {
      throw new IOException("an lz4 block has a wrong checksum");
    }
    return isStored ? in.duplicate().position(from).limit(from + size) : inflate(from, size);
  }

  /**
   * Some clients always state blocks of 4 MB: that much memory is allocated only when it is needed.
   */
  private ByteBuffer inflate(int from, int size) throws IOException {
    int usual = (int) Math.min(maxBlockBytes, (long) size * USUAL_RATIO + SLACK_BYTES);
    int most = (int) Math.min(maxBlockBytes, (long) size * MAX_RATIO + SLACK_BYTES);
    try {
      return inflate(from, size, usual);
    } catch (LZ4Exception tooLargeOrBroken) {
      try {
        return inflate(from, size, most);
      } catch (LZ4Exception broken) {
        throw new IOException("an lz4 block is damaged", broken);
      }
    }
  }

  private ByteBuffer inflate(int from, int size, int room) {
    if (in.hasArray()) {
      return inflateToArray(in.arrayOffset() + from, size, room);
    }
    ByteBuffer out = buffer.room(room);
    int length = DECOMPRESSOR.decompress(in, from, size, out, 0, out.capacity());
    return out.limit(length);
  }

  /**
   * A consumer reads such a piece in place. A small piece gets an array of its own size, because a
   * consumer can have an open batch for each of thousands of partitions.
   */
  private ByteBuffer inflateToArray(int from, int size, int room) {
    giveBack();
    byte[] out;
    if (room <= BlockArrays.BLOCK_BYTES) {
      borrowed = BlockArrays.take();
      out = borrowed;
    } else {
      out = new byte[room];
    }
    int most = Math.min(out.length, maxBlockBytes);
    int length = Lz4Library.inflate(in.array(), from, from + size, out, most);
    if (length < most / MAX_SHARED_FACTOR) {
      out = Arrays.copyOf(out, length);
      giveBack();
    }
    return ByteBuffer.wrap(out, 0, length);
  }

  private void giveBack() {
    if (borrowed != null) {
      BlockArrays.giveBack(borrowed);
      borrowed = null;
    }
  }

  private void end() throws IOException {
    finished = true;
    if (content.isPresent() && readInt() != content.get().getValue()) {
      throw new IOException("the lz4 frame's content has a wrong checksum");
    }
    if (in.hasRemaining()) {
      throw new IOException(in.remaining() + " bytes follow the lz4 frame");
    }
  }

  private static void update(StreamingXXHash32 hash, ByteBuffer piece) {
    byte[] copy = new byte[Math.min(COPY_BYTES, piece.remaining())];
    for (int at = piece.position(); at < piece.limit(); at += copy.length) {
      int length = Math.min(copy.length, piece.limit() - at);
      piece.get(at, copy, 0, length);
      hash.update(copy, 0, length);
    }
  }

  private int readInt() throws IOException {
    need(Integer.BYTES);
    return in.getInt();
  }

  private int readByte() throws IOException {
    need(1);
    return in.get() & 0xff;
  }

  private void need(int bytes) throws IOException {
    if (in.remaining() < bytes) {
      throw new EOFException("the lz4 frame is incomplete");
    }
  }

  @Override
  public void close() {
    giveBack();
    buffer.close();
  }
}
