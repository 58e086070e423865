package io.gofka.protocol.record.compression;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Inflates gzip data with one or several members, as RFC 1952 allows. */
final class GzipPieces implements InflatedPieces {
  private static final IdlePool<Inflater> INFLATERS =
      new IdlePool<>(() -> new Inflater(true), Inflater::end);

  private static final int PIECE_BYTES = 64 * 1024;
  private static final short MAGIC = (short) 0x8b1f;
  private static final byte DEFLATE = 8;
  private static final int HEADER_CRC_FLAG = 0x02;
  private static final int EXTRA_FLAG = 0x04;
  private static final int NAME_FLAG = 0x08;
  private static final int COMMENT_FLAG = 0x10;

  /** Modification time, extra flags and operating system are irrelevant. */
  private static final int IGNORED_BYTES = 6;

  private static final int HEADER_BYTES = 4 + IGNORED_BYTES;
  private static final int TRAILER_BYTES = 8;

  private final ByteBuffer in;
  private final PieceBuffer buffer = new PieceBuffer();
  private final CRC32 crc = new CRC32();
  private final Inflater inflater;

  /** Reads from position to limit; takes over the buffer's position and order. */
  GzipPieces(ByteBuffer compressed) throws IOException {
    in = compressed.order(ByteOrder.LITTLE_ENDIAN);
    skipHeader();
    inflater = INFLATERS.take();
    inflater.setInput(in);
  }

  @Override
  public ByteBuffer next() throws IOException {
    ByteBuffer out = buffer.room(PIECE_BYTES);
    while (true) {
      if (inflater.finished()) {
        checkTrailer();
        if (!in.hasRemaining()) {
          return out.flip();
        }
        skipHeader();
        inflater.reset();
        inflater.setInput(in);
        crc.reset();
      }
      if (inflate(out) > 0) {
        crc.update(out.flip());
        return out.rewind();
      }
      if (!inflater.finished()) {
        throw new EOFException("the gzip stream is incomplete");
      }
    }
  }

  private int inflate(ByteBuffer out) throws IOException {
    try {
      return inflater.inflate(out);
    } catch (DataFormatException broken) {
      throw new IOException("invalid gzip stream: " + broken.getMessage(), broken);
    }
  }

  private void checkTrailer() throws IOException {
    need(TRAILER_BYTES);
    if (in.getInt() != (int) crc.getValue() || in.getInt() != (int) inflater.getBytesWritten()) {
      throw new IOException("the gzip stream has a wrong checksum or length");
    }
  }

  private void skipHeader() throws IOException {
    need(HEADER_BYTES);
    if (in.getShort() != MAGIC || in.get() != DEFLATE) {
      throw new IOException("invalid beginning of a gzip stream");
    }
    int flags = in.get();
    in.position(in.position() + IGNORED_BYTES);
    if ((flags & EXTRA_FLAG) != 0) {
      need(Short.BYTES);
      skip(in.getShort() & 0xffff);
    }
    if ((flags & NAME_FLAG) != 0) {
      skipText();
    }
    if ((flags & COMMENT_FLAG) != 0) {
      skipText();
    }
    if ((flags & HEADER_CRC_FLAG) != 0) {
      skip(Short.BYTES);
    }
  }

  private void skipText() throws IOException {
    do {
      need(1);
    } while (in.get() != 0);
  }

  private void skip(int bytes) throws IOException {
    need(bytes);
    in.position(in.position() + bytes);
  }

  private void need(int bytes) throws IOException {
    if (in.remaining() < bytes) {
      throw new EOFException("the gzip stream is incomplete");
    }
  }

  @Override
  public void close() {
    buffer.close();
    inflater.reset();
    INFLATERS.giveBack(inflater);
  }
}
