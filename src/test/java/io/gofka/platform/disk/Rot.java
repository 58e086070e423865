package io.gofka.platform.disk;

import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a disk has done to one file's bytes. Reads see it until the bytes are written again. */
final class Rot {
  private static final byte UNREADABLE = 0;

  // The flipped bits by position.
  private final SortedMap<Integer, Byte> flips = new TreeMap<>();

  void flip(int position, int bit) {
    flips.put(position, (byte) (1 << bit));
  }

  void makeUnreadable(int position) {
    flips.put(position, UNREADABLE);
  }

  boolean exists() {
    return !flips.isEmpty();
  }

  boolean isUnreadableAt(int position) {
    return isAt(position) && flips.get(position) == UNREADABLE;
  }

  boolean isAt(int position) {
    return flips.containsKey(position);
  }

  void clear(int from, int to) {
    if (exists()) {
      flips.subMap(from, to).clear();
    }
  }

  /** Changes bytes that were read from this position. */
  void applyTo(byte[] read, int position) throws IOException {
    for (var flip : flips.subMap(position, position + read.length).entrySet()) {
      if (flip.getValue() == UNREADABLE) {
        throw new UnreadableException(new IOException("Input/output error"));
      }
      read[flip.getKey() - position] ^= flip.getValue();
    }
  }
}
