package io.gofka.coordinator.share.partition;

import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.ACCEPT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.GAP;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.REJECT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RELEASE;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How locks end. In each test, member "a" holds the offsets 0 to 4. */
class AcknowledgingTest extends SharePartitionScenario {
  @BeforeEach
  void acquire() {
    log.append(5);
    assertEquals("0-4#1", fetch("a"));
  }

  @Test
  void onlyReleasedRecordsComeAgain() {
    acknowledge("a", 0, 4, ACCEPT, RELEASE, REJECT, GAP, RELEASE);
    assertEquals("1-1#2 4-4#2", fetch("b"));
    assertEquals(1, state.startOffset);
  }

  @Test
  void oneRecordOfAnotherMemberRefusesAllAcknowledgementsOfThePartition() {
    log.append(1);
    assertEquals("5-5#1", fetch("b"));
    assertEquals(
        ErrorCode.INVALID_RECORD_STATE,
        send("a", batch(0, 4, ACCEPT), batch(5, 5, ACCEPT)).result());
    disconnect("a");
    assertEquals("0-4#2", fetch("c"));
  }

  @Test
  void malformedBatchesAreRefused() {
    for (AcknowledgeRecords.Batch second :
        List.of(
            batch(1, 2, ACCEPT),
            batch(3, 2, ACCEPT),
            batch(2, 4),
            batch(2, 4, ACCEPT, ACCEPT),
            batch(2, 5, ACCEPT),
            batch(2, Long.MAX_VALUE, ACCEPT))) {
      assertEquals(ErrorCode.INVALID_REQUEST, send("a", batch(0, 1, ACCEPT), second).result());
    }
    assertEquals(0, state.startOffset);
  }

  @Test
  void expiredLockWakesAWaitingMemberAndCanNotBeAcknowledged() {
    pass(LOCK_MS - 1);
    Future<String> waiting = ask("b", atMost(2));
    assertFalse(waiting.isComplete());
    pass(1);
    assertEquals("0-1#2", waiting.result());
    assertEquals(ErrorCode.INVALID_RECORD_STATE, send("a", batch(4, 4, ACCEPT)).result());
  }

  @Test
  void skippedTimeEndsLocks() {
    broker.onTimeSkipped(LOCK_MS);
    assertEquals("0-4#2", fetch("b"));
    assertEquals("", fetch("c"));
  }

  @Test
  void renewedLockBeginsAgainWithoutAnotherDelivery() { // KIP-1222
    pass(LOCK_MS / 2);
    acknowledge("a", 1, 2, RENEW);
    pass(LOCK_MS - 1);
    assertEquals("0-0#2 3-4#2", fetch("b"));
    pass(1);
    assertEquals("1-2#2", fetch("b"));
  }

  @Test
  void renewingCanBeTurnedOff() {
    set("share.renew.acknowledge.enable", false);
    assertEquals(ErrorCode.INVALID_RECORD_STATE, send("a", batch(0, 4, RENEW)).result());
  }

  @Test
  void recordBelowTheStartCanBeAcceptedAgainButNotRenewed() {
    acknowledge("a", 0, 0, ACCEPT);
    acknowledge("a", 0, 0, ACCEPT);
    assertEquals(ErrorCode.INVALID_RECORD_STATE, send("a", batch(0, 0, RENEW)).result());
  }

  @Test
  void loweredLimitAppliesToRecordsThatAreAvailable() {
    disconnect("a");
    assertEquals("0-4#2", fetch("a"));
    disconnect("a");
    set("share.delivery.count.limit", 2);
    assertEquals("", fetch("a"));
    assertEquals(5, state.startOffset);
  }

  @Test
  void disconnectEndsTheWaitOfTheMemberSoThatItGetsNothingBack() {
    Future<String> waiting = ask("a", atMost(5));
    disconnect("a");
    assertEquals("", waiting.result());
    assertEquals("0-4#2", fetch("b"));
  }
}
