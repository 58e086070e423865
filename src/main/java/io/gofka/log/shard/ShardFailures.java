package io.gofka.log.shard;

import io.gofka.common.Backoff;
import io.gofka.common.Loggers;
import io.gofka.log.disk.DirectoryProbe;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.SyncFailedException;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirState;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Handles disk failures of partitions (see {@link LogState}) and brings the partitions back: tests
 * the log directory at growing intervals. When it accepts writes again, logs that refuse writes are
 * repaired and served, and logs that could not be opened are opened. On the shard's thread;
 * blocking work is left to the worker.
 */
public final class ShardFailures {
  private static final Logger LOG = Loggers.of(ShardFailures.class);

  /** Time until the first test of the directory; doubles with each failed test. */
  static final long FIRST_TRIAL_MS = 200;

  /** The longest time between two tests. */
  static final long MAX_TRIAL_MS = 10_000;

  /**
   * When every log directory has been broken for this long, the node stops, so that other brokers
   * take over. A disk that is full or read-only does not count as broken.
   */
  static final long STOP_AFTER_MS = 60_000;

  private static final String PROBE_FILE = ".probe-";

  /** With the name of a segment file, the test gets no more space than records do. */
  private static final String PROBE_SUFFIX = LogFiles.SEGMENT;

  private final LogShard shard;
  private final Loop loop;
  private final Set<ShardPartition> failed = new LinkedHashSet<>();
  private final Backoff backoff = Backoff.withoutJitter(FIRST_TRIAL_MS, MAX_TRIAL_MS);
  private long servedAgainAtMs;
  private boolean trialDue;
  private int outstanding;

  ShardFailures(LogShard shard, Loop loop) {
    this.shard = shard;
    this.loop = loop;
  }

  /**
   * An operation that changes the disk has failed: a write, sync, open or rename. Its effect on the
   * disk is unknown, so the partition refuses writes until its log is repaired. With a {@link
   * LogCorruptException} the partition goes offline.
   */
  public void onFailure(ShardPartition partition, Throwable failure) {
    if (failure instanceof LogCorruptException) {
      takeOffline(partition, failure.getMessage(), Optional.empty());
      return;
    }
    if (failure instanceof SyncFailedException) {
      partition.syncFailed(true);
    }
    if (!partition.state().isWhole()) {
      return;
    }
    LOG.error(
        "{}: writes are refused, reads continue: the disk has failed in {}/{}: {}. The log is"
            + " repaired and accepts writes again as soon as the directory does",
        partition.id(),
        partition.directoryName(),
        partition.log().folder(),
        failure.toString());
    LOG.debug("{}: where the disk has failed", partition.id(), failure);
    partition.become(LogState.WRITES_REFUSED);
    shard.replication().update(partition);
    shard.work().runDiskTasks(partition); // They stay in the queue until the log is repaired.
    loop.soon(() -> shard.appends().proceed(partition));
    shard.announceDirectories();
    tryLater(partition);
  }

  /**
   * A read has failed. Nothing was changed, so reads continue; only with a {@link
   * LogCorruptException} the partition goes offline.
   */
  public void onReadFailure(ShardPartition partition, Throwable failure) {
    if (failure instanceof LogCorruptException) {
      takeOffline(partition, failure.getMessage(), Optional.empty());
    } else if (partition.isOpen() && partition.mustLogReadFailure(loop.nowMs())) {
      LOG.error(
          "{}: a read in {} has failed: {}",
          partition.id(),
          partition.directoryName(),
          failure.toString());
    }
  }

  /** After an unexpected exception the state of the log is uncertain, in memory and on disk. */
  public void onBug(ShardPartition partition, Throwable failure) {
    takeOffline(partition, "its state is uncertain after an internal error", Optional.of(failure));
  }

