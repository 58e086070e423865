package io.gofka.protocol.record.compression;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.xerial.snappy.Snappy;

/**
 * Inflates snappy as Kafka's clients send it: either in the framing of snappy-java (a 16 byte
 * header, then blocks that each begin with their compressed length as an int32), or, from
 * librdkafka and others, as a single block.
 *
 * <p>A block states its inflated size, and the library allocates that much. So the size is first
 * compared with the highest ratio that the format can reach.
 */
final class SnappyPieces implements InflatedPieces {
  /** The first eight bytes of the framing. */
  static final long MAGIC = 0x82534e4150505900L;

  /** Magic, version and compatible version. */
  static final int HEADER_BYTES = 16;

  /** The highest compression ratio of the format: 64 bytes for 3. */
  private static final int MAX_RATIO = 22;

  private static final int SLACK_BYTES = 64;

  private final PieceBuffer copy = new PieceBuffer();
  private final PieceBuffer buffer = new PieceBuffer();
  private final ByteBuffer in;
  private final int end;
  private final boolean isFramed;

  /** Reads from position to limit; takes over both. */
  SnappyPieces(ByteBuffer compressed) throws IOException {
    in = copy.direct(compressed);
    end = in.limit();
    isFramed = atHeader();
    if (!isFramed && !in.hasRemaining()) {
      throw new EOFException("the snappy block is missing");
    }
  }

  /** Whether the framing's header is next. Another stream may follow the first. */
  private boolean atHeader() {
    return in.remaining() >= HEADER_BYTES && in.getLong(in.position()) == MAGIC;
  }

  @Override
  public ByteBuffer next() throws IOException {
    while (in.hasRemaining()) {
      if (isFramed && atHeader()) {
        in.position(in.position() + HEADER_BYTES);
        continue;
      }
      int length = isFramed ? readLength() : in.remaining();
      int from = in.position();
      in.limit(from + length);
      ByteBuffer piece = inflate(length);
      in.limit(end).position(from + length);
      if (piece.hasRemaining()) {
        return piece;
      }
    }
    return buffer.room(0).flip();
  }

  private int readLength() throws IOException {
    int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new EOFException("a snappy block is incomplete");
    }
    return length;
  }

  private ByteBuffer inflate(int compressedBytes) throws IOException {
    int length = Snappy.uncompressedLength(in);
    if (length < 0 || length > (long) compressedBytes * MAX_RATIO + SLACK_BYTES) {
      throw new IOException(
          "a snappy block of "
              + compressedBytes
              + " bytes can't hold the "
              + length
              + " it claims");
    }
    ByteBuffer out = buffer.room(length);
    Snappy.uncompress(in, out);
    return out;
  }

  @Override
  public void close() {
    buffer.close();
    copy.close();
  }
}
