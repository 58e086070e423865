package io.gofka.coordinator.share.partition;

import io.gofka.common.HeapShare;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * How many share partitions a broker has in memory. Its verticles count together, because all
 * partitions of a group are in one of them. Thread-safe.
 */
public final class SharePartitionCount {
  /** A share partition with its shells and a few runs of records. */
  private static final int BYTES = 1_500;

  private final int limit;
  private final AtomicInteger count = new AtomicInteger();

  SharePartitionCount(int limit) {
    this.limit = limit;
  }

  /** With a limit that follows the heap of this process. */
  public SharePartitionCount() {
    this(HeapShare.SHARE_PARTITIONS.count(HeapShare.HEAP_BYTES, BYTES));
  }

  /** False, and nothing is counted, when there are too many. */
  boolean tryAdd() {
    return count.getAndUpdate(before -> Math.min(limit, before + 1)) < limit;
  }

  void remove() {
    count.decrementAndGet();
  }
}
