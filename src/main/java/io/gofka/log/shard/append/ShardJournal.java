package io.gofka.log.shard.append;

import io.gofka.common.Loggers;
import io.gofka.log.disk.DiskPace;
import io.gofka.log.disk.SyncWaits;
import io.gofka.log.journal.Journal;
import io.gofka.log.journal.Journal.Block;
import io.gofka.log.journal.JournalContent;
import io.gofka.log.journal.JournalEntry;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Adds a shard's appends to one {@link Journal}, and tells their logs when they are durable. */
final class ShardJournal {
  private static final Logger LOG = Loggers.of(ShardJournal.class);

  /** An entry without batches waits so long for a block that is written anyway. */
  static final long NOTE_DELAY_MS = 100;

  private record Submitted(
      ShardPartition partition, PartitionLog log, long endOffset, int sizeBytes) {}

  private record Waiting(Block block, List<Submitted> appends) {}

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final DiskPace pace;
  private final SyncWaits waits;
  private final Journal journal;
  private final Pool pool;
  private final JournalCheckpoints checkpoints;
  private final Consumer<ShardPartition> onJournaled;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private boolean isWriting;
  private Optional<Block> withNote = Optional.empty();

  ShardJournal(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      DiskPace pace,
      String directory,
      Journal journal,
      Supplier<UUID> uniqueIds,
      Consumer<ShardPartition> onJournaled) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.pace = pace;
    this.waits = pace.syncWaits(directory);
    this.journal = journal;
    this.pool = ShardPools.journal(table.shard(), directory);
    this.onJournaled = onJournaled;
    this.checkpoints =
        new JournalCheckpoints(
            table, loop, work, failures, directory, journal, uniqueIds, this::noteEnd);
  }

  JournalContent found() {
    return journal.found();
  }

  void start() {
    checkpoints.start();
  }

  /** Does nothing if the journal takes no entries now. */
  void add(ShardPartition partition, LogAppend append) {
    PartitionLog log = partition.log();
    Optional<Block> block =
        journal.add(
            entry(log, append.baseOffset(), append.endOffset(), append.sizeBytes()),
            append.parts());
    if (block.isPresent()) {
      log.durability().onSubmitted(append);
      checkpoints.onEntry(partition);
      await(block.get()).add(new Submitted(partition, log, append.endOffset(), append.sizeBytes()));
    }
  }

  /**
   * Tells the next start where a synced log ends. That shows that damage before this end is no
   * unfinished write. Nobody waits for the entry.
   */
  void noteEnd(ShardPartition partition) {
    PartitionLog log = partition.log();
    long endOffset = log.logEndOffset();
    checkpoints.onLogWorks(partition);
    if (log.durability().syncedOffset() < endOffset) {
      return;
    }
    Optional<Block> block = journal.add(entry(log, endOffset, endOffset, 0), List.of());
    if (block.isPresent()) {
      if (withNote.isEmpty()) {
        loop.after(NOTE_DELAY_MS, this::writeNotes);
      }
      withNote = block;
    }
  }

  private void writeNotes() {
    withNote.filter(block -> !block.hasEnded() && !table.isStopping()).ifPresent(this::await);
    withNote = Optional.empty();
  }

  private static JournalEntry entry(
      PartitionLog log, long fromOffset, long endOffset, int sizeBytes) {
    return new JournalEntry(
        log.partition().topicId(),
        log.partition().partition(),
        log.branch(),
        fromOffset,
        log.epochAt(fromOffset - 1),
        endOffset,
        sizeBytes);
  }

  /** Returns the appends that wait for the block. */
  private List<Submitted> await(Block block) {
    if (waiting.isEmpty() || waiting.getLast().block() != block) {
      waiting.add(new Waiting(block, new ArrayList<>()));
    }
    if (!isWriting) {
      isWriting = true;
      work.soon(this::writeFirst); // After the other appends of this turn.
    }
    return waiting.getLast().appends();
  }

  private void writeFirst() {
    Block block = waiting.getFirst().block();
    DiskPace.Write underWay = pace.begin(loop.nowMs(), true);
    work.in(
        pool,
        () -> {
          journal.write(block);
          return true;
        },
        _ -> onWritten(underWay),
        interrupted -> {
          LOG.debug("The wait for the journal has ended early", interrupted);
          onWritten(underWay);
        });
  }

  private void onWritten(DiskPace.Write underWay) {
    pace.end(underWay, loop.nowMs());
    Set<ShardPartition> changed = new LinkedHashSet<>();
    long bytes = 0;
    while (!waiting.isEmpty() && waiting.getFirst().block().hasEnded()) {
      Waiting ended = waiting.remove();
      for (Submitted each : ended.appends()) {
        if (ended.block().isDurable()) {
          each.log().durability().onJournaled(each.endOffset(), each.sizeBytes());
          bytes += each.sizeBytes();
        } else {
          each.log().durability().onJournalFailed(each.sizeBytes());
        }
        changed.add(each.partition());
      }
    }
    waits.onSynced(SyncWaits.Target.JOURNAL, bytes, underWay.beganMs(), loop.nowMs());
    isWriting = !waiting.isEmpty();
    if (isWriting) {
      writeFirst();
    }
    changed.forEach(onJournaled);
    changed.forEach(checkpoints::maybeSyncEarly);
  }

  void close() {
    boolean isSynced = checkpoints.isAllSynced();
    work.in(
        pool,
        () -> {
          journal.leave(isSynced);
          return true;
        },
        _ -> {},
        failure -> LOG.warn("Failed to delete the journal: {}", failure.toString()));
  }
}
