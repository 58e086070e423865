package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.MeasurePartitions;
import io.gofka.metadata.image.TierPointer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Where a tiered partition begins for clients, and on each disk. */
class TieredStartTest {
  private TieredShards tiered;

  @BeforeEach
  void start() throws IOException {
    tiered = new TieredShards();
  }

  @AfterEach
  void stop() {
    tiered.cluster.stop();
  }

  private void assertClientsSeeStart(long expected) {
    LogShard shard = tiered.cluster.broker(tiered.leader()).shard();
    assertEquals(expected, tiered.offset(FindOffsets.EARLIEST));
    long end = tiered.offset(FindOffsets.LATEST);
    assertEquals(expected, tiered.read(tiered.leader(), end).logStartOffset());
    assertEquals(expected, tiered.produce(end, 0).logStartOffset());
    var measured = shard.queries().measure(new MeasurePartitions(List.of(tiered.id)));
    assertEquals(expected, measured.get(0).logStartOffset());
  }

  /** The bucket has 2 to 4, and the leader, broker 2, has 4 to 6. */
  private void leadWithoutUploadedRecords() throws IOException {
    tiered.appendPlain(6);
    tiered.raiseStart(2);
    tiered.upload(4);
    tiered.connect();
    tiered.elect(2);
  }

  @Test
  void clientsSeeThePointersStartAndRecordsInTheBucketAreNeverOutOfRange() throws IOException {
    leadWithoutUploadedRecords();
    assertClientsSeeStart(2);
    assertEquals(4, tiered.offset(FindOffsets.EARLIEST_LOCAL));
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, tiered.read(2, 1).error());
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, tiered.read(2, 3).error());
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, tiered.read(1, 3).error());
    assertEquals(ErrorCode.NONE, tiered.read(1, 4).error());
  }

  @Test
  void recordsDeletedBeforeTheTopicWasTieredStayDeleted() {
    tiered.appendPlain(5);
    tiered.cluster.deleteBefore(tiered.id, 3);
    tiered.commit(TierPointer.EMPTY);
    assertClientsSeeStart(3);
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, tiered.read(1, 2).error());
  }

  @Test
  void switchingOffLeavesTheLocalRecords() throws IOException {
    leadWithoutUploadedRecords();
    tiered.cluster.tier(tiered.id, Optional.empty());
    assertClientsSeeStart(4);
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, tiered.read(2, 3).error());
  }

  @Test
  void switchingOffDoesNotBringBackRecordsBeforeThePointersStart() {
    tiered.appendPlain(5);
    tiered.raiseStart(3);
    tiered.cluster.tier(tiered.id, Optional.empty());
    assertClientsSeeStart(3);
  }
}
