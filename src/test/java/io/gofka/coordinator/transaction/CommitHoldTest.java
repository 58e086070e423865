package io.gofka.coordinator.transaction;

import static io.gofka.protocol.record.EndTxnMarker.Type.ABORT;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.transaction.CoordinatorFixture.Answer;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A backup holds commits for a moment. */
class CommitHoldTest extends TransactionsTestBase {
  private Answer<Boolean> hold(long holdId) {
    return world.request((it, step, id) -> it.hold(step, id, new HoldCommits(holdId, false)));
  }

  private Answer<Boolean> release(long holdId) {
    return world.request((it, step, id) -> it.hold(step, id, new HoldCommits(holdId, true)));
  }

  @ParameterizedTest
  @EnumSource(MarkerEpoch.class)
  void commitWaitsForTheReleaseWhileRecordsGoOn(MarkerEpoch protocol) {
    ProducerIdAndEpoch producer = init().get().producer();
    assertTrue(hold(1).get());
    assertEquals(FINE, add(producer, 0).get());

    Answer<ProducerResult> commit = end(producer, COMMIT, protocol);
    assertEquals(List.of(), world.markers());
    assertEquals(TransactionState.ONGOING, state());

    assertTrue(release(1).get());
    world.writeMarkers();
    assertEquals(ErrorCode.NONE, commit.get().error());
    assertEquals(TransactionState.COMPLETE_COMMIT, state());
  }

  @Test
  void holdIsGrantedWhenEarlierCommitsHaveAllTheirMarkers() {
    var _ = end(begun(), COMMIT, MarkerEpoch.NEXT);
    world.failOver();

    Answer<Boolean> granted = hold(1);
    world.answer(world.sent.get(0), ErrorCode.NONE);
    assertFalse(granted.isThere());
    world.writeMarkers();
    assertTrue(granted.get());
  }

  @Test
  void holdIsGivenUpIfAMarkerCannotBeWritten() {
    var _ = end(begun(), COMMIT, MarkerEpoch.NEXT);
    Answer<Boolean> granted = hold(1);
    world.pass(CommitHold.MAX_MARKER_WAIT_MS);
    assertFalse(granted.get());
    world.writeMarkers();
    assertFalse(release(1).get());
  }

  @Test
  void holdOfADeadBackupEndsByItself() {
    ProducerIdAndEpoch producer = begun();
    assertTrue(hold(1).get());
    Answer<ProducerResult> first = end(producer, COMMIT, MarkerEpoch.NEXT);
    world.pass(HoldCommits.LEASE_MS - 1);
    assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, first.get().error());

    Answer<ProducerResult> repeated = end(producer, COMMIT, MarkerEpoch.NEXT);
    world.pass(1);
    world.writeMarkers();
    assertEquals(ErrorCode.NONE, repeated.get().error());
    assertFalse(release(1).get());
  }

  @Test
  void commitsRunFourTimesAsLongAsTheyWereHeld() {
    assertTrue(hold(1).get());
    assertFalse(hold(2).get());
    assertFalse(release(2).get());
    world.pass(5 * HoldCommits.LEASE_MS - 1);
    assertFalse(hold(3).get());
    world.pass(1);
    assertFalse(hold(1).get(), "a late duplicate must not hide that the hold has ended");
    assertTrue(hold(4).get());
  }

  @Test
  void nextCoordinatorDoesNotConfirmTheHold() {
    assertTrue(hold(1).get());
    world.failOver();
    assertFalse(release(1).get());
  }

  @Test
  void lateDuplicateDoesNotBeginTheHoldAgainAfterTheSameBrokerIsElected() {
    assertTrue(hold(1).get());
    world.failOver();
    assertFalse(hold(1).get());
    assertFalse(release(1).get());
  }

  @Test
  void lateDuplicateDoesNotBeginTheHoldAgainAfterAnotherHold() {
    assertTrue(hold(1).get());
    world.failOver();
    assertTrue(hold(2).get());
    assertTrue(release(2).get());
    world.pass(HoldCommits.distanceAfterMs(0));
    assertFalse(hold(1).get());
    assertTrue(hold(3).get());
  }

  @Test
  void transactionDoesNotTimeOutWhileItsCommitIsHeld() {
    ProducerIdAndEpoch producer = begun();
    world.pass(TIMEOUT_MS - 1);
    assertTrue(hold(1).get());
    Answer<ProducerResult> commit = end(producer, COMMIT, MarkerEpoch.NEXT);
    world.pass(100);
    assertTrue(release(1).get());
    world.writeMarkers();
    assertEquals(ErrorCode.NONE, commit.get().error());
  }

  @Test
  void producerGetsTimeToRepeatACommitThatALongHoldHasRefused() {
    ProducerIdAndEpoch producer = begun();
    world.pass(TIMEOUT_MS - 1);
    assertTrue(hold(1).get());
    var _ = end(producer, COMMIT, MarkerEpoch.NEXT);
    world.pass(HoldCommits.LEASE_MS + CommitHold.REPEAT_MS - 1);
    assertEquals(TransactionState.ONGOING, state());
    world.pass(TIMEOUT_MS);
    assertEquals(TransactionState.PREPARE_ABORT, state());
  }

  @Test
  void heldCommitDoesNotCommitTheNextTransactionOfItsProducer() {
    ProducerIdAndEpoch producer = begun();
    assertTrue(hold(1).get());
    Answer<ProducerResult> abandoned = end(producer, COMMIT, MarkerEpoch.SAME);
    assertEquals(ErrorCode.NONE, ended(producer, ABORT, MarkerEpoch.SAME).error());
    assertEquals(FINE, add(producer, 0).get());

    assertTrue(release(1).get());
    assertEquals(ErrorCode.INVALID_TXN_STATE, abandoned.get().error());
    assertEquals(TransactionState.ONGOING, state());
  }
}
