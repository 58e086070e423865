package io.gofka.metadata.image;

import io.gofka.common.TopicIdPartition;
import io.gofka.platform.config.ConfigResource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * A new image and its differences from the previous one, so that listeners need not compare
 * everything.
 *
 * @param image the new image
 * @param changedTopics new topics, and topics with new or changed partitions; in their new state
 * @param deletedTopics in their last state
 * @param changedConfigs resources whose overrides have changed
 * @param changedBrokers ids of brokers that were added, removed or changed
 * @param changedAcls ids of ACLs that were added or removed
 * @param changedMirrors names of mirrors that were added, removed or changed
 * @param changedMirroredTopics ids of topics whose {@link MirroredTopicImage} was added, removed or
 *     changed
 * @param changedPointers partitions whose {@link TierPointer} has changed, and all partitions of
 *     topics that got or lost their folder; not those of deleted topics
 */
public record ImageChange(
    ClusterImage image,
    List<TopicImage> changedTopics,
    List<TopicImage> deletedTopics,
    Set<ConfigResource> changedConfigs,
    Set<Integer> changedBrokers,
    Set<UUID> changedAcls,
    Set<String> changedMirrors,
    Set<UUID> changedMirroredTopics,
    Set<TopicIdPartition> changedPointers) {
  public ImageChange {
    changedTopics = List.copyOf(changedTopics);
    deletedTopics = List.copyOf(deletedTopics);
    changedConfigs = Set.copyOf(changedConfigs);
    changedBrokers = Set.copyOf(changedBrokers);
    changedAcls = Set.copyOf(changedAcls);
    changedMirrors = Set.copyOf(changedMirrors);
    changedMirroredTopics = Set.copyOf(changedMirroredTopics);
    // Set.copyOf takes quadratic time for partitions, whose hash codes are consecutive.
    changedPointers = Collections.unmodifiableSet(new HashSet<>(changedPointers));
  }

  /** Without a change of ACLs, mirrors or pointers. */
  public ImageChange(
      ClusterImage image,
      List<TopicImage> changedTopics,
      List<TopicImage> deletedTopics,
      Set<ConfigResource> changedConfigs,
      Set<Integer> changedBrokers) {
    this(
        image,
        changedTopics,
        deletedTopics,
        changedConfigs,
        changedBrokers,
        Set.of(),
        Set.of(),
        Set.of(),
        Set.of());
  }

  /** Without a change of brokers, ACLs, mirrors or pointers. */
  public ImageChange(
      ClusterImage image,
      List<TopicImage> changedTopics,
      List<TopicImage> deletedTopics,
      Set<ConfigResource> changedConfigs) {
    this(image, changedTopics, deletedTopics, changedConfigs, Set.of());
  }

  /**
   * The same change with another image, which must have the same topics, settings, brokers, ACLs,
   * mirrors and tiers.
   */
  public ImageChange with(ClusterImage other) {
    return new ImageChange(
        other,
        changedTopics,
        deletedTopics,
        changedConfigs,
        changedBrokers,
        changedAcls,
        changedMirrors,
        changedMirroredTopics,
        changedPointers);
  }
}
