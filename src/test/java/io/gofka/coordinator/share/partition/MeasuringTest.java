package io.gofka.coordinator.share.partition;

import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.ACCEPT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.REJECT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RELEASE;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.partition.message.MeasureShares.Event;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an operator sees of a group. In each test, member "a" holds the offsets 0 to 4. */
class MeasuringTest extends SharePartitionScenario {
  @BeforeEach
  void acquire() {
    set("share.delivery.count.limit", 2);
    log.append(5);
    assertEquals("0-4#1", fetch("a"));
  }

  private long count(Event event) {
    return broker.measure().records().get(event);
  }

  @Test
  void eachEndOfALockIsCountedOnce() {
    assertEquals(ErrorCode.INVALID_REQUEST, send("a", batch(0, 5, ACCEPT)).result());
    acknowledge("a", 0, 4, ACCEPT, ACCEPT, REJECT, RELEASE, RENEW);
    acknowledge("a", 0, 0, ACCEPT);
    assertEquals("3-3#2", fetch("b"));
    disconnect("a");
    pass(LOCK_MS);
    assertEquals(
        Map.of(
            Event.DELIVERED, 6L,
            Event.ACCEPTED, 2L,
            Event.REJECTED, 1L,
            Event.RELEASED, 2L,
            Event.LOCK_EXPIRED, 1L,
            Event.GIVEN_UP, 1L,
            Event.DEAD_LETTER_WRITTEN, 1L),
        broker.measure().records());
  }

  @Test
  void deadLettersWaitUntilTheirTopicTakesThem() {
    set("errors.deadletterqueue.topic.name", "dlq.jobs");
    acknowledge("a", 0, 2, REJECT, REJECT, RELEASE);
    assertEquals("2-2#2", fetch("a"));
    acknowledge("a", 2, 2, RELEASE);
    pass(10_000);
    assertEquals(Map.of(ShareWorld.GROUP, 3L), broker.measure().waitingDeadLetters());
    assertEquals(0, count(Event.DEAD_LETTER_WRITTEN));

    world.deadLetterTopic =
        request -> Future.succeededFuture(request.offsets().get(0).firstOffset() + 1);
    pass(10_000);
    assertEquals(Map.of(), broker.measure().waitingDeadLetters());
    assertEquals(3, count(Event.DEAD_LETTER_WRITTEN));
    assertEquals(1, count(Event.GIVEN_UP));
  }

  @Test
  void groupThatNamesAnEmptyTopicGivesRecordsUpWithoutDeadLetters() {
    set("errors.deadletterqueue.topic.name", "");
    disconnect("a");
    assertEquals("0-4#2", fetch("a"));
    disconnect("a");
    assertEquals(List.of(5L, 0L), List.of(state.startOffset, count(Event.DEAD_LETTER_WRITTEN)));
  }

  @Test
  void newLeaderReportsTheRecordWhoseLastDeliveryWasInterrupted() {
    acknowledge("a", 0, 4, ACCEPT, RELEASE, ACCEPT, ACCEPT, ACCEPT);
    assertEquals("1-1#2", fetch("a"));
    changeLeader();
    assertEquals("", fetch("b"));
    assertEquals(1, count(Event.GIVEN_UP));
    assertEquals(1, count(Event.DEAD_LETTER_WRITTEN));
  }
}
