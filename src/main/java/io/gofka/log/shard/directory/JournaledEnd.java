package io.gofka.log.shard.directory;

import io.gofka.common.Loggers;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;

/**
 * The records of a removed or damaged log that are durable only in the journal. No replay reaches
 * the log's folder once it is set aside, so the folder has to be synced first.
 */
public final class JournaledEnd {
  private static final Logger LOG = Loggers.of(ShardFolders.class);

  private JournaledEnd() {}

  /**
   * Syncs these records before any later work on the ordered worker. A failure is only logged: it
   * must not keep the folder's name from its next log.
   */
  public static void sync(ShardPartition partition, ShardWork work) {
    partition
        .anyLog()
        .filter(log -> log.durability().needsJournal())
        .ifPresent(log -> sync(partition.directory().disk(), log, work));
  }

  private static void sync(Disk disk, PartitionLog log, ShardWork work) {
    String folder = log.folder();
    List<String> files = new ArrayList<>(List.of(LogFiles.in(folder, LogFiles.PARTITION_METADATA)));
    log.segments().stream()
        .filter(segment -> segment.endOffset() > log.durability().syncedOffset())
        .map(Segment::path)
        .forEach(files::add);
    work.inOrder(
        () -> {
          syncExisting(disk, folder, files);
          return true;
        },
        _ -> {},
        failure -> LOG.warn("{}: failed to sync the log's end: {}", folder, failure.toString()));
  }

  /** The log's own sync would refuse a damaged log. */
  private static void syncExisting(Disk disk, String folder, List<String> files)
      throws IOException {
    for (String name : disk.list(folder)) {
      String path = LogFiles.in(folder, name);
      if (files.contains(path)) {
        try (DiskFile file = disk.open(path)) {
          file.sync();
        }
      }
    }
    disk.syncFolder(folder);
    disk.syncFolder(Disk.ROOT);
  }
}
