package io.gofka.coordinator.group.consumer;

import static io.gofka.protocol.CoordinatorRecords.readKey;
import static io.gofka.protocol.CoordinatorRecords.readValue;

import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpoch;
import io.gofka.coordinator.group.epoch.EpochRecordFormat;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ConsumerGroupCurrentMemberAssignmentValue;
import io.gofka.protocol.message.ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions;
import io.gofka.protocol.message.ConsumerGroupMemberMetadataValue;
import io.gofka.protocol.message.ConsumerGroupMemberMetadataValue.ClassicMemberMetadata;
import io.gofka.protocol.message.ConsumerGroupMemberMetadataValue.ClassicProtocol;
import io.gofka.protocol.message.ConsumerGroupMetadataValue;
import io.gofka.protocol.message.ConsumerGroupRegularExpressionKey;
import io.gofka.protocol.message.ConsumerGroupRegularExpressionValue;
import io.gofka.protocol.message.ConsumerGroupTargetAssignmentMemberValue;
import io.gofka.protocol.message.ConsumerGroupTargetAssignmentMetadataValue;
import io.netty.buffer.ByteBuf;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The records of consumer groups, as Kafka 4.3 writes them. */
public final class ConsumerRecordFormat {
  public static final EpochRecordFormat FORMAT =
      new EpochRecordFormat(GroupType.CONSUMER)
          .groupEpoch(3, ConsumerRecordFormat::of, ConsumerRecordFormat::groupEpoch)
          .profile(5, ConsumerRecordFormat::of, ConsumerRecordFormat::profile)
          .targetEpoch(6, ConsumerRecordFormat::of, ConsumerRecordFormat::targetEpoch)
          .target(7, ConsumerRecordFormat::of, ConsumerRecordFormat::target)
          .current(8, ConsumerRecordFormat::of, ConsumerRecordFormat::current)
          .row(
              16,
              RegexRecord.class,
              ConsumerRecordFormat::regexKey,
              (RegexRecord.Matches matches) -> of(matches),
              ConsumerRecordFormat::regexRecord);

  private ConsumerRecordFormat() {}

  private static ApiMessage of(GroupEpoch group) {
    return new ConsumerGroupMetadataValue().epoch(group.epoch()).metadataHash(group.inputHash());
  }

  private static ApiMessage of(TargetEpoch target) {
    return new ConsumerGroupTargetAssignmentMetadataValue()
        .assignmentEpoch(target.epoch())
        .assignmentTimestamp(target.timestampMs());
  }

  private static GroupEpoch groupEpoch(ByteBuf in) {
    var value = readValue(in, ConsumerGroupMetadataValue::read);
    return new GroupEpoch(value.epoch(), value.metadataHash());
  }

  private static TargetEpoch targetEpoch(ByteBuf in) {
    var value = readValue(in, ConsumerGroupTargetAssignmentMetadataValue::read);
    return new TargetEpoch(value.assignmentEpoch(), value.assignmentTimestamp());
  }

  private static ApiMessage of(ConsumerProfile profile) {
    return new ConsumerGroupMemberMetadataValue()
        .instanceId(profile.client().instanceId().orElse(null))
        .rackId(profile.client().rackId().orElse(null))
        .clientId(profile.client().clientId())
        .clientHost(profile.client().clientHost())
        .subscribedTopicNames(List.copyOf(profile.topics()))
        .subscribedTopicRegex(profile.regex().orElse(""))
        .rebalanceTimeoutMs(profile.rebalanceTimeoutMs())
        .serverAssignor(profile.assignor().orElse(null))
        .classicMemberMetadata(profile.classic().map(ConsumerRecordFormat::of).orElse(null));
  }

  private static ClassicMemberMetadata of(ConsumerProfile.Classic classic) {
    return new ClassicMemberMetadata()
        .sessionTimeoutMs(classic.sessionTimeoutMs())
        .supportedProtocols(
            classic.protocols().stream()
                .map(
                    protocol ->
                        new ClassicProtocol()
                            .name(protocol.name())
                            .metadata(protocol.metadata().toByteBuf()))
                .toList());
  }

  private static ConsumerProfile profile(ByteBuf in) {
    var value = readValue(in, ConsumerGroupMemberMetadataValue::read);
    return new ConsumerProfile(
        new Profile.Client(
            Optional.ofNullable(value.instanceId()),
            Optional.ofNullable(value.rackId()),
            value.clientId(),
            value.clientHost()),
        value.rebalanceTimeoutMs(),
        new TreeSet<>(value.subscribedTopicNames()),
        Optional.ofNullable(value.subscribedTopicRegex()).filter(regex -> !regex.isEmpty()),
        Optional.ofNullable(value.serverAssignor()),
        Optional.ofNullable(value.classicMemberMetadata()).map(ConsumerRecordFormat::classic));
  }

