package io.gofka.log.shard.append;

import io.gofka.common.Loggers;
import io.gofka.log.journal.Journal;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * A shard's part in the checkpoints of one {@link Journal}: syncs the segments of the logs that
 * have entries. One log syncs at a time, which leaves the disk to the appends.
 */
final class JournalCheckpoints {
  private static final Logger LOG = Loggers.of(JournalCheckpoints.class);

  /** Pause after a failure, and between two looks at logs that can't be synced. */
  static final long RETRY_MS = 1_000;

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
  private long checkpoint;
  private long pauses;
  private boolean hasStarted;
  private boolean isBusy;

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

  private void begin(long number) {
    checkpoint = Math.max(checkpoint, number);
    due.addAll(journaled);
    journaled.clear();
    proceed();
  }

  private void proceed() {
    while (!isBusy && !table.isStopping() && !due.isEmpty()) {
      ShardPartition next = due.removeFirst();
      if (next.isGone()) {
        isBusy = true; // Its removal has left a sync to the ordered worker.
        work.inOrder(() -> true, _ -> resume(), _ -> resume());
      } else if (!next.state().isWhole() || (next.isHeld() && !isSynced(next))) {
        postponed.add(next);
      } else if (!isSynced(next)) {
        sync(next, next.log());
      }
    }
    if (isBusy || table.isStopping()) {
      return;
    }
    pauses = postponed.isEmpty() ? 0 : pauses + 1;
    if (pauses == PAUSES_UNTIL_WARNING) {
      LOG.warn(
          "The journal in {} waits until {} can be synced, and other partitions may be slower meanwhile. See `gofka doctor`",
          directory,
          postponed.iterator().next().id());
    }
    if (!postponed.isEmpty()) {
      pause();
    } else if (journal.onLogsSynced(table.shard(), checkpoint)) {
      end();
    }
  }

  private static boolean isSynced(ShardPartition partition) {
    return partition.isGone()
        || (partition.state().isWhole()
            && partition.log().durability().syncedOffset() >= partition.log().logEndOffset());
  }

  private void sync(ShardPartition partition, PartitionLog log) {
    postponed.add(partition);
    try {
      var flush = log.flush();
      isBusy = true;
      work.doInOrder(
          partition,
          flush,
          () -> {
            postponed.remove(partition);
            if (partition.state().isWhole() && partition.directoryName().equals(directory)) {
              onSynced.accept(partition);
            }
            resumeSoon();
          },
          this::resumeSoon);
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
    }
  }

  private void resumeSoon() {
    loop.soon(this::resume);
  }

  private void resume() {
    isBusy = false;
    proceed();
  }

  private void pause() {
    isBusy = true;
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
    isBusy = true;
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
        && Stream.of(journaled, due, postponed)
            .flatMap(Set::stream)
            .allMatch(JournalCheckpoints::isSynced);
  }
}
