package io.gofka.client.fetch;

import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.InflatedPieces;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The bytes of a batch's records as an array in which the current record is complete: the answer
 * itself when the batch isn't compressed, otherwise what has been inflated so far and isn't read
 * yet. A piece on the heap is read in place, except for a record that spans pieces. Memory is
 * bounded by the largest record and one piece of the codec.
 *
 * <p>All methods throw an {@link IOException} when the bytes are invalid.
 */
final class RecordWindow implements AutoCloseable {
  private static final int MAX_VARINT_BYTES = 5;
  private static final int MAX_VARLONG_BYTES = 10;

  /** Limit for any batch: stops compression bombs, where kilobytes inflate to any size. */
  private static final long MAX_INFLATED_BYTES = 256L << 20;

  private static final byte[] EMPTY = new byte[0];

  private final InflatedPieces pieces; // Null when there is nothing more to inflate.
  private ByteBuffer piece; // Null until the first piece is inflated.
  private byte[] bytes;
  // The array belongs to the codec: it must not be written, and is valid until the next piece.
  private boolean isInPiece;
  private int at;
  private int limit;
  private int recordEnd;
  private long inflatedBytes;

  private RecordWindow(byte[] bytes, int at, int limit, InflatedPieces pieces) {
    this.bytes = bytes;
    this.at = at;
    this.limit = limit;
    this.pieces = pieces;
  }

  static RecordWindow of(RecordBatch batch) throws IOException {
    ByteBuf buffer = batch.bytes();
    int from = batch.start() + RecordBatch.HEADER_BYTES;
    int length = batch.sizeInBytes() - RecordBatch.HEADER_BYTES;
    Codec codec =
        batch
            .codec()
            .orElseThrow(() -> new IOException("its codec is unknown: " + batch.attributes()));
    if (codec != Codec.NONE) {
      try {
        return new RecordWindow(EMPTY, 0, 0, codec.inflating(buffer.nioBuffer(from, length)));
      } catch (RuntimeException broken) { // The libraries throw both kinds.
        throw new IOException(broken.getMessage(), broken);
      }
    }
    if (buffer.hasArray()) {
      int start = buffer.arrayOffset() + from;
      return new RecordWindow(buffer.array(), start, start + length, null);
    }
    byte[] copy = new byte[length];
    buffer.getBytes(from, copy);
    return new RecordWindow(copy, 0, length, null);
  }

  /** Goes to the first field of the next record. */
  void enterRecord() throws IOException {
    fill(MAX_VARINT_BYTES);
    recordEnd = limit;
    int length = varint();
    if (length < 0) {
      throw new IOException("a record of " + length + " bytes");
    }
    fill(length);
    if (length > limit - at) {
      throw new IOException("a record of " + length + " bytes where " + (limit - at) + " are left");
    }
    recordEnd = at + length;
  }

  /** Ends the record, all of whose fields must have been read. */
  void leaveRecord() throws IOException {
    if (at != recordEnd) {
      throw new IOException("a record is " + (recordEnd - at) + " bytes longer than its fields");
    }
  }

  /** Passes over what is left of the record. */
  void skipRecord() {
    at = recordEnd;
  }

  void skip(int count) throws IOException {
    need(count);
    at += count;
  }

  int varint() throws IOException {
    if (at < recordEnd && bytes[at] >= 0) { // The usual case.
      int single = bytes[at++];
      return (single >>> 1) ^ -(single & 1);
    }
    long value = varlong(MAX_VARINT_BYTES);
    if (value != (int) value) {
      throw new IOException("an integer is out of range");
    }
    return (int) value;
  }

  long varlong() throws IOException {
    return varlong(MAX_VARLONG_BYTES);
  }

  private long varlong(int maxBytes) throws IOException {
    long zigzag = 0;
    for (int i = 0; i < maxBytes; i++) {
      need(1);
      int next = bytes[at++];
      zigzag |= (long) (next & 0x7f) << (7 * i);
      if (next >= 0) {
        return (zigzag >>> 1) ^ -(zigzag & 1);
      }
    }
    throw new IOException("an integer has more than " + maxBytes + " bytes");
  }

  /** Length and bytes; null when the length is -1. */
  byte[] field() throws IOException {
    int length = varint();
    if (length == -1) {
      return null;
    }
    need(length);
    byte[] copy = Arrays.copyOfRange(bytes, at, at + length);
    at += length;
    return copy;
  }

  /** The same as UTF-8; never null. */
  String text() throws IOException {
    int length = varint();
    need(length);
    String text = new String(bytes, at, length, StandardCharsets.UTF_8);
    at += length;
    return text;
  }

  private void need(int count) throws IOException {
    if (count < 0 || count > recordEnd - at) {
      throw new IOException(
          "a field of " + count + " bytes where " + (recordEnd - at) + " are left");
    }
  }

  /** Inflates until so many bytes can be read, or until nothing is left. */
  private void fill(int wanted) throws IOException {
    while (pieces != null && limit - at < wanted) {
      if (isInPiece) {
        leavePiece();
      }
      if (piece == null || !piece.hasRemaining()) {
        piece = nextPiece();
        inflatedBytes += piece.remaining();
      }
      int length = piece.remaining();
      if (length == 0) {
        return;
      }
      if (inflatedBytes > MAX_INFLATED_BYTES) {
        throw new IOException("it inflates to more than " + MAX_INFLATED_BYTES + " bytes");
      }
      if (at == limit && piece.hasArray()) {
        enterPiece();
      } else {
        append(piece.hasArray() ? Math.min(length, wanted - (limit - at)) : length);
      }
    }
  }

  private void enterPiece() {
    bytes = piece.array();
    at = piece.arrayOffset() + piece.position();
    limit = at + piece.remaining();
    piece.position(piece.limit());
    isInPiece = true;
  }

  private void leavePiece() {
    bytes = Arrays.copyOfRange(bytes, at, limit);
    at = 0;
    limit = bytes.length;
    isInPiece = false;
  }

  private void append(int length) {
    if (limit + length > bytes.length) {
      makeRoom(length);
    }
    piece.get(bytes, limit, length);
    limit += length;
  }

  /** Grows with the bytes that are there, not with the stated length of a record. */
  private void makeRoom(int more) {
    int left = limit - at;
    byte[] target = left + more <= bytes.length ? bytes : new byte[Math.max(left + more, 2 * left)];
    System.arraycopy(bytes, at, target, 0, left);
    bytes = target;
    at = 0;
    limit = left;
  }

  private ByteBuffer nextPiece() throws IOException {
    try {
      return pieces.next();
    } catch (RuntimeException broken) { // The libraries throw both kinds.
      throw new IOException(broken.getMessage(), broken);
    }
  }

  @Override
  public void close() {
    if (pieces != null) {
      pieces.close();
    }
  }
}
