package io.gofka.log.shard.cleaning;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.leader.ShardLeading;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The logs of a shard whose segments a cleaning or a repair is replacing. Retention waits for that
 * work. Truncations, moves, deletions and the stop abort it, and then wait for its end.
 */
public final class SegmentHolds {
  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardLeading leading;
  private final Predicate<ShardPartition> isMoving;
  private final Map<TopicIdPartition, Hold> holds = new HashMap<>();
  private boolean stopping;

  /**
   * @param isMoving whether a log is being copied to another directory
   */
  public SegmentHolds(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      ShardLeading leading,
      Predicate<ShardPartition> isMoving) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.leading = leading;
    this.isMoving = isMoving;
  }

  /** The right to replace the segments of one log. */
  public final class Hold {
    private final ShardPartition partition;
    private final PartitionLog log;
    private final Runnable onAbort;
    private final List<Runnable> afterwards = new ArrayList<>();
    private boolean isAborted;

    private Hold(ShardPartition partition, Runnable onAbort) {
      this.partition = partition;
      this.log = partition.log();
      this.onAbort = onAbort;
    }

    private void abort() {
      isAborted = true;
      onAbort.run();
    }

    /** Runs the action after the release. */
    void afterwards(Runnable action) {
      afterwards.add(action);
    }

    public boolean mustEnd() {
      return isAborted || !isServed();
    }

    private boolean isServed() {
      return !stopping && partition.state() == LogState.SERVING && partition.log() == log;
    }
  }

  public boolean mayHold(ShardPartition partition) {
    return !stopping
        && partition.state() == LogState.SERVING
        && !holds.containsKey(partition.id())
        && !partition.isBeingTruncated()
        && !isMoving.test(partition);
  }

  /**
   * @param onAbort has to lead to {@link #release} soon, but not within the call
   */
  public Hold hold(ShardPartition partition, Runnable onAbort) {
    Hold hold = new Hold(partition, onAbort);
    hold.log.compaction().begin(hold::abort);
    holds.put(partition.id(), hold);
    return hold;
  }

  public void release(Hold hold) {
    hold.log.compaction().end();
    holds.remove(hold.partition.id());
    hold.partition.appends().whenNotWriting(() -> enforceRetention(hold));
    hold.afterwards.forEach(Runnable::run);
  }

  private void enforceRetention(Hold hold) {
    if (!hold.isServed() || !table.hasCurrentSettings()) {
      return;
    }
    try {
      hold.log.enforceRetention(loop.timestampMs());
      work.runDiskTasks(hold.partition);
    } catch (IOException failure) {
      failures.onFailure(hold.partition, failure);
    }
  }

  // ---- tombstones and markers

  /** Whether a follower is catching up that may still need the tombstones below this offset. */
  public static boolean isReplicatingBelow(ShardPartition partition, long offset) {
    return partition.led().filter(led -> led.replica().isReplicatingBelow(offset)).isPresent();
  }

  /** Announces that tombstones below this offset are about to go; false if they have to stay. */
  public boolean tryExpire(ShardPartition partition, long expiredEndOffset) {
    if (isReplicatingBelow(partition, expiredEndOffset)) {
      return false;
    }
    expire(partition, expiredEndOffset);
    return true;
  }

  /** The same without waiting for followers, which then copy the log again. */
  public void expire(ShardPartition partition, long expiredEndOffset) {
    leading.onExpiring(partition, expiredEndOffset);
  }

  // ---- other users of the log

  /** Aborts the work on the partition's segments, and runs {@code action} when none is running. */
  public void afterRelease(TopicIdPartition partition, Runnable action) {
    Hold hold = holds.get(partition);
    if (hold == null) {
      action.run();
    } else {
      hold.abort();
      hold.afterwards(action);
    }
  }

  /** Aborts all work, allows no other, and then runs {@code action}. */
  public void stop(Runnable action) {
    stopping = true;
    List<Hold> toEnd = List.copyOf(holds.values());
    if (toEnd.isEmpty()) {
      action.run();
      return;
    }
    toEnd.forEach(Hold::abort);
    toEnd.forEach(hold -> hold.afterwards(() -> runIfNone(action)));
  }

  private void runIfNone(Runnable action) {
    if (holds.isEmpty()) {
      action.run();
    }
  }
}
