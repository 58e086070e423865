package io.gofka.coordinator.share.partition;

import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.ACCEPT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Limits;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Mode;
import io.vertx.core.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test begins with a backoff of a second, and with offset 0 delivered to the member "a". */
class BackoffBetweenDeliveriesTest extends SharePartitionScenario {
  private static final String BACKOFF = "gofka.share.retry.backoff.ms";

  @BeforeEach
  void deliverOneRecord() {
    set(BACKOFF, 1_000);
    log.append(1);
    assertEquals("0-0#1", fetch("a"));
  }

  private void assertWaitingFetchGets(String records, long afterMs) {
    Future<String> answer =
        ask("a", new Limits(500, 500, 1, Integer.MAX_VALUE, 100_000, Mode.RECORD_LIMIT));
    pass(afterMs - 1);
    assertFalse(answer.isComplete(), answer::result);
    pass(1);
    assertEquals(records, answer.result());
  }

  @Test
  void backoffDoublesUpToItsMaximumAndTheLastDeliveryHasNone() {
    set("gofka.share.retry.backoff.max.ms", 5_000);
    int count = 1;
    for (int backoffMs : new int[] {1_000, 2_000, 4_000, 5_000}) {
      acknowledge("a", 0, 0, RELEASE);
      assertWaitingFetchGets("0-0#" + ++count, backoffMs);
    }
    acknowledge("a", 0, 0, RELEASE);
    assertEquals(1, state.startOffset);
  }

  @Test
  void otherRecordsGoOn() {
    acknowledge("a", 0, 0, RELEASE);
    log.append(3);
    assertEquals("1-3#1", fetch("b"));
    acknowledge("b", 1, 3, ACCEPT);
    assertEquals(ErrorCode.INVALID_RECORD_STATE, send("a", batch(0, 0, ACCEPT)).result());
    assertWaitingFetchGets("0-0#2", 1_000);
  }

  @Test
  void expiredLockAndLostConnectionBackOffToo() {
    assertWaitingFetchGets("0-0#2", LOCK_MS + 1_000);
    disconnect("a");
    assertWaitingFetchGets("0-0#3", 2_000);
  }

  @Test
  void outageUsesUpTheDeliveriesOfNoMoreRecordsThanMayBeLocked() {
    set("share.partition.max.record.locks", 100);
    log.append(300);
    assertEquals("1-99#1", fetch("a"));
    acknowledge("a", 0, 99, RELEASE);
    assertWaitingFetchGets("0-99#2", 1_000);
  }

  @Test
  void newLeaderBeginsTheBackoffAgain() {
    acknowledge("a", 0, 0, RELEASE);
    pass(600);
    changeLeader();
    assertWaitingFetchGets("0-0#2", 1_000);
  }

  @Test
  void changedSettingsApplyToRecordsThatWait() {
    acknowledge("a", 0, 0, RELEASE);
    pass(100);
    set(BACKOFF, 300);
    assertWaitingFetchGets("0-0#2", 200);
    acknowledge("a", 0, 0, RELEASE);
    set(BACKOFF, 0);
    assertEquals("0-0#3", ask("a", atMost(1)).result());
    set(BACKOFF, 1_000);
    acknowledge("a", 0, 0, RELEASE);
    set("share.delivery.count.limit", 3);
    pass(0);
    assertEquals(1, state.startOffset);
  }

  @Test
  void memberThatComesSeldomFindsTheBackoffOver() {
    disconnect("a");
    pass(3 * ShareGroupsShell.IDLE_MS);
    assertEquals("0-0#2", fetch("b"));
  }

  @Test
  void partitionOfADeletedGroupLeavesTheMemory() {
    disconnect("a");
    state.exists = false;
    pass(3 * ShareGroupsShell.IDLE_MS);
    int reads = log.reads;
    holdCoordinator();
    assertEquals("", fetch("b"));
    assertEquals(reads, log.reads, "it waits for the state");
  }
}
