package io.gofka.log.shard.directory;

import io.gofka.common.Loggers;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.directory.RemainingReplicas.Verdict;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.log.tier.LastCopyCheck;
import io.gofka.platform.bus.Loop;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Deletes the folders of replicas that have left this broker, or sets a folder aside if it may have
 * the last copy of records. On the shard's thread.
 */
public final class RemovedReplicas {
  private static final Logger LOG = Loggers.of(ShardFolders.class);

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardTier tier;
  private final ShardDirectories directories;
  private final ShardFolders folders;
  private final RemainingReplicas remaining;
  private final ShardSetAside setAside;

  public RemovedReplicas(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardTier tier,
      ShardDirectories directories,
      ShardFolders folders,
      ShardSetAside setAside) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.tier = tier;
    this.directories = directories;
    this.folders = folders;
    this.remaining = new RemainingReplicas(table, loop);
    this.setAside = setAside;
  }

  /** The partition no longer belongs to this broker: deletes its files, or sets them aside. */
  public void remove(ShardPartition partition, boolean isSpare) {
    if (folders.stopWaiting(partition)) {
      return; // It has never had any files.
    }
    String folder = LogDirectory.folderOf(partition.id());
    if (!partition.isPlaced()) {
      folders.release(folder);
      return;
    }
    directories.removed(partition.directory());
    Optional<PartitionLog> log = partition.anyLog();
    log.ifPresent(PartitionLog::closeFiles);
    if (log.isPresent() && !log.get().isOnDisk()) {
      folders.release(folder);
    } else {
      LogDirectory directory = partition.directory();
      Runnable remove = () -> removeUnlessLastCopy(partition, directory, log, isSpare);
      // The write in progress may be creating the folder.
      partition.appends().whenNotWriting(() -> work.afterRunningTasks(partition, remove));
    }
  }

  /** The new replicas of a tiered partition have not copied the uploaded records. */
  private void removeUnlessLastCopy(
      ShardPartition partition,
      LogDirectory directory,
      Optional<PartitionLog> log,
      boolean isSpare) {
    String folder = LogDirectory.folderOf(partition.id());
    Runnable remove =
        isSpare ? () -> removeSpare(partition, directory) : () -> setAside.keepRemoved(partition);
    Optional<LastCopyCheck> check =
        table
            .image()
            .tiers()
            .pointer(partition.id())
            .flatMap(pointer -> log.flatMap(removed -> LastCopyCheck.of(removed, pointer)));
    if (check.isEmpty() || !tier.hasBucket()) {
      remove.run();
      return;
    }
    tier.call(
        check.get(),
        loss -> unlessStopping(() -> loss.ifPresentOrElse(why -> keep(partition, why), remove)),
        failure ->
            unlessStopping(
                () -> {
                  if (folders.isWanted(folder)) {
                    keep(partition, failure.getMessage());
                  } else {
                    Runnable retry = () -> removeUnlessLastCopy(partition, directory, log, isSpare);
                    loop.after(ShardFolders.RENAME_RETRY_MS, () -> unlessStopping(retry));
                  }
                }));
  }

  private void removeSpare(ShardPartition partition, LogDirectory directory) {
    String folder = LogDirectory.folderOf(partition.id());
    remaining.ask(
        partition.id(),
        verdict -> {
          if (verdict == Verdict.SUFFICIENT) {
            folders.remove(directory, folder, partition.config().fileDeleteDelayMs());
          } else {
            unlessStopping(() -> setAside.keepRemoved(partition));
          }
        });
  }

  /** Keeps the folder of a removed replica whose records the bucket may lack. */
  private void keep(ShardPartition partition, String why) {
    LOG.warn("{}: {}", partition.id(), why);
    setAside.keep(
        partition,
        LogDirectory.folderOf(partition.id()),
        partition.directory(),
        SetAsideReason.LOST_OBJECTS);
  }

  /** The next start sets aside a folder that is left. */
  private void unlessStopping(Runnable step) {
    if (!table.isStopping()) {
      step.run();
    }
  }
}
