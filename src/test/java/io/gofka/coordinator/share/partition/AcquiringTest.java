package io.gofka.coordinator.share.partition;

import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.ACCEPT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Limits;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Mode;
import io.gofka.log.message.ReadResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which records a member gets, and when. */
class AcquiringTest extends SharePartitionScenario {
  private static final int ANY_BYTES = Integer.MAX_VALUE;

  @Test
  void recordLimitSplitsABatchAmongMembers() { // KIP-1206
    log.append(10);
    assertEquals("0-3#1", fetch("a", atMost(4)));
    assertEquals("4-9#1", fetch("b"));
    assertEquals("", fetch("c"));
  }

  @Test
  void batchOptimizedEndsWithAWholeBatchAndMakesRangesOfTheBatchSize() {
    IntStream.range(0, 5).forEach(i -> log.append(3));
    var limits = new Limits(10, 5, 1, ANY_BYTES, WAIT_MS, Mode.BATCH_OPTIMIZED);
    assertEquals("0-5#1 6-11#1", fetch("a", limits));
  }

  @Test
  void onlyTheFirstBatchOfAnAnswerMayExceedMaxBytes() {
    assigned = List.of(ShareWorld.FIRST, ShareWorld.SECOND);
    world.logs.forEach(one -> one.append(3));
    log.append(3);
    assertEquals("0-2#1", fetch("a", new Limits(100, 100, 1, 1, WAIT_MS, Mode.RECORD_LIMIT)));
    assertEquals(
        "second:0-2#1", fetch("a", new Limits(100, 100, 1, 500, WAIT_MS, Mode.RECORD_LIMIT)));
  }

  @Test
  void locksAreLimitedButOneLockedRecordDoesNotHoldUpTheOthers() {
    set("share.partition.max.record.locks", 100);
    log.append(250);
    assertEquals("0-99#1", fetch("a"));
    assertEquals("", fetch("b"));
    acknowledge("a", 1, 99, ACCEPT);
    assertEquals("100-198#1", fetch("b"));
  }

  @Test
  void stateBehindALockedRecordIsBounded() {
    set("share.partition.max.record.locks", 100);
    for (int i = 0; i < 200; i++) {
      log.append(1);
      log.appendMarker(7);
    }
    assertEquals("0-0#1", fetch("slow", atMost(1)));
    int accepted = 0;
    while (!fetch("b", atMost(1)).isEmpty()) {
      accepted++;
      acknowledge("b", 2L * accepted, 2L * accepted, ACCEPT);
    }
    assertEquals(50, accepted);
    acknowledge("slow", 0, 0, ACCEPT);
    assertEquals("102-102#1", fetch("b", atMost(1)));
  }

  @Test
  void markersAndCompactedOffsetsAreNotDeliveredAndDoNotHoldTheStartBack() {
    log.append(2);
    log.endOffset += 1_000;
    log.append(1);
    log.appendMarker(7);
    assertEquals("0-1#1 1002-1002#1", fetch("a"));
    assertEquals(
        ErrorCode.NONE, send("a", batch(0, 1, ACCEPT), batch(1002, 1002, ACCEPT)).result());
    assertEquals(1004, state.startOffset);
  }

  @Test
  void readCommittedSkipsAbortedRecordsAndWaitsForOpenTransactions() {
    set("share.isolation.level", "read_committed");
    log.appendInTransaction(7, 2);
    log.appendInTransaction(8, 2);
    log.appendMarker(7);
    log.appendInTransaction(7, 1);
    log.appendMarker(8);
    log.appendMarker(7);
    log.appendInTransaction(7, 2);
    log.aborted.add(new ReadResult.AbortedTransaction(7, 0));
    log.firstUnstableOffset = 8;
    assertEquals("2-3#1 5-5#1", fetch("a"));
    log.aborted.clear();
    Future<String> waiting = ask("a", atMost(10));
    log.firstUnstableOffset = Long.MAX_VALUE;
    log.appendMarker(7);
    pass(0);
    assertEquals("8-9#1", waiting.result());
  }

