package io.gofka.metadata.image;

import io.gofka.common.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;

/**
 * What the cluster has in its bucket.
 *
 * @param topics by id; a topic is tiered exactly while it is here
 * @param deletedFolders of topics that were deleted or disabled, until they are emptied
 * @param restoredEnds for each {@link #restored} topic, the end offsets of its partitions at the
 *     restore; none after a restore by release 0.3.0
 * @param loans the other clusters' folders in which this cluster blocks deletions, each with {@link
 *     #IN_USE}, or with the quiet time since which no topic uses it
 */
public record TiersImage(
    PSortedMap<UUID, TieredTopicImage> topics,
    PSortedMap<String, DeletedFolder> deletedFolders,
    PSortedMap<UUID, List<Long>> restoredEnds,
    Lineage lineage,
    BucketOwnership ownership,
    PSortedMap<String, Long> loans) {
  public static final long IN_USE = -1;

  public static final TiersImage EMPTY =
      new TiersImage(
          TreePMap.empty(),
          TreePMap.empty(),
          TreePMap.empty(),
          Lineage.EMPTY,
          BucketOwnership.UNKNOWN,
          TreePMap.empty());

  /** Whether the cluster has anything to look after in a bucket. */
  public boolean usesBucket() {
    return !topics.isEmpty() || !deletedFolders.isEmpty() || !loans.isEmpty();
  }

  /** Whether this cluster's controllers have issued the mark. */
  public boolean isOwn(Mark mark) {
    return lineage.issued(mark) || ownership.lastMark().equals(Optional.of(mark));
  }

  /** The other topics' folders that tiered topics use, and that deleted topics would use again. */
  public SortedSet<String> borrowedFolders() {
    SortedSet<String> folders = new TreeSet<>();
    topics.values().forEach(topic -> folders.addAll(topic.borrowedFolders()));
    deletedFolders.values().forEach(deleted -> folders.addAll(deleted.borrowedFolders()));
    return folders;
  }

  /**
   * The ids of the topics that were restored from the bucket, also if they aren't tiered any more.
   */
  public PSortedSet<UUID> restored() {
    return restoredEnds.keySet();
  }

  /** The records below this offset were written to another topic; 0 if none are known to be. */
  public long restoredEndOffset(TopicIdPartition partition) {
    List<Long> ends = restoredEnds.getOrDefault(partition.topicId(), List.of());
    return partition.partition() < ends.size() ? ends.get(partition.partition()) : 0;
  }

  public Optional<TieredTopicImage> topic(UUID topicId) {
    return Optional.ofNullable(topics.get(topicId));
  }

  /** Empty if the topic is not tiered. */
  public Optional<TierPointer> pointer(TopicIdPartition partition) {
    return topic(partition.topicId()).map(topic -> topic.pointer(partition.partition()));
  }

  /** If the topic's folder is a deleted folder, it is taken back. */
  public TiersImage with(UUID topicId, TieredTopicImage topic) {
    return new TiersImage(
        topics.plus(topicId, topic),
        deletedFolders.minus(topic.folder()),
        restoredEnds,
        lineage,
        ownership,
        loans);
  }

  /** The topic is not tiered, and its folder, if it had one, is a deleted folder. */
  public TiersImage disabled(TopicImage topic, Map<String, String> settings) {
    TieredTopicImage tiered = topics.get(topic.id());
    if (tiered == null) {
      return this;
    }
    var folders =
        deletedFolders.plus(
            tiered.folder(), DeletedFolder.of(topic, settings, tiered, ownership.quietMs()));
    return new TiersImage(
        topics.minus(topic.id()), folders, restoredEnds, lineage, ownership, loans);
  }

  public TiersImage withDeletedFolders(PSortedMap<String, DeletedFolder> next) {
    return new TiersImage(topics, next, restoredEnds, lineage, ownership, loans);
  }

  public TiersImage withRestoredEnds(PSortedMap<UUID, List<Long>> next) {
    return new TiersImage(topics, deletedFolders, next, lineage, ownership, loans);
  }

  public TiersImage withLineage(Lineage next) {
    return new TiersImage(topics, deletedFolders, restoredEnds, next, ownership, loans);
  }

  public TiersImage withOwnership(BucketOwnership next) {
    return new TiersImage(topics, deletedFolders, restoredEnds, lineage, next, loans);
  }

  public TiersImage withLoans(PSortedMap<String, Long> next) {
    return new TiersImage(topics, deletedFolders, restoredEnds, lineage, ownership, next);
  }
}
