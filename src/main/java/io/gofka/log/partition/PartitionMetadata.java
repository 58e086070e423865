package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Kafka's {@code partition.metadata}: the topic id of the partition that a folder belongs to. A
 * stamp follows as a third line, so that a file copied from another folder is detected.
 */
public final class PartitionMetadata {
  static final int MAX_BYTES = 1024;
  private static final String TOPIC_ID = "topic_id: ";

  private static final Pattern OWNER_FILE =
      Pattern.compile(
          "(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})\\.\\d+"
              + Pattern.quote(LogFiles.OWNER));

  /** Files whose stamp is valid only for the topic id with which they were written. */
  private static final List<String> STAMPED =
      List.of(LogFiles.SYNCED_OFFSET, LogFiles.LEADER_EPOCHS, LogFiles.LOG_START);

  private PartitionMetadata() {}

  public static byte[] encode(TopicIdPartition partition) {
    byte[] lines =
        ("version: 0\n" + TOPIC_ID + Uuids.toBase64(partition.topicId()) + "\n")
            .getBytes(StandardCharsets.UTF_8);
    return Stamp.text(partition, name(partition.toString()), lines);
  }

  /**
   * Whether the folder has files that are not known to belong to {@code partition}.
   *
   * <p>A power failure before the first sync can leave records without the topic id, and a disk can
   * damage the id. The {@link LogFiles#OWNER} file or the stamp of another file then identifies the
   * topic. Without both, only synced records are kept: unsynced records may be a deleted topic's.
   */
  public static boolean mayBeOfAnotherTopic(Disk disk, String folder, TopicIdPartition partition)
      throws IOException {
    if (!disk.isFolder(folder)) {
      return false;
    }
    Optional<UUID> owner = LogDirectory.topicIdOf(disk, folder, folder);
    if (owner.isPresent()) {
      return !owner.get().equals(partition.topicId());
    }
    List<String> names = disk.list(folder);
    List<String> owners = names.stream().filter(name -> name.endsWith(LogFiles.OWNER)).toList();
    if (!owners.isEmpty()) {
      return !owners.equals(List.of(ownerFile(partition)));
    }
    boolean hasOtherStamp = false;
    for (String name : STAMPED) {
      byte[] file =
          disk.readStart(LogFiles.in(folder, name), LogFiles.MAX_SIDE_FILE_BYTES)
              .orElse(new byte[0]);
      if (Stamp.fromText(partition, name, file).isPresent()) {
        return false;
      }
      hasOtherStamp |= Stamp.endsText(file);
    }
    return names.contains(LogFiles.SYNCED_OFFSET)
        ? hasOtherStamp
        : !names.stream().allMatch(LogFiles.PARTITION_METADATA::equals);
  }

  /** Whether the folder names no topic, and has only files that precede a log's first sync. */
  public static boolean wasNeverSynced(Disk disk, String folder) throws IOException {
    List<String> early =
        List.of(LogFiles.SEGMENT, LogFiles.PARTITION_METADATA, LogFiles.RECENT_EPOCHS);
    return LogDirectory.topicIdOf(disk, folder, folder).isEmpty()
        && disk.list(folder).stream().allMatch(name -> early.stream().anyMatch(name::endsWith));
  }

  /**
   * Must precede the first report that records of the folder are durable, unless {@link
   * Disk#syncTogether} has synced the folder.
   */
  static void sync(Disk disk, String folder) throws IOException {
    DiskFile file = disk.open(LogFiles.in(folder, LogFiles.PARTITION_METADATA));
    try {
      file.sync();
    } finally {
      file.release();
    }
  }

  /** Creates a partition's folder durably, unless a folder has that name. */
  public static void createFolder(Disk disk, String folder, TopicIdPartition partition)
      throws IOException {
    if (!disk.isFolder(folder)) {
      disk.createFolder(folder);
      disk.replace(LogFiles.in(folder, LogFiles.PARTITION_METADATA), encode(partition));
      disk.syncFolder(Disk.ROOT);
    }
  }

  /**
   * Marks a partition's new folder, and waits for no sync. A file system's journal keeps the order
   * of new names, but not of new contents. So the topic id is in a name too, before any segment is.
   */
  static void writeUnsynced(Disk disk, String folder, TopicIdPartition partition)
      throws IOException {
    disk.write(LogFiles.in(folder, ownerFile(partition)), new byte[0]);
    disk.write(LogFiles.in(folder, LogFiles.PARTITION_METADATA), encode(partition));
  }

  /** The topic id in the name of the folder's {@link LogFiles#OWNER} file. */
  static Optional<UUID> ownerOf(Disk disk, String folder) throws IOException {
    return disk.list(folder).stream()
        .map(OWNER_FILE::matcher)
        .filter(Matcher::matches)
        .findFirst()
        .map(name -> UUID.fromString(name.group(1)));
  }

  private static String ownerFile(TopicIdPartition partition) {
    return partition.topicId() + "." + partition.partition() + LogFiles.OWNER;
  }

  private static String name(String topicPartition) {
    return topicPartition + '/' + LogFiles.PARTITION_METADATA;
  }

  /**
   * Empty when the id is unreadable.
   *
   * @param topicPartition {@code topic-N}
   */
  static Optional<UUID> decode(byte[] content, String topicPartition) {
    int partition;
    try {
      partition = Integer.parseInt(topicPartition.substring(topicPartition.lastIndexOf('-') + 1));
    } catch (NumberFormatException other) {
      return Optional.empty();
    }
    return new String(content, StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith(TOPIC_ID))
        .findFirst()
        .flatMap(line -> id(line.substring(TOPIC_ID.length()).trim()))
        .filter(
            id ->
                Stamp.fromText(
                        new TopicIdPartition(id, topicPartition, partition),
                        name(topicPartition),
                        content)
                    .isPresent());
  }

  private static Optional<UUID> id(String text) {
    try {
      return Optional.of(Uuids.fromBase64(text));
    } catch (IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }
}
