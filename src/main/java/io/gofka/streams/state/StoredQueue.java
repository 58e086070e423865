package io.gofka.streams.state;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A named queue in a {@link StateFormat#TIMED} state. Changes are undone with their step.
 *
 * <p>Its entries are of the kind {@link EntryKind#MAP_ENTRY}. The entry with an empty key and the
 * name as its rest has the numbers of the first and the next item (8 bytes each). An item has the
 * name as its key, and its number (8) and piece (4) as the rest. A piece's first byte is 1 if
 * another piece follows, so an item may be larger than a record of the changelog. An empty queue
 * stores nothing.
 */
public final class StoredQueue {
  private static final byte[] NO_KEY = {};

  private final BatchedState state;
  private final Journal journal;
  private final byte[] name;
  private final Bytes boundsKey;
  private final int pieceBytes;
  private long first;
  private long next;

  public StoredQueue(BatchedState state, Journal journal, String name) {
    this.state = state;
    this.journal = journal;
    this.name = name.getBytes(StandardCharsets.UTF_8);
    this.boundsKey = TimedKey.of(EntryKind.MAP_ENTRY, NO_KEY, this.name).bytes();
    this.pieceBytes = Math.max(1, state.maxEntryBytes() - keyOf(0, 0).array().length - 1);
    byte[] bounds = state.get(boundsKey);
    if (bounds != null) {
      first = ByteBuffer.wrap(bounds).getLong();
      next = ByteBuffer.wrap(bounds).getLong(Long.BYTES);
    }
  }

  /** Of the queues that have items. */
  public static List<String> names(BatchedState state) {
    List<String> names = new ArrayList<>();
    for (StateEntry entry :
        state.scan(KeyRange.beginningWith(TimedKey.of(EntryKind.MAP_ENTRY, NO_KEY).bytes()))) {
      names.add(new String(TimedKey.parse(entry.key()).rest(), StandardCharsets.UTF_8));
    }
    return names;
  }

  public boolean isEmpty() {
    return first == next;
  }

  public long size() {
    return next - first;
  }

  public long firstNumber() {
    return first;
  }

  public long nextNumber() {
    return next;
  }

  /** Returns the item's number. */
  public long add(byte[] item) {
    int pieces = item.length / pieceBytes + 1;
    for (int piece = 0; piece < pieces; piece++) {
      int length = Math.min(pieceBytes, item.length - piece * pieceBytes);
      byte hasMore = (byte) (piece + 1 < pieces ? 1 : 0);
      state.put(
          keyOf(next, piece),
          ByteBuffer.allocate(1 + length)
              .put(hasMore)
              .put(item, piece * pieceBytes, length)
              .array(),
          true);
    }
    setBounds(first, next + 1);
    return next - 1;
  }

  public ByteBuffer get(long number) {
    var item = new ByteArrayOutputStream();
    boolean hasMore = true;
    for (int piece = 0; hasMore; piece++) {
      byte[] stored = state.get(keyOf(number, piece));
      item.write(stored, 1, stored.length - 1);
      hasMore = stored[0] != 0;
    }
    return ByteBuffer.wrap(item.toByteArray());
  }

  public void removeFirst() {
    boolean hasMore = true;
    for (int piece = 0; hasMore; piece++) {
      Bytes key = keyOf(first, piece);
      hasMore = state.get(key)[0] != 0;
      state.delete(key);
    }
    setBounds(first + 1, next);
  }

  private void setBounds(long newFirst, long newNext) {
    long oldFirst = first;
    long oldNext = next;
    if (newFirst == newNext) {
      state.delete(boundsKey);
    } else {
      state.put(
          boundsKey,
          ByteBuffer.allocate(2 * Long.BYTES).putLong(newFirst).putLong(newNext).array(),
          isEmpty());
    }
    first = newFirst;
    next = newNext;
    journal.onUndo(
        () -> {
          first = oldFirst;
          next = oldNext;
        });
  }

  private Bytes keyOf(long number, int piece) {
    byte[] rest =
        ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(number).putInt(piece).array();
    return TimedKey.of(EntryKind.MAP_ENTRY, name, rest).bytes();
  }
}
