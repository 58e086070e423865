package io.gofka.tools.balance;

import io.gofka.client.admin.DescribedDirectory;
import io.gofka.common.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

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
    public boolean hasKnownSize() {
      return totalBytes > 0 && usableBytes >= 0;
    }

    public double usedFraction() {
      return 1 - (double) usableBytes / totalBytes;
    }

    /** How much can be added until so much of the disk is used; negative if more is used. */
    public long bytesUntil(int percent) {
      return usableBytes - totalBytes / 100 * (100 - percent);
    }
  }

  public DiskUsage {
    brokers = Map.copyOf(brokers);
  }

  /** From the answers of brokers, by their ids. */
  public static DiskUsage of(Map<Integer, List<DescribedDirectory>> answers) {
    Map<Integer, List<Directory>> brokers = new HashMap<>();
    answers.forEach((id, all) -> brokers.put(id, all.stream().map(DiskUsage::directory).toList()));
    return new DiskUsage(brokers);
  }

  private static Directory directory(DescribedDirectory found) {
    State state = found.failed() ? State.FAILED : found.cordoned() ? State.CORDONED : State.OPEN;
    return new Directory(
        found.path(), found.totalBytes(), found.usableBytes(), state, found.sizes());
  }

  /**
   * How much a broker can take until so much of a disk is used; empty if that is unknown. The
   * broker chooses the directory regardless of its space, so the fullest directory counts.
   */
  public OptionalLong roomBytes(int brokerId, int percent) {
    List<Directory> open = open(brokerId);
    return open.stream().allMatch(Directory::hasKnownSize)
        ? open.stream().mapToLong(directory -> directory.bytesUntil(percent)).min()
        : OptionalLong.empty();
  }

  /**
   * How much a broker can take in a whole plan; empty if that is unknown. So many replicas spread
   * evenly over its disks. A disk beyond the limit still offers a tenth of its free space, so that
   * a small cluster works on a computer that is full of other files.
   */
  OptionalLong roomForPlan(int brokerId, int percent) {
    List<Directory> open = open(brokerId);
    if (!open.stream().allMatch(Directory::hasKnownSize)) {
      return OptionalLong.empty();
    }
    // Directories with the same figures may share a disk.
    long disks =
        open.stream()
            .map(it -> List.of(it.totalBytes(), it.usableBytes() >> 20))
            .distinct()
            .count();
    return open.stream()
        .mapToLong(it -> disks * Math.max(it.bytesUntil(percent), it.usableBytes() / 10))
        .min();
  }

  private List<Directory> open(int brokerId) {
    return brokers.getOrDefault(brokerId, List.of()).stream()
        .filter(it -> it.state() == State.OPEN)
        .toList();
  }

  /** The size of each replica, by the id of its broker. */
  public Map<TopicPartition, Map<Integer, Long>> replicaSizes() {
    Map<TopicPartition, Map<Integer, Long>> sizes = new HashMap<>();
    brokers.forEach(
        (id, directories) ->
            directories.stream()
                .flatMap(directory -> directory.sizes().entrySet().stream())
                .forEach(
                    it ->
                        sizes
                            .computeIfAbsent(it.getKey(), first -> new HashMap<>())
                            .put(id, it.getValue())));
    return sizes;
  }

  /** The brokers with a disk of which more is used. */
  public Set<Integer> fullerThan(int percent) {
    return brokers.keySet().stream()
        .filter(
            id ->
                brokers.get(id).stream()
                    .anyMatch(it -> it.hasKnownSize() && it.bytesUntil(percent) < 0))
        .collect(Collectors.toSet());
  }

  public boolean hasFailedDirectory(int brokerId) {
    return brokers.getOrDefault(brokerId, List.of()).stream()
        .anyMatch(directory -> directory.state() == State.FAILED);
  }

  /** The size of each partition's largest replica. */
  public Map<TopicPartition, Long> partitionSizes() {
    Map<TopicPartition, Long> largest = new HashMap<>();
    for (List<Directory> directories : brokers.values()) {
      for (Directory directory : directories) {
        directory.sizes().forEach((partition, bytes) -> largest.merge(partition, bytes, Math::max));
      }
    }
    return largest;
  }
}
