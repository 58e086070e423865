package io.gofka.log.shard.replication;

import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.shard.directory.ShardDirectories;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Stores the high watermarks of a shard's partitions for the next start, see {@link
 * WatermarkCheckpoint}. Partitions with a single replica need none: all of their records are
 * committed.
 */
public final class ShardWatermarks {
  private static final Logger LOG = Loggers.of(ShardWatermarks.class);

  /** By then, all shards have read the files of the previous run and written their own. */
  private static final int STORES_BEFORE_REMOVAL = 12;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardDirectories directories;
  private final long intervalMs;
  private final Map<String, Map<TopicPartition, Long>> stored = new HashMap<>();
  private Map<TopicPartition, Long> found = new HashMap<>();
  private Map<TopicPartition, Long> ofLastRun = Map.of();
  private boolean hadFiles;
  private boolean storeDue;
  private int timesStored;
  private boolean othersGone;

  /**
   * @param intervalMs replica.high.watermark.checkpoint.interval.ms
   */
  public ShardWatermarks(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardDirectories directories,
      long intervalMs) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.directories = directories;
    this.intervalMs = intervalMs;
  }

  /** On a worker: reads the high watermarks from the log directories. */
  public static Map<TopicPartition, Long> read(Iterable<LogDirectory> directories) {
    Map<TopicPartition, Long> all = new HashMap<>();
    for (LogDirectory directory : directories) {
      try {
        WatermarkCheckpoint.readAll(directory.disk())
            .forEach((partition, offset) -> all.merge(partition, offset, Math::min));
      } catch (IOException unreadable) {
        LOG.warn(
            "{}: the stored high watermarks can't be read: {}",
            directory.name(),
            unreadable.toString());
      }
    }
    return all;
  }

  /** From now on, logs are opened with these values, and changes are stored. */
  public void start(Map<TopicPartition, Long> atStart) {
    found = new HashMap<>(atStart);
    ofLastRun = atStart;
    hadFiles = !atStart.isEmpty();
    table.partitions().stream().filter(ShardPartition::isOpen).forEach(this::onCreated);
    storeLater();
  }

  /** What the last run has stored under the partition's name; 0 for nothing. */
  long storedAtStart(ShardPartition partition) {
    return ofLastRun.getOrDefault(partition.id().topicPartition(), 0L);
  }

  private void storeLater() {
    loop.after(
        intervalMs,
        () -> {
          if (!table.isStopping()) {
            store();
            if (++timesStored >= STORES_BEFORE_REMOVAL && !othersGone && table.shard() == 0) {
              removeOthers();
            }
            storeLater();
          }
        });
  }

  /**
   * Removes files of shards that no longer exist: they would never be updated, and for each
   * partition the lowest value counts.
   */
  private void removeOthers() {
    othersGone = true;
    for (LogDirectory directory : directories.all()) {
      work.inOrder(
          () -> {
            WatermarkCheckpoint.removeBeyond(table.shards().count(), directory.disk());
            return true;
          },
          done -> {},
          failure -> {
            othersGone = false;
            LOG.debug("{}: failed to remove old high watermark files", directory.name(), failure);
          });
    }
  }

  /**
   * The partition has a new log. A stored value of a deleted topic with the same name must not be
   * used for it, not even after a crash right now.
   */
  public void onCreated(ShardPartition partition) {
    TopicPartition name = partition.id().topicPartition();
    boolean isWritten = found.remove(name) != null;
    for (Map<TopicPartition, Long> each : stored.values()) {
      isWritten |= each.containsKey(name);
    }
    if (isWritten && !storeDue) {
      // Once for all partitions created in this turn, because it stores those of the whole shard.
      storeDue = true;
      loop.soon(
          () -> {
            storeDue = false;
            store();
          });
    }
  }

  /** The log was opened: sets its high watermark to the stored value. */
  public void restore(ShardPartition partition) {
    Long offset = found.get(partition.id().topicPartition());
    if (offset != null && !partition.hasSingleReplica()) {
      partition.log().onCommitted(offset);
    }
  }

  /**
   * Lets a worker store the changed values. New logs are included, so that their low value
   * overrides that of a deleted topic with the same name.
   */
  public void store() {
    for (LogDirectory directory : directories.all()) {
      // The worker sorts them: with many partitions, that would delay the event loop.
      Map<TopicPartition, Long> watermarks = new HashMap<>();
      for (ShardPartition partition : table.partitions()) {
        if (!partition.hasSingleReplica() && partition.isIn(directory) && partition.isOpen()) {
          watermarks.put(partition.id().topicPartition(), partition.log().highWatermark());
        }
      }
      store(directory, watermarks);
    }
  }

  private void store(LogDirectory directory, Map<TopicPartition, Long> watermarks) {
    Map<TopicPartition, Long> before = stored.get(directory.name());
    if (before == null ? watermarks.isEmpty() && !hadFiles : before.equals(watermarks)) {
      return;
    }
    stored.put(directory.name(), watermarks);
    String file = WatermarkCheckpoint.file(table.shard());
    work.inOrder(
        () -> {
          directory
              .disk()
              .replaceEventually(file, WatermarkCheckpoint.encode(new TreeMap<>(watermarks)));
          return true;
        },
        done -> {},
        failure -> {
          stored.remove(directory.name());
          hadFiles = true; // Unknown, so assume that files exist.
          LOG.debug("{}: failed to store the high watermarks", directory.name(), failure);
        });
  }
}
