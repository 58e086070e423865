package io.gofka.log.shard.read;

import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.table.ShardPartition;

/** Advances the high watermarks of logs, and tells the reads that wait for records. */
public final class ShardCommits {
  private final ShardReads reads;

  public ShardCommits(ShardReads reads) {
    this.reads = reads;
  }

  /** Records below {@code endOffset} can be read now, {@code bytes} more than before. */
  public void onReadable(ShardPartition partition, long endOffset, int bytes) {
    PartitionLog log = partition.log();
    boolean wasHeldBack = log.lastStableOffset() < log.highWatermark();
    long stableBefore = log.lastStableOffset();
    long readableBefore = log.highWatermark();
    log.onCommitted(endOffset);
    boolean heldBack = log.lastStableOffset() < log.highWatermark();
    reads.onReadable(partition, bytes, !wasHeldBack && !heldBack);
    if ((wasHeldBack || heldBack) && log.lastStableOffset() > stableBefore) {
      reads.onReleased(partition);
    }
    if (log.hasRolledSince(readableBefore)) {
      // Reads that were given a part of the segment before get nothing more of it.
      reads.onUncounted(partition);
    }
  }

  /**
   * Records below {@code endOffset} are committed on the replicas; how many bytes that adds is
   * unknown.
   */
  public void onCommitted(ShardPartition partition, long endOffset) {
    partition.log().onCommitted(endOffset);
    partition.forgetDeletedTransactions();
    reads.onUncounted(partition);
  }
}
