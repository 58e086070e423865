package io.gofka.metadata.image;

import io.gofka.common.TopicIdPartition;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * What the cluster has in its bucket.
 *
 * @param topics by id; a topic is tiered exactly while it is here
 * @param deletedFolders of topics that were deleted or disabled, until they are emptied
 * @param restored ids of the topics with another cluster's records, also if they aren't tiered any
 *     more
 * @param loans the other clusters' folders in which this cluster blocks deletions, each with {@link
 *     #IN_USE}, or with the quiet time since which no topic uses it
 */
public record TiersImage(
    PSortedMap<UUID, TieredTopicImage> topics,
    PSortedMap<String, DeletedFolder> deletedFolders,
    PSortedSet<UUID> restored,
    Lineage lineage,
    BucketOwnership ownership,
    PSortedMap<String, Long> loans) {
  public static final long IN_USE = -1;

  public static final TiersImage EMPTY =
      new TiersImage(
          TreePMap.empty(),
          TreePMap.empty(),
          TreePSet.empty(),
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
    restored.forEach(id -> topic(id).ifPresent(topic -> folders.addAll(topic.borrowedFolders())));
    deletedFolders.values().forEach(deleted -> folders.addAll(deleted.borrowedFolders()));
    return folders;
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
        restored,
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
    return new TiersImage(topics.minus(topic.id()), folders, restored, lineage, ownership, loans);
  }

  public TiersImage withDeletedFolders(PSortedMap<String, DeletedFolder> next) {
    return new TiersImage(topics, next, restored, lineage, ownership, loans);
  }

  public TiersImage withRestored(PSortedSet<UUID> next) {
    return new TiersImage(topics, deletedFolders, next, lineage, ownership, loans);
  }

  public TiersImage withLineage(Lineage next) {
    return new TiersImage(topics, deletedFolders, restored, next, ownership, loans);
  }

  public TiersImage withOwnership(BucketOwnership next) {
    return new TiersImage(topics, deletedFolders, restored, lineage, next, loans);
  }

  public TiersImage withLoans(PSortedMap<String, Long> next) {
    return new TiersImage(topics, deletedFolders, restored, lineage, ownership, next);
  }
}
