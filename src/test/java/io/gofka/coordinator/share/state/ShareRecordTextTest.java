package io.gofka.coordinator.share.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.PartitionId;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ShareRecordTextTest {
  private static final ShareKey KEY = new ShareKey("jobs", new PartitionId(new UUID(0, 1), 3));

  private static Optional<ShareRecordText> text(ShareRecord record) {
    ShareRecordCodec codec = new ShareRecordCodec();
    ByteBufAllocator heap = new UnpooledByteBufAllocator(false, true);
    return ShareRecordText.of(
        ByteBufUtil.getBytes(codec.key(heap, record)),
        codec.value(heap, record).map(ByteBufUtil::getBytes).orElse(null));
  }

  @Test
  void updateTellsStartOffsetAndRanges() {
    List<StateBatch> batches =
        List.of(
            new StateBatch(40, 40, DeliveryState.AVAILABLE, 2),
            new StateBatch(42, 45, DeliveryState.ACKNOWLEDGED, 1));

    assertEquals(
        Optional.of(
            new ShareRecordText(
                "jobs:AAAAAAAAAAAAAAAAAAAAAQ:3",
                "update: start offset 40, 40 available (deliveries: 2), 42-45 acknowledged (deliveries: 1)")),
        text(new ShareRecord.Update(KEY, 0, 0, 40, 4, batches)));
  }

  @Test
  void tombstoneIsToldAndOtherBytesAreNot() {
    assertEquals("state deleted", text(new ShareRecord.Tombstone(KEY)).orElseThrow().said());
    assertEquals(Optional.empty(), ShareRecordText.of(new byte[] {0, 0, 9}, new byte[3]));
  }
}
