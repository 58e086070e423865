package io.gofka.log.shard.directory;

import io.gofka.common.Loggers;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.platform.bus.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Deletes the renamed folders of a shard one after the other, so that thousands of them don't delay
 * requests. The next start deletes what a stop leaves. On the shard's thread.
 */
final class FolderRemovals {
  private static final Logger LOG = Loggers.of(ShardFolders.class);

  private final PartitionTable table;
  private final Loop loop;
  // By the monotonic time at which they are due; folders of the same time share a timer.
  private final Map<Long, List<Folder>> delayed = new HashMap<>();
  private final Deque<Folder> due = new ArrayDeque<>();
  private boolean running;

  private record Folder(LogDirectory directory, String name) {}

  FolderRemovals(PartitionTable table, Loop loop) {
    this.table = table;
    this.loop = loop;
  }

  void delete(LogDirectory directory, String folder) {
    due.add(new Folder(directory, folder));
    maybeRun();
  }

  void deleteAfter(long delayMs, LogDirectory directory, String folder) {
    long dueMs = loop.nowMs() + delayMs;
    if (!delayed.containsKey(dueMs)) {
      delayed.put(dueMs, new ArrayList<>());
      loop.after(
          delayMs,
          () -> {
            due.addAll(delayed.remove(dueMs));
            maybeRun();
          });
    }
    delayed.get(dueMs).add(new Folder(directory, folder));
  }

  private void maybeRun() {
    if (running || due.isEmpty() || table.isStopping()) {
      return;
    }
    running = true;
    Folder next = due.remove();
    loop.work(
        ShardPools.REMOVAL,
        () -> {
          next.directory().disk().delete(next.name());
          return true;
        },
        done -> runNext(),
        failure -> {
          LOG.warn("Failed to delete {} in {}", next.name(), next.directory().name(), failure);
          deleteAfter(ShardFolders.REMOVAL_RETRY_MS, next.directory(), next.name());
          runNext();
        });
  }

  private void runNext() {
    running = false;
    maybeRun();
  }
}
