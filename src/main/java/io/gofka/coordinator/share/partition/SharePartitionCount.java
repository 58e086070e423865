package io.gofka.coordinator.share.partition;

import io.gofka.common.HeapShare;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How many share partitions a broker has in memory, and what their key orders take. Its verticles
 * count together, because all partitions of a group are in one of them. Thread-safe.
 */
public final class SharePartitionCount {
  /** A share partition with its shells and a few runs of records. */
  private static final int BYTES = 1_500;

  /** A record in {@code KeyQueues} with a key of its own, and a finished record beside it. */
  private static final int KEY_BYTES = 180;

  private final int limit;
  private final int keyLimit;
  private final AtomicInteger keys = new AtomicInteger();
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicLong answerBytesLeft;

  SharePartitionCount(int limit, int keyLimit, long answerBytes) {
    this.answerBytesLeft = new AtomicLong(answerBytes);
    this.keyLimit = keyLimit;
    this.limit = limit;
  }

  /** With limits that follow the heap of this process. */
  public SharePartitionCount() {
    this(
        HeapShare.SHARE_PARTITIONS.count(HeapShare.HEAP_BYTES, BYTES),
        HeapShare.SHARE_KEYS.count(HeapShare.HEAP_BYTES, KEY_BYTES),
        HeapShare.SHARE_ANSWERS.of(HeapShare.HEAP_BYTES));
  }

  /** False, and nothing is counted, when there are too many. */
  boolean tryAdd() {
    return count.getAndUpdate(before -> Math.min(limit, before + 1)) < limit;
  }

  void remove() {
    count.decrementAndGet();
  }

  /** Negative if the limit is exceeded. */
  int keysLeft() {
    return keyLimit - keys.get();
  }

  void addKeys(int more) {
    keys.addAndGet(more);
  }

  /** Counts as many of these bytes of an answer as there is room for, and returns their number. */
  long claimAnswerBytes(long wanted) {
    long before = answerBytesLeft.getAndUpdate(left -> left - within(wanted, left));
    return within(wanted, before);
  }

  private static long within(long wanted, long left) {
    return Math.max(0, Math.min(wanted, left));
  }

  /** Also beyond the limit. */
  void addAnswerBytes(long more) {
    answerBytesLeft.addAndGet(-more);
  }
}