  private static ConsumerProfile.Classic classic(ClassicMemberMetadata value) {
    return new ConsumerProfile.Classic(
        value.sessionTimeoutMs(),
        value.supportedProtocols().stream()
            .map(
                protocol ->
                    new JoinGroup.Protocol(protocol.name(), Bytes.copyOf(protocol.metadata())))
            .toList());
  }

  private static ApiMessage of(Set<PartitionId> target) {
    return new ConsumerGroupTargetAssignmentMemberValue()
        .topicPartitions(
            PartitionId.byTopic(
                target,
                (topicId, partitions) ->
                    new ConsumerGroupTargetAssignmentMemberValue.TopicPartition()
                        .topicId(topicId)
                        .partitions(partitions)));
  }

  private static Set<PartitionId> target(ByteBuf in) {
    Set<PartitionId> target = new TreeSet<>();
    for (var topic :
        readValue(in, ConsumerGroupTargetAssignmentMemberValue::read).topicPartitions()) {
      topic.partitions().forEach(index -> target.add(new PartitionId(topic.topicId(), index)));
    }
    return Collections.unmodifiableSet(target);
  }

  private static ApiMessage of(Current<PartitionId> current) {
    return new ConsumerGroupCurrentMemberAssignmentValue()
        .memberEpoch(current.memberEpoch())
        .previousMemberEpoch(current.previousEpoch())
        .state(current.state().code())
        .assignedPartitions(withEpochs(current.assigned()))
        .partitionsPendingRevocation(withEpochs(current.revoking()));
  }

  private static List<TopicPartitions> withEpochs(Map<PartitionId, Integer> epochs) {
    return PartitionId.byTopic(
        epochs.keySet(),
        (topicId, partitions) ->
            new TopicPartitions()
                .topicId(topicId)
                .partitions(partitions)
                .assignmentEpochs(
                    partitions.stream()
                        .map(index -> epochs.get(new PartitionId(topicId, index)))
                        .toList()));
  }

  private static Current<PartitionId> current(ByteBuf in) {
    var value = readValue(in, ConsumerGroupCurrentMemberAssignmentValue::read);
    int epoch = value.memberEpoch();
    return new Current<>(
        epoch,
        value.previousMemberEpoch(),
        Current.State.of(value.state()),
        epochs(value.assignedPartitions(), epoch),
        epochs(value.partitionsPendingRevocation(), epoch));
  }

  /** Records of Kafka before 4.3 have no epochs of single partitions. */
  private static Map<PartitionId, Integer> epochs(List<TopicPartitions> topics, int memberEpoch) {
    Map<PartitionId, Integer> epochs = new TreeMap<>();
    for (TopicPartitions topic : topics) {
      List<Integer> told = topic.assignmentEpochs() == null ? List.of() : topic.assignmentEpochs();
      for (int i = 0; i < topic.partitions().size(); i++) {
        epochs.put(
            new PartitionId(topic.topicId(), topic.partitions().get(i)),
            i < told.size() ? told.get(i) : Math.max(0, memberEpoch));
      }
    }
    return epochs;
  }

  private static ApiMessage regexKey(RegexRecord record) {
    return new ConsumerGroupRegularExpressionKey()
        .groupId(record.groupId())
        .regularExpression(record.regex());
  }

  private static RegexRecord regexRecord(ByteBuf key, Optional<ByteBuf> value) {
    var of = readKey(key, ConsumerGroupRegularExpressionKey::read);
    return new RegexRecord(
        of.groupId(), of.regularExpression(), value.map(ConsumerRecordFormat::matches));
  }

  private static ApiMessage of(RegexRecord.Matches matches) {
    return new ConsumerGroupRegularExpressionValue()
        .topics(List.copyOf(matches.topics()))
        .version(matches.metadataOffset())
        .timestamp(matches.timestampMs());
  }

  private static RegexRecord.Matches matches(ByteBuf in) {
    var value = readValue(in, ConsumerGroupRegularExpressionValue::read);
    return new RegexRecord.Matches(
        Collections.unmodifiableSortedSet(new TreeSet<>(value.topics())),
        value.version(),
        value.timestamp());
  }
}
