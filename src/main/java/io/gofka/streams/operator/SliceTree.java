package io.gofka.streams.operator;

import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Merges the slices of a sliding window with a logarithmic number of merges and reads.
 *
 * <p>A block is a range of time whose length is a power of two, and that begins at a multiple of
 * its length. Each window consists of a few blocks. The aggregates of blocks with many slices are
 * cached on the heap. The cache is no state: a missing block is merged from its halves again.
 */
public final class SliceTree<A> {
  /** A range with no more slices is merged slice by slice. */
  private static final int FEW_SLICES = 8;

  private static final long MAX_CACHE_BYTES = 8 << 20;
  private static final int BLOCK_OVERHEAD_BYTES = 160;

  /** Where the slices are. */
  @FunctionalInterface
  public interface Slices {
    /** The oldest first; both times are included. */
    Iterable<TimedEntry> between(byte[] key, long firstMs, long lastMs);
  }

  private record Block(Bytes key, long firstMs, long lengthMs) {
    long lastMs() {
      return firstMs + lengthMs - 1;
    }

    static Block largestIn(Bytes key, long firstMs, long lastMs) {
      for (long lengthMs = Long.highestOneBit(lastMs - firstMs + 1); ; lengthMs /= 2) {
        Block block = new Block(key, (firstMs + lengthMs - 1) & -lengthMs, lengthMs);
        if (block.lastMs() <= lastMs) {
          return block;
        }
      }
    }
  }

  private final WindowState<?, ?, A> windows;
  private final Aggregator<?, A> aggregator;
  private final Slices slices;

  /** Encoded, since a merge may change its arguments. The least recently used block is first. */
  private final Map<Block, Optional<byte[]>> cache = new LinkedHashMap<>(16, 0.75f, true);

  private long cacheBytes;

  public SliceTree(WindowState<?, ?, A> windows, Slices slices) {
    this.windows = windows;
    this.aggregator = windows.aggregator();
    this.slices = slices;
  }

  /** {@code null} when the window has no value. */
  public A valueOf(TimedKey window) {
    return merged(new Bytes(window.key()), window.number(), window.timeMs());
  }

  private A merged(Bytes key, long firstMs, long lastMs) {
    if (firstMs > lastMs) {
      return null;
    }
    Block block = Block.largestIn(key, firstMs, lastMs);
    if (!cache.containsKey(block)) {
      List<TimedEntry> few = new ArrayList<>();
      Iterator<TimedEntry> all = slices.between(key.array(), firstMs, lastMs).iterator();
      while (few.size() < FEW_SLICES && all.hasNext()) {
        few.add(all.next());
      }
      if (!all.hasNext()) {
        return windows.merged(few);
      }
    }
    if (block.firstMs() == firstMs && block.lastMs() == lastMs) {
      return merged(block);
    }
    A earlier =
        aggregator.merged(
            merged(key, firstMs, block.firstMs() - 1),
            merged(key, block.firstMs(), block.lastMs()));
    return aggregator.merged(earlier, merged(key, block.lastMs() + 1, lastMs));
  }

  private A merged(Block block) {
    if (cache.containsKey(block)) {
      return aggregator.decode(cache.get(block).orElse(null));
    }
    long middleMs = block.firstMs() + block.lengthMs() / 2;
    A value =
        aggregator.merged(
            merged(block.key(), block.firstMs(), middleMs - 1),
            merged(block.key(), middleMs, block.lastMs()));
    Optional<byte[]> encoded = Optional.ofNullable(value).map(aggregator::encode);
    cache.put(block, encoded);
    cacheBytes += sizeOf(block, encoded);
    while (cacheBytes > MAX_CACHE_BYTES) {
      forget(cache.keySet().iterator().next());
    }
    return value;
  }

  /** A slice has been added, changed or deleted. */
  void onChanged(TimedKey slice) {
    Bytes key = new Bytes(slice.key());
    long longestMs = Long.highestOneBit(windows.shape().sizeMs() + 1);
    for (long lengthMs = longestMs; lengthMs > FEW_SLICES && !cache.isEmpty(); lengthMs /= 2) {
      forget(new Block(key, slice.timeMs() & -lengthMs, lengthMs));
    }
  }

  private void forget(Block block) {
    if (cache.containsKey(block)) {
      cacheBytes -= sizeOf(block, cache.remove(block));
    }
  }

  private static int sizeOf(Block block, Optional<byte[]> value) {
    return BLOCK_OVERHEAD_BYTES
        + block.key().array().length
        + value.map(bytes -> bytes.length).orElse(0);
  }
}
