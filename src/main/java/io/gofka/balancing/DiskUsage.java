package io.gofka.balancing;

import io.gofka.common.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * How full the brokers' disks are.
 *
 * @param brokers by id; a broker that has not answered is missing
 */
public record DiskUsage(Map<Integer, List<Directory>> brokers) {
  /** Whether a log directory takes new replicas, or why it doesn't. */
  public enum State {
    OPEN,
    CORDONED,
    FAILED
  }

  /**
   * A log directory.
   *
   * @param totalBytes size of its disk; negative if unknown
   * @param sizes of its replicas, in bytes
   */
  public record Directory(
      String path,
      long totalBytes,
      long usableBytes,
      State state,
      Map<TopicPartition, Long> sizes) {
    boolean hasKnownSize() {
      return totalBytes > 0 && usableBytes >= 0;
    }

    double usedFraction() {
      return 1 - (double) usableBytes / totalBytes;
    }

    /** How much can be added until so much of the disk is used; negative if more is used. */
    long bytesUntil(int percent) {
      return usableBytes - totalBytes / 100 * (100 - percent);
    }
  }

  public DiskUsage {
    brokers = Map.copyOf(brokers);
  }

  /**
   * How much a broker can take until so much of a disk is used; empty if that is unknown. The
   * broker chooses the directory regardless of its space, so the fullest directory counts.
   */
  OptionalLong roomBytes(int brokerId, int percent) {
    List<Directory> open =
        brokers.getOrDefault(brokerId, List.of()).stream()
            .filter(it -> it.state() == State.OPEN)
            .toList();
    return open.stream().allMatch(Directory::hasKnownSize)
        ? open.stream().mapToLong(directory -> directory.bytesUntil(percent)).min()
        : OptionalLong.empty();
  }

  boolean hasFailedDirectory(int brokerId) {
    return brokers.getOrDefault(brokerId, List.of()).stream()
        .anyMatch(directory -> directory.state() == State.FAILED);
  }

  /** The size of each partition's largest replica. */
  Map<TopicPartition, Long> partitionSizes() {
    Map<TopicPartition, Long> largest = new HashMap<>();
    for (List<Directory> directories : brokers.values()) {
      for (Directory directory : directories) {
        directory.sizes().forEach((partition, bytes) -> largest.merge(partition, bytes, Math::max));
      }
    }
    return largest;
  }
}
