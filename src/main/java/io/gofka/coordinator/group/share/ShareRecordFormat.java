package io.gofka.coordinator.group.share;

import static io.gofka.common.GroupType.SHARE;
import static io.gofka.protocol.CoordinatorRecords.readKey;
import static io.gofka.protocol.CoordinatorRecords.readValue;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.CurrentRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.ProfileRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetRecord;
import io.gofka.coordinator.group.epoch.EpochRecordFormat;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.share.ShareRecords.StateEpochRecord;
import io.gofka.coordinator.group.share.ShareRecords.StatePartitionsRecord;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ShareGroupCurrentMemberAssignmentKey;
import io.gofka.protocol.message.ShareGroupCurrentMemberAssignmentValue;
import io.gofka.protocol.message.ShareGroupMemberMetadataKey;
import io.gofka.protocol.message.ShareGroupMemberMetadataValue;
import io.gofka.protocol.message.ShareGroupMetadataKey;
import io.gofka.protocol.message.ShareGroupMetadataValue;
import io.gofka.protocol.message.ShareGroupStatePartitionMetadataKey;
import io.gofka.protocol.message.ShareGroupTargetAssignmentMemberKey;
import io.gofka.protocol.message.ShareGroupTargetAssignmentMemberValue;
import io.gofka.protocol.message.ShareGroupTargetAssignmentMetadataKey;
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
public final class ShareRecordFormat implements EpochRecordFormat {
  private static final short PROFILE = 10;
  private static final short GROUP_EPOCH = 11;
  private static final short TARGET_EPOCH = 12;
  private static final short TARGET = 13;
  private static final short CURRENT = 14;
  private static final short STATE_PARTITIONS = 15;
  private static final short STATE_EPOCH = 10_000;

  @Override
  public ApiMessage key(EpochRecord record) {
    String groupId = record.groupId();
    if (record instanceof GroupEpochRecord) {
      return new ShareGroupMetadataKey().groupId(groupId);
    } else if (record instanceof TargetEpochRecord) {
      return new ShareGroupTargetAssignmentMetadataKey().groupId(groupId);
    } else if (record instanceof ProfileRecord<?> member) {
      return new ShareGroupMemberMetadataKey().groupId(groupId).memberId(member.memberId());
    } else if (record instanceof TargetRecord<?> member) {
      return new ShareGroupTargetAssignmentMemberKey().groupId(groupId).memberId(member.memberId());
    } else if (record instanceof CurrentRecord<?> member) {
      return new ShareGroupCurrentMemberAssignmentKey()
          .groupId(groupId)
          .memberId(member.memberId());
    } else if (record instanceof StatePartitionsRecord) {
      return new ShareGroupStatePartitionMetadataKey().groupId(groupId);
    }
    return new ShareStateEpochKey();
  }

  @Override
  @SuppressWarnings("unchecked") // The units of share groups are partitions.
  public ApiMessage value(EpochRecord record) {
    Object value = record.value().orElseThrow();
    if (value instanceof GroupEpoch group) {
      return new ShareGroupMetadataValue().epoch(group.epoch()).metadataHash(group.inputHash());
    } else if (value instanceof TargetEpoch target) {
      return new ShareGroupTargetAssignmentMetadataValue()
          .assignmentEpoch(target.epoch())
          .assignmentTimestamp(target.timestampMs());
    } else if (value instanceof ShareProfile profile) {
      return of(profile);
    } else if (value instanceof Set<?> target) {
      return of((Set<PartitionId>) target);
    } else if (value instanceof Current<?> current) {
      return of((Current<PartitionId>) current);
    } else if (value instanceof StatePartitions partitions) {
      return StatePartitionsFormat.write(partitions);
    }
    return new ShareStateEpochValue().stateEpoch((Integer) value);
  }

  @Override
  public Optional<EpochRecord> read(short keyType, ByteBuf key, Optional<ByteBuf> value) {
    return Optional.ofNullable(
        switch (keyType) {
          case GROUP_EPOCH ->
              new GroupEpochRecord(
                  SHARE,
                  readKey(key, ShareGroupMetadataKey::read).groupId(),
                  value.map(ShareRecordFormat::groupEpoch));
          case TARGET_EPOCH ->
              new TargetEpochRecord(
                  SHARE,
                  readKey(key, ShareGroupTargetAssignmentMetadataKey::read).groupId(),
                  value.map(ShareRecordFormat::targetEpoch));
          case PROFILE -> {
            var of = readKey(key, ShareGroupMemberMetadataKey::read);
            yield new ProfileRecord<>(
                SHARE, of.groupId(), of.memberId(), value.map(ShareRecordFormat::profile));
          }
          case TARGET -> {
            var of = readKey(key, ShareGroupTargetAssignmentMemberKey::read);
            yield new TargetRecord<>(
                SHARE, of.groupId(), of.memberId(), value.map(ShareRecordFormat::target));
          }
          case CURRENT -> {
            var of = readKey(key, ShareGroupCurrentMemberAssignmentKey::read);
            yield new CurrentRecord<>(
                SHARE, of.groupId(), of.memberId(), value.map(ShareRecordFormat::current));
          }
          case STATE_PARTITIONS ->
              new StatePartitionsRecord(
                  readKey(key, ShareGroupStatePartitionMetadataKey::read).groupId(),
                  value.map(StatePartitionsFormat::read));
          case STATE_EPOCH ->
              new StateEpochRecord(
                  value
                      .map(in -> readValue(in, ShareStateEpochValue::read).stateEpoch())
                      .orElse(0));
          default -> null;
        });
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
}
