package io.gofka.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.consumer.ConsumerStoriesTest;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.CommittedOffset;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class GroupRecordTextTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 3);

  private static Optional<GroupRecordText> text(GroupRecord record) {
    GroupRecordCodec codec = new GroupRecordCodec();
    byte[] key = bytes(codec.key(UnpooledByteBufAllocator.DEFAULT, record));
    return GroupRecordText.of(
        key,
        codec
            .value(UnpooledByteBufAllocator.DEFAULT, record)
            .map(GroupRecordTextTest::bytes)
            .orElse(null));
  }

  private static byte[] bytes(ByteBuf buffer) {
    try {
      return ByteBufUtil.getBytes(buffer);
    } finally {
      buffer.release();
    }
  }

  @Test
  void committedOffsetNamesGroupAndPartition() {
    CommittedOffset offset =
        new CommittedOffset(4711, -1, "", 1_000, OptionalLong.empty(), Uuids.ZERO);
    assertEquals(
        Optional.of(new GroupRecordText("billing orders-3", "offset 4711")),
        text(new OffsetRecord("billing", ORDERS, Optional.of(offset))));
  }

  @Test
  void tombstonesSayWhatIsGone() {
    assertEquals(
        Optional.of(new GroupRecordText("billing orders-3", "offset forgotten")),
        text(OffsetRecord.tombstone("billing", ORDERS)));
    assertEquals(
        Optional.of(new GroupRecordText("billing", "group deleted")),
        text(GroupMetadataRecord.tombstone("billing")));
  }

  @Test
  void everyRecordOfAConsumerGroupIsToldInWords() {
    CoordinatorDriver world = new CoordinatorDriver();
    world.topic("orders", 2);
    ConsumerStoriesTest.joinAndLeave(world, "m-1", "orders");

    assertEquals(
        List.of(
            "group m-1: member: client client at /127.0.0.1",
            "group: consumer group, epoch 2",
            "group m-1: target: 2 partitions",
            "group: target assignment of epoch 2",
            "group m-1: member epoch 2: has 2 partitions",
            "group m-1: assignment deleted",
            "group m-1: target deleted",
            "group m-1: member removed",
            "group: target assignment of epoch 3",
            "group: consumer group, epoch 3"),
        world.log().stream()
            .map(record -> text(record).orElseThrow())
            .map(text -> text.about() + ": " + text.said())
            .distinct()
            .dropWhile(line -> !line.contains("m-1"))
            .toList());
  }

  @Test
  void otherBytesHaveNoText() {
    assertEquals(Optional.empty(), GroupRecordText.of(new byte[] {1}, null));
    assertEquals(Optional.empty(), GroupRecordText.of(new byte[] {0, 99, 1}, new byte[3]));
  }
}
