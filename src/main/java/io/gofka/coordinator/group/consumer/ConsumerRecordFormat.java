package io.gofka.coordinator.group.consumer;

import static io.gofka.common.GroupType.CONSUMER;
import static io.gofka.protocol.CoordinatorRecords.readKey;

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
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ConsumerGroupCurrentMemberAssignmentKey;
import io.gofka.protocol.message.ConsumerGroupMemberMetadataKey;
import io.gofka.protocol.message.ConsumerGroupMetadataKey;
import io.gofka.protocol.message.ConsumerGroupMetadataValue;
import io.gofka.protocol.message.ConsumerGroupRegularExpressionKey;
import io.gofka.protocol.message.ConsumerGroupTargetAssignmentMemberKey;
import io.gofka.protocol.message.ConsumerGroupTargetAssignmentMetadataKey;
import io.gofka.protocol.message.ConsumerGroupTargetAssignmentMetadataValue;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.Set;

/**
 * The keys of the records of consumer groups, as Kafka 4.3 writes them; {@link ConsumerValues} has
 * the values.
 */
public final class ConsumerRecordFormat implements EpochRecordFormat {
  private static final short GROUP_EPOCH = 3;
  private static final short PROFILE = 5;
  private static final short TARGET_EPOCH = 6;
  private static final short TARGET = 7;
  private static final short CURRENT = 8;
  private static final short REGEX = 16;

  @Override
  public ApiMessage key(EpochRecord record) {
    String groupId = record.groupId();
    if (record instanceof GroupEpochRecord) {
      return new ConsumerGroupMetadataKey().groupId(groupId);
    } else if (record instanceof TargetEpochRecord) {
      return new ConsumerGroupTargetAssignmentMetadataKey().groupId(groupId);
    } else if (record instanceof ProfileRecord<?> member) {
      return new ConsumerGroupMemberMetadataKey().groupId(groupId).memberId(member.memberId());
    } else if (record instanceof TargetRecord<?> member) {
      return new ConsumerGroupTargetAssignmentMemberKey()
          .groupId(groupId)
          .memberId(member.memberId());
    } else if (record instanceof CurrentRecord<?> member) {
      return new ConsumerGroupCurrentMemberAssignmentKey()
          .groupId(groupId)
          .memberId(member.memberId());
    }
    return new ConsumerGroupRegularExpressionKey()
        .groupId(groupId)
        .regularExpression(((RegexRecord) record).regex());
  }

  @Override
  @SuppressWarnings("unchecked") // The units of consumer groups are partitions.
  public ApiMessage value(EpochRecord record) {
    Object value = record.value().orElseThrow();
    if (value instanceof GroupEpoch group) {
      return new ConsumerGroupMetadataValue().epoch(group.epoch()).metadataHash(group.inputHash());
    } else if (value instanceof TargetEpoch target) {
      return new ConsumerGroupTargetAssignmentMetadataValue()
          .assignmentEpoch(target.epoch())
          .assignmentTimestamp(target.timestampMs());
    } else if (value instanceof ConsumerProfile profile) {
      return ConsumerValues.of(profile);
    } else if (value instanceof Set<?> target) {
      return ConsumerValues.of((Set<PartitionId>) target);
    } else if (value instanceof Current<?> current) {
      return ConsumerValues.of((Current<PartitionId>) current);
    }
    return ConsumerValues.of((RegexRecord.Matches) value);
  }

  @Override
  public Optional<EpochRecord> read(short keyType, ByteBuf key, Optional<ByteBuf> value) {
    return Optional.ofNullable(
        switch (keyType) {
          case GROUP_EPOCH ->
              new GroupEpochRecord(
                  CONSUMER,
                  readKey(key, ConsumerGroupMetadataKey::read).groupId(),
                  value.map(ConsumerValues::groupEpoch));
          case TARGET_EPOCH ->
              new TargetEpochRecord(
                  CONSUMER,
                  readKey(key, ConsumerGroupTargetAssignmentMetadataKey::read).groupId(),
                  value.map(ConsumerValues::targetEpoch));
          case PROFILE -> {
            var of = readKey(key, ConsumerGroupMemberMetadataKey::read);
            yield new ProfileRecord<>(
                CONSUMER, of.groupId(), of.memberId(), value.map(ConsumerValues::profile));
          }
          case TARGET -> {
            var of = readKey(key, ConsumerGroupTargetAssignmentMemberKey::read);
            yield new TargetRecord<>(
                CONSUMER, of.groupId(), of.memberId(), value.map(ConsumerValues::target));
          }
          case CURRENT -> {
            var of = readKey(key, ConsumerGroupCurrentMemberAssignmentKey::read);
            yield new CurrentRecord<>(
                CONSUMER, of.groupId(), of.memberId(), value.map(ConsumerValues::current));
          }
          case REGEX -> {
            var of = readKey(key, ConsumerGroupRegularExpressionKey::read);
            yield new RegexRecord(
                of.groupId(), of.regularExpression(), value.map(ConsumerValues::matches));
          }
          default -> null;
        });
  }
}
