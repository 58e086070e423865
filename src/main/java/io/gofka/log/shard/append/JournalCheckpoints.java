package io.gofka.log.shard.append;

import io.gofka.common.Counts;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.journal.Journal;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * A shard's part in the checkpoints of one {@link Journal}: syncs the segments of the logs that
 * have entries, while their appends go on.
 *
 * <p>Few logs sync at a time, because the journal's blocks wait behind their writes. A sync of the
 * whole file system would put thousands of writes before the next block. More logs sync at a time
 * while the other file fills faster than the checkpoint advances: once that file is full, every
 * append syncs its own segment.
 *
 * <p>After a minute, a checkpoint ends without the logs that can't be opened or synced. The journal
 * saves their entries, and every later checkpoint tries these logs once.
 */
final class JournalCheckpoints {
  private static final Logger LOG = Loggers.of(JournalCheckpoints.class);

  /** Pause after a failure, and between two looks at logs that can't be synced. */
  static final long RETRY_MS = 1_000;

  /** Syncs at a time, of all shards together. They share the commits of the file system. */
  private static final int SYNCS = 4;

  private static final int SYNCS_WHILE_BEHIND = 16;

  /** A checkpoint should end when this share of the other file is used. */
  private static final double END_AT_SHARE = 0.75;

  private static final int PAUSES_UNTIL_SAVING = 60;

  /** Interval for checking the age of the journal's file. */
  private static final long AGE_CHECK_MS = 60_000;

  /** Has an identity, since a log's earlier sync can end after its next sync has begun. */
  private static final class Sync {
    final ShardPartition partition;

    Sync(ShardPartition partition) {
      this.partition = partition;
    }
  }

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final String directory;
  private final Journal journal;
  private final Supplier<UUID> uniqueIds;
  private final Consumer<ShardPartition> onSynced;
  // With an entry since the last checkpoint began.
  private final Set<ShardPartition> journaled = new LinkedHashSet<>();
  private final SequencedSet<ShardPartition> due = new LinkedHashSet<>();
  private final Set<ShardPartition> postponed = new LinkedHashSet<>();
  private final Set<ShardPartition> saved = new LinkedHashSet<>();
  private final List<Sync> syncing = new ArrayList<>();
  private int dueAtBegin;
  private long checkpoint;
  private long pauses;
  private boolean hasReported;
  private boolean hasStarted;
  private boolean isWaiting;

