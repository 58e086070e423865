package io.gofka.metadata.image;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The folder of a topic that was deleted, or whose tiered storage was disabled, with all that a
 * restore needs.
 *
 * @param topic its name; empty if only the folder is known, as in a snapshot of release 0.2.0
 * @param leaderEpoch the highest of all partitions
 * @param settings the topic's own
 * @param pointers of all partitions, by index
 * @param sinceQuietMs see {@link BucketOwnership#quietMs}
 * @param isEmptying whether its objects may be deleted; that is never taken back
 */
public record DeletedFolder(
    String topic,
    int replicationFactor,
    int leaderEpoch,
    Map<String, String> settings,
    List<TierPointer> pointers,
    List<String> borrowedFolders,
    long sinceQuietMs,
    boolean isEmptying) {
  public static final DeletedFolder EMPTYING =
      new DeletedFolder("", 0, 0, Map.of(), List.of(), List.of(), 0, true);

  public DeletedFolder {
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    pointers = List.copyOf(pointers);
    borrowedFolders = List.copyOf(borrowedFolders);
  }

  static DeletedFolder of(
      TopicImage topic, Map<String, String> settings, TieredTopicImage tiered, long quietMs) {
    List<PartitionImage> partitions = topic.partitions();
    return new DeletedFolder(
        topic.name(),
        partitions.stream().mapToInt(PartitionImage::replicationFactor).max().orElse(1),
        partitions.stream().mapToInt(PartitionImage::leaderEpoch).max().orElse(0),
        settings,
        IntStream.range(0, partitions.size()).mapToObj(tiered::pointer).toList(),
        tiered.borrowedFolders(),
        quietMs,
        false);
  }

  /** Whether it has uploads that a restore can take back. */
  public boolean isRestorable() {
    return !isEmptying && pointers.stream().anyMatch(TierPointer::hasManifest);
  }
}
