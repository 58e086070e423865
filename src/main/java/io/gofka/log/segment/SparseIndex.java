package io.gofka.log.segment;

import java.util.Arrays;

/**
 * Offset, position and timestamp of some of a segment's batches: about one for every {@code
 * index.interval.bytes}. A search begins at an entry and continues through the batch headers.
 *
 * <p>An entry has the batch's first offset relative to the segment's base offset, its position, the
 * highest timestamp in the segment before it, which never decreases from entry to entry, and the
 * {@link HeaderHash} of all batches before it.
 */
public final class SparseIndex {
  private static final int INITIAL_ENTRIES = 16;
  private static final int ENTRY_BYTES = 3 * Integer.BYTES + Long.BYTES;

  private int[] relativeOffsets;
  private int[] positions;
  private long[] maxTimestampsBefore;
  private int[] headerHashes;
  private int count;

  public SparseIndex() {
    this(0);
  }

  SparseIndex(int capacity) {
    relativeOffsets = new int[capacity];
    positions = new int[capacity];
    maxTimestampsBefore = new long[capacity];
    headerHashes = new int[capacity];
  }

  /**
   * The current entries, for another thread. Shares the memory, but doesn't show entries added
   * later.
   */
  public SparseIndex frozen() {
    SparseIndex frozen = new SparseIndex();
    frozen.relativeOffsets = relativeOffsets;
    frozen.positions = positions;
    frozen.maxTimestampsBefore = maxTimestampsBefore;
    frozen.headerHashes = headerHashes;
    frozen.count = count;
    return frozen;
  }

  int count() {
    return count;
  }

  void add(int relativeOffset, int position, long maxTimestampBefore, int headerHash) {
    if (count > 0 && position <= positions[count - 1]) {
      throw new IllegalStateException(
          "index entry at " + position + " after one at " + positions[count - 1]);
    }
    if (count == positions.length) {
      resize(Math.max(INITIAL_ENTRIES, count + (count >> 1)));
    }
    relativeOffsets[count] = relativeOffset;
    positions[count] = position;
    maxTimestampsBefore[count] = maxTimestampBefore;
    headerHashes[count] = headerHash;
    count++;
  }

  private void resize(int capacity) {
    relativeOffsets = Arrays.copyOf(relativeOffsets, capacity);
    positions = Arrays.copyOf(positions, capacity);
    maxTimestampsBefore = Arrays.copyOf(maxTimestampsBefore, capacity);
    headerHashes = Arrays.copyOf(headerHashes, capacity);
  }

  long heapBytes() {
    return (long) positions.length * ENTRY_BYTES;
  }

  int relativeOffset(int entry) {
    return relativeOffsets[entry];
  }

  int position(int entry) {
    return positions[entry];
  }

  long maxTimestampBefore(int entry) {
    return maxTimestampsBefore[entry];
  }

  int headerHash(int entry) {
    return headerHashes[entry];
  }

  /** Where a search for an offset has to begin: at or before its batch. */
  public int positionForOffset(long relativeOffset) {
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (relativeOffsets[middle] <= relativeOffset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == 0 ? 0 : positions[low - 1];
  }

  /** Where a search for the first record of at least {@code timestamp} has to begin. */
  public int positionForTimestamp(long timestamp) {
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (maxTimestampsBefore[middle] < timestamp) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == 0 ? 0 : positions[low - 1];
  }

  /** The last known start of a batch that is not after {@code position}. */
  int batchStartAtOrBefore(int position) {
    int entry = entryAtOrBefore(position);
    return entry < 0 ? 0 : positions[entry];
  }

  /** The last entry that is not after {@code position}, -1 for none. */
  int entryAtOrBefore(int position) {
    int found = Arrays.binarySearch(positions, 0, count, position);
    return found >= 0 ? found : -found - 2;
  }

  /** Removes entries at or after {@code position}. */
  void truncate(int position) {
    while (count > 0 && positions[count - 1] >= position) {
      count--;
    }
    resize(count); // Frozen views may still use the removed entries, which would be overwritten.
  }
}
