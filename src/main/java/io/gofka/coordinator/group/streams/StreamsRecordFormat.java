package io.gofka.coordinator.group.streams;

import static io.gofka.common.GroupType.STREAMS;
import static io.gofka.protocol.CoordinatorRecords.readKey;
import static io.gofka.protocol.CoordinatorRecords.readValue;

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
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.StreamsGroupCurrentMemberAssignmentKey;
import io.gofka.protocol.message.StreamsGroupMemberMetadataKey;
import io.gofka.protocol.message.StreamsGroupMetadataKey;
import io.gofka.protocol.message.StreamsGroupMetadataValue;
import io.gofka.protocol.message.StreamsGroupTargetAssignmentMemberKey;
import io.gofka.protocol.message.StreamsGroupTargetAssignmentMetadataKey;
import io.gofka.protocol.message.StreamsGroupTargetAssignmentMetadataValue;
import io.gofka.protocol.message.StreamsGroupTopologyKey;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.Set;

/**
 * The records of streams groups, as Kafka 4.3 writes them. {@link MemberValues} and {@link
 * TopologyValues} have the larger values.
 *
 * <p>The tagged fields ValidatedTopologyEpoch and LastAssignmentConfigs keep their defaults. Here,
 * MetadataHash covers both: it is of the topics and of the number of standbys.
 */
public final class StreamsRecordFormat implements EpochRecordFormat {
  private static final short GROUP_EPOCH = 17;
  private static final short PROFILE = 19;
  private static final short TARGET_EPOCH = 20;
  private static final short TARGET = 21;
  private static final short CURRENT = 22;
  private static final short TOPOLOGY = 23;

  @Override
  public ApiMessage key(EpochRecord record) {
    String groupId = record.groupId();
    if (record instanceof GroupEpochRecord) {
      return new StreamsGroupMetadataKey().groupId(groupId);
    } else if (record instanceof TargetEpochRecord) {
      return new StreamsGroupTargetAssignmentMetadataKey().groupId(groupId);
    } else if (record instanceof ProfileRecord<?> member) {
      return new StreamsGroupMemberMetadataKey().groupId(groupId).memberId(member.memberId());
    } else if (record instanceof TargetRecord<?> member) {
      return new StreamsGroupTargetAssignmentMemberKey()
          .groupId(groupId)
          .memberId(member.memberId());
    } else if (record instanceof CurrentRecord<?> member) {
      return new StreamsGroupCurrentMemberAssignmentKey()
          .groupId(groupId)
          .memberId(member.memberId());
    }
    return new StreamsGroupTopologyKey().groupId(groupId);
  }

  @Override
  @SuppressWarnings("unchecked") // The units of streams groups are tasks.
  public ApiMessage value(EpochRecord record) {
    Object value = record.value().orElseThrow();
    if (value instanceof GroupEpoch group) {
      return new StreamsGroupMetadataValue().epoch(group.epoch()).metadataHash(group.inputHash());
    } else if (value instanceof TargetEpoch target) {
      return new StreamsGroupTargetAssignmentMetadataValue()
          .assignmentEpoch(target.epoch())
          .assignmentTimestamp(target.timestampMs());
    } else if (value instanceof StreamsProfile profile) {
      return MemberValues.of(profile);
    } else if (value instanceof Set<?> target) {
      return MemberValues.of((Set<Task>) target);
    } else if (value instanceof Current<?> current) {
      return MemberValues.of((Current<Task>) current);
    }
    return TopologyValues.of((Topology) value);
  }

  @Override
  public Optional<EpochRecord> read(short keyType, ByteBuf key, Optional<ByteBuf> value) {
    return Optional.ofNullable(
        switch (keyType) {
          case GROUP_EPOCH ->
              new GroupEpochRecord(
                  STREAMS,
                  readKey(key, StreamsGroupMetadataKey::read).groupId(),
                  value.map(StreamsRecordFormat::groupEpoch));
          case TARGET_EPOCH ->
              new TargetEpochRecord(
                  STREAMS,
                  readKey(key, StreamsGroupTargetAssignmentMetadataKey::read).groupId(),
                  value.map(StreamsRecordFormat::targetEpoch));
          case PROFILE -> {
            var of = readKey(key, StreamsGroupMemberMetadataKey::read);
            yield new ProfileRecord<>(
                STREAMS, of.groupId(), of.memberId(), value.map(MemberValues::profile));
          }
          case TARGET -> {
            var of = readKey(key, StreamsGroupTargetAssignmentMemberKey::read);
            yield new TargetRecord<>(
                STREAMS, of.groupId(), of.memberId(), value.map(MemberValues::target));
          }
          case CURRENT -> {
            var of = readKey(key, StreamsGroupCurrentMemberAssignmentKey::read);
            yield new CurrentRecord<>(
                STREAMS, of.groupId(), of.memberId(), value.map(MemberValues::current));
          }
          case TOPOLOGY ->
              new TopologyRecord(
                  readKey(key, StreamsGroupTopologyKey::read).groupId(),
                  value.map(TopologyValues::topology));
          default -> null;
        });
  }

  private static GroupEpoch groupEpoch(ByteBuf bytes) {
    var value = readValue(bytes, StreamsGroupMetadataValue::read);
    return new GroupEpoch(value.epoch(), value.metadataHash());
  }

  private static TargetEpoch targetEpoch(ByteBuf bytes) {
    var value = readValue(bytes, StreamsGroupTargetAssignmentMetadataValue::read);
    return new TargetEpoch(value.assignmentEpoch(), value.assignmentTimestamp());
  }
}
