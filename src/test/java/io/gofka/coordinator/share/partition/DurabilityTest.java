package io.gofka.coordinator.share.partition;

import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.ACCEPT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.REJECT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RELEASE;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.deadletter.WriteDeadLetters.Offsets;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.state.StateResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is stored before what is answered, and what a new leader or a reset makes of it. */
class DurabilityTest extends SharePartitionScenario {
  private final List<Offsets> deadLetters = new ArrayList<>();

  @BeforeEach
  void acquireTheFirstOfTwoBatches() {
    log.append(2);
    log.append(2);
    assertEquals("0-1#1", fetch("a", atMost(2)));
  }

  @Test
  void acknowledgementsAndRecordsAreAnsweredAfterOneCommonWrite() {
    Deque<Runnable> held = holdCoordinator();
    int writes = state.writes;
    Future<String> answer = ask("a", atMost(2), batches(batch(0, 1, ACCEPT)));
    assertFalse(answer.isComplete());
    resumeCoordinator(held);
    assertEquals("2-3#1", answer.result());
    assertEquals(
        List.of(2L, 1, writes + 1),
        List.of(state.startOffset, state.deliveryCount(3), state.writes));
  }

  @Test
  void acknowledgementWaitsForAWriteThatBeganAfterIt() {
    Deque<Runnable> held = holdCoordinator();
    Future<ErrorCode> first = send("a", batch(0, 0, ACCEPT));
    Future<ErrorCode> second = send("a", batch(1, 1, ACCEPT));
    held.remove().run();
    pass(0);
    assertEquals(ErrorCode.NONE, first.result());
    assertFalse(second.isComplete());
  }

  @Test
  void acknowledgementsOfAFetchAreWrittenWhileItWaits() {
    assertEquals("2-3#1", fetch("a"));
    assertFalse(ask("a", atMost(2), batches(batch(0, 3, ACCEPT))).isComplete());
    assertEquals(4, state.startOffset);
  }

