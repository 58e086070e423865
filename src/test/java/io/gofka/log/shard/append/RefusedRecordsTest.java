package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.QuietRecovery;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Records that were answered with an error are not there after the next start, though whole batches
 * of them may have reached the file. A time-out says that they may be.
 */
@ExtendWith(QuietRecovery.class)
class RefusedRecordsTest {
  private static final Map<String, String> SYNCED = Map.of("gofka.durability", "fsync");
  private static final List<String> KEPT = List.of("0=kept");

  private final MemoryDisk memory = new MemoryDisk();
  private final FaultyDisk disk = new FaultyDisk(memory, "memory");
  private final ShardFixture fixture = new ShardFixture(disk);

  @BeforeEach
  void start() throws IOException {
    fixture.start();
  }

  private TopicIdPartition topicWithARecord(Map<String, String> overrides) {
    TopicIdPartition partition = fixture.create("topic", overrides);
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(partition, "kept"));
    return partition;
  }

  /** Two appends go out in one write, of which the disk has room for the first. */
  @Test
  void batchThatFoundRoomBeforeTheDiskWasFullIsGoneAfterAKill() throws IOException {
    TopicIdPartition partition = topicWithARecord(Map.of());
    disk.fail(Fault.FULL, 2, true);
    List<ErrorCode> errors = fixture.errorsOfAppends(partition, "first", "second");
    assertEquals(List.of(ErrorCode.KAFKA_STORAGE_ERROR, ErrorCode.KAFKA_STORAGE_ERROR), errors);
    memory.kill();
    disk.heal();
    fixture.start();
    assertEquals(KEPT, fixture.records(partition));
  }

  @Test
  void afterALossOfPowerOnlyATimeOutLeavesOpenWhetherTheBatchIsThere() throws IOException {
    for (int operation = 1; operation <= 5; operation++) {
      for (long seed = 0; seed < 20; seed++) {
        new RefusedRecordsTest().losePowerAfterFailureOf(operation, new Random(seed));
      }
    }
  }

  private void losePowerAfterFailureOf(int operation, Random random) throws IOException {
    start();
    TopicIdPartition partition = topicWithARecord(SYNCED);
    disk.fail(Fault.EIO, operation, false);
    ErrorCode error = fixture.errorOfAppend(partition, "refused");
    disk.losePower(random);
    disk.heal();
    fixture.start();
    List<String> after = fixture.records(partition);
    List<String> both = List.of("0=kept", "1=refused");
    String when = "after a failure of operation " + operation;
    switch (error) {
      case KAFKA_STORAGE_ERROR -> assertEquals(KEPT, after, when);
      case REQUEST_TIMED_OUT -> assertTrue(after.equals(KEPT) || after.equals(both), when);
      default -> {
        assertEquals(ErrorCode.NONE, error);
        assertEquals(both, after, when);
      }
    }
  }

  /** Nothing can be said of them: a client takes any other error for a refusal. */
  @Test
  void batchThatCanNotBeTakenBackIsAnsweredWithATimeOut() throws IOException {
    TopicIdPartition partition = topicWithARecord(Map.of());
    disk.fail(Fault.EIO, 2, true);
    List<ErrorCode> errors = fixture.errorsOfAppends(partition, "first", "second");
    assertEquals(List.of(ErrorCode.REQUEST_TIMED_OUT, ErrorCode.REQUEST_TIMED_OUT), errors);
  }
}
