package io.gofka.coordinator.share.partition;

import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.ACCEPT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.REJECT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.partition.KeyedJobs.Kind;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Limits;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Mode;
import io.gofka.coordinator.share.partition.message.MeasureShares.Stopped;
import io.gofka.protocol.StoppedPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which records a group with {@code gofka.share.key.order} gets. */
class KeyOrderTest extends SharePartitionScenario {
  private static final String ORDER = "gofka.share.key.order";

  private final KeyedJobs jobs = new KeyedJobs(log);

  @BeforeEach
  void setOrder() {
    set(ORDER, true);
  }

  @Test
  void eachKeyHasOneRecordOutAndRecordsWithoutAKeyDontWait() {
    jobs.append("aab-b-a");
    assertEquals("0-0#1 2-3#1 5-5#1", fetch("x"));
    assertEquals("", fetch("y"));
    acknowledge("x", 2, 2, REJECT);
    assertEquals("4-4#1", fetch("y"));
    acknowledge("x", 0, 0, ACCEPT);
    assertEquals("1-1#1", fetch("y"));
  }

  @Test
  void recordInItsBackoffHoldsBackOnlyItsKey() {
    set("gofka.share.retry.backoff.ms", 10_000);
    jobs.append("abab");
    assertEquals("0-1#1", fetch("x"));
    acknowledge("x", 0, 1, RELEASE, ACCEPT);
    assertEquals("3-3#1", fetch("x"));
    pass(10_000);
    assertEquals("0-0#2", fetch("y"));
  }

  @Test
  void expiredRecordComesBeforeTheNextRecordOfItsKey() {
    jobs.append("aa");
    assertEquals("0-0#1", fetch("x"));
    pass(LOCK_MS);
    assertEquals("0-0#2", fetch("y"));
  }

  @Test
  void nextRecordWaitsForTheWriteOfTheAcceptAndSharesIt() {
    jobs.append("aa");
    assertEquals("0-0#1", fetch("x"));
    int writes = state.writes;
    Deque<Runnable> held = holdCoordinator();
    Future<String> next = ask("x", atMost(5), batches(batch(0, 0, ACCEPT)));
    assertFalse(next.isComplete());
    resumeCoordinator(held);
    assertEquals("1-1#1", next.result());
    assertEquals(writes + 1, state.writes);
  }

  @Test
  void deletedRecordHoldsBackAllKeysUntilItsDeadLetterIsStored() {
    Promise<Long> letter = Promise.promise();
    world.deadLetterTopic = request -> letter.future();
    set("errors.deadletterqueue.topic.name", "dlq.jobs");
    jobs.append("a");
    assertEquals("0-0#1", fetch("x"));
    acknowledge("x", 0, 0, REJECT);
    jobs.append("ab-");
    jobs.deleteBelow(1);
    changeLeader();
    assertEquals("3-3#1", fetch("y"));
    letter.complete(1L);
    assertEquals("1-2#1", fetch("y"));
  }

  @Test
  void batchThatCannotBeDecodedComesRecordByRecord() {
    jobs.append("a");
    jobs.append("bc", Kind.UNREADABLE);
    jobs.append("de");
    for (int offset = 0; offset < 3; offset++) {
      assertEquals(offset + "-" + offset + "#1", fetch("x"));
      acknowledge("x", offset, offset, ACCEPT);
    }
    assertEquals("3-4#1", fetch("x"));
  }

  @Test
  void orderThatIsSetLaterAlsoWaitsForTheRecordsThatAreOut() {
    set(ORDER, false);
    jobs.append("aaa");
    assertEquals("0-2#1", fetch("x"));
    set(ORDER, true);
    jobs.append("ab");
    acknowledge("x", 0, 1, RELEASE, RELEASE);
    assertEquals("0-0#2 4-4#1", fetch("y"));
    acknowledge("y", 0, 0, ACCEPT);
    assertEquals("1-1#2", fetch("y"));
    acknowledge("y", 1, 1, ACCEPT);
    assertEquals("", fetch("y"));
    acknowledge("x", 2, 2, ACCEPT);
    assertEquals("3-3#1", fetch("y"));
  }

