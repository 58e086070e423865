package io.gofka.platform.disk.memory;

import io.gofka.platform.disk.ReserveUse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The content of one file, in pieces that are never moved: a file grows without copying, and a
 * region of it can be sent while more is appended.
 *
 * <p>One thread writes at a time; any may read or sync meanwhile.
 */
final class Content implements Entry {
  /** The first piece; each next one is twice as large, up to {@link #MAX_PIECE_BYTES}. */
  private static final int MIN_PIECE_BYTES = 1 << 10;

  private static final int MAX_PIECE_BYTES = 1 << 18;

  /** Number of pieces that are smaller than {@link #MAX_PIECE_BYTES}. */
  private static final int GROWING = 8;

  /** Where the first piece of the full size begins. */
  private static final long GROWN_BYTES = start(GROWING);

  /** Pieces and length belong together, and are replaced together. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Bytes(byte[][] pieces, long size) {
    static final Bytes NONE = new Bytes(new byte[0][], 0);
  }

  private final MemorySpace space;
  private volatile Bytes bytes = Bytes.NONE;

  /** As it was at the last sync. What it refers to is never changed: a write copies that first. */
  private volatile Bytes synced = Bytes.NONE;

  private volatile long writtenMs;

  /** Whether the file has no name any more, so that its space counts as free. */
  private boolean deleted;

  Content(MemorySpace space, long timestampMs) {
    this.space = space;
    this.writtenMs = timestampMs;
  }

  // ---- pieces

  private static long start(int piece) {
    return piece <= GROWING
        ? MIN_PIECE_BYTES * ((1L << piece) - 1)
        : GROWN_BYTES + (long) (piece - GROWING) * MAX_PIECE_BYTES;
  }

  private static int length(int piece) {
    return piece < GROWING ? MIN_PIECE_BYTES << piece : MAX_PIECE_BYTES;
  }

  /** The piece that has the byte at a position. */
  private static int piece(long position) {
    return position < GROWN_BYTES
        ? Long.SIZE - 1 - Long.numberOfLeadingZeros(position / MIN_PIECE_BYTES + 1)
        : GROWING + (int) ((position - GROWN_BYTES) / MAX_PIECE_BYTES);
  }

  private static int count(long size) {
    return size == 0 ? 0 : piece(size - 1) + 1;
  }

  private interface Part {
    void on(int piece, int from, int length);
  }

  private static void forEach(long position, long length, Part part) {
    long at = position;
    long end = position + length;
    while (at < end) {
      int piece = piece(at);
      int from = (int) (at - start(piece));
      int here = (int) Math.min(end - at, length(piece) - from);
      part.on(piece, from, here);
      at += here;
    }
  }

  // ---- reading

  long size() {
    return bytes.size;
  }

  long writtenMs() {
    return writtenMs;
  }

  void writtenMs(long timestampMs) {
    writtenMs = timestampMs;
  }

  /** Reads until {@code target} is full or the content ends. */
  void read(ByteBuffer target, long position) {
    Bytes now = bytes;
    long length = Math.min(target.remaining(), now.size - position);
    forEach(position, length, (piece, from, here) -> target.put(now.pieces[piece], from, here));
  }

  /** The bytes themselves, not a copy. */
  ByteBuf region(long position, int length) {
    Bytes now = bytes;
    if (position + length > now.size) {
      throw new IndexOutOfBoundsException(
          length + " bytes at " + position + " of a file with " + now.size);
    }
    int first = piece(position);
    ByteBuf[] parts = new ByteBuf[length == 0 ? 0 : piece(position + length - 1) - first + 1];
    forEach(
        position,
        length,
        (piece, from, here) ->
            parts[piece - first] = Unpooled.wrappedBuffer(now.pieces[piece], from, here));
    return Unpooled.wrappedBuffer(Math.max(1, parts.length), parts);
  }

  // ---- writing

  void write(ByteBuf source, int index, int length, long position, ReserveUse use)
      throws IOException {
    Bytes before = bytes;
    byte[][] pieces = withRoom(before.pieces, position + length, use);
    if (position > before.size) {
      // What a truncation has left there must not be seen again.
      forEach(
          before.size,
          position - before.size,
          (piece, from, here) ->
              Arrays.fill(own(pieces, piece, from), from, from + here, (byte) 0));
    }
    int[] at = {index};
    forEach(
        position,
        length,
        (piece, from, here) -> {
          source.getBytes(at[0], own(pieces, piece, from), from, here);
          at[0] += here;
        });
    bytes = new Bytes(pieces, Math.max(before.size, position + length));
  }

  private byte[][] withRoom(byte[][] pieces, long size, ReserveUse use) throws IOException {
    int count = count(size);
    if (count <= pieces.length) {
      return pieces;
    }
    take(start(count) - start(pieces.length), use);
    byte[][] more = Arrays.copyOf(pieces, count);
    for (int i = pieces.length; i < count; i++) {
      more[i] = new byte[length(i)];
    }
    return more;
  }

  private synchronized void take(long size, ReserveUse use) throws IOException {
    if (!deleted) {
      space.take(size, use);
    }
  }

  private synchronized void give(long size) {
    if (!deleted) {
      space.give(size);
    }
  }

  /** A piece for writing from {@code from} on: a copy if a power failure would need the old one. */
  @SuppressWarnings("ReferenceEquality") // A shared array is copied before a write.
  private byte[] own(byte[][] pieces, int piece, int from) {
    Bytes kept = synced;
    if (piece < kept.pieces.length
        && kept.pieces[piece] == pieces[piece]
        && start(piece) + from < kept.size) {
      pieces[piece] = pieces[piece].clone();
    }
    return pieces[piece];
  }

  void truncate(long size) {
    Bytes before = bytes;
    if (size < before.size) {
      int count = count(size);
      bytes = new Bytes(Arrays.copyOf(before.pieces, count), size);
      give(start(before.pieces.length) - start(count));
    }
  }

  void sync() {
    Bytes now = bytes;
    // A copy of the list: own() replaces pieces in place.
    synced = new Bytes(now.pieces.clone(), now.size);
  }

  // ---- the file's end, and the machine's

  /** No name refers to the file any more. */
  @Override
  public synchronized void delete() {
    if (!deleted) {
      space.give(start(bytes.pieces.length));
      deleted = true;
    }
  }

  /** What was not synced is lost; the file has a name. */
  @Override
  public synchronized void losePower() {
    delete();
    Bytes kept = synced;
    bytes = new Bytes(kept.pieces.clone(), kept.size);
    space.give(-start(kept.pieces.length));
    deleted = false;
  }
}