  @Test
  void latestIsStoredAtOnceSoThatTheNextLeaderSkipsNothing() {
    set("share.auto.offset.reset", "latest");
    log.append(3);
    assertEquals("", fetch("a"));
    log.append(2);
    changeLeader();
    assertEquals("3-4#1", fetch("a"));
  }

  @ParameterizedTest
  @CsvSource({"PT1M, 3-4#1", "PT1S, ''", "P100000D, 0-4#1"})
  void byDurationStartsAtTheFirstRecordThatIsYoungEnough(String duration, String expected) {
    set("share.auto.offset.reset", "by_duration:" + duration);
    log.append(3);
    pass(60_000);
    log.append(2);
    pass(30_000);
    assertEquals(expected, fetch("a"));
  }

  @Test
  void fetchWaitsWhileTheSearchForTheStartTimeFails() {
    set("share.auto.offset.reset", "by_duration:PT1M");
    log.append(1);
    log.error = ErrorCode.KAFKA_STORAGE_ERROR;
    Future<String> answer = ask("a", atMost(1));
    assertFalse(answer.isComplete());
    log.error = ErrorCode.NONE;
    pass(20);
    assertEquals("0-0#1", answer.result());
  }

  @Test
  void deletedRecordsAreSkippedButThoseThatAreLockedCanStillBeAccepted() {
    log.append(5);
    log.append(5);
    assertEquals("0-1#1", fetch("a", atMost(2)));
    log.startOffset = 7;
    assertEquals("7-9#1", fetch("b"));
    acknowledge("a", 0, 1, ACCEPT);
    assertEquals(7, state.startOffset);
  }

  @Test
  void startBeyondTheEndOfTheLogWaitsForTheLogToGrow() {
    state.reset(5);
    assertEquals("", fetch("a"));
    assertTrue(log.reads <= 2, log.reads + " reads");
    log.append(7);
    assertEquals("5-6#1", fetch("a"));
  }

  @Test
  void onlyThePoisonRecordOfABatchReachesTheLimit() {
    log.append(40);
    List<String> withPoison = new ArrayList<>();
    long accepted = 0;
    for (String got = fetch("a"); !got.isEmpty(); got = fetch("a")) {
      long[] numbers = Stream.of(got.split("[-#]")).mapToLong(Long::parseLong).toArray();
      if (numbers[0] <= 13 && 13 <= numbers[1]) {
        withPoison.add(got);
        disconnect("a");
      } else {
        acknowledge("a", numbers[0], numbers[1], ACCEPT);
        accepted += numbers[1] - numbers[0] + 1;
      }
    }
    assertEquals(List.of("0-39#1", "0-39#2", "0-39#3", "0-19#4", "13-13#5"), withPoison);
    assertEquals(39, accepted);
  }

  @Test
  void lastDeliveryIsAloneInItsAnswerAndIsNotStarvedByOtherPartitions() {
    set("share.delivery.count.limit", 3);
    assigned = List.of(ShareWorld.SECOND, ShareWorld.FIRST);
    log.append(2);
    for (String expected : List.of("0-1#1", "0-1#2")) {
      assertEquals(expected, fetch("a"));
      acknowledge("a", 0, 1, RELEASE);
    }
    for (String expected : List.of("second:0-0#1", "0-0#3", "second:1-2#1", "1-1#3")) {
      world.logs.get(1).append(1);
      pass(0);
      assertEquals(expected, fetch("a"));
    }
  }

  /** What a member gets that releases everything, so many times. */
  private List<String> deliveriesOfReleased(int times) {
    List<String> deliveries = new ArrayList<>();
    while (deliveries.size() < times) {
      String got = fetch("a", new Limits(500, 500, 1, ANY_BYTES, WAIT_MS, Mode.BATCH_OPTIMIZED));
      deliveries.add(got);
      String[] numbers = got.split("[-#]");
      acknowledge("a", Long.parseLong(numbers[0]), Long.parseLong(numbers[1]), RELEASE);
    }
    return deliveries;
  }

