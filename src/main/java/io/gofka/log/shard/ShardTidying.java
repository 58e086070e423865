package io.gofka.log.shard;

import io.gofka.common.Loggers;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.directory.SetAsideExpiry;
import io.gofka.log.shard.directory.ShardDirectories;
import io.gofka.log.shard.replication.ShardReplication;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;

/** Regular maintenance of the logs of a {@link LogShard}. */
public final class ShardTidying {
  private static final Logger LOG = Loggers.of(ShardTidying.class);

  /** Files that were not used for this long are closed. */
  public static final long IDLE_FILE_MS = 300_000;

  /** Records behind the recovery point get an index after this time. */
  private static final long MAX_UNPROVEN_MS = 3_600_000;

  /** Each recovery point takes a few syncs, for which other disk tasks wait. */
  private static final int MAX_PROOFS_PER_ROUND = 32;

  private final long startedMs;
  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardTier tier;
  private final ShardDirectories directories;
  private final SetAsideExpiry expiry;
  private final ShardReplication replication;

  ShardTidying(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      ShardTier tier,
      ShardDirectories directories,
      SetAsideExpiry expiry,
      ShardReplication replication) {
    this.startedMs = loop.nowMs();
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.tier = tier;
    this.directories = directories;
    this.expiry = expiry;
    this.replication = replication;
  }

  /** Applies retention, removes expired producers, closes idle files. */
  void tidy() {
    table.partitions().forEach(this::tidy);
    proveOldTails();
    expiry.enforceRetention();
  }

  /**
   * Damage behind the recovery point costs the rest of the log after a crash, and a log with little
   * traffic would keep all its records there.
   */
  private void proveOldTails() {
    long oldMs = loop.nowMs() - MAX_UNPROVEN_MS;
    if (table.isStopping()) {
      return;
    }
    List<ShardPartition> oldest =
        table.partitions().stream()
            .filter(each -> each.state() == LogState.SERVING && !each.appends().isWriting())
            .filter(
                each ->
                    each.log().lacksProof()
                        || Math.max(startedMs, each.log().unprovenSinceMs()) <= oldMs)
            .sorted(Comparator.comparingLong(each -> each.log().unprovenSinceMs()))
            .limit(MAX_PROOFS_PER_ROUND)
            .toList();
    for (ShardPartition partition : oldest) {
      try {
        partition.log().proveUpToNow();
        work.runDiskTasks(partition);
      } catch (IOException failure) {
        failures.onFailure(partition, failure);
      }
    }
  }

  /** The directory accepts no records: those that are in the bucket make room. */
  void onFull(LogDirectory directory) {
    expiry.onShortOfRoom(directory);
    table.partitions().stream()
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
    if (table.isStopping() || !partition.isOpen()) {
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
      tier.maybeConfirm(partition);
      return;
    }
    partition.forgetDeletedTransactions();
    PartitionLog log = partition.log();
    long startOffset = log.logStartOffset();
    try {
      if (isTiered(partition) && !directories.isUsable(partition.directory())) {
        log.makeRoom(timestampMs);
        warnOfHold(partition);
      }
      if (table.hasCurrentSettings()) {
        log.enforceRetention(timestampMs);
      }
      log.tidy(timestampMs, idleSinceMs);
      work.runDiskTasks(partition);
      tier.maybeConfirm(partition);
      if (isTiered(partition) && log.logStartOffset() > startOffset) {
        replication.onTieredStartMoved(partition);
      }
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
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
    // A tiered log gives up only uploaded records, whatever its retention is.
    if (partition.diskTasks().isRunning() || !(isTiered(partition) || table.hasCurrentSettings())) {
      return;
    }
    work.runDiskTasks(partition); // Earlier tasks stay in the queue until the repair.
    partition.log().makeRoom(timestampMs);
    List<DiskTask> tasks = partition.log().takeDiskTasks();
    if (tasks.isEmpty()) {
      return;
    }
    work.inOrder(
        () -> {
          for (DiskTask task : tasks) {
            task.run();
          }
          return true;
        },
        done -> {
          tasks.forEach(DiskTask::done);
          if (partition.isOpen()) {
            work.runDiskTasks(partition);
          }
        },
        failure -> {
          LOG.debug("{}: failed to delete old segments", partition.id(), failure);
          tasks.forEach(DiskTask::discard); // The log will return them again.
        });
  }
}
