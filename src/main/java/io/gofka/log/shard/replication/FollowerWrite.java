package io.gofka.log.shard.replication;

import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.LogWrite;
import io.gofka.log.partition.PartitionLog;

/**
 * Batches of a leader that are being written to a follower's log.
 *
 * @param timestampMs wall clock
 * @param written called when they are in the log
 * @param failed called when they are not, and will not be
 */
record FollowerWrite(
    PartitionLog log, LogAppend append, long timestampMs, Runnable written, Runnable failed)
    implements LogWrite {
  @Override
  public void onWritten() {
    written.run();
  }

  @Override
  public void onFailed() {
    append.close();
    failed.run();
  }

  /**
   * Leftover records of the leader do no harm: a later truncation removes them where the logs
   * diverge.
   */
  @Override
  public void onOutcomeUnknown() {
    onFailed();
  }

  @Override
  public void onGone() {
    onFailed();
  }
}