  @Test
  void secondDeliveryIsWholeWhenItIsTheLast() {
    set("share.delivery.count.limit", 2);
    log.append(40);
    assertEquals(List.of("0-39#1", "0-39#2"), deliveriesOfReleased(2));
    assertEquals("", fetch("a"));
  }

  @Test
  void partsAreHalvedOnceForEachDelivery() {
    set("share.delivery.count.limit", 10);
    log.append(512);
    assertEquals(
        List.of("0-511#5", "0-255#6", "0-127#7", "0-63#8", "0-31#9", "0-0#10", "1-1#10"),
        deliveriesOfReleased(11).subList(4, 11));
  }

  @Test
  void partsOfTheSameDeliveryHaveTheSameSize() {
    log.append(40);
    deliveriesOfReleased(3);
    assertEquals(List.of("0-19#4", "20-39#4"), List.of(fetch("a"), fetch("b")));
  }

  @Test
  void partitionsTakeTurns() {
    assigned = List.of(ShareWorld.FIRST, ShareWorld.SECOND);
    world.logs.forEach(one -> one.append(10));
    for (String expected : List.of("0-1#1", "second:0-1#1", "2-3#1", "second:2-3#1")) {
      assertEquals(expected, fetch("a", atMost(2)));
    }
  }

  @Test
  void waitingMembersAreServedInOrderWithoutPolling() {
    Future<String> first = ask("a", atMost(2));
    Future<String> second = ask("b", atMost(2));
    Future<String> third = ask("c", atMost(2));
    int reads = log.reads;
    pass(WAIT_MS - 1);
    assertEquals(reads, log.reads);
    log.append(3);
    pass(0);
    assertEquals(List.of("0-1#1", "2-2#1"), List.of(first.result(), second.result()));
    assertFalse(third.isComplete());
  }

  @Test
  void memberThatFreesLocksDoesNotOvertakeOneThatWaits() {
    set("share.partition.max.record.locks", 100);
    log.append(300);
    assertEquals("0-99#1", fetch("a"));
    Future<String> waiting = ask("b", atMost(100));
    Future<String> next = ask("a", atMost(100), batches(batch(0, 99, ACCEPT)));
    assertEquals("100-199#1", waiting.result());
    assertFalse(next.isComplete());
  }

  @Test
  void minBytesHoldsTheAnswerBackUntilEnoughHasCome() {
    var limits =
        new Limits(100, 100, 5 * MemoryLog.VALUE_BYTES, ANY_BYTES, WAIT_MS, Mode.RECORD_LIMIT);
    log.append(2);
    Future<String> answer = ask("a", limits);
    assertFalse(answer.isComplete());
    log.append(3);
    pass(0);
    assertEquals("0-1#1 2-4#1", answer.result());
    log.append(1);
    assertEquals("5-5#1", fetch("a", limits));
  }

  @Test
  void storageErrorIsRepeatedOnlyAfterAPause() {
    log.append(1);
    log.error = ErrorCode.KAFKA_STORAGE_ERROR;
    var waiting = atMost(1);
    assertEquals("KAFKA_STORAGE_ERROR", ask("a", waiting).result());
    Future<String> second = ask("a", waiting);
    assertFalse(second.isComplete());
    pass(100);
    assertEquals("KAFKA_STORAGE_ERROR", second.result());
    log.error = ErrorCode.NONE;
    Future<String> third = ask("a", waiting);
    pass(100);
    assertEquals("0-0#1", third.result());
  }

  @Test
  void errorsEndTheWait() {
    log.error = ErrorCode.KAFKA_STORAGE_ERROR;
    assertEquals("KAFKA_STORAGE_ERROR", ask("a", atMost(1)).result());
    log.error = ErrorCode.NONE;
    Future<String> waiting = ask("a", atMost(1));
    world.elect(2);
    broker.onMetadataChanged(world.metadata());
    assertEquals("NOT_LEADER_OR_FOLLOWER", waiting.result());
    assertEquals("NOT_LEADER_OR_FOLLOWER", ask("a", atMost(1)).result());
  }
}
