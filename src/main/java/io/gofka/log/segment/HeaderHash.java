package io.gofka.log.segment;

import io.gofka.protocol.record.RecordBatch;

/**
 * A running hash over the header fields that a batch's CRC doesn't cover: base offset, length and
 * leader epoch. Index entries contain it, so that a flipped bit in these fields is detected as
 * well.
 *
 * <p>All factors are odd, so they are invertible modulo 2³², and the change of a single bit always
 * changes the hash.
 */
public final class HeaderHash {
  public static final int INITIAL = 0;

  private static final int STEP = 0x9e3779b1;
  private static final int OFFSET = 0x85ebca6b;
  private static final int EPOCH = 0xc2b2ae35;
  private static final int SIZE = 0x27d4eb2f;

  private HeaderHash() {}

  public static int next(int hash, RecordBatch batch) {
    return hash * STEP
        + Long.hashCode(batch.baseOffset()) * OFFSET
        + batch.partitionLeaderEpoch() * EPOCH
        + batch.sizeInBytes() * SIZE
        + 1;
  }
}
