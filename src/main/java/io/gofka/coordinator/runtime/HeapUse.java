package io.gofka.coordinator.runtime;

/**
 * An estimate of the heap that a coordinator's state takes, or that a request adds. See {@link
 * CoordinatorMemory}.
 *
 * @param keyBytes of groups, their offsets, transactional ids and share partitions
 * @param valueBytes of what grows and shrinks while these exist: members, assignments, offset
 *     metadata, open transactions and state batches
 */
public record HeapUse(long keyBytes, long valueBytes) {
  public static final HeapUse NONE = new HeapUse(0, 0);

  public static HeapUse ofKeys(long bytes) {
    return new HeapUse(bytes, 0);
  }

  public static HeapUse ofValues(long bytes) {
    return new HeapUse(0, bytes);
  }

  public HeapUse plus(HeapUse other) {
    return new HeapUse(keyBytes + other.keyBytes, valueBytes + other.valueBytes);
  }

  public long totalBytes() {
    return keyBytes + valueBytes;
  }
}
