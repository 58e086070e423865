package io.gofka.mirror.plan;

import io.gofka.common.TopicIdPartition;
import io.gofka.platform.security.acl.Acl;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * A change in this cluster. It applies only while the mirror has the plan's version, and the topics
 * with these local ids are COPYING. Each may be repeated, and none depends on another.
 */
public sealed interface Step {
  record CreateTopic(
      String topic, UUID sourceTopicId, int partitions, int replicas, Map<String, String> settings)
      implements Step {}

  /**
   * @param partitions how many the topic has afterwards
   */
  record AddPartitions(String topic, UUID topicId, int partitions) implements Step {}

  record SetSettings(String topic, UUID topicId, Map<String, String> set, Set<String> removed)
      implements Step {}

  /** The topic was deleted at the source, or created again. */
  record StopTopic(String topic, UUID topicId, String detail) implements Step {}

  record SetCompleteAt(String topic, UUID topicId, long completeAtMs) implements Step {}

  /** The topic may have missed deletions. Only {@code verify} takes that back. */
  record MarkUnsure(String topic, UUID topicId) implements Step {}

  /**
   * An ordinary commit with the leader epoch -1. The coordinator checks only that the group has no
   * members and that the topic ids exist, so the sender checks version and states just before.
   */
  record CommitOffsets(String group, Map<TopicIdPartition, GroupView.Offset> offsets)
      implements Step {}

  /** Creations come before deletions, so that a changed DENY is never missing. */
  record ChangeAcls(List<Acl> created, List<Acl> deleted) implements Step {}
}
