package io.gofka.log.replication;

import io.gofka.log.disk.DiskTask;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.LogShard;
import io.gofka.log.shard.ShardPartition;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Truncates logs: appends and compaction are held back, earlier disk tasks finish, a worker
 * truncates the log, and the resulting log replaces the old one.
 */
public final class LogTruncations {
  private final LogShard shard;
  private final Loop loop;

  public LogTruncations(LogShard shard, Loop loop) {
    this.shard = shard;
    this.loop = loop;
  }

  /** The truncation itself; a worker runs it while nothing else uses the log. */
  public interface Truncation {
    PartitionLog apply(PartitionLog log, long timestampMs) throws IOException;

    /**
     * On the shard's thread, when appends are held: issues disk tasks that must come before. The
     * default is for a truncation that removes all records.
     */
    default void prepare(PartitionLog log) {
      log.prepareFullTruncation();
    }
  }

  /** Removes the records from {@code offset} on; otherwise as {@link #truncate}. */
  public void truncateTo(
      ShardPartition partition, BooleanSupplier wanted, long offset, Consumer<Boolean> done) {
    truncate(partition, wanted, new To(offset), done);
  }

  private record To(long offset) implements Truncation {
    @Override
    public void prepare(PartitionLog log) {
      log.prepareTruncationTo(offset);
    }

    @Override
    public PartitionLog apply(PartitionLog log, long timestampMs) throws IOException {
      return log.truncateTo(offset, timestampMs);
    }
  }

  /**
   * @param wanted asked after all earlier disk tasks: this broker may have become the leader
   *     meanwhile, and then records that a former leader didn't have must stay
   * @param done called with whether the log was truncated; if not, the partition may be out of
   *     service
   */
  public void truncate(
      ShardPartition partition,
      BooleanSupplier wanted,
      Truncation truncation,
      Consumer<Boolean> done) {
    partition.truncationBegins();
    shard.moves().interrupt(partition);
    Consumer<Boolean> ended =
        isTruncated -> {
          partition.truncationEnds();
          done.accept(isTruncated);
          shard.moves().proceed();
        };
    shard
        .cleanings()
        .afterCleaning(partition.id(), () -> hold(partition, wanted, truncation, ended));
  }

  private void hold(
      ShardPartition partition,
      BooleanSupplier wanted,
      Truncation truncation,
      Consumer<Boolean> done) {
    if (!wanted.getAsBoolean() || !partition.state().isWhole() || shard.isStopping()) {
      done.accept(false);
      return;
    }
    if (partition.appends().isWriting()) {
      partition.appends().whenNotWriting(() -> hold(partition, wanted, truncation, done));
      return;
    }
    partition.appends().beginWriting();
    truncation.prepare(partition.log());
    shard.work().runDiskTasks(partition);
    shard
        .work()
        .doInOrder(
            partition,
            () -> {}, // After all earlier disk tasks.
            () -> apply(partition, truncation, done),
            // In a later turn, when the partition refuses writes.
            () -> loop.soon(() -> goOn(partition, done, false)));
  }

  private void goOn(ShardPartition partition, Consumer<Boolean> done, boolean isTruncated) {
    partition.held(false);
    partition.appends().endWriting();
    if (partition.isOpen()) {
      shard.work().runDiskTasks(partition);
    }
    done.accept(isTruncated);
    shard.appends().proceed(partition);
  }

  private void apply(ShardPartition partition, Truncation truncation, Consumer<Boolean> done) {
    PartitionLog log = partition.log();
    partition.held(true);
    shard
        .work()
        .inOrder(
            () -> truncation.apply(log, loop.timestampMs()),
            left -> {
              if (!partition.state().isWhole() || partition.log() != log) {
                if (left != log) {
                  left.closeFiles();
                }
                goOn(partition, done, false);
                return;
              }
              if (left != log) {
                forgetDiskTasks(partition, log);
                partition.replaceLog(left);
              }
              goOn(partition, done, true);
            },
            failure -> {
              partition.held(false);
              // First, so that the partition can't take a role with a log that is longer than its
              // files.
              if (failure instanceof IOException) {
                // The log may be partly truncated: it has to be opened again.
                shard.failures().onReopenFailed(partition, failure);
              } else {
                shard.failures().onBug(partition, failure);
              }
              forgetDiskTasks(partition, log);
              partition.appends().endWriting();
              done.accept(false);
            });
  }

  /** Disk tasks issued meanwhile refer to the files before the truncation. */
  private static void forgetDiskTasks(ShardPartition partition, PartitionLog log) {
    log.takeDiskTasks().forEach(DiskTask::discard);
    partition.diskTasks().discard();
  }
}
