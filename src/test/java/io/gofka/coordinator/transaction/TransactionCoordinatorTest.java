package io.gofka.coordinator.transaction;

import static io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch.NEXT;
import static io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch.SAME;
import static io.gofka.protocol.record.EndTxnMarker.Type.ABORT;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.transaction.CoordinatorFixture.Answer;
import io.gofka.coordinator.transaction.MeasureTransactions.Outcome;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.metadata.image.TopicImage;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may use a transactional id, and how its transactions end. */
class TransactionCoordinatorTest extends TransactionsTestBase {
  private static final ProducerResult FENCED = ProducerResult.refused(ErrorCode.PRODUCER_FENCED);
  private static final ProducerResult INVALID = ProducerResult.refused(ErrorCode.INVALID_TXN_STATE);

  // ---- a producer starts

  @Test
  void eachStartGetsTheNextEpochOfTheSameProducerId() {
    assertEquals(producer(100, 0), init().get().producer());
    world.failOver();
    assertEquals(producer(100, 1), init().get().producer());
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 900_001})
  void timeoutOutsideTheLimitsIsRefused(int timeoutMs) {
    assertEquals(
        ErrorCode.INVALID_TRANSACTION_TIMEOUT, init(timeoutMs, Optional.empty()).get().error());
  }

  @Test
  void producerTriesAgainWhileThereAreNoProducerIds() {
    world.hasProducerIds = false;
    assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, init().get().error());
    assertEquals(List.of(), world.log);
  }

  @Test
  void successorStartsWhenTheOpenTransactionIsAborted() {
    ProducerIdAndEpoch zombie = begun();

    Answer<ProducerResult> successor = init();
    assertFalse(successor.isThere());
    assertEquals(
        List.of(ABORT, ABORT), world.markers().stream().map(PartitionMarker::type).toList());
    assertEquals(1, world.markers().get(0).producerEpoch());
    assertEquals(FENCED, end(zombie, ABORT, NEXT).get());
    world.writeMarkers();

    assertEquals(producer(100, 2), successor.get().producer());
    assertEquals(Outcome.FENCED, world.ended.get(0).outcome());
    assertEquals(List.of(ErrorCode.PRODUCER_FENCED), add(zombie, 0).get());
    assertEquals(FENCED, end(zombie, COMMIT, SAME).get());
    assertEquals(FENCED, bump(zombie).get());
  }

  @Test
  void zombieCannotAbortTheTransactionOfItsSuccessor() {
    ProducerIdAndEpoch zombie = init().get().producer();
    begun();

    assertEquals(FENCED, bump(zombie).get());
    assertEquals(FENCED, end(zombie, ABORT, NEXT).get());
    assertEquals(TransactionState.ONGOING, state());
  }

  @Test
  void zombieIsNotTakenForASuccessorOfVersionOneThatRepeatsItsRequest() {
    ProducerIdAndEpoch zombie = init().get().producer();
    ended(begun(), COMMIT, SAME);

    assertEquals(FENCED, end(zombie, COMMIT, NEXT).get());
  }

  @Test // KIP-360
  void repeatedRequestForANewEpochGetsTheSameOneAlsoFromTheNextCoordinator() {
    ProducerIdAndEpoch first = init().get().producer();
    assertEquals(producer(100, 1), bump(first).get().producer());
    world.failOver();
    assertEquals(producer(100, 1), bump(first).get().producer());
  }

  @Test
  void producerThatAsksForANewEpochAbortsItsOwnTransaction() {
    Answer<ProducerResult> bumped = bump(begun());
    world.writeMarkers();
    assertEquals(producer(100, 2), bumped.get().producer());
  }

  // ---- partitions

  @Test
  void onlyAddedPartitionsAreVerified() {
    ProducerIdAndEpoch producer = init().get().producer();
    add(producer, 0);

    assertEquals(FINE, verify(producer, 0).get());
    assertEquals(List.of(ErrorCode.TRANSACTION_ABORTABLE), verify(producer, 1).get());
    assertEquals(List.of(ErrorCode.INVALID_PRODUCER_ID_MAPPING), verify(producer(7, 0), 0).get());
    end(producer, COMMIT, SAME);
    assertEquals(List.of(ErrorCode.CONCURRENT_TRANSACTIONS), verify(producer, 0).get());
    world.writeMarkers();
    assertEquals(List.of(ErrorCode.TRANSACTION_ABORTABLE), verify(producer, 0).get());
  }

  @Test
  void partitionIsNeitherAddedNorVerifiedBeforeItsRecordIsCommitted() {
    ProducerIdAndEpoch producer = init().get().producer();
    world.holdLog();
    var answers = List.of(add(producer, 0), add(producer, 0), verify(producer, 0));
    assertFalse(answers.stream().anyMatch(Answer::isThere));

    world.releaseLog();
    answers.forEach(answer -> assertEquals(FINE, answer.get()));
    assertEquals(2, world.log.size());
  }

  @Test
  void partitionThatTheCoordinatorDoesNotKnowYetIsNotAdded() {
    ProducerIdAndEpoch producer = init().get().producer();
    var newer = new TopicIdPartition(new UUID(9, 9), "orders", 0);
    var unknown = List.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);

    assertEquals(unknown, ask(producer, List.of(newer), Mode.ADD).get());
    assertEquals(unknown, add(producer, 2).get());
    assertEquals(TransactionState.EMPTY, state());
  }

  @Test
  void transactionWhoseRecordWouldBeTooLargeIsRefused() {
    int count = TransactionCoordinator.MAX_PARTITIONS_BYTES / Integer.BYTES;
    TopicImage wide = world.topic("wide", 0, IntStream.generate(() -> 1).limit(count).toArray());
    var all = IntStream.range(0, count).mapToObj(wide::partition).toList();

    assertEquals(
        ErrorCode.POLICY_VIOLATION, ask(init().get().producer(), all, Mode.ADD).get().get(0));
    assertEquals(TransactionState.EMPTY, state());
  }

  @Test
  void partitionsOfOpenTransactionsCountTowardsTheMemory() {
    TopicImage wide = world.topic("wide", 0, IntStream.generate(() -> 1).limit(200).toArray());
    var all = IntStream.range(0, 200).mapToObj(wide::partition).toList();
    var producer = init().get().producer();
    assertEquals(ErrorCode.NONE, ask(producer, all.subList(0, 100), Mode.ADD).get().get(0));
    world.limitBytes = 12_000;
    world.failOver();

    assertEquals(ErrorCode.POLICY_VIOLATION, ask(producer, all, Mode.ADD).get().get(0));
    assertEquals(ErrorCode.NONE, ask(producer, all.subList(0, 110), Mode.ADD).get().get(0));
  }

  // ---- the end

  @ParameterizedTest
  @EnumSource
  void nothingLeavesTheCoordinatorBeforeTheOutcomeIsCommitted(MarkerEpoch version) {
    ProducerIdAndEpoch producer = begun();
    world.holdLog();
    Answer<ProducerResult> answer = end(producer, COMMIT, version);
    world.pass(2 * WaitingRequests.MAX_WAIT_MS);
    assertFalse(answer.isThere());
    assertEquals(List.of(), world.markers());

    world.failOver();
    assertEquals(TransactionState.ONGOING, state());
  }

  @ParameterizedTest
  @EnumSource
  void repeatedEndHasTheSameAnswerAtEveryStepAndTheOppositeOneIsRefused(MarkerEpoch version) {
    ProducerIdAndEpoch producer = begun();
    ProducerResult expected = ProducerResult.of(producer(100, version == NEXT ? 1 : 0));
    end(producer, COMMIT, version);
    world.failOver();

    assertEquals(INVALID, end(producer, ABORT, version).get());
    assertEquals(expected, ended(producer, COMMIT, version));
    world.failOver();
    assertEquals(expected, end(producer, COMMIT, version).get());
    assertEquals(INVALID, end(producer, ABORT, version).get());
    assertEquals(List.of(), world.markers());
  }

  @Test // KIP-890
  void lateRequestsOfOneTransactionDoNotTouchTheNext() {
    ProducerIdAndEpoch first = begun();
    ProducerIdAndEpoch second = ended(first, ABORT, NEXT).producer();
    add(second, 0);

    assertEquals(FENCED, end(first, ABORT, NEXT).get());
    assertEquals(List.of(ErrorCode.PRODUCER_FENCED), add(first, 1).get());
    assertEquals(FENCED, bump(first).get());
    assertEquals(
        List.of(new TopicPartition("orders", 0)),
        describe().description().orElseThrow().partitions());
  }

  @Test
  void withoutATransactionOnlyAnAbortOfVersionTwoSucceeds() {
    ProducerIdAndEpoch producer = init().get().producer();
    assertEquals(INVALID, end(producer, COMMIT, SAME).get());
    assertEquals(INVALID, end(producer, ABORT, SAME).get());
    assertEquals(INVALID, end(producer, COMMIT, NEXT).get());
    assertEquals(producer(100, 1), end(producer, ABORT, NEXT).get().producer());
    assertEquals(TransactionState.COMPLETE_ABORT, state());
  }

  @Test
  void producerIsAnsweredWhileMarkersTakeLongAndItsNextTransactionWaitsForThem() {
    Answer<ProducerResult> committed = end(begun(), COMMIT, NEXT);
    assertFalse(committed.isThere());
    world.pass(WaitingRequests.MAX_WAIT_MS);
    ProducerIdAndEpoch next = committed.get().producer();

    Answer<List<ErrorCode>> early = add(next, 0);
    world.pass(WaitingRequests.MAX_WAIT_MS);
    assertEquals(List.of(ErrorCode.CONCURRENT_TRANSACTIONS), early.get());

    Answer<List<ErrorCode>> waiting = add(next, 0);
    assertFalse(waiting.isThere());
    world.writeMarkers();
    assertEquals(FINE, waiting.get());
  }

  // ---- the last epoch

  private ProducerIdAndEpoch withLastEpoch() {
    ProducerIdAndEpoch last = producer(7, TransactionMetadata.LAST_EPOCH);
    var stored = TransactionMetadata.initialized(last, Optional.empty(), TIMEOUT_MS, 0);
    world.log.add(new TransactionRecord(ID, Optional.of(stored)));
    world.failOver();
    return last;
  }

  @Test
  void producerWithTheLastEpochGetsANewIdOnce() {
    ProducerIdAndEpoch last = withLastEpoch();
    assertEquals(producer(100, 0), bump(last).get().producer());
    world.failOver();
    assertEquals(producer(100, 0), bump(last).get().producer());
  }

  @Test
  void transactionWithTheLastEpochIsMarkedUnderTheOldIdAndContinuesUnderANewOne() {
    ProducerIdAndEpoch last = withLastEpoch();
    add(last, 0);
    end(last, COMMIT, NEXT);
    world.failOver();
    assertEquals(7, world.markers().get(0).producerId());
    assertEquals(Short.MAX_VALUE, world.markers().get(0).producerEpoch());

    assertEquals(producer(100, 0), ended(last, COMMIT, NEXT).producer());
    world.failOver();
    assertEquals(producer(100, 0), end(last, COMMIT, NEXT).get().producer());
    assertEquals(FINE, add(producer(100, 0), 0).get());
  }

  @Test
  void epochOfFencingMarkersIsNeverGivenToAProducer() {
    ProducerIdAndEpoch last = withLastEpoch();
    add(last, 0);
    world.pass(TIMEOUT_MS);
    world.writeMarkers();

    assertEquals(FENCED, end(last, ABORT, NEXT).get());
    assertEquals(List.of(ErrorCode.PRODUCER_FENCED), add(producer(7, Short.MAX_VALUE), 0).get());
    assertEquals(FENCED, end(producer(7, Short.MAX_VALUE), ABORT, NEXT).get());
    assertEquals(producer(100, 0), bump(last).get().producer());
  }

  @Test
  void transactionWithoutPartitionsSurvivesAFailoverAndEndsWithoutMarkers() {
    ProducerIdAndEpoch producer = init().get().producer();
    assertEquals(List.of(), ask(producer, List.of(), Mode.ADD).get());

    world.failOver();

    assertEquals(TransactionState.ONGOING, state());
    assertEquals(ProducerResult.of(producer), end(producer, COMMIT, SAME).get());
    assertEquals(TransactionState.COMPLETE_COMMIT, state());
    assertEquals(List.of(), world.markers());
  }
}
