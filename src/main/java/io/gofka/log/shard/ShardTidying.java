package io.gofka.log.shard;

import io.gofka.common.Loggers;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;

/** Regular maintenance of the logs of a {@link LogShard}. */
final class ShardTidying {
  private static final Logger LOG = Loggers.of(ShardTidying.class);

  /** Files that were not used for this long are closed. */
  static final long IDLE_FILE_MS = 300_000;

  private final LogShard shard;
  private final Loop loop;

  ShardTidying(LogShard shard, Loop loop) {
    this.shard = shard;
    this.loop = loop;
  }

  /** Applies retention, removes expired producers, closes idle files. */
  void tidy() {
    shard.partitions().forEach(this::tidy);
  }

  /** The directory accepts no records: those that are in the bucket make room. */
  void onFull(LogDirectory directory) {
    shard.setAside().expiry().onShortOfRoom(directory);
    shard.partitions().stream()
        .filter(each -> each.isIn(directory) && isTiered(each))
        .forEach(this::tidy);
  }

  private static boolean isTiered(ShardPartition partition) {
    return partition.isOpen() && partition.log().tier().pointer().isPresent();
  }

  void tidy(ShardPartition partition) {
    long timestampMs = loop.timestampMs();
    long idleSinceMs = loop.nowMs() - IDLE_FILE_MS;
    // A write in progress has its position at the end of the active segment, which must not be
    // rolled meanwhile.
    partition.appends().whenNotWriting(() -> tidy(partition, timestampMs, idleSinceMs));
  }

  private void tidy(ShardPartition partition, long timestampMs, long idleSinceMs) {
    if (shard.isStopping() || !partition.isOpen()) {
      return;
    }
    if (partition.appends().isWriting()) {
      tidy(partition); // Another write has started meanwhile.
      return;
    }
    if (isTiered(partition) && mayHaveLostBranch(partition)) {
      return; // The bucket may have other records at these offsets.
    }
    if (partition.state() == LogState.WRITES_REFUSED) {
      makeRoom(partition, timestampMs);
      warnOfHold(partition);
      shard.tier().maybeConfirm(partition);
      return;
    }
    shard.forgetDeletedTransactions(partition);
    PartitionLog log = partition.log();
    long startOffset = log.logStartOffset();
    try {
      if (isTiered(partition) && !shard.directories().isUsable(partition.directory())) {
        log.makeRoom(timestampMs);
        warnOfHold(partition);
      }
      log.enforceRetention(timestampMs);
      log.tidy(timestampMs, idleSinceMs);
      shard.work().runDiskTasks(partition);
      shard.tier().maybeConfirm(partition);
      if (isTiered(partition) && log.logStartOffset() > startOffset) {
        shard.replication().onTieredStartMoved(partition);
      }
    } catch (IOException failure) {
      shard.failures().onFailure(partition, failure);
    }
  }

  private static boolean mayHaveLostBranch(ShardPartition partition) {
    return !partition.agreesWithLeader()
        && SetAsideRules.mayHaveLostSince(
            partition.image(), partition.replicaLog().lastRecordEpoch());
  }

  private static void warnOfHold(ShardPartition partition) {
    OptionalLong held = partition.log().tier().takeUnreportedHold();
    if (held.isPresent()) {
      LOG.warn(
          "{}: uploaded records from offset {} on stay on this full disk. The bucket may lack the"
              + " marker of a transaction, and no producer snapshot can replace these records."
              + " Free other space so that transactions can end and uploads go on, or give up the"
              + " records with 'gofka records delete'.",
          partition.id(),
          held.getAsLong());
    }
  }

  /**
   * Deletes segments although the disk refuses writes: this may be the only way to free space, so
   * it can't wait for the repair, which may need space.
   */
  private void makeRoom(ShardPartition partition, long timestampMs) {
    if (partition.diskTasks().isRunning()) {
      return;
    }
    shard.work().runDiskTasks(partition); // Earlier tasks stay in the queue until the repair.
    partition.log().makeRoom(timestampMs);
    List<DiskTask> tasks = partition.log().takeDiskTasks();
    if (tasks.isEmpty()) {
      return;
    }
    shard
        .work()
        .inOrder(
            () -> {
              for (DiskTask task : tasks) {
                task.run();
              }
              return true;
            },
            done -> {
              tasks.forEach(DiskTask::done);
              if (partition.isOpen()) {
                shard.work().runDiskTasks(partition);
              }
            },
            failure -> {
              LOG.debug("{}: failed to delete old segments", partition.id(), failure);
              tasks.forEach(DiskTask::discard); // The log will return them again.
            });
  }
}
