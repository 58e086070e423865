package io.gofka.coordinator.share.state;

import static io.gofka.coordinator.share.state.DeliveryState.ACKNOWLEDGED;
import static io.gofka.coordinator.share.state.DeliveryState.ARCHIVED;
import static io.gofka.coordinator.share.state.DeliveryState.AVAILABLE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.state.ShareRecord.Snapshot;
import io.gofka.coordinator.share.state.ShareRecord.Tombstone;
import io.gofka.coordinator.share.state.ShareRecord.Update;
import io.gofka.protocol.WireException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordHelpers;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordSerde;
import org.apache.kafka.coordinator.share.ShareGroupOffset;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.persister.PersisterStateBatch;
import org.junit.jupiter.api.Test;

/** The records and keys are those that Kafka's own classes make. */
class ShareRecordCodecTest {
  private static final String GROUP = "bill:ing-ü";
  private static final Uuid TOPIC = new Uuid(-5, 1L << 60);
  private static final ShareKey KEY =
      new ShareKey(GROUP, new PartitionId(new UUID(-5, 1L << 60), 7));
  private static final List<StateBatch> BATCHES =
      List.of(
          new StateBatch(100, 109, ACKNOWLEDGED, 1),
          new StateBatch(110, 110, AVAILABLE, 4),
          new StateBatch(120, 121, ARCHIVED, 5));

  private final ShareRecordCodec codec = new ShareRecordCodec();
  private final ShareCoordinatorRecordSerde serde = new ShareCoordinatorRecordSerde();

  private static ShareGroupOffset kafkas(int stateOfLastBatch) {
    return new ShareGroupOffset.Builder()
        .setSnapshotEpoch(2)
        .setStateEpoch(3)
        .setLeaderEpoch(4)
        .setStartOffset(100)
        .setDeliveryCompleteCount(12)
        .setCreateTimestamp(1_000)
        .setWriteTimestamp(2_000)
        .setStateBatches(
            List.of(
                new PersisterStateBatch(100, 109, (byte) 2, (short) 1),
                new PersisterStateBatch(110, 110, (byte) 0, (short) 4),
                new PersisterStateBatch(120, 121, (byte) stateOfLastBatch, (short) 5)))
        .build();
  }

  private Optional<ShareRecord> read(CoordinatorRecord record) {
    return codec.read(
        Unpooled.wrappedBuffer(serde.serializeKey(record)),
        Optional.ofNullable(serde.serializeValue(record)).map(Unpooled::wrappedBuffer));
  }

  private static byte[] bytes(ByteBuf buffer) {
    byte[] bytes = ByteBufUtil.getBytes(buffer);
    buffer.release();
    return bytes;
  }

  private void assertSameBytes(CoordinatorRecord kafkas, ShareRecord ours) {
    assertArrayEquals(
        serde.serializeKey(kafkas), bytes(codec.key(UnpooledByteBufAllocator.DEFAULT, ours)));
    assertArrayEquals(
        serde.serializeValue(kafkas),
        codec
            .value(UnpooledByteBufAllocator.DEFAULT, ours)
            .map(ShareRecordCodecTest::bytes)
            .orElse(null));
    assertEquals(Optional.of(ours), read(kafkas));
  }

  @Test
  void snapshotUpdateAndTombstoneHaveKafkasBytes() {
    assertSameBytes(
        ShareCoordinatorRecordHelpers.newShareSnapshotRecord(GROUP, TOPIC, 7, kafkas(4)),
        new Snapshot(
            KEY, 2, new ShareState(3, 4, 100, 12, BATCHES), 1_000, 2_000, LogEpochs.UNKNOWN));
    assertSameBytes(
        ShareCoordinatorRecordHelpers.newShareUpdateRecord(GROUP, TOPIC, 7, kafkas(4)),
        new Update(KEY, 2, 4, 100, 12, BATCHES));
    assertSameBytes(
        ShareCoordinatorRecordHelpers.newShareStateTombstoneRecord(GROUP, TOPIC, 7),
        new Tombstone(KEY));
  }

  @Test
  void unknownDeliveryStateMakesTheRecordUnreadable() {
    var record = ShareCoordinatorRecordHelpers.newShareUpdateRecord(GROUP, TOPIC, 7, kafkas(9));
    assertThrows(WireException.class, () -> read(record));
  }

  @Test
  void coordinatorKeyIsKafkas() {
    String kafkas = SharePartitionKey.asCoordinatorKey(GROUP, TOPIC, 7);
    assertEquals(kafkas, KEY.coordinatorKey());
    assertEquals(Optional.of(KEY), ShareKey.parse(kafkas));
    for (String wrong :
        List.of(
            "",
            ":",
            "::",
            "group",
            "group:1",
            "g:topic:1",
            ":" + TOPIC + ":1",
            "g:" + TOPIC + ":x")) {
      assertEquals(Optional.empty(), ShareKey.parse(wrong), wrong);
    }
  }
}