  @Test
  void writesWithUnknownOutcomeUseUpNoDeliveries() {
    world.coordinator =
        operation ->
            world
                .carryOut(operation)
                .map(StateResult.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE, ""));
    assertEquals(ErrorCode.REQUEST_TIMED_OUT, send("a", batch(0, 1, ACCEPT)).result());
    for (int i = 0; i < 6; i++) {
      Future<String> answer = ask("a", atMost(2));
      pass(3_000);
      assertEquals("", answer.result());
    }
    world.coordinator = world::carryOut;
    pass(3_000);
    assertEquals("2-3#1", fetch("a"));
  }

  @Test
  void partitionWhoseWritesFailDoesNotDelayTheRecordsOfOthers() {
    StateResult unavailable = StateResult.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE, "");
    world.coordinator =
        operation -> {
          if (operation.key().partition().partition() == ShareWorld.SECOND.partition()) {
            return world.carryOut(operation);
          }
          Promise<StateResult> late = Promise.promise();
          world.time.after(15_000, () -> late.complete(unavailable));
          return late.future();
        };
    assigned = List.of(ShareWorld.FIRST, ShareWorld.SECOND);
    Future<String> first = ask("a", atMost(9));
    pass(15_000);
    assertEquals("", first.result());

    world.logs.get(1).append(1);
    assertEquals("second:0-0#1", fetch("a"));
  }

  @Test
  void recordsOfAnEndedWaitAreGivenBackUncounted() {
    Deque<Runnable> held = holdCoordinator();
    Future<String> answer = ask("a", atMost(2));
    assertTrue(broker.endWait(new AcquireRecords.EndWait(lastAcquireId)).succeeded());
    resumeCoordinator(held);
    assertEquals("", answer.result());
    assertEquals("2-3#1", fetch("b"));
  }

  @Test
  void newLeaderContinuesTheCountsAndTheOldOneConfirmsAndDeliversNothing() {
    acknowledge("a", 1, 1, ACCEPT);
    ShareGroupsShell old = broker;
    changeLeader();
    assertEquals(ErrorCode.INVALID_RECORD_STATE, send("a", batch(0, 0, ACCEPT)).result());
    assertEquals("0-0#2", fetch("b", atMost(1)));
    broker = old;
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, send("a", batch(0, 0, RENEW)).result());
    assertEquals("NOT_LEADER_OR_FOLLOWER", fetch("a"));
  }

  @Test
  void leaderThatIsReplacedBetweenItsWriteAndItsAnswerDeliversNothing() {
    assigned = List.of(ShareWorld.SECOND);
    assertEquals("", fetch("a"));
    world.logs.get(1).append(1);
    pass(0);
    assigned = List.of(ShareWorld.FIRST, ShareWorld.SECOND);
    Deque<Runnable> held = holdCoordinator();
    Future<String> answer = ask("a", atMost(9));
    held.remove().run();
    pass(0);
    assertFalse(answer.isComplete());
    world.elect(2);
    broker.onMetadataChanged(world.metadata());
    assertEquals("", answer.result());
  }

  @Test
  void recordsThatReplaceThoseLostInAnUncleanElectionAreDelivered() {
    assertEquals("2-3#1", fetch("a"));
    acknowledge("a", 0, 3, ACCEPT);
    log.truncate(2);
    changeLeader();
    log.append(5);
    assertEquals("2-6#1", fetch("a"));
  }

  @Test
  void resetIsNoticedWhenANewMemberComesAlthoughThereIsNothingToDeliver() {
    acceptAllAndReset();
    assertEquals("", ask("b", atMost(9)).result());
    assertEquals("0-3#1", fetch("b"));
  }

  @Test
  void resetIsNoticedAfterSomeTimeByTheSameMember() {
    acceptAllAndReset();
    pass(10_000);
    assertEquals("", ask("a", atMost(9)).result());
    assertEquals("0-3#1", fetch("a"));
  }

  private void acceptAllAndReset() {
    assertEquals("2-3#1", fetch("a"));
    acknowledge("a", 0, 3, ACCEPT);
    state.reset(0);
  }

  @Test
  void deletedGroupGetsNothingUntilItIsInitializedAgain() {
    state.exists = false;
    assertEquals("", fetch("a"));
    Future<String> waiting = ask("a", atMost(9));
    state.exists = true;
    state.reset(1);
    pass(WAIT_MS / 2);
    assertEquals("1-3#1", waiting.result());
  }

  @Test
  void idleSharePartitionIsDroppedAndReadAgain() {
    pass(ShareGroupsShell.IDLE_MS + 60_000);
    Deque<Runnable> held = holdCoordinator();
    int reads = log.reads;
    Future<String> answer = ask("a", atMost(9));
    assertEquals(reads, log.reads, "it waits for the state");
    resumeCoordinator(held);
    assertEquals("0-1#2 2-3#1", answer.result());
  }

  // ---- dead letters (KIP-1191)

  private void deadLetterTopicWorks() {
    world.deadLetterTopic =
        request -> {
          deadLetters.addAll(request.offsets());
          return Future.succeededFuture(deadLetters.get(deadLetters.size() - 1).endOffset());
        };
  }

  @Test
  void rejectedRecordBecomesADeadLetterOnlyAfterTheRejectionIsStored() {
    set("errors.deadletterqueue.topic.name", "dlq.jobs");
    deadLetterTopicWorks();
    Deque<Runnable> held = holdCoordinator();
    assertFalse(send("a", batch(0, 0, ACCEPT)).isComplete());
    assertFalse(send("a", batch(1, 1, REJECT)).isComplete());
    held.remove().run();
    pass(0);
    assertEquals(List.of(), deadLetters);
    resumeCoordinator(held);
    assertEquals(List.of(new Offsets(1, 2, 1, true)), deadLetters);
    assertEquals(2, state.startOffset);
  }

  @Test
  void deadLettersThatTheOldLeaderCouldNotWriteAreWrittenByTheNewOne() {
    set("errors.deadletterqueue.topic.name", "dlq.jobs");
    set("share.delivery.count.limit", 2);
    acknowledge("a", 0, 1, REJECT, RELEASE);
    assertEquals("1-1#2", fetch("a", atMost(1)));
    pass(10_000);
    assertEquals(0, state.startOffset);
    changeLeader();
    deadLetterTopicWorks();
    assertEquals("2-3#1", fetch("b"));
    pass(10_000);
    assertEquals(List.of(new Offsets(0, 1, 1, true), new Offsets(1, 2, 2, false)), deadLetters);
    assertEquals(2, state.startOffset);
  }

  @Test
  void waitingDeadLettersCountAsLocksUntilTheGroupNoLongerWantsThem() {
    set("errors.deadletterqueue.topic.name", "dlq.jobs");
    set("share.partition.max.record.locks", 100);
    log.append(100);
    assertEquals("2-99#1", fetch("a"));
    acknowledge("a", 0, 99, REJECT);
    assertEquals("", fetch("a"));
    set("errors.deadletterqueue.topic.name", "");
    assertEquals("100-103#1", fetch("a"));
    assertEquals(100, state.startOffset);
  }
}
