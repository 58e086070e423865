package io.gofka.metadata.image;

import io.gofka.common.TopicIdPartition;
import java.util.Optional;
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
 */
public record TiersImage(
    PSortedMap<UUID, TieredTopicImage> topics,
    PSortedSet<String> deletedFolders,
    PSortedSet<UUID> restored) {
  public static final TiersImage EMPTY =
      new TiersImage(TreePMap.empty(), TreePSet.empty(), TreePSet.empty());

  public Optional<TieredTopicImage> topic(UUID topicId) {
    return Optional.ofNullable(topics.get(topicId));
  }

  /** Empty if the topic is not tiered. */
  public Optional<TierPointer> pointer(TopicIdPartition partition) {
    return topic(partition.topicId()).map(topic -> topic.pointer(partition.partition()));
  }

  public TiersImage with(UUID topicId, TieredTopicImage topic) {
    return new TiersImage(topics.plus(topicId, topic), deletedFolders, restored);
  }

  /** The topic is not tiered, and its folder, if it had one, is to be emptied. */
  public TiersImage disabled(UUID topicId) {
    var folders = topic(topicId).map(it -> deletedFolders.plus(it.folder())).orElse(deletedFolders);
    return new TiersImage(topics.minus(topicId), folders, restored);
  }

  public TiersImage withDeletedFolders(PSortedSet<String> folders) {
    return new TiersImage(topics, folders, restored);
  }

  public TiersImage withRestored(PSortedSet<UUID> ids) {
    return new TiersImage(topics, deletedFolders, ids);
  }
}
