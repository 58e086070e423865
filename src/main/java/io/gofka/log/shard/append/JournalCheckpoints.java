package io.gofka.log.shard.append;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DiskTask;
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
import java.util.Optional;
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

  private static final int PAUSES_UNTIL_WARNING = 60;

  /** Interval for checking the age of the journal's file. */
  private static final long AGE_CHECK_MS = 60_000;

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
  private final List<ShardPartition> syncing = new ArrayList<>();
  private Optional<TopicIdPartition> awaitedLog = Optional.empty();
  private int dueAtBegin;
  private long checkpoint;
  private long pauses;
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
            journal.maybeSwitch();
            checkAgeLater();
          }
        });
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
    due.addAll(journaled);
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
        syncing.add(next); // Its removal has left a sync to the ordered worker.
        work.inOrder(() -> true, _ -> onSyncEnded(next), _ -> onSyncEnded(next));
      } else if (!next.state().isWhole() || (next.isHeld() && !isSynced(next))) {
        postponed.add(next);
      } else if (!isSynced(next)) {
        sync(next, pool);
      }
    }
    if (isWaiting || !syncing.isEmpty() || table.isStopping()) {
      return;
    }
    noteAwaitedLog();
    if (!postponed.isEmpty()) {
      pause();
    } else if (journal.onLogsSynced(table.shard(), checkpoint)) {
      end();
    }
  }

  private void noteAwaitedLog() {
    pauses = postponed.isEmpty() ? 0 : pauses + 1;
    awaitedLog =
        postponed.stream()
            .findFirst()
            .filter(_ -> pauses >= PAUSES_UNTIL_WARNING)
            .map(ShardPartition::id);
    if (pauses == PAUSES_UNTIL_WARNING) {
      LOG.warn(
          "The journal in {} waits until {} can be synced, and other partitions may be slower meanwhile. See `gofka doctor`",
          directory,
          awaitedLog.orElseThrow());
    }
  }

  /** A log that can't be opened or synced, if the checkpoint has waited a minute for such logs. */
  Optional<TopicIdPartition> awaitedLog() {
    return awaitedLog;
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
      syncing.add(partition);
      work.doIn(
          pool,
          partition,
          flush,
          () -> {
            noteSynced(partition);
            onSyncEnded(partition);
          },
          () -> {
            postponed.add(partition);
            onSyncEnded(partition);
          });
    } catch (IOException failure) {
      postponed.add(partition);
      failures.onFailure(partition, failure);
    }
  }

  private void onSyncEnded(ShardPartition partition) {
    syncing.remove(partition);
    loop.soon(this::proceed);
  }

  private void resume() {
    isWaiting = false;
    proceed();
  }

  private void pause() {
    isWaiting = true;
    loop.after(
        RETRY_MS,
        () -> {
          due.addAll(postponed);
          postponed.clear();
          resume();
        });
  }

  private void end() {
    long salt = uniqueIds.get().getLeastSignificantBits();
    isWaiting = true;
    work.in(
        ShardPools.journal(table.shard(), directory),
        () -> journal.endCheckpoint(salt),
        isEnded -> {
          if (isEnded) {
            resume();
          } else {
            pause();
          }
        },
        interrupted -> LOG.debug("The wait for the journal has ended early", interrupted));
  }

  /** After the stop has synced the logs: whether no log needs its entries. */
  boolean isAllSynced() {
    return hasStarted
        && Stream.of(journaled, due, syncing, postponed)
            .flatMap(Collection::stream)
            .allMatch(JournalCheckpoints::isSynced);
  }
}