  JournalCheckpoints(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      String directory,
      Journal journal,
      Supplier<UUID> uniqueIds,
      Consumer<ShardPartition> onSynced) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.directory = directory;
    this.journal = journal;
    this.uniqueIds = uniqueIds;
    this.onSynced = onSynced;
  }

  /**
   * Begins the checkpoint of the start, which waits for the logs that are not replayed yet. Even
   * entries without batches count: they show that damage is no unfinished write.
   */
  void start() {
    hasStarted = true;
    table.partitions().stream()
        .filter(each -> !each.isPlaced() || each.directoryName().equals(directory))
        .filter(each -> journal.found().chain(each.id()).isPresent())
        .forEach(due::add);
    journal.join(number -> loop.soon(() -> begin(number)));
    checkAgeLater();
    proceed();
  }

  private void checkAgeLater() {
    loop.after(
        AGE_CHECK_MS,
        () -> {
          if (!table.isStopping()) {
            postponeStuckSyncs();
            journal.maybeSwitch();
            checkAgeLater();
          }
        });
  }

  /** A sync stays queued for as long as its log is broken. */
  private void postponeStuckSyncs() {
    for (Sync sync : List.copyOf(syncing)) {
      if (!sync.partition.isGone() && !sync.partition.state().isWhole()) {
        onSyncFailed(sync);
      }
    }
  }

  /** Only a checkpoint drops the log's saved entries, and lets the log use the journal again. */
  void onLogWorks(ShardPartition partition) {
    if (saved.contains(partition)) {
      journal.switchSoon();
    }
  }

  void onEntry(ShardPartition partition) {
    journaled.add(partition);
  }

  /** Keeps a later sync short. No checkpoint waits for this sync. */
  void maybeSyncEarly(ShardPartition partition) {
    if (table.isStopping()
        || !partition.state().isWhole()
        || partition.isHeld()
        || !partition.diskTasks().isEmpty()
        || !partition.log().durability().hasLargeBacklog()) {
      return;
    }
    try {
      Pool pool = ShardPools.checkpoint(directory, SYNCS);
      work.doIn(pool, partition, partition.log().flush(), () -> noteSynced(partition), () -> {});
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
    }
  }

  private void noteSynced(ShardPartition partition) {
    if (partition.state().isWhole() && partition.directoryName().equals(directory)) {
      onSynced.accept(partition);
    }
  }

  private void begin(long number) {
    checkpoint = Math.max(checkpoint, number);
    hasReported = false;
    due.addAll(journaled);
    due.addAll(saved);
    journaled.clear();
    dueAtBegin = due.size();
    proceed();
  }

  private void proceed() {
    while (!isWaiting && !table.isStopping() && !due.isEmpty()) {
      Pool pool = ShardPools.checkpoint(directory, isBehind() ? SYNCS_WHILE_BEHIND : SYNCS);
      if (syncing.size() >= pool.threads()) {
        return;
      }
      ShardPartition next = due.removeFirst();
      if (next.isGone()) {
        Sync sync = addSync(next); // Its removal has left a sync to the ordered worker.
        work.inOrder(() -> true, _ -> onSyncEnded(sync), _ -> onSyncEnded(sync));
      } else if (!next.state().isWhole() || (next.isHeld() && !isSynced(next))) {
        postponed.add(next);
      } else if (!isSynced(next)) {
        sync(next, pool);
      }
    }
    if (isWaiting || hasReported || !syncing.isEmpty() || table.isStopping()) {
      return;
    }
    if (!saved.containsAll(postponed) && pauses++ < PAUSES_UNTIL_SAVING) {
      pause(RETRY_MS);
    } else {
      report();
    }
  }

  private void report() {
    List<TopicIdPartition> unsynced = postponed.stream().map(ShardPartition::id).toList();
    if (!saved.containsAll(postponed)) {
      LOG.warn(
          "The journal in {} keeps the last records of {} in {}, until they can be synced. {} is among them",
          directory,
          Counts.of(unsynced.size(), "log"),
          LogFiles.SAVED_ENTRIES,
          unsynced.getLast());
    }
    saved.clear();
    saved.addAll(postponed);
    postponed.clear();
    pauses = 0;
    hasReported = true;
    if (journal.onLogsSynced(table.shard(), checkpoint, unsynced)) {
      end();
    }
  }

  private boolean isBehind() {
    return due.size() > dueAtBegin * (1 - journal.usedShare() / END_AT_SHARE);
  }

  private static boolean isSynced(ShardPartition partition) {
    return partition.isGone()
        || (partition.state().isWhole()
            && partition.log().durability().syncedOffset() >= partition.log().logEndOffset());
  }

  private void sync(ShardPartition partition, Pool pool) {
    try {
      DiskTask flush = partition.log().flush();
      Sync sync = addSync(partition);
      work.doIn(
          pool,
          partition,
          flush,
          () -> {
            noteSynced(partition);
            onSyncEnded(sync);
          },
          () -> onSyncFailed(sync));
    } catch (IOException failure) {
      postponed.add(partition);
      failures.onFailure(partition, failure);
    }
  }

  private Sync addSync(ShardPartition partition) {
    syncing.add(new Sync(partition));
    return syncing.getLast();
  }

  private void onSyncFailed(Sync sync) {
    if (syncing.contains(sync)) {
      postponed.add(sync.partition);
      onSyncEnded(sync);
    }
  }

  private void onSyncEnded(Sync sync) {
    syncing.remove(sync);
    loop.soon(this::proceed);
  }

  private void resume() {
    isWaiting = false;
    proceed();
  }

  private void pause(long delayMs) {
    isWaiting = true;
    loop.after(
        delayMs,
        () -> {
          due.addAll(postponed);
          postponed.clear();
          resume();
        });
  }

  private void end() {
    long salt = uniqueIds.get().getLeastSignificantBits();
    long beganMs = loop.nowMs();
    isWaiting = true;
    work.in(
        ShardPools.journal(table.shard(), directory),
        () -> journal.endCheckpoint(salt),
        isEnded -> {
          if (isEnded) {
            resume();
          } else {
            // An attempt can read the whole journal.
            pause(Math.max(RETRY_MS, 10 * (loop.nowMs() - beganMs)));
          }
        },
        interrupted -> LOG.debug("The wait for the journal has ended early", interrupted));
  }

  /** After the stop has synced the logs: whether no log needs its entries. */
  boolean isAllSynced() {
    return hasStarted
        && syncing.stream().allMatch(sync -> isSynced(sync.partition))
        && Stream.of(journaled, due, postponed, saved)
            .flatMap(Collection::stream)
            .allMatch(JournalCheckpoints::isSynced);
  }
}