  /** The disk has failed before the log was open. */
  void onOpeningFailed(ShardPartition partition, Throwable failure) {
    if (!(failure instanceof IOException)) {
      onBug(partition, failure);
    } else if (failure instanceof LogCorruptException) {
      takeOffline(partition, failure.getMessage(), Optional.empty());
      shard.setAside().onDamaged(partition);
    } else if (partition.state() == LogState.OPENING) {
      becomeUnopened(partition, failure);
    }
  }

  private void becomeUnopened(ShardPartition partition, Throwable failure) {
    LOG.error(
        "{}: can't be opened in {} and is not served: {}. It will be tried again",
        partition.id(),
        partition.directoryName(),
        failure.toString());
    LOG.debug("{}: where the disk has failed", partition.id(), failure);
    partition.become(LogState.UNOPENED);
    loop.soon(() -> shard.appends().proceed(partition));
    shard.announceDirectories();
    tryLater(partition);
  }

  /**
   * Which of two directories has the current log is unknown. The wrong choice would lose records,
   * so the partition goes offline.
   */
  void onLocationUnknown(ShardPartition partition, String why) {
    takeOffline(partition, why, Optional.empty());
  }

  /** The log was truncated, or moved to another directory, but could not be reopened afterwards. */
  public void onReopenFailed(ShardPartition partition, Throwable failure) {
    if (failure instanceof LogCorruptException) {
      takeOffline(partition, failure.getMessage(), Optional.empty());
      return;
    }
    if (partition.isGone() || partition.isDown()) {
      return; // The partition is deleted, or offline already.
    }
    partition.openLog().ifPresent(PartitionLog::closeFiles);
    becomeUnopened(partition, failure);
    shard.replication().resign(partition);
    shard.reads().wake(partition);
  }

  private void takeOffline(ShardPartition partition, String why, Optional<Throwable> bug) {
    if (!partition.state().canBecome(LogState.OFFLINE)) {
      return;
    }
    LOG.error(
        "{}: offline and no longer served: its log in {} is damaged: {}",
        partition.id(),
        partition.directoryName(),
        why,
        bug.orElse(null));
    partition.openLog().ifPresent(PartitionLog::closeFiles);
    partition.become(LogState.OFFLINE);
    shard.replication().resign(partition);
    shard.work().abandon(partition);
    shard.announceDirectories();
    loop.soon(
        () -> {
          shard.appends().proceed(partition);
          shard.reads().wake(partition);
        });
  }

  // ---- retries

  private void tryLater(ShardPartition partition) {
    if (failed.isEmpty() && loop.nowMs() - servedAgainAtMs > MAX_TRIAL_MS) {
      backoff.reset(); // Not after a short recovery: then the interval keeps growing.
    }
    failed.add(partition);
    setTrial();
  }

  private void setTrial() {
    failed.removeIf(each -> !isToBeTried(each));
    if (!trialDue && outstanding == 0 && !failed.isEmpty() && !shard.isStopping()) {
      trialDue = true;
      loop.after(backoff.nextMs(), this::tryDirectories);
    }
  }

  private static boolean isToBeTried(ShardPartition partition) {
    return partition.state().refusesRecords() || partition.state() == LogState.UNOPENED;
  }

  private void tryDirectories() {
    trialDue = false;
    if (shard.isStopping()) {
      return;
    }
    outstanding = 1; // This round itself counts as one.
    for (LogDirectory directory : shard.directories().all()) {
      List<ShardPartition> inIt = failed.stream().filter(each -> each.isIn(directory)).toList();
      if (!inIt.isEmpty()) {
        outstanding++;
        tryDirectory(directory, inIt);
      }
    }
    failed.stream().filter(each -> !each.isPlaced()).toList().forEach(this::tryAgain);
    triedOne();
  }

  private void tryDirectory(LogDirectory directory, List<ShardPartition> inIt) {
    shard
        .work()
        .inOrder(
            () -> DirectoryProbe.verdict(directory.disk(), probeFile()),
            verdict -> {
              if (verdict.failure().isPresent()) {
                onUnusable(directory, verdict.failure().get(), verdict.broken());
                if (!verdict.broken()) {
                  shard.tidying().onFull(directory);
                }
                if (verdict.takesSmallFiles()) {
                  tryWithoutRoom(inIt);
                }
              } else {
                onUsable(directory);
                inIt.forEach(this::tryAgain);
              }
              triedOne();
            },
            bug -> {
              onUnusable(directory, bug, true);
              triedOne();
            });
  }

