package io.gofka.mirror.verify;

import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Offsets of one partition, in about one bit each. */
final class OffsetSet {
  private static final int PAGE = 1 << 14;

  private final NavigableMap<Long, BitSet> pages = new TreeMap<>();

  void add(long offset) {
    pages.computeIfAbsent(offset / PAGE, any -> new BitSet()).set((int) (offset % PAGE));
  }

  void addAll(OffsetSet other) {
    other.pages.forEach((page, bits) -> pages.computeIfAbsent(page, any -> new BitSet()).or(bits));
  }

  void remove(long offset) {
    if (contains(offset)) {
      pages.get(offset / PAGE).clear((int) (offset % PAGE));
    }
  }

  void clear() {
    pages.clear();
  }

  boolean contains(long offset) {
    BitSet bits = pages.get(offset / PAGE);
    return bits != null && bits.get((int) (offset % PAGE));
  }

  /** Ascending. The current offset may be removed meanwhile. */
  LongStream stream() {
    return pages.entrySet().stream().flatMapToLong(OffsetSet::offsets);
  }

  private static LongStream offsets(Map.Entry<Long, BitSet> page) {
    return ((BitSet) page.getValue().clone()).stream().mapToLong(bit -> page.getKey() * PAGE + bit);
  }
}
