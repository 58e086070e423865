package io.gofka.coordinator.share.partition;

import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.ACCEPT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.REJECT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RELEASE;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.coordinator.share.partition.message.MeasureShares.Event;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an operator sees of a group. In each test, member "a" holds the offsets 0 to 4. */
class MeasuringTest extends SharePartitionScenario {
  private final Logger logger = (Logger) Loggers.of(ShareGroupShell.class);
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

  @BeforeEach
  void acquire() {
    logged.start();
    logger.addAppender(logged);
    set("share.delivery.count.limit", 2);
    log.append(5);
    assertEquals("0-4#1", fetch("a"));
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(logged);
  }

  private long count(Event event) {
    return broker.measure().records().get(event);
  }

  private List<String> warnings() {
    return logged.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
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
            Event.DEAD_LETTER_WRITTEN, 0L),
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
    assertEquals(List.of(), warnings());
  }

  @Test
  void givingUpWithoutADeadLetterTopicIsLoggedOnceAMinute() {
    acknowledge("a", 0, 4, RELEASE, RELEASE, RELEASE, RELEASE, REJECT);
    assertEquals(List.of(), warnings());
    for (int offset = 0; offset < 4; offset++) {
      pass(offset == 3 ? GivenUpWarning.INTERVAL_MS : 0);
      assertEquals(offset + "-" + offset + "#2", fetch("a", atMost(1)));
      acknowledge("a", offset, offset, RELEASE);
    }
    assertEquals(2, warnings().size());
    assertEquals(
        "Share group workers has given up records at its delivery limit of 2: offsets 0 of jobs-0."
            + " They are not delivered again. To keep such records, set the group's"
            + " errors.deadletterqueue.topic.name; for more attempts, raise its"
            + " share.delivery.count.limit",
        warnings().get(0));
    assertTrue(warnings().get(1).contains("offsets 3 of jobs-0, and 2 more since the last"));
  }

  @Test
  void newLeaderReportsTheRecordWhoseLastDeliveryWasInterrupted() {
    acknowledge("a", 0, 4, ACCEPT, RELEASE, ACCEPT, ACCEPT, ACCEPT);
    assertEquals("1-1#2", fetch("a"));
    changeLeader();
    assertEquals("", fetch("b"));
    assertEquals(1, count(Event.GIVEN_UP));
    assertTrue(warnings().get(0).contains("offsets 1 of jobs-0."), warnings()::toString);
  }

  @Test
  void warningJoinsNeighboursAndNamesABoundedNumberOfRanges() {
    List<Run> runs =
        LongStream.range(0, 100)
            .filter(offset -> offset % 3 != 2)
            .mapToObj(offset -> Run.untouched(offset, offset + 1))
            .toList();
    String line = new GivenUpWarning("g").onGivenUp(ShareWorld.FIRST, runs, 2, 0).orElseThrow();
    assertTrue(line.contains("offsets 0-1, 3-4, "), line);
    assertTrue(line.contains(", 27-28 and 47 others of jobs-0."), line);
  }
}
