package io.gofka.log.shard;

import io.gofka.common.Backoff;
import io.gofka.common.Loggers;
import io.gofka.common.WarningInterval;
import io.gofka.log.disk.DirectoryProbe;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirState;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.directory.ShardDirectories;
import io.gofka.log.shard.directory.ShardMoves;
import io.gofka.log.shard.read.ShardReads;
import io.gofka.log.shard.replication.ShardReplication;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Brings partitions back after a disk failure: tests their log directory at growing intervals. When
 * it accepts writes again, logs that refuse writes are repaired and served, and logs that could not
 * be opened are opened. On the shard's thread; blocking work is left to the worker.
 */
public final class ShardRetries {
  private static final Logger LOG = Loggers.of(ShardFailures.class);

  /** Time until the first test of the directory; doubles with each failed test. */
  public static final long FIRST_TRIAL_MS = 200;

  /** The longest time between two tests. */
  public static final long MAX_TRIAL_MS = 10_000;

  /**
   * When every log directory has been broken for this long, the node stops, so that other brokers
   * take over. A disk that is full or read-only does not count as broken.
   */
  public static final long STOP_AFTER_MS = 60_000;

  private static final long SHORTAGE_WARNING_MS = 60_000;

  private static final String PROBE_FILE = ".probe-";

  /** With the name of a segment file, the test gets no more space than records do. */
  private static final String PROBE_SUFFIX = LogFiles.SEGMENT;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardReads reads;
  private final ShardDirectories directories;
  private final ShardMoves moves;
  private final ShardReplication replication;
  private final ShardOpening opening;
  private final ShardTidying tidying;
  private final DirectoryAnnouncements announcements;
  private final Set<ShardPartition> failed = new LinkedHashSet<>();
  private final Backoff backoff = Backoff.withoutJitter(FIRST_TRIAL_MS, MAX_TRIAL_MS);
  private final WarningInterval shortageWarnings = new WarningInterval(SHORTAGE_WARNING_MS);
  private long servedAgainAtMs;
  private boolean trialDue;
  private int outstanding;

  ShardRetries(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      ShardReads reads,
      ShardDirectories directories,
      ShardMoves moves,
      ShardReplication replication,
      ShardOpening opening,
      ShardTidying tidying,
      DirectoryAnnouncements announcements) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.reads = reads;
    this.directories = directories;
    this.moves = moves;
    this.replication = replication;
    this.opening = opening;
    this.tidying = tidying;
    this.announcements = announcements;
  }

  void tryLater(ShardPartition partition) {
    if (failed.isEmpty() && loop.nowMs() - servedAgainAtMs > MAX_TRIAL_MS) {
      backoff.reset(); // Not after a short recovery: then the interval keeps growing.
    }
    failed.add(partition);
    setTrial();
  }

  private void setTrial() {
    failed.removeIf(each -> !isToBeTried(each));
    if (!trialDue && outstanding == 0 && !failed.isEmpty() && !table.isStopping()) {
      trialDue = true;
      loop.after(backoff.nextMs(), this::tryDirectories);
    }
  }

  private static boolean isToBeTried(ShardPartition partition) {
    return partition.state().refusesRecords() || partition.state() == LogState.UNOPENED;
  }

  private void tryDirectories() {
    trialDue = false;
    if (table.isStopping()) {
      return;
    }
    outstanding = 1; // This round itself counts as one.
    for (LogDirectory directory : directories.all()) {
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
    work.inOrder(
        () -> DirectoryProbe.verdict(directory.disk(), probeFile()),
        verdict -> {
          verdict.ifPresentOrElse(
              found -> onTested(directory, found, inIt), () -> onUntested(directory));
          triedOne();
        },
        bug -> {
          onUnusable(directory, bug, true);
          triedOne();
        });
  }

  private void onTested(
      LogDirectory directory, DirectoryProbe.Verdict verdict, List<ShardPartition> inIt) {
    if (verdict.failure().isPresent()) {
      onUnusable(directory, verdict.failure().get(), verdict.broken());
      if (!verdict.broken()) {
        tidying.onFull(directory);
      }
      if (verdict.takesSmallFiles()) {
        tryWithoutRoom(inIt);
      }
    } else {
      onUsable(directory);
      inIt.forEach(this::tryAgain);
    }
  }

  private void onUntested(LogDirectory directory) {
    if (shortageWarnings.tryBegin(loop.nowMs())) {
      LOG.warn(
          "The process has too many open files, so partitions in {} wait until files or connections are closed. Raise its limit on open files",
          directory.name());
    }
  }

  private String probeFile() {
    return PROBE_FILE + table.shard() + PROBE_SUFFIX;
  }

  /** The disk is full: logs without damage can be read, and deleting their records makes room. */
  private void tryWithoutRoom(List<ShardPartition> partitions) {
    partitions.stream().filter(each -> each.state() != LogState.FULL).forEach(this::tryAgain);
  }

  private void onUsable(LogDirectory directory) {
    if (directories.becomeUsable(directory)) {
      LOG.warn("Log directory {} accepts writes again", directory.name());
      announcements.announce();
    }
  }

  private void onUnusable(LogDirectory directory, Throwable failure, boolean broken) {
    long nowMs = loop.nowMs();
    if (directories.becomeUnusable(directory, failure.toString(), broken, nowMs)) {
      LOG.error(
          "Log directory {} accepts no writes: {}. It is tested again at least every {} s",
          directory.name(),
          failure.toString(),
          MAX_TRIAL_MS / 1000);
      if (!directories.isAnyUsable()) {
        LOG.error("No log directory accepts writes any more");
      }
      announcements.announce();
    }
    if (directories.areAllBroken(STOP_AFTER_MS, nowMs)) {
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
      opening.reopen(partition, () -> onOpeningTried(partition));
    } else if (partition.state() == LogState.FULL) {
      serveAgain(partition);
    } else if (partition.state() == LogState.WRITES_REFUSED
        && !partition.appends().isWriting()
        && !partition.diskTasks().isRunning()) {
      repair(partition);
    }
  }

  private void onOpeningTried(ShardPartition partition) {
    if (!partition.isDown()) {
      announcements.announce(); // Or the broker would keep taking the replica out of the ISR.
    }
    triedOne();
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
    work.repair(
        partition,
        plan,
        () -> {
          serveAgain(partition);
          triedOne();
        },
        failure -> {
          failures.onFailure(partition, failure);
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
    if (directories.isUsable(partition.directory())) {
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
    announcements.announce();
    // Records whose request was refused while they waited for a sync are durable now, and part of
    // the log.
    replication.onLogChanged(partition);
    replication.update(partition);
    reads.wake(partition);
    moves.proceed();
  }
}
