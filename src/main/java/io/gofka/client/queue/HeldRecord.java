package io.gofka.client.queue;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicIdPartition;

/** One delivery of a record, from the answer that has acquired it until it is acknowledged. */
final class HeldRecord {
  final ShareSession session;
  final TopicIdPartition partition;
  final StoredRecord stored;
  final int deliveryCount;
  final long acquiredAtMs;

  /** By then, the broker has ended the lock. */
  long expiresAtMs;

  long renewAtMs;

  /** How often a handler has begun again at this delivery, which the broker doesn't count. */
  int retries;

  /** Those of its failures that the policy doesn't count, because a codec could not work. */
  int outages;

  /** False once the record is with a subscriber that renews the lock itself. */
  boolean isRenewedAutomatically = true;

  /** Why the lock has ended early; null while it holds. */
  Throwable lostFor;

  HeldRecord(
      ShareSession session,
      TopicIdPartition partition,
      StoredRecord stored,
      int deliveryCount,
      long nowMs) {
    this.session = session;
    this.partition = partition;
    this.stored = stored;
    this.deliveryCount = deliveryCount;
    this.acquiredAtMs = nowMs;
  }

  /** The broker has confirmed a lock of this duration. */
  void onLocked(long lockMs, long nowMs) {
    expiresAtMs = nowMs + lockMs;
    renewAtMs = nowMs + lockMs / 2;
  }

  boolean isLost() {
    return lostFor != null;
  }

  int sizeBytes() {
    return length(stored.key()) + length(stored.value());
  }

  private static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