  private String probeFile() {
    return PROBE_FILE + shard.number() + PROBE_SUFFIX;
  }

  /** The disk is full: logs without damage can be read, and deleting their records makes room. */
  private void tryWithoutRoom(List<ShardPartition> partitions) {
    partitions.stream().filter(each -> each.state() != LogState.FULL).forEach(this::tryAgain);
  }

  private void onUsable(LogDirectory directory) {
    if (shard.directories().becomeUsable(directory)) {
      LOG.warn("Log directory {} accepts writes again", directory.name());
      shard.announceDirectories();
    }
  }

  private void onUnusable(LogDirectory directory, Throwable failure, boolean broken) {
    long nowMs = loop.nowMs();
    if (shard.directories().becomeUnusable(directory, failure.toString(), broken, nowMs)) {
      LOG.error(
          "Log directory {} accepts no writes: {}. It is tested again at least every {} s",
          directory.name(),
          failure.toString(),
          MAX_TRIAL_MS / 1000);
      if (!shard.directories().isAnyUsable()) {
        LOG.error("No log directory accepts writes any more");
      }
      shard.announceDirectories();
    }
    if (shard.directories().areAllBroken(STOP_AFTER_MS, nowMs)) {
      loop.announce(
          LogAddresses.LOG_DIRECTORIES_BROKEN,
          new LogDirState.AllBroken(
              "All log directories have been broken for "
                  + STOP_AFTER_MS / 1000
                  + " s, the last failure is in "
                  + directory.name()
                  + ": "
                  + failure));
    }
  }

  private void triedOne() {
    outstanding--;
    if (outstanding == 0) {
      setTrial();
    }
  }

  private void tryAgain(ShardPartition partition) {
    if (partition.state() == LogState.UNOPENED) {
      outstanding++;
      shard.opening().reopen(partition, this::triedOne);
    } else if (partition.state() == LogState.FULL) {
      serveAgain(partition);
    } else if (partition.state() == LogState.WRITES_REFUSED
        && !partition.appends().isWriting()
        && !partition.diskTasks().isRunning()) {
      repair(partition);
    }
  }

  private void repair(ShardPartition partition) {
    List<DiskTask> plan = new ArrayList<>();
    try {
      plan.addAll(partition.log().repair(partition.hasSyncFailed()));
    } catch (IOException failure) {
      LOG.debug("{} can't be repaired yet", partition.id(), failure);
      return;
    }
    outstanding++;
    shard
        .work()
        .repair(
            partition,
            plan,
            () -> {
              serveAgain(partition);
              triedOne();
            },
            failure -> {
              onFailure(partition, failure);
              LOG.debug("{} can't be repaired yet", partition.id(), failure);
              triedOne();
            });
  }

  private void serveAgain(ShardPartition partition) {
    if (!partition.state().refusesRecords()) {
      failed.remove(partition);
      return;
    }
    partition.syncFailed(false);
    if (shard.directories().isUsable(partition.directory())) {
      failed.remove(partition);
      partition.become(LogState.SERVING);
      servedAgainAtMs = loop.nowMs();
      LOG.warn(
          "{}: the log in {} is repaired, writes are accepted again",
          partition.id(),
          partition.directoryName());
    } else {
      partition.become(LogState.FULL);
      LOG.warn(
          "{}: the disk of {} is full: records can be read and deleted, and appended again as soon"
              + " as there is room",
          partition.id(),
          partition.directoryName());
    }
    shard.announceDirectories();
    // Records whose request was refused while they waited for a sync are durable now, and part of
    // the log.
    shard.replication().onLogChanged(partition);
    shard.replication().update(partition);
    shard.reads().wake(partition);
    shard.moves().proceed();
  }
}
