package io.gofka.log.shard;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirState;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.ReplicasUnusable;
import io.gofka.log.shard.directory.ShardDirectories;
import io.gofka.log.shard.replication.ShardReports;
import io.gofka.log.shard.replication.ShardRunFiles;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.bus.Loop;
import java.util.List;

/**
 * Tells the node and the active controller which of a shard's log directories and replicas have
 * failed.
 */
final class DirectoryAnnouncements {
  private final PartitionTable table;
  private final Loop loop;
  private final ShardDirectories directories;
  private final ShardReports reports;
  private final ShardRunFiles runFiles;
  private boolean due;

  DirectoryAnnouncements(
      PartitionTable table,
      Loop loop,
      ShardDirectories directories,
      ShardReports reports,
      ShardRunFiles runFiles) {
    this.table = table;
    this.loop = loop;
    this.directories = directories;
    this.reports = reports;
    this.runFiles = runFiles;
  }

  /**
   * Reports the state of the log directories to the node; changes within one turn of the event loop
   * are reported together.
   */
  void announce() {
    if (!due) {
      due = true;
      loop.soon(
          () -> {
            due = false;
            loop.announce(
                LogAddresses.LOG_DIRECTORIES_CHANGED,
                new LogDirState.Changed(table.shard(), directories.states(table.partitions())));
            loop.announce(
                ReplicaAddresses.REPLICAS_UNUSABLE,
                new ReplicasUnusable(table.shard(), unusable()));
            table.partitions().forEach(reports::update);
            runFiles.storeSoon();
          });
    }
  }

  /** The partitions whose disk has failed. */
  private List<TopicIdPartition> unusable() {
    return table.partitions().stream()
        .filter(each -> each.isDown() || each.state().refusesRecords())
        .map(ShardPartition::id)
        .sorted()
        .toList();
  }
}
