package io.gofka.coordinator.group.streams;

import static io.gofka.protocol.CoordinatorRecords.readValue;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpoch;
import io.gofka.coordinator.group.epoch.EpochRecordFormat;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.StreamsGroupMetadataValue;
import io.gofka.protocol.message.StreamsGroupTargetAssignmentMetadataValue;
import io.netty.buffer.ByteBuf;

/**
 * The records of streams groups, as Kafka 4.3 writes them. {@link MemberValues} and {@link
 * TopologyValues} have the larger values.
 *
 * <p>The tagged fields ValidatedTopologyEpoch and LastAssignmentConfigs keep their defaults. Here,
 * MetadataHash covers both: it is of the topics and of the number of standbys.
 */
public final class StreamsRecordFormat {
  public static final EpochRecordFormat FORMAT =
      new EpochRecordFormat(GroupType.STREAMS)
          .groupEpoch(17, StreamsRecordFormat::of, StreamsRecordFormat::groupEpoch)
          .profile(19, MemberValues::of, MemberValues::profile)
          .targetEpoch(20, StreamsRecordFormat::of, StreamsRecordFormat::targetEpoch)
          .target(21, MemberValues::of, MemberValues::target)
          .current(22, MemberValues::of, MemberValues::current)
          .groupRow(
              23,
              TopologyRecord.class,
              TopologyRecord::new,
              TopologyValues::of,
              TopologyValues::topology);

  private StreamsRecordFormat() {}

  private static ApiMessage of(GroupEpoch group) {
    return new StreamsGroupMetadataValue().epoch(group.epoch()).metadataHash(group.inputHash());
  }

  private static ApiMessage of(TargetEpoch target) {
    return new StreamsGroupTargetAssignmentMetadataValue()
        .assignmentEpoch(target.epoch())
        .assignmentTimestamp(target.timestampMs());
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
