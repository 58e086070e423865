package io.gofka.coordinator.transaction;

import static io.gofka.common.ProducerIds.FIRST_HIGH_ID;
import static io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch.NEXT;
import static io.gofka.protocol.record.EndTxnMarker.Type.ABORT;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.transaction.CoordinatorFixture.Answer;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of a transactional id that got its producer id before the first mirror. */
class OutdatedProducerIdsTest extends TransactionsTestBase {
  private static final ProducerIdAndEpoch HIGH = producer(FIRST_HIGH_ID, 0);

  private List<Long> markedProducers() {
    return world.markers().stream().map(PartitionMarker::producerId).toList();
  }

  @Test
  void restartedProducerGetsAHighIdAndKeepsIt() {
    init();
    world.jumpToHighIds(0);

    assertEquals(HIGH, init().get().producer());
    assertEquals(producer(FIRST_HIGH_ID, 1), init().get().producer());
  }

  /** Restored topics refuse such an id, and advise a restart of the producer. */
  @Test
  void highIdThatTheClusterHasLeftFarBehindIsReplaced() {
    world.jumpToHighIds(0);
    init();
    world.skipTo(3 * FIRST_HIGH_ID);

    assertEquals(producer(3 * FIRST_HIGH_ID, 0), init().get().producer());
  }

  @Test
  void openTransactionIsAbortedUnderTheLowIdAndItsProducerStaysOut() {
    ProducerIdAndEpoch zombie = begun();
    world.jumpToHighIds(0);

    Answer<ProducerResult> successor = init();
    assertFalse(successor.isThere());
    assertEquals(List.of(100L, 100L), markedProducers());
    world.writeMarkers();

    assertEquals(HIGH, successor.get().producer());
    assertEquals(List.of(ErrorCode.INVALID_PRODUCER_ID_MAPPING), add(zombie, 0).get());
    assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING, end(zombie, COMMIT, NEXT).get().error());
    assertEquals(ErrorCode.PRODUCER_FENCED, bump(zombie).get().error());
  }

  @Test // KIP-360
  void requestForANewEpochGetsAHighIdAndTheSameOneWhenItIsRepeated() {
    ProducerIdAndEpoch low = begun();
    world.jumpToHighIds(0);

    Answer<ProducerResult> bumped = bump(low);
    world.writeMarkers();
    assertEquals(HIGH, bumped.get().producer());
    world.failOver();
    assertEquals(HIGH, bump(low).get().producer());
    assertEquals(FINE, add(HIGH, 0).get());
  }

  /** The producer may have got the first answer, and would be fenced by a different one. */
  @Test
  void requestThatWasAnsweredBeforeTheFirstMirrorGetsThatAnswerAgain() {
    ProducerIdAndEpoch low = init().get().producer();
    ProducerIdAndEpoch bumped = bump(low).get().producer();
    world.jumpToHighIds(0);

    assertEquals(bumped, bump(low).get().producer());
  }

  @ParameterizedTest
  @EnumSource(MarkerEpoch.class)
  void runningProducerCommitsUnderItsLowIdWithoutABlockOfIds(MarkerEpoch markerEpoch) {
    ProducerIdAndEpoch low = begun();
    world.jumpToHighIds(0);
    world.hasProducerIds = false;

    Answer<ProducerResult> committed = end(low, COMMIT, markerEpoch);
    assertEquals(List.of(100L, 100L), markedProducers());
    world.writeMarkers();
    assertEquals(producer(100, markerEpoch == NEXT ? 1 : 0), committed.get().producer());
    assertEquals(FINE, add(committed.get().producer(), 0).get());
  }

  @Test
  void lowIdStaysUntilAHighOneIsAvailable() {
    ProducerIdAndEpoch low = ended(begun(), ABORT, NEXT).producer();
    world.jumpToHighIds(0);

    world.hasProducerIds = false;
    assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, bump(low).get().error());
    world.hasProducerIds = true;
    assertEquals(HIGH, bump(low).get().producer());
  }

  @Test
  void lowIdsThatWereOnTheirWayAreNotUsed() {
    world.jumpToHighIds(2);
    assertEquals(HIGH, init().get().producer());
  }
}
