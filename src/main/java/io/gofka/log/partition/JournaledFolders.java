package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.journal.JournalChain;
import io.gofka.log.journal.JournalContent;
import io.gofka.log.partition.LogDirectory.PartitionFolder;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/**
 * A power failure before a log's first sync can take its folder, or the topic id in it, while the
 * journal has its acknowledged records. This class restores both for logs that no shard opens, so
 * that a {@link JournalReplay} reaches them. All methods block.
 */
public final class JournaledFolders {
  private JournaledFolders() {}

  /**
   * The folder's partition; empty if its topic stays unknown.
   *
   * @param idOfName the id that the metadata has for the name of the folder's topic
   */
  public static Optional<TopicIdPartition> identify(
      Disk disk, JournalContent journal, PartitionFolder folder, Optional<UUID> idOfName)
      throws IOException {
    Optional<UUID> id = folder.topicId();
    if (id.isEmpty()) {
      id = PartitionMetadata.ownerOf(disk, folder.name()).or(() -> idOfName);
    }
    Optional<TopicIdPartition> partition =
        id.map(it -> new TopicIdPartition(it, folder.topic(), folder.partition()));
    if (folder.topicId().isEmpty() && partition.isPresent()) {
      restore(disk, journal, partition.get());
      return LogDirectory.topicIdOf(disk, folder.name(), folder.name()).flatMap(_ -> partition);
    }
    return partition;
  }

  /** Gives the partition a folder with its topic id, unless other records may have the name. */
  public static void restore(Disk disk, JournalContent journal, TopicIdPartition partition)
      throws IOException {
    String folder = LogDirectory.folderOf(partition);
    Optional<JournalChain> chain = journal.chain(partition);
    if (chain.isEmpty() || LogDirectory.topicIdOf(disk, folder, folder).isPresent()) {
      return;
    }
    if (disk.isFolder(folder) && !PartitionMetadata.mayBeOfAnotherTopic(disk, folder, partition)) {
      disk.replace(
          LogFiles.in(folder, LogFiles.PARTITION_METADATA), PartitionMetadata.encode(partition));
    } else if (chain.get().hasWholeLog()
        && (!disk.isFolder(folder)
            || (journal.isWhole() && PartitionMetadata.wasNeverSynced(disk, folder)))) {
      disk.delete(folder);
      disk.syncFolder(Disk.ROOT);
      PartitionMetadata.createFolder(disk, folder, partition);
    }
  }
}
