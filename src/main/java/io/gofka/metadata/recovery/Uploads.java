package io.gofka.metadata.recovery;

import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.image.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * What a cluster had in its bucket when it lost its metadata.
 *
 * @param lineage the marks that the lost controllers have issued
 * @param byTopic the folder of each tiered topic, by the topic's id
 * @param otherFolders below the cluster's id; no topic gets them
 * @param whyUnread present if the bucket wasn't read, so that later uploads are unknown
 */
public record Uploads(
    Lineage lineage,
    SortedMap<UUID, Folder> byTopic,
    SortedSet<String> otherFolders,
    Optional<String> whyUnread) {

  /**
   * The uploads that the metadata knows. Each folder may have later uploads, so no folder is
   * deleted.
   *
   * @param why a sentence for the operator
   */
  public static Uploads unread(Evidence evidence, String why) {
    TiersImage tiers = evidence.image().tiers();
    SortedMap<UUID, Folder> byTopic = new TreeMap<>();
    tiers
        .topics()
        .forEach(
            (id, tiered) ->
                byTopic.put(id, Folder.unread(evidence.image().topicsById().get(id), tiered)));
    SortedSet<String> deleted = new TreeSet<>(tiers.deletedFolders().keySet());
    deleted.removeIf(folder -> tiers.deletedFolders().get(folder).isEmptying());
    return new Uploads(Lineage.EMPTY, byTopic, deleted, Optional.of(why));
  }

  /** Reads the bucket. */
  @FunctionalInterface
  public interface Search {
    /**
     * Blocks.
     *
     * @throws RecoveryException if the operator has to tell this cluster's uploads from a copy's
     */
    Uploads find(Evidence evidence);
  }

  /**
   * @param source the metadata as it has survived
   * @param image the same metadata with the topics that the logs show
   */
  public record Evidence(
      ClusterImage source, ClusterImage image, Function<TopicIdPartition, SurvivingLogs> logs) {}

  /**
   * @param replicationFactor as in the newest manifest, 1 without a manifest
   * @param settings as in the newest manifest
   * @param partitions by index
   * @param restoredEndOffsets by index, if the topic was restored after the metadata was written
   * @param doubts each names a partition whose uploads may be another topic's or cluster's
   * @param isSpared whether uploads that may be needed are left out, so that nothing may be deleted
   */
  public record Folder(
      String name,
      int replicationFactor,
      Optional<Map<String, String>> settings,
      List<Partition> partitions,
      List<Long> restoredEndOffsets,
      List<String> doubts,
      boolean isSpared) {
    private static Folder unread(TopicImage topic, TieredTopicImage tiered) {
      List<Partition> partitions =
          IntStream.range(0, topic.partitions().size())
              .mapToObj(
                  index ->
                      new Partition(
                          tiered.pointer(index),
                          tiered.history(index).borrowedFolders(),
                          List.of(),
                          true))
              .toList();
      return new Folder(
          tiered.folder(), 1, Optional.empty(), partitions, List.of(), List.of(), true);
    }

    public Partition partition(int index) {
      return index < partitions.size() ? partitions.get(index) : Partition.EMPTY;
    }
  }

  /**
   * @param notes sentences about what is missing or in doubt
   * @param hasOtherUploads whether the folder has uploads that the pointer leaves out, and that may
   *     be needed
   */
  public record Partition(
      TierPointer pointer,
      List<String> borrowedFolders,
      List<String> notes,
      boolean hasOtherUploads) {
    static final Partition EMPTY = new Partition(TierPointer.EMPTY, List.of(), List.of(), false);
  }

  /** The highest leader epoch of all uploaded records, which may have left every disk. */
  int highestEpoch() {
    return byTopic.values().stream()
        .flatMap(folder -> folder.partitions().stream())
        .mapToInt(partition -> partition.pointer().lastEpoch())
        .reduce(0, Math::max);
  }

  boolean hasRestoredTopic() {
    return byTopic.values().stream().anyMatch(folder -> !folder.restoredEndOffsets().isEmpty());
  }
}
