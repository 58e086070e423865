package io.gofka.protocol.record;

import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.InflatedPieces;
import io.netty.buffer.ByteBuf;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/**
 * The bytes of a batch's records: read in place when uncompressed, otherwise inflated piece by
 * piece.
 */
final class RecordBytes implements AutoCloseable {
  /** Limit for any batch: inflating this much takes well below a second. */
  private static final long MAX_INFLATED_BYTES = 256L << 20;

  /** Limit for large batches as a multiple of their compressed size; real data stays below it. */
  static final int MAX_RATIO = 32;

  static final int PEEK_BYTES = 3 * Long.BYTES;

  private static final int COPY_BYTES = 8 * 1024;

  private final Optional<InflatedPieces> inflated;
  private final long maxBytes;
  private ByteBuffer piece;
  private int at;
  private int limit;
  // Number of bytes before the current piece.
  private long before;
  private boolean ended;

  private RecordBytes(ByteBuffer first, Optional<InflatedPieces> inflated, long maxBytes) {
    this.inflated = inflated;
    this.maxBytes = maxBytes;
    piece = first;
    at = first.position();
    limit = first.limit();
    before = -at;
    ended = inflated.isEmpty();
  }

  /** The readable bytes of {@code plain}. */
  static RecordBytes of(ByteBuf plain) {
    return new RecordBytes(plain.nioBuffer(), Optional.empty(), Long.MAX_VALUE);
  }

  /** The records of a batch, with the limits for any batch. */
  static RecordBytes of(RecordBatch batch) throws IOException {
    long maxBytes = Math.max(MAX_INFLATED_BYTES, (long) batch.sizeInBytes() * MAX_RATIO);
    return of(batch, maxBytes);
  }

  /**
   * The records of a batch. The limit stops compression bombs, where a few kilobytes inflate to any
   * size.
   *
   * @throws IOException when the payload doesn't begin as its codec requires
   */
  static RecordBytes of(RecordBatch batch, long maxInflatedBytes) throws IOException {
    Optional<Codec> codec = batch.codec();
    if (codec.isEmpty()) {
      throw new IOException("codec " + (batch.attributes() & RecordBatch.CODEC_MASK) + " is none");
    }
    ByteBuffer payload =
        batch
            .bytes()
            .nioBuffer(
                batch.start() + RecordBatch.HEADER_BYTES,
                batch.sizeInBytes() - RecordBatch.HEADER_BYTES);
    if (codec.get() == Codec.NONE) {
      return new RecordBytes(payload, Optional.empty(), Long.MAX_VALUE);
    }
    try {
      InflatedPieces pieces = codec.get().inflating(payload);
      return new RecordBytes(ByteBuffer.allocate(0), Optional.of(pieces), maxInflatedBytes);
    } catch (RuntimeException broken) { // The libraries throw both kinds.
      throw new IOException(broken.getMessage(), broken);
    }
  }

  /** The inner messages in the value of a compressed message of magic 0 or 1. */
  static RecordBytes ofOldMessage(Codec codec, ByteBuffer value) throws IOException {
    long maxBytes = Math.max(MAX_INFLATED_BYTES, (long) value.remaining() * MAX_RATIO);
    try {
      InflatedPieces pieces = codec.inflatingOldMessage(value);
      return new RecordBytes(ByteBuffer.allocate(0), Optional.of(pieces), maxBytes);
    } catch (RuntimeException broken) { // The libraries throw both kinds.
      throw new IOException(broken.getMessage(), broken);
    }
  }

  /** Number of bytes read or skipped. */
  long position() {
    return before + at;
  }

  /** The next byte, from 0 to 255. */
  int read() throws IOException {
    if (at == limit) {
      advance();
    }
    return piece.get(at++) & 0xff;
  }

  void skip(long count) throws IOException {
    long left = count;
    while (left > limit - at) {
      left -= limit - at;
      at = limit;
      advance();
    }
    at += (int) left;
  }

  /**
   * Reads {@code count} bytes. Memory grows with the bytes actually present, not with the stated
   * length.
   *
   * @param target used if it is large enough
   * @return an array with the bytes from index 0 on
   */
  byte[] read(byte[] target, int count) throws IOException {
    byte[] grown = target;
    int done = 0;
    while (done < count) {
      if (at == limit) {
        advance();
      }
      if (done == grown.length) {
        grown = Arrays.copyOf(grown, (int) Math.min(count, Math.max(COPY_BYTES, 2L * done)));
      }
      int length = Math.min(Math.min(count, grown.length) - done, limit - at);
      piece.get(at, grown, done, length);
      at += length;
      done += length;
    }
    return grown;
  }

  /**
   * Copies the next {@link #PEEK_BYTES} without consuming them, which is much faster than {@link
   * #read}.
   *
   * @return false if the current piece has fewer bytes
   */
  boolean peek(byte[] target) {
    if (limit - at < PEEK_BYTES) {
      return false;
    }
    for (int i = 0; i < PEEK_BYTES; i += Long.BYTES) {
      Words.OF_ARRAY.set(target, i, (long) Words.OF_BUFFER.get(piece, at + i));
    }
    return true;
  }

  /** Loaded at the first use. */
  private static final class Words {
    static final VarHandle OF_ARRAY =
        MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
    static final VarHandle OF_BUFFER =
        MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
  }

  /** Copies {@code count} bytes, or all that are left if there are fewer. */
  void copyTo(OutputStream out, long count) throws IOException {
    byte[] copy = new byte[(int) Math.min(count, COPY_BYTES)];
    long left = count;
    while (left > 0 && !isAtEnd()) {
      int length = (int) Math.min(left, Math.min(copy.length, limit - at));
      out.write(read(copy, length), 0, length);
      left -= length;
    }
  }

  /** An integer in the records' format: zigzag, seven bits per byte, least significant first. */
  int readVarint() throws IOException {
    if (at < limit) {
      int single = piece.get(at);
      if (single >= 0) { // The usual case.
        at++;
        return (single >>> 1) ^ -(single & 1);
      }
    }
    long value = readVarlong(Varints.MAX_INT_BYTES);
    if (value != (int) value) {
      throw new IOException("an integer is out of range");
    }
    return (int) value;
  }

  /** The same with up to ten bytes. */
  long readVarlong() throws IOException {
    return readVarlong(Varints.MAX_LONG_BYTES);
  }

  private long readVarlong(int maxBytes) throws IOException {
    long zigzag = 0;
    for (int i = 0; i < maxBytes; i++) {
      int next = read();
      zigzag |= (long) (next & 0x7f) << (7 * i);
      if ((next & 0x80) == 0) {
        return (zigzag >>> 1) ^ -(zigzag & 1);
      }
    }
    throw new IOException("an integer has more than " + maxBytes + " bytes");
  }

  /** Whether nothing is left. */
  boolean isAtEnd() throws IOException {
    return at == limit && !hasNextPiece();
  }

  private void advance() throws IOException {
    if (!hasNextPiece()) {
      throw new EOFException("the records are incomplete");
    }
  }

  private boolean hasNextPiece() throws IOException {
    if (ended) {
      return false;
    }
    before += limit;
    at = 0;
    limit = 0;
    try {
      piece = inflated.orElseThrow().next();
    } catch (RuntimeException broken) { // The libraries throw both kinds.
      throw new IOException(broken.getMessage(), broken);
    }
    at = piece.position();
    limit = piece.limit();
    before -= at;
    ended = at == limit;
    if (before + limit > maxBytes) {
      throw new InflateLimitException(maxBytes);
    }
    return !ended;
  }

  @Override
  public void close() {
    inflated.ifPresent(InflatedPieces::close);
  }
}
