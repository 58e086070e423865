package io.gofka.coordinator.transaction;

import static io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch.NEXT;
import static io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch.SAME;
import static io.gofka.protocol.record.EndTxnMarker.Type.ABORT;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.transaction.MeasureTransactions.Outcome;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Timeouts of transactions and the expiry of ids, with clocks that can't be trusted. */
class TransactionalIdsTest extends TransactionsTestBase {
  private static final long HOUR_MS = 3_600_000;
  private static final long EXPIRATION_MS = CoordinatorFixture.SETTINGS.idExpirationMs();

  @Test
  void transactionTimesOutCountedFromItsFirstPartition() {
    ProducerIdAndEpoch producer = init().get().producer();
    world.pass(10 * TIMEOUT_MS);
    add(producer, 0);
    world.pass(TIMEOUT_MS - 1);
    add(producer, 1);
    assertEquals(TransactionState.ONGOING, state());

    world.pass(1);
    world.writeMarkers();
    assertEquals(TransactionState.COMPLETE_ABORT, state());
    assertEquals(Outcome.TIMED_OUT, world.ended.get(0).outcome());
  }

  @Test
  void producerCannotCommitAfterTheTimeoutButMayAbortAndContinue() {
    ProducerIdAndEpoch producer = begun();
    world.pass(TIMEOUT_MS);
    world.writeMarkers();

    assertEquals(ErrorCode.PRODUCER_FENCED, end(producer, COMMIT, NEXT).get().error());
    assertEquals(ErrorCode.PRODUCER_FENCED, end(producer, COMMIT, SAME).get().error());
    assertEquals(FINE, add(end(producer, ABORT, NEXT).get().producer(), 0).get());
  }

  @ParameterizedTest
  @ValueSource(longs = {-HOUR_MS, HOUR_MS})
  void wallClockThatJumpsEndsNoTransactionEarlyOrLate(long jumpMs) {
    begun();
    world.wallClockMs += jumpMs;
    world.failOver();
    world.wallClockMs += jumpMs;

    world.pass(TIMEOUT_MS - 1);
    assertEquals(TransactionState.ONGOING, state());
    world.pass(1);
    assertEquals(TransactionState.PREPARE_ABORT, state());
  }

  @Test
  void transactionFromLongAgoIsAbortedWhenItIsLoaded() {
    begun();
    world.wallClockMs += 3 * HOUR_MS;
    world.failOver();
    world.pass(0);
    assertEquals(TransactionState.PREPARE_ABORT, state());
  }

  @Test
  void pauseOfTheCoordinatorIsNotCountedAgainstTheProducer() {
    ProducerIdAndEpoch producer = begun();
    world.standStill(2 * TIMEOUT_MS);
    assertEquals(ErrorCode.NONE, ended(producer, COMMIT, NEXT).error());
  }

  @Test
  void skippedTimeEndsTransactionsAndThenIds() {
    begun();
    world.skip(TIMEOUT_MS);
    world.writeMarkers();
    assertEquals(TransactionState.COMPLETE_ABORT, state());
    world.skip(EXPIRATION_MS);
    assertEquals(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND, describe().error());
  }

  @Test
  void unusedIdExpiresForGood() {
    ProducerIdAndEpoch producer = ended(begun(), COMMIT, NEXT).producer();
    world.pass(EXPIRATION_MS - 1);
    assertEquals(TransactionState.COMPLETE_COMMIT, state());

    world.pass(HOUR_MS);
    world.failOver();
    assertEquals(List.of(ErrorCode.INVALID_PRODUCER_ID_MAPPING), add(producer, 0).get());
    assertEquals(producer(101, 0), bump(producer).get().producer());
  }

  @Test
  void idWithMissingMarkersNeverExpires() {
    end(begun(), COMMIT, NEXT);
    world.pass(2 * EXPIRATION_MS);
    assertEquals(TransactionState.PREPARE_COMMIT, state());
  }

  @Test
  void listHasTheIdsThatPassAllFilters() {
    begun();
    world.pass(1_000);

    assertEquals(1, listed(Set.of(), Set.of(), -1));
    assertEquals(1, listed(Set.of(TransactionState.ONGOING), Set.of(100L), 999));
    assertEquals(0, listed(Set.of(TransactionState.EMPTY), Set.of(), -1));
    assertEquals(0, listed(Set.of(), Set.of(101L), -1));
    assertEquals(0, listed(Set.of(), Set.of(), 1_000));
  }

  private int listed(Set<TransactionState> states, Set<Long> producerIds, long longerThanMs) {
    var filter = new ListTransactions(states, producerIds, longerThanMs);
    return world.coordinator().list(filter, world.wallClockMs).size();
  }
}
