package io.gofka.log.shard.append;

import io.gofka.log.disk.DiskPace;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.SyncWaits;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.leader.ShardLeading;
import io.gofka.log.shard.table.AppendQueue.Unsynced;
import io.gofka.log.shard.table.LedPartition;
import io.gofka.log.shard.table.Parked;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import java.io.IOException;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes appended records as durable as their topic requires, and then answers their producers.
 * Followers get the records meanwhile, so all replicas sync at the same time.
 *
 * <p>A small append goes to the {@link ShardJournals journal}. Otherwise the log syncs its segment.
 * That counts as the partition's write in progress, so later appends share the next write and sync.
 */
public final class ShardSyncs {
  private static final short ACKS_ALL = -1;

  private final int shard;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final DiskPace pace;
  private final ShardLeading leading;
  private final ShardJournals journals;
  private final Consumer<ShardPartition> onDurable;
  private final Consumer<ShardPartition> afterWrite;
  private final Map<String, Pool> pools = new HashMap<>();

  /**
   * @param onDurable tells the partition's role that more of the log is durable
   * @param afterWrite lets waiting appends go on
   */
  public ShardSyncs(
      int shard,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      DiskPace pace,
      ShardLeading leading,
      ShardJournals journals,
      Consumer<ShardPartition> onDurable,
      Consumer<ShardPartition> afterWrite) {
    this.shard = shard;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.pace = pace;
    this.leading = leading;
    this.journals = journals;
    this.onDurable = onDurable;
    this.afterWrite = afterWrite;
  }

  /** To be called before the write ends, when the append has become part of the log. */
  void onCommitted(ShardPartition partition, LogAppend append) {
    journals.maybeAdd(partition, append);
    if (partition.log().needsOwnSync()) {
      partition.appends().addBytesToSync(append.sizeBytes());
    }
  }

  /** More of the log may be durable, or the journal has failed. */
  public void update(ShardPartition partition) {
    if (partition.isOpen()) {
      onDurable.accept(partition);
    }
    maybeSync(partition);
  }

  /**
   * Syncs the segments if the log has to become durable, and the journal doesn't do that. To be
   * called when the log, its state or its settings have changed.
   */
  public void maybeSync(ShardPartition partition) {
    answerWaiting(partition);
    if (!partition.state().isWhole() || !partition.log().needsOwnSync()) {
      return;
    }
    if (partition.appends().isWriting()) {
      partition.appends().whenNotWriting(() -> update(partition));
    } else {
      sync(partition, partition.log());
    }
  }

  private void sync(ShardPartition partition, PartitionLog log) {
    DiskTask flush;
    try {
      flush = log.flush();
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
      answerWaiting(partition);
      return;
    }
    partition.appends().beginWriting();
    SyncWaits waits = pace.syncWaits(partition.directoryName());
    long bytes = partition.appends().takeBytesToSync();
    DiskPace.Write underWay = pace.begin(loop.nowMs(), true);
    work.in(
        pools.computeIfAbsent(partition.directoryName(), name -> ShardPools.syncs(shard, name)),
        () -> {
          flush.run();
          return true;
        },
        _ -> {
          waits.onSynced(SyncWaits.Target.SEGMENT, bytes, underWay.beganMs(), loop.nowMs());
          if (partition.state().isWhole()) { // After a failure, earlier records may be lost.
            flush.done();
            failures.onDiskTasksDone(partition);
            journals.onSynced(partition);
            onDurable.accept(partition);
          }
          endSync(partition, underWay);
        },
        failure -> {
          failures.onFailure(partition, failure);
          endSync(partition, underWay);
        });
  }

  private void endSync(ShardPartition partition, DiskPace.Write underWay) {
    pace.end(underWay, loop.nowMs());
    answerWaiting(partition);
    partition.appends().endWriting();
    afterWrite.accept(partition);
  }

  /**
   * Answers an append whose records are in the log: with {@code acks=1} when they are durable, and
   * with {@code acks=all} when they are committed too.
   *
   * @param led the role in which their offsets were assigned
   */
  void answer(
      ShardPartition partition, PartitionLog log, Optional<LedPartition> led, Parked parked) {
    if (parked.append().requiredAcks() == 0 || parked.lastOffset() < log.durableEndOffset()) {
      answerDurable(partition, log, led, parked);
    } else {
      partition.appends().unsynced().add(new Unsynced(log, led, parked));
    }
  }

  private void answerWaiting(ShardPartition partition) {
    Deque<Unsynced> waiting = partition.appends().unsynced();
    while (!waiting.isEmpty()) {
      Unsynced first = waiting.peek();
      long endOffset = first.parked().lastOffset() + 1;
      if (endOffset <= first.log().durableEndOffset()) {
        waiting.remove();
        answerDurable(partition, first.log(), first.led(), first.parked());
      } else if (first.parked().append().requiredAcks() == ACKS_ALL
          && !partition.isGone()
          && !partition.led().equals(first.led())) {
        waiting.remove();
        leading.park(
            partition, first.led(), first.parked()); // Refuses it, even if the journal hangs.
      } else if (first.log().durability().isSubmitted(endOffset)
          || (partition.state().isWhole() && partition.log() == first.log())) {
        return;
      } else if (partition.isGone()) {
        waiting.remove();
        first.parked().refuse(leading.lost(partition), partition.id() + " has left this broker");
      } else {
        waiting.remove();
        first.parked().append().answerOutcomeUnknown(); // Followers may have the records.
      }
    }
  }

  private void answerDurable(
      ShardPartition partition, PartitionLog log, Optional<LedPartition> led, Parked parked) {
    // Within a role, only a move replaces the log. In a later role, a truncation may have.
    PartitionLog sameRecords = partition.led().equals(led) ? partition.log() : log;
    if (parked.append().requiredAcks() != ACKS_ALL
        || parked.lastOffset() < sameRecords.highWatermark()) {
      parked.succeed(partition.visibleStartOffset());
    } else {
      leading.park(partition, led, parked);
    }
  }
}
