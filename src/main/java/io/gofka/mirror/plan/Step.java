package io.gofka.mirror.plan;

import static io.gofka.coordinator.group.message.CommitOffsets.fingerprint;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.platform.security.acl.Acl;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * A change in this cluster. That of a topic applies only while the mirror has the plan's version,
 * and the topic with this local id is COPYING. Each may be repeated, and none depends on another.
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
   * A commit with the leader epoch -1. The coordinator refuses all of it if the group has members,
   * if one of the offsets has changed since it was read, or if its image has one of the topics in
   * another state than COPYING.
   *
   * @param replaced the group's offsets in the {@link LocalView}
   */
  record CommitOffsets(
      String group,
      Map<TopicIdPartition, GroupView.Offset> offsets,
      Map<TopicPartition, GroupView.Offset> replaced)
      implements Step {
    public OffsetCommitRequest request() {
      Map<UUID, OffsetCommitRequestTopic> topics = new LinkedHashMap<>();
      offsets.forEach(
          (at, offset) ->
              topics
                  .computeIfAbsent(
                      at.topicId(),
                      id -> new OffsetCommitRequestTopic().topicId(id).name(at.topic()))
                  .partitions()
                  .add(partition(at, offset)));
      return new OffsetCommitRequest().groupId(group).topics(List.copyOf(topics.values()));
    }

    private OffsetCommitRequestPartition partition(TopicIdPartition at, GroupView.Offset offset) {
      var read =
          replaced.getOrDefault(
              new TopicPartition(at.topic(), at.partition()), new GroupView.Offset(-1, ""));
      var partition =
          new OffsetCommitRequestPartition()
              .partitionIndex(at.partition())
              .committedOffset(offset.offset())
              .committedMetadata(offset.metadata());
      partition.unknownTaggedFields(
          GofkaField.REPLACED_OFFSET.of(fingerprint(read.offset(), read.metadata())));
      return partition;
    }
  }

  /**
   * Sets start offsets of a share group in one topic. The coordinator refuses that if the group has
   * members. A step that arrives late can make the group repeat records, but not skip them: the
   * source's group has finished all records before these offsets.
   */
  record SetStartOffsets(String group, String topic, UUID topicId, Map<Integer, Long> offsets)
      implements Step {}

  /** One step for each setting, so that a refused value holds up no other. */
  record SetGroupSetting(String group, String name, String value) implements Step {}

  /**
   * To be applied in order, creations first, up to the first failure. A DENY is then created before
   * any ALLOW, and deleted after all. The next plan takes back a change that was outdated.
   */
  record ChangeAcls(List<Acl> created, List<Acl> deleted) implements Step {}
}
