package io.gofka.log.shard;

import io.gofka.common.Loggers;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.append.ShardAppends;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardWork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Creates the folders of many new partitions in the background, so that their first records don't
 * wait for that. The folders of a few partitions are left to their first records.
 *
 * <p>The creation counts as the partition's write in progress, so appends, moves and removals wait
 * for it. A failure is left to the first append, which tries again.
 */
final class ShardNewFolders {
  /** Folders in one task of a worker. One task runs at a time, and a stop waits for it. */
  static final int CREATED_AT_ONCE = 64;

  private final PartitionTable table;
  private final ShardWork work;
  private final ShardAppends appends;
  private final int manyLogs;
  private final Set<ShardPartition> waiting = new LinkedHashSet<>();
  private boolean hasStarted;
  private boolean isCreating;

  private record Creation(ShardPartition partition, DiskTask task) {}

  ShardNewFolders(PartitionTable table, ShardWork work, ShardAppends appends, int manyLogs) {
    this.table = table;
    this.work = work;
    this.appends = appends;
    this.manyLogs = manyLogs;
  }

  /**
   * To be called when the start has reported its losses. An earlier folder could hide from the next
   * start that the replica's folder was lost.
   */
  void start() {
    hasStarted = true;
  }

  /**
   * The partition is new to this broker. A replica that a reassignment adds is left to its copy.
   */
  void onAdded(ShardPartition partition) {
    if (!hasStarted || partition.image().partitionEpoch() > 0) {
      return;
    }
    waiting.add(partition);
    if (!isCreating && waiting.size() >= manyLogs) {
      isCreating = true;
      work.soon(this::createNext);
    }
  }

  void forget(ShardPartition partition) {
    waiting.remove(partition);
  }

  private void createNext() {
    List<Creation> some = table.isStopping() ? List.of() : beginNext();
    if (some.isEmpty()) {
      isCreating = false;
      return;
    }
    work.write(() -> run(some), count -> onEnded(some, count), bug -> onEnded(some, 0));
  }

  private List<Creation> beginNext() {
    List<Creation> some = new ArrayList<>();
    Iterator<ShardPartition> next = waiting.iterator();
    while (next.hasNext() && some.size() < CREATED_AT_ONCE) {
      ShardPartition partition = next.next();
      // A directory that hangs must not hold up the partitions of another directory.
      if (!some.isEmpty() && !partition.isIn(some.get(0).partition().directory())) {
        continue;
      }
      next.remove();
      if (partition.state() == LogState.SERVING
          && !partition.appends().isWriting()
          && !partition.log().isOnDisk()) {
        partition.appends().beginWriting();
        some.add(new Creation(partition, partition.log().beginFolder()));
      }
    }
    return some;
  }

  /** On a worker thread. Returns how many folders were created before the first failure. */
  private static int run(List<Creation> some) {
    for (int i = 0; i < some.size(); i++) {
      try {
        some.get(i).task().run();
      } catch (IOException | RuntimeException failure) {
        Loggers.of(ShardNewFolders.class)
            .debug("{}: failed to create the folder", some.get(i).partition().id(), failure);
        return i;
      }
    }
    return some.size();
  }

  private void onEnded(List<Creation> some, int created) {
    some.subList(0, created).forEach(each -> each.task().done());
    some.subList(created, some.size()).forEach(each -> each.task().discard());
    if (created < some.size()) {
      waiting.clear(); // The disk may be full.
    }
    for (Creation each : some) {
      each.partition().appends().endWriting();
      appends.proceed(each.partition());
    }
    createNext();
  }
}
