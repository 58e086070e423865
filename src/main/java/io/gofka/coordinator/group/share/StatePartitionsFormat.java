package io.gofka.coordinator.group.share;

import io.gofka.coordinator.group.share.StatePartitions.Topic;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.CoordinatorRecords;
import io.gofka.protocol.RawTaggedField;
import io.gofka.protocol.message.ShareGroupStatePartitionMetadataValue;
import io.gofka.protocol.message.ShareGroupStatePartitionMetadataValue.TopicInfo;
import io.gofka.protocol.message.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * {@link StatePartitions} as Kafka's ShareGroupStatePartitionMetadataValue.
 *
 * <p>One tagged field is our own, and Kafka's tools skip it: the start offsets of a topic's
 * initializing partitions, an int64 for each, if any is set. Without it, the next coordinator would
 * finish such a partition with {@code share.auto.offset.reset}.
 */
final class StatePartitionsFormat {
  private static final int START_OFFSETS_TAG = 10_000;

  private StatePartitionsFormat() {}

  static ApiMessage write(StatePartitions partitions) {
    var value = new ShareGroupStatePartitionMetadataValue();
    partitions
        .topics()
        .forEach(
            (topicId, topic) -> {
              if (!topic.initializing().isEmpty()) {
                value.initializingTopics().add(initializing(topicId, topic));
              }
              if (!topic.initialized().isEmpty()) {
                value.initializedTopics().add(info(topicId, topic, topic.initialized()));
              }
              if (topic.deleting()) {
                value
                    .deletingTopics()
                    .add(new TopicInfo().topicId(topicId).topicName(topic.name()));
              }
            });
    return value;
  }

  private static TopicPartitionsInfo info(UUID topicId, Topic topic, Set<Integer> partitions) {
    return new TopicPartitionsInfo()
        .topicId(topicId)
        .topicName(topic.name())
        .partitions(List.copyOf(partitions));
  }

  private static TopicPartitionsInfo initializing(UUID topicId, Topic topic) {
    TopicPartitionsInfo info = info(topicId, topic, topic.initializing().keySet());
    if (!topic.hasStartOffsets()) {
      return info;
    }
    ByteBuffer offsets = ByteBuffer.allocate(Long.BYTES * topic.initializing().size());
    topic.initializing().values().forEach(offsets::putLong);
    return info.unknownTaggedFields(
        List.of(new RawTaggedField(START_OFFSETS_TAG, Unpooled.wrappedBuffer(offsets.array()))));
  }

  static StatePartitions read(ByteBuf in) {
    var value = CoordinatorRecords.readValue(in, ShareGroupStatePartitionMetadataValue::read);
    StatePartitions partitions = StatePartitions.NONE;
    for (TopicInfo info : value.deletingTopics()) {
      partitions = partitions.with(info.topicId(), Topic.named(info.topicName()).withDeleting());
    }
    for (TopicPartitionsInfo info : value.initializedTopics()) {
      Topic topic = partitions.topic(info.topicId(), info.topicName());
      for (int index : info.partitions()) {
        topic = topic.withInitialized(index);
      }
      partitions = partitions.with(info.topicId(), topic);
    }
    for (TopicPartitionsInfo info : value.initializingTopics()) {
      Topic topic = partitions.topic(info.topicId(), info.topicName());
      ByteBuf offsets = startOffsets(info);
      for (int index : info.partitions()) {
        topic =
            topic.withInitializing(
                index, offsets.isReadable(Long.BYTES) ? offsets.readLong() : ShareState.NOT_SET);
      }
      partitions = partitions.with(info.topicId(), topic);
    }
    return partitions;
  }

  private static ByteBuf startOffsets(TopicPartitionsInfo info) {
    return info.unknownTaggedFields().stream()
        .filter(field -> field.tag() == START_OFFSETS_TAG)
        .map(field -> field.data().slice())
        .findFirst()
        .orElse(Unpooled.EMPTY_BUFFER);
  }
}
