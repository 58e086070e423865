package io.gofka.coordinator.transaction;

import static io.gofka.protocol.record.EndTxnMarker.Type.ABORT;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.transaction.CoordinatorFixture.Answer;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.ClaimTransactions.Claim;
import io.gofka.log.message.ClaimTransactions.Mode;
import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a coordinator says of a transaction that is open in a partition. */
class TransactionClaimsTest extends TransactionsTestBase {
  private Answer<List<Claim>> send(ProducerIdAndEpoch producer, int partition, Mode mode) {
    var writer = new Writer(orders.partition(partition), 0, producer);
    var asked = new ClaimTransactions(List.of(0), List.of(writer), mode);
    return world.request((machine, step, id) -> machine.claim(step, id, asked));
  }

  private Claim claim(ProducerIdAndEpoch producer, int partition, Mode mode) {
    return send(producer, partition, mode).get().get(0);
  }

  @Test
  void transactionIsOwnedUntilItsMarkersAreWritten() {
    ProducerIdAndEpoch producer = begun();
    assertEquals(Claim.OWNED, claim(producer, 0, Mode.FENCE));
    end(producer, ABORT, MarkerEpoch.NEXT);
    assertEquals(Claim.OWNED, claim(producer, 0, Mode.FENCE));
    world.writeMarkers();
    assertEquals(Claim.NONE, claim(producer, 0, Mode.FENCE));
  }

  @Test
  void questionFencesNobody() {
    ProducerIdAndEpoch producer = init().get().producer();
    assertEquals(Claim.NONE, claim(producer, 0, Mode.ASK));
    assertEquals(FINE, add(producer, 0).get());
  }

  @Test
  void producerThatCouldStillCommitIsFencedBeforeThePromise() {
    ProducerIdAndEpoch producer = init().get().producer();
    add(producer, 1);
    world.holdLog();
    Answer<List<Claim>> promise = send(producer, 0, Mode.FENCE);
    assertFalse(promise.isThere());
    world.releaseLog();
    assertEquals(List.of(Claim.NONE), promise.get());
    assertEquals(List.of(ABORT), world.markers().stream().map(marker -> marker.type()).toList());
    assertEquals(ErrorCode.PRODUCER_FENCED, ended(producer, COMMIT, MarkerEpoch.SAME).error());
  }

  @Test
  void coordinatorSkipsTheEpochsThatItHasForgotten() {
    long producerId = init().get().producer().producerId();
    assertEquals(Claim.NONE, claim(producer(producerId, 500), 0, Mode.FENCE));
    world.failOver();
    assertEquals(producer(producerId, 502), init().get().producer());
  }

  @Test
  void producerWithALaterEpochGoesOn() {
    ProducerIdAndEpoch earlier = init().get().producer();
    ProducerIdAndEpoch later = begun();
    assertEquals(Claim.NONE, claim(earlier, 0, Mode.FENCE));
    assertEquals(ErrorCode.NONE, ended(later, COMMIT, MarkerEpoch.NEXT).error());
  }

  @Test
  void lastCommitIsRememberedForItsPartitionsOnly() {
    ProducerIdAndEpoch producer = init().get().producer();
    add(producer, 0);
    ended(producer, COMMIT, MarkerEpoch.NEXT);
    world.failOver();
    assertEquals(Claim.COMMITTED, claim(producer, 0, Mode.FENCE));
    assertEquals(Claim.NONE, claim(producer, 1, Mode.FENCE));
  }

  private ProducerIdAndEpoch transact(
      ProducerIdAndEpoch producer, int partition, EndTxnMarker.Type outcome) {
    assertEquals(FINE, add(producer, partition).get());
    return ended(producer, outcome, MarkerEpoch.NEXT).producer();
  }

  @Test
  void commitIsRememberedWhileItsProducerCommitsInOtherPartitions() {
    ProducerIdAndEpoch first = init().get().producer();
    ProducerIdAndEpoch producer = transact(first, 0, COMMIT);
    for (int i = 0; i < 100; i++) {
      producer = transact(producer, 1, COMMIT);
    }
    assertEquals(Claim.COMMITTED, claim(first, 0, Mode.FENCE));
  }

  @Test
  void commitsOfTheLast64EpochsInAPartitionAreToldFromAborts() {
    ProducerIdAndEpoch producer = init().get().producer();
    for (int epoch = 0; epoch <= 66; epoch++) {
      producer = transact(producer, 0, epoch % 3 == 0 ? COMMIT : ABORT);
    }
    world.failOver();
    for (int epoch = 0; epoch <= 67; epoch++) {
      assertEquals(
          epoch > 66 - 64 && epoch % 3 == 0 ? Claim.COMMITTED : Claim.NONE,
          claim(producer(producer.producerId(), epoch), 0, Mode.ASK),
          "epoch " + epoch);
    }
  }

  @Test
  void abortsBetweenTwoDistantCommitsDoNotCountAsCommits() {
    ProducerIdAndEpoch producer = init().get().producer();
    for (int epoch = 0; epoch <= 65; epoch++) {
      producer = transact(producer, 0, epoch % 65 == 0 ? COMMIT : ABORT);
    }
    assertEquals(Claim.NONE, claim(producer(producer.producerId(), 64), 0, Mode.ASK));
  }

  @Test
  void formerLeaderGetsNoPromise() {
    ProducerIdAndEpoch producer = init().get().producer();
    world.topic("orders", 1, 2, 1);
    assertEquals(Claim.UNSURE, claim(producer, 0, Mode.FENCE));
    assertEquals(FINE, add(producer, 0).get());
  }
}
