package io.gofka.coordinator.group.share;

import static io.gofka.protocol.CoordinatorRecords.readValue;

import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpoch;
import io.gofka.coordinator.group.epoch.EpochRecordFormat;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.share.ShareRecords.StateEpochRecord;
import io.gofka.coordinator.group.share.ShareRecords.StatePartitionsRecord;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ShareGroupCurrentMemberAssignmentValue;
import io.gofka.protocol.message.ShareGroupMemberMetadataValue;
import io.gofka.protocol.message.ShareGroupMetadataValue;
import io.gofka.protocol.message.ShareGroupTargetAssignmentMemberValue;
import io.gofka.protocol.message.ShareGroupTargetAssignmentMetadataValue;
import io.gofka.protocol.message.ShareStateEpochKey;
import io.gofka.protocol.message.ShareStateEpochValue;
import io.netty.buffer.ByteBuf;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The records of share groups as Kafka 4.3 writes them, and the state epoch, which is our own. */
public final class ShareRecordFormat {
  public static final EpochRecordFormat FORMAT =
      new EpochRecordFormat(GroupType.SHARE)
          .profile(10, ShareRecordFormat::of, ShareRecordFormat::profile)
          .groupEpoch(11, ShareRecordFormat::of, ShareRecordFormat::groupEpoch)
          .targetEpoch(12, ShareRecordFormat::of, ShareRecordFormat::targetEpoch)
          .target(13, ShareRecordFormat::of, ShareRecordFormat::target)
          .current(14, ShareRecordFormat::of, ShareRecordFormat::current)
          .groupRow(
              15,
              StatePartitionsRecord.class,
              StatePartitionsRecord::new,
              StatePartitionsFormat::write,
              StatePartitionsFormat::read)
          .row(
              10_000,
              StateEpochRecord.class,
              record -> new ShareStateEpochKey(),
              (Integer stateEpoch) -> new ShareStateEpochValue().stateEpoch(stateEpoch),
              (key, value) ->
                  new StateEpochRecord(value.map(ShareRecordFormat::stateEpoch).orElse(0)));

  private ShareRecordFormat() {}

  private static ApiMessage of(GroupEpoch group) {
    return new ShareGroupMetadataValue().epoch(group.epoch()).metadataHash(group.inputHash());
  }

  private static ApiMessage of(TargetEpoch target) {
    return new ShareGroupTargetAssignmentMetadataValue()
        .assignmentEpoch(target.epoch())
        .assignmentTimestamp(target.timestampMs());
  }

  private static GroupEpoch groupEpoch(ByteBuf in) {
    var value = readValue(in, ShareGroupMetadataValue::read);
    return new GroupEpoch(value.epoch(), value.metadataHash());
  }

  private static TargetEpoch targetEpoch(ByteBuf in) {
    var value = readValue(in, ShareGroupTargetAssignmentMetadataValue::read);
    return new TargetEpoch(value.assignmentEpoch(), value.assignmentTimestamp());
  }

  private static ApiMessage of(ShareProfile profile) {
    return new ShareGroupMemberMetadataValue()
        .rackId(profile.client().rackId().orElse(null))
        .clientId(profile.client().clientId())
        .clientHost(profile.client().clientHost())
        .subscribedTopicNames(List.copyOf(profile.topics()));
  }

  private static ApiMessage of(Set<PartitionId> target) {
    return new ShareGroupTargetAssignmentMemberValue()
        .topicPartitions(
            PartitionId.byTopic(
                target,
                (topicId, partitions) ->
                    new ShareGroupTargetAssignmentMemberValue.TopicPartition()
                        .topicId(topicId)
                        .partitions(partitions)));
  }

  private static ApiMessage of(Current<PartitionId> current) {
    return new ShareGroupCurrentMemberAssignmentValue()
        .memberEpoch(current.memberEpoch())
        .previousMemberEpoch(current.previousEpoch())
        .state(current.state().code())
        .assignedPartitions(
            PartitionId.byTopic(
                current.assigned().keySet(),
                (topicId, partitions) ->
                    new ShareGroupCurrentMemberAssignmentValue.TopicPartitions()
                        .topicId(topicId)
                        .partitions(partitions)));
  }

  private static ShareProfile profile(ByteBuf in) {
    var value = readValue(in, ShareGroupMemberMetadataValue::read);
    return new ShareProfile(
        new Profile.Client(
            Optional.empty(),
            Optional.ofNullable(value.rackId()),
            value.clientId(),
            value.clientHost()),
        new TreeSet<>(value.subscribedTopicNames()));
  }

  private static Set<PartitionId> target(ByteBuf in) {
    Set<PartitionId> target = new TreeSet<>();
    for (var topic : readValue(in, ShareGroupTargetAssignmentMemberValue::read).topicPartitions()) {
      topic.partitions().forEach(index -> target.add(new PartitionId(topic.topicId(), index)));
    }
    return Collections.unmodifiableSet(target);
  }

  /** The epoch in which a partition was assigned isn't stored: only commits of offsets need it. */
  private static Current<PartitionId> current(ByteBuf in) {
    var value = readValue(in, ShareGroupCurrentMemberAssignmentValue::read);
    Map<PartitionId, Integer> assigned = new TreeMap<>();
    for (var topic : value.assignedPartitions()) {
      topic
          .partitions()
          .forEach(
              index -> assigned.put(new PartitionId(topic.topicId(), index), value.memberEpoch()));
    }
    return new Current<>(
        value.memberEpoch(),
        value.previousMemberEpoch(),
        Current.State.of(value.state()),
        assigned,
        Map.of());
  }

  private static int stateEpoch(ByteBuf in) {
    return readValue(in, ShareStateEpochValue::read).stateEpoch();
  }
}
