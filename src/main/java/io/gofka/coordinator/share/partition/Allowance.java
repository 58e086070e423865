package io.gofka.coordinator.share.partition;

import io.gofka.coordinator.share.partition.message.AcquireRecords;

/** What one request may still acquire, in all its partitions together. */
final class Allowance {
  private final AcquireRecords.Limits limits;
  private long records;
  private long bytes;
  private boolean closed;

  Allowance(AcquireRecords.Limits limits) {
    this.limits = limits;
  }

  AcquireRecords.Limits limits() {
    return limits;
  }

  /** Whether nothing has been acquired yet. */
  boolean isUnused() {
    return records == 0;
  }

  boolean isUsedUp() {
    return closed || recordsLeft() == 0 || bytesLeft() == 0;
  }

  boolean hasMinBytes() {
    return records > 0 && bytes >= limits.minBytes();
  }

  long recordsLeft() {
    return Math.max(0, limits.maxRecords() - records);
  }

  long bytesLeft() {
    return Math.max(0, limits.maxBytes() - bytes);
  }

  void use(long moreRecords, long moreBytes) {
    records += moreRecords;
    bytes += moreBytes;
  }

  /** Nothing more may be added to the answer. */
  void close() {
    closed = true;
  }
}
