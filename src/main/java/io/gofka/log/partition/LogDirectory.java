package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;

/**
 * A log directory with its partition folders ({@code topic-N}), as found at the start.
 *
 * @param folders of partitions, sorted by name
 * @param futures unfinished copies of partitions that were being moved to this directory
 * @param leftovers folders of deleted partitions that were not completely removed, and unfinished
 *     copies whose partition can't be identified; for all shards
 * @param setAside kept and expiring folders; for all shards
 */
public record LogDirectory(
    Disk disk,
    List<PartitionFolder> folders,
    List<PartitionFolder> futures,
    List<String> leftovers,
    List<String> setAside) {
  static final String DELETE_SUFFIX = "-delete";
  public static final String STRAY_SUFFIX = "-stray";
  public static final String ASIDE_SUFFIX = "-aside";
  static final String FUTURE_SUFFIX = "-future";

  /**
   * Longest file name that file systems allow; long topic names are shortened when a folder is
   * renamed.
   */
  private static final int MAX_NAME_LENGTH = 255;

  /** A dot, an id of 32 digits, and the suffix. */
  private static final int FUTURE_ENDING_LENGTH = 33 + FUTURE_SUFFIX.length();

  /**
   * @param topicId stored in the folder, empty when there is none
   * @param moves how often the partition had been moved when this folder was created; {@link
   *     MoveCount#UNKNOWN} when unreadable, and in a node's only directory
   */
  public record PartitionFolder(
      String name, String topic, int partition, Optional<UUID> topicId, long moves) {
    /** False when the folder belongs to another topic, which had the same name. */
    public boolean mayBeOf(TopicIdPartition owner) {
      return topicId.isEmpty() || topicId.get().equals(owner.topicId());
    }
  }

  public LogDirectory {
    folders = List.copyOf(folders);
    futures = List.copyOf(futures);
    leftovers = List.copyOf(leftovers);
    setAside = List.copyOf(setAside);
  }

  /** A start looks the directory up for each partition, so the hash must not visit all folders. */
  @Override
  public int hashCode() {
    return disk.hashCode();
  }

  /**
   * Blocks on the disk.
   *
   * @param wanted selects the partitions to look for
   * @throws IOException when the directory can't be read or created
   */
  public static LogDirectory open(Disk disk, BiPredicate<String, Integer> wanted)
      throws IOException {
    return open(disk, wanted, true);
  }

  /**
   * @param hasOthers whether the node has other log directories: only then can a partition have
   *     several folders, which their move counts tell apart
   */
  public static LogDirectory open(Disk disk, BiPredicate<String, Integer> wanted, boolean hasOthers)
      throws IOException {
    disk.createFolder(Disk.ROOT);
    List<PartitionFolder> folders = new ArrayList<>();
    List<PartitionFolder> futures = new ArrayList<>();
    List<String> leftovers = new ArrayList<>();
    List<String> setAside = new ArrayList<>();
    for (String name : disk.list(Disk.ROOT)) {
      if (isDeleted(name) || isShortenedFuture(name)) {
        leftovers.add(name);
      } else if (name.endsWith(FUTURE_SUFFIX)) {
        String original = name.substring(0, Math.max(0, name.length() - FUTURE_ENDING_LENGTH));
        partitionFolder(disk, name, original, wanted, hasOthers).ifPresent(futures::add);
      } else if (name.endsWith(ASIDE_SUFFIX) || name.endsWith(STRAY_SUFFIX)) {
        setAside.add(name);
      } else {
        partitionFolder(disk, name, name, wanted, hasOthers).ifPresent(folders::add);
      }
    }
    return new LogDirectory(disk, folders, futures, leftovers, setAside);
  }

  public static boolean isDeleted(String name) {
    return name.endsWith(DELETE_SUFFIX);
  }

  /** Whether the topic name was shortened: then the partition of the copy can't be identified. */
  private static boolean isShortenedFuture(String name) {
    return name.endsWith(FUTURE_SUFFIX) && name.length() >= MAX_NAME_LENGTH;
  }

  /**
   * @param original the folder's name, without the suffix of a copy
   */
  private static Optional<PartitionFolder> partitionFolder(
      Disk disk,
      String name,
      String original,
      BiPredicate<String, Integer> wanted,
      boolean hasOthers) {
    int dash = original.lastIndexOf('-');
    if (dash <= 0) {
      return Optional.empty();
    }
    int partition;
    try {
      partition = Integer.parseInt(original, dash + 1, original.length(), 10);
    } catch (NumberFormatException other) {
      return Optional.empty();
    }
    String topic = original.substring(0, dash);
    // parseInt also accepts forms that are not used in folder names: 07, +7, digits of other
    // scripts.
    if (!original.equals(topic + '-' + partition)) {
      return Optional.empty();
    }
    if (partition < 0 || !wanted.test(topic, partition)) {
      return Optional.empty();
    }
    Optional<UUID> topicId = Optional.empty();
    long moves = MoveCount.UNKNOWN;
    try {
      topicId = topicIdOf(disk, name, original);
      if (hasOthers) {
        moves =
            MoveCount.read(
                disk, name, topicId.map(id -> new TopicIdPartition(id, topic, partition)));
      }
    } catch (IOException unreadable) {
      // The same failure will occur, and be handled, when the folder is opened.
    }
    if (topicId.isEmpty() && !disk.isFolder(name)) {
      return Optional.empty();
    }
    return Optional.of(new PartitionFolder(name, topic, partition, topicId, moves));
  }

  /**
   * The topic id stored in a partition's folder. A folder without one may belong to any topic of
   * that name.
   */
  public Optional<UUID> topicIdOf(String folder) throws IOException {
    return topicIdOf(disk, folder, folder);
  }

  /**
   * The same for any folder.
   *
   * @param original {@code topic-N}, even if the folder has been renamed
   */
  public static Optional<UUID> topicIdOf(Disk disk, String folder, String original)
      throws IOException {
    return disk.readStart(
            LogFiles.in(folder, LogFiles.PARTITION_METADATA), PartitionMetadata.MAX_BYTES)
        .flatMap(content -> PartitionMetadata.decode(content, original));
  }

  /** The name of a partition's folder. */
  public static String folderOf(TopicIdPartition partition) {
    return partition.toString();
  }

  /** The path of the directory, for log lines. */
  public String name() {
    return disk.description();
  }

  /** A unique name for the folder of an unfinished copy. */
  public static String future(String folder, UUID unique) {
    return renamed(folder, unique, FUTURE_SUFFIX);
  }

  /** A unique name for a folder that is to be deleted. */
  public static String deleted(String folder, UUID unique) {
    return renamed(folder, unique, DELETE_SUFFIX);
  }

  /** A unique name for a folder that belongs to no known partition. */
  public static String stray(String folder, UUID unique) {
    return renamed(folder, unique, STRAY_SUFFIX);
  }

  /** A unique name that ends in the suffix. */
  public static String renamed(String folder, UUID unique, String suffix) {
    String ending = "." + unique.toString().replace("-", "") + suffix;
    int kept = Math.min(folder.length(), MAX_NAME_LENGTH - ending.length());
    return folder.substring(0, kept) + ending;
  }
}
