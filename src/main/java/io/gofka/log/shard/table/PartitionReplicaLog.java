package io.gofka.log.shard.table;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.ReplicaLog;
import io.gofka.metadata.image.TierPointer;
import java.util.Optional;

/** The partition's current log, as the replication cores see it. */
record PartitionReplicaLog(ShardPartition partition) implements ReplicaLog {
  private PartitionLog log() {
    return partition.log();
  }

  @Override
  public long logStartOffset() {
    return log().logStartOffset();
  }

  @Override
  public Optional<TierPointer> pointer() {
    return log().tier().pointer();
  }

  @Override
  public long logEndOffset() {
    return log().logEndOffset();
  }

  @Override
  public long comparableEndOffset() {
    return log().comparableEndOffset(highWatermark());
  }

  @Override
  public long durableEndOffset() {
    return log().durableEndOffset();
  }

  @Override
  public long highWatermark() {
    return log().highWatermark();
  }

  @Override
  public long expiredEndOffset() {
    return log().compaction().removals().continuableFrom();
  }

  @Override
  public long replacingEndOffset() {
    return log().compaction().removals().replacingEndOffset();
  }

  @Override
  public boolean isReplacingSegments() {
    return log().compaction().isSwapping();
  }

  @Override
  public int lastRecordEpoch() {
    long endOffset = log().logEndOffset();
    return endOffset == log().logStartOffset() ? LeaderEpochs.NONE : log().epochAt(endOffset - 1);
  }

  @Override
  public int firstEpoch() {
    return log().epochAt(log().logStartOffset());
  }

  @Override
  public int latestEpoch() {
    return log().latestEpoch();
  }

  @Override
  public Optional<OffsetAndEpoch> epochEnd(int leaderEpoch) {
    return log().epochEnd(leaderEpoch);
  }
}