  @Test
  void resetBeginsEachKeyAgain() {
    jobs.append("aaa");
    assertEquals("0-0#1", fetch("x"));
    acknowledge("x", 0, 0, ACCEPT);
    state.reset(0);
    assertEquals("", fetch("x"));
    assertEquals("0-0#1", fetch("x"));
  }

  @Test
  void otherIsolationLevelAppliesToRecordsThatWait() {
    jobs.append("a");
    jobs.append("a", Kind.ABORTED);
    jobs.append("a");
    assertEquals("0-0#1", fetch("x"));
    set("share.isolation.level", "read_committed");
    acknowledge("x", 0, 0, ACCEPT);
    assertEquals("3-3#1", fetch("x"));
  }

  @Test
  void recordsNearTheirLimitComeInSmallerPartsAndAtLastAlone() {
    jobs.append("abcd");
    for (int count = 1; count <= 3; count++) {
      assertEquals("0-3#" + count, fetch("x"));
      disconnect("x");
    }
    jobs.append("e");
    assertEquals("0-1#4", fetch("x"));
    disconnect("x");
    assertEquals("0-0#5", fetch("x"));
    assertEquals("1-1#5", fetch("x"));
  }

  @Test
  void answerKeepsTheLimitsOfRecordsAndBytes() {
    List.of("ab", "cd", "ef", "gh").forEach(jobs::append);
    assertEquals("0-0#1", fetch("x", new Limits(1, 1, 1, 9_999, WAIT_MS, Mode.BATCH_OPTIMIZED)));
    assertEquals("1-1#1", fetch("x", new Limits(9, 9, 1, 1, WAIT_MS, Mode.RECORD_LIMIT)));
    assertEquals("2-5#1", fetch("x", new Limits(9, 9, 1, 700, WAIT_MS, Mode.RECORD_LIMIT)));
  }

  @Test
  void failingBucketIsAnErrorOfTheFetch() {
    jobs.append("aa");
    assertEquals("0-0#1", fetch("x"));
    acknowledge("x", 0, 0, ACCEPT);
    log.error = ErrorCode.KAFKA_STORAGE_ERROR;
    assertEquals("KAFKA_STORAGE_ERROR", fetch("x"));
    log.error = ErrorCode.NONE;
    assertEquals("1-1#1", fetch("x"));
  }

  /** Its client sends the next acknowledgement only after the answer. */
  @Test
  void fetchOfAMemberThatOthersWaitForEndsEarly() {
    jobs.append("aa");
    assertEquals("0-0#1", fetch("x"));
    pass(40);
    Future<String> holder = ask("x", atMost(5));
    Future<String> other = ask("y", atMost(5));
    pass(10);
    assertEquals("", holder.result());
    assertFalse(other.isComplete());
  }

  @Test
  void answersThatAreEncodedAtTheSameTimeShareTheHeapAndGiveItBack() {
    world.memory = new SharePartitionCount(10, 100, 700);
    world.time.workMs = () -> 10;
    broker = world.start(1);
    for (KeyedJobs each : List.of(jobs, new KeyedJobs(world.logs.get(1)))) {
      List.of("ab", "cd", "ef", "gh").forEach(each::append);
    }
    Future<String> first = ask("x", atMost(9));
    assigned = List.of(ShareWorld.SECOND);
    Future<String> second = ask("y", atMost(9));
    pass(WAIT_MS);

    assertEquals("0-3#1", first.result());
    assertEquals("second:0-1#1", second.result());
    assertEquals(700, world.memory.claimAnswerBytes(Long.MAX_VALUE));
  }

  @Test
  void partitionsShareTheMemoryAndGiveItBack() {
    world.memory = new SharePartitionCount(10, 100, 64 << 20);
    broker = world.start(1);
    jobs.append("b" + "a".repeat(99) + "c");
    assertEquals("0-1#1", fetch("x"));
    assertEquals(
        List.of(
            new Stopped(
                ShareWorld.GROUP,
                new StoppedPartition(ShareWorld.FIRST.topicPartition(), 1, 1, 48))),
        broker.measure().stopped());
    assertEquals(50, world.memory.keysLeft());

    set(ORDER, false);
    assertEquals(100, world.memory.keysLeft());
    set(ORDER, true);
    assertEquals("", fetch("x"));
    broker.close();
    assertEquals(100, world.memory.keysLeft());
  }
}
