package io.gofka.coordinator.runtime;

/**
 * An estimate of the heap that a coordinator's state takes, or that a request adds. See {@link
 * CoordinatorMemory}.
 *
 * @param keyBytes of groups, their offsets, transactional ids and share partitions
 * @param valueBytes of what grows and shrinks while these exist: members, assignments, offset
 *     metadata, open transactions and state batches
 * @param extensionBytes of what existing keys gain and then keep: the state that a group has since
 *     its first member, and the leader epochs of a share partition
 * @param spareBytes of the {@link Spare} state, which the other figures leave out
 */
public record HeapUse(long keyBytes, long valueBytes, long extensionBytes, long spareBytes) {
  public static final HeapUse NONE = new HeapUse(0, 0);

  public HeapUse(long keyBytes, long valueBytes) {
    this(keyBytes, valueBytes, 0);
  }

  public HeapUse(long keyBytes, long valueBytes, long extensionBytes) {
    this(keyBytes, valueBytes, extensionBytes, 0);
  }

  public static HeapUse ofExtensions(long bytes) {
    return new HeapUse(0, 0, bytes);
  }

  public static HeapUse ofKeys(long bytes) {
    return new HeapUse(bytes, 0);
  }

  public static HeapUse ofValues(long bytes) {
    return new HeapUse(0, bytes);
  }

  public HeapUse plus(HeapUse other) {
    return new HeapUse(
        keyBytes + other.keyBytes,
        valueBytes + other.valueBytes,
        extensionBytes + other.extensionBytes,
        spareBytes + other.spareBytes);
  }

  /** Without the spare state. */
  public long totalBytes() {
    return keyBytes + valueBytes + extensionBytes;
  }
}
