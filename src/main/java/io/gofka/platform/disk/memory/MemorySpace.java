package io.gofka.platform.disk.memory;

import io.gofka.platform.disk.ReserveUse;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How much memory files may use. Like a full disk, a full memory refuses records, and has a reserve
 * for what is needed to go on and to delete them.
 */
final class MemorySpace {
  static final long RESERVE_BYTES = 16L << 20;
  private static final int MIB = 1 << 20;

  private final long maxBytes;
  private final AtomicLong usedBytes = new AtomicLong();

  MemorySpace(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * @throws IOException when there is not so much left
   */
  void take(long bytes, ReserveUse use) throws IOException {
    if (usedBytes.addAndGet(bytes) > limit(use)) {
      usedBytes.addAndGet(-bytes);
      throw new IOException(
          "No space left on device: the files in memory have reached their maximum of "
              + (maxBytes / MIB)
              + " MiB. Delete records or topics, or allow more memory for them");
    }
  }

  void give(long bytes) {
    usedBytes.addAndGet(-bytes);
  }

  private long limit(ReserveUse use) {
    return switch (use) {
      case NONE -> maxBytes;
      case HALF -> maxBytes + RESERVE_BYTES / 2;
      case ALL -> maxBytes + RESERVE_BYTES;
    };
  }

  long maxBytes() {
    return maxBytes;
  }

  long freeBytes() {
    return Math.max(0, maxBytes - usedBytes.get());
  }
}
