package io.gofka.log.shard.cleaning;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.compact.CleaningScope;
import io.gofka.log.compact.Expiry;
import io.gofka.log.compact.SegmentShape;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.CleanerLimits;
import io.gofka.log.message.FindDirtiestLog.DirtyLog;
import io.gofka.log.partition.LogCleaning;
import io.gofka.log.partition.LogCleaning.Cleaned;
import io.gofka.log.partition.LogCompaction;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.cleaning.SegmentHolds.Hold;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Compacts the logs of a shard: chooses the dirtiest one and controls the steps of a cleaning, on
 * the shard's thread. The work itself is done by threads of its own that block nothing else; only
 * the renames that put a new segment in place are a disk task of the log.
 *
 * <p>A cleaning that fails affects its log alone: that log is not compacted for a while, or not at
 * all, and everything else continues.
 */
public final class ShardCleaning {
  private static final Logger LOG = Loggers.of(ShardCleaning.class);

  /** How long a log is not compacted after a disk failure, or when memory was insufficient. */
  static final long RETRY_MS = 600_000;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final Supplier<UUID> uniqueIds;
  private final SegmentHolds holds;
  private final LongConsumer pauseMs;

  public ShardCleaning(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      Supplier<UUID> uniqueIds,
      SegmentHolds holds,
      LongConsumer pauseMs) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.uniqueIds = uniqueIds;
    this.holds = holds;
    this.pauseMs = pauseMs;
  }

  /** A cleaning in progress. */
  private final class Run {
    private final ShardPartition partition;
    private final PartitionLog log;
    private final LogCleaning cleaning;
    private final CleanerLimits limits;
    private final long beganMs;
    private final long bytesBefore;
    private final Hold hold;

    Run(ShardPartition partition, LogCleaning cleaning, CleanerLimits limits, long beganMs) {
      this.partition = partition;
      this.log = partition.log();
      this.cleaning = cleaning;
      this.limits = limits;
      this.beganMs = beganMs;
      this.bytesBefore = log.sizeBytes();
      this.hold = holds.hold(partition, cleaning::abort);
    }

    TopicIdPartition id() {
      return partition.id();
    }
  }

  // ---- choice of the log

  /** The log with the highest dirty ratio among those that are due. */
  public Optional<DirtyLog> dirtiest() {
    return dirtiest(false);
  }

  /**
   * @param onceDurable see {@link io.gofka.log.message.FindDirtiestLog}
   */
  public Optional<DirtyLog> dirtiest(boolean onceDurable) {
    Optional<DirtyLog> dirtiest = Optional.empty();
    for (ShardPartition partition : table.partitions()) {
      if (!canBeCleaned(partition)) {
        continue;
      }
      rollIfOverdue(partition);
      Optional<CleaningScope> scope = due(partition, onceDurable);
      if (scope.isPresent()
          && (dirtiest.isEmpty() || scope.get().dirtyRatio() > dirtiest.get().dirtyRatio())) {
        dirtiest = Optional.of(new DirtyLog(partition.id(), scope.get().dirtyRatio()));
      }
    }
    return dirtiest;
  }

  private boolean canBeCleaned(ShardPartition partition) {
    return table.hasCurrentSettings()
        && holds.mayHold(partition)
        && partition.log().config().compact();
  }

  private Optional<CleaningScope> due(ShardPartition partition, boolean onceDurable) {
    double minDirtyRatio = partition.log().config().cleaning().minDirtyRatio();
    LogCompaction compaction = partition.log().compaction();
    long timestampMs = loop.timestampMs();
    return (onceDurable ? compaction.scopeOnceDurable(timestampMs) : compaction.scope(timestampMs))
        .filter(scope -> scope.isDue(minDirtyRatio));
  }

  private void rollIfOverdue(ShardPartition partition) {
    if (partition.appends().isWriting()) {
      return; // A worker may be writing to it now. The next check is early enough.
    }
    try {
      partition.log().rollForCompaction(loop.timestampMs());
      work.runDiskTasks(partition);
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
    }
  }

  // ---- steps of a cleaning

  /**
   * Starts to clean a log.
   *
   * @param ended called when the cleaning has ended, successfully or not
   * @return false when there is nothing to clean
   */
  public boolean clean(CleanLog request, Consumer<TopicIdPartition> ended) {
    Optional<ShardPartition> found =
        table.partition(request.partition()).filter(this::canBeCleaned);
    Optional<CleaningScope> scope = found.flatMap(partition -> due(partition, false));
    if (scope.isEmpty()) {
      return false;
    }
    ShardPartition partition = found.get();
    LogCompaction compaction = partition.log().compaction();
    Expiry expiry =
        SegmentHolds.isReplicatingBelow(partition, scope.get().endOffset())
            ? Expiry.POSTPONED
            : Expiry.ALLOWED;
    boolean isMirrored = partition.writers().beganWithMirror();
    LogCleaning cleaning =
        new LogCleaning(
            compaction.plan(scope.get(), expiry, isMirrored, loop.timestampMs()),
            request.limits(),
            uniqueIds.get(),
            loop,
            pauseMs);
    Run run = new Run(partition, cleaning, request.limits(), loop.nowMs());
    run.hold.afterwards(() -> ended.accept(request.partition()));
    onWorker(run, cleaning::readKeys, groups -> cleanNext(run, groups.iterator()));
    return true;
  }

  private void cleanNext(Run run, Iterator<List<SegmentShape>> groups) {
    if (run.hold.mustEnd()) {
      end(run);
      return;
    }
    if (!groups.hasNext()) {
      complete(run);
      return;
    }
    List<SegmentShape> group = groups.next();
    long nextBaseOffset = run.log.compaction().nextBaseOffset(group.get(group.size() - 1));
    onWorker(
        run,
        () -> run.cleaning.clean(group, nextBaseOffset),
        cleaned -> replace(run, cleaned, groups));
  }

  private void replace(Run run, Cleaned cleaned, Iterator<List<SegmentShape>> groups) {
    if (!cleaned.changed()) {
      cleaned.release();
      cleanNext(run, groups);
      return;
    }
    long expiredEndOffset = cleaned.removals().expiredEndOffset();
    // A follower may have come back since the round began; the next round leaves it the tombstones.
    if (run.hold.mustEnd() || !holds.tryExpire(run.partition, expiredEndOffset)) {
      cleaned.release();
      discard(run, cleaned);
      return;
    }
    LogCompaction compaction = run.log.compaction();
    compaction.replace(cleaned);
    work.runDiskTasks(
        run.partition,
        () -> cleanNext(run, groups),
        () -> {
          if (compaction.isSwapping()) {
            endLater(run); // The repair of the log completes the replacement.
          } else {
            discard(run, cleaned);
          }
        });
  }

  /** Deletes the new segment instead of putting it in place, and ends the cleaning. */
  private void discard(Run run, Cleaned cleaned) {
    onWorker(
        run,
        () -> {
          run.cleaning.discard(cleaned);
          return true;
        },
        discarded -> end(run));
  }

  private void complete(Run run) {
    run.log.compaction().cleanedUpTo(run.cleaning.endOffset());
    work.runDiskTasks(run.partition, () -> completed(run), () -> endLater(run));
  }

  private void completed(Run run) {
    LOG.info(
        "{}: compacted up to offset {} in {} ms: {} of {} bytes are left",
        run.id(),
        run.cleaning.endOffset(),
        loop.nowMs() - run.beganMs,
        run.log.sizeBytes(),
        run.bytesBefore);
    if (run.cleaning.unreadableBatches() > 0) {
      LOG.warn(
          "{}: {} of the newly compacted batches can't be read completely by any"
              + " consumer; they stay as they are",
          run.id(),
          run.cleaning.unreadableBatches());
    }
    end(run);
  }

  private <T> void onWorker(Run run, Callable<T> step, Consumer<T> done) {
    loop.work(ShardPools.cleaner(run.limits.threads()), step, done, failure -> fail(run, failure));
  }

  private void fail(Run run, Throwable failure) {
    boolean mayBeDamaged = !run.hold.mustEnd() && failure instanceof IOException;
    if (!run.hold.mustEnd()) {
      boolean mayPass =
          failure instanceof IOException
              || failure instanceof UnsatisfiedLinkError // A codec waits for file descriptors.
              || failure instanceof VirtualMachineError;
      run.log.compaction().failedUntil(mayPass ? loop.timestampMs() + RETRY_MS : Long.MAX_VALUE);
      LOG.error(
          "{}: compaction has failed in {}, {}; everything else continues: {}",
          run.id(),
          run.partition.directory().name(),
          mayPass ? "it will be tried again" : "the log will not be compacted until the next start",
          failure.toString());
      LOG.debug("{}: stack trace of the failed compaction", run.id(), failure);
    }
    end(run);
    if (mayBeDamaged) {
      failures.onSuspicion(run.partition);
    }
  }

  /** A disk task has failed: the partition is about to refuse writes. */
  private void endLater(Run run) {
    loop.soon(() -> end(run));
  }

  private void end(Run run) {
    holds.release(run.hold);
  }
}
