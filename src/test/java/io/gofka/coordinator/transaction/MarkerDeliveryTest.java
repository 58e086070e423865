package io.gofka.coordinator.transaction;

import static io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch.NEXT;
import static io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch.SAME;
import static io.gofka.protocol.record.EndTxnMarker.Type.ABORT;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.transaction.CoordinatorFixture.Sent;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Markers reach every partition, whatever happens to its leaders and to the coordinator. */
class MarkerDeliveryTest extends TransactionsTestBase {
  @Test
  void eachLeaderGetsTheMarkersOfItsPartitions() {
    end(begun(), COMMIT, NEXT);

    assertEquals(List.of(1, 2), world.sent.stream().map(Sent::brokerId).toList());
    assertEquals(
        List.of(
            new PartitionMarker(orders.partition(0), 100, (short) 1, NEXT, 0, COMMIT, 0, 1),
            new PartitionMarker(orders.partition(1), 100, (short) 1, NEXT, 0, COMMIT, 0, 2)),
        world.markers());
  }

  @Test
  void onlyMissingMarkersAreSentAgainUntilTheyAreWritten() {
    end(begun(), COMMIT, SAME);
    world.answer(world.sent.get(0), ErrorCode.NONE);
    for (ErrorCode error :
        List.of(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.TRANSACTION_COORDINATOR_FENCED,
            ErrorCode.UNKNOWN_SERVER_ERROR)) {
      world.answer(world.sent.get(0), error);
      world.pass(MarkerDelivery.MAX_RETRY_MS);
      world.fail(world.sent.get(0));
      world.pass(MarkerDelivery.MAX_RETRY_MS);
      assertEquals(
          List.of(orders.partition(1)),
          world.markers().stream().map(PartitionMarker::partition).toList());
    }
    assertEquals(
        List.of(new TopicPartition("orders", 1)),
        describe().description().orElseThrow().partitions());

    world.writeMarkers();
    assertEquals(TransactionState.COMPLETE_COMMIT, state());
  }

  @Test
  void newLeaderGetsTheMarkerAtOnceAndOnlyItsAnswerCounts() {
    end(begun(), COMMIT, SAME);
    List<Sent> toFormerLeaders = List.copyOf(world.sent);

    world.topic("orders", 1, 2, 1);
    toFormerLeaders.forEach(request -> world.answer(request, ErrorCode.NONE));
    assertEquals(TransactionState.PREPARE_COMMIT, state());
    assertEquals(
        List.of(1, 1), world.markers().stream().map(PartitionMarker::leaderEpoch).toList());

    world.writeMarkers();
    assertEquals(TransactionState.COMPLETE_COMMIT, state());
  }

  @Test
  void partitionWithoutALeaderIsWaitedForAndADeletedOneIsNot() {
    ProducerIdAndEpoch producer = begun();
    TopicImage leaderless = world.topic("orders", 1, 1, PartitionImage.NO_LEADER);
    end(producer, COMMIT, NEXT);
    world.writeMarkers();
    world.pass(10 * TIMEOUT_MS);
    assertEquals(TransactionState.PREPARE_COMMIT, state());

    world.delete(leaderless);
    assertEquals(TransactionState.COMPLETE_COMMIT, state());
  }

  @Test
  void nextCoordinatorWritesAllMarkersWithItsOwnEpoch() {
    end(begun(), COMMIT, NEXT);
    world.answer(world.sent.get(0), ErrorCode.NONE);
    world.failOver();

    assertEquals(
        List.of(1, 1), world.markers().stream().map(PartitionMarker::coordinatorEpoch).toList());
    assertEquals(1, world.markers().get(0).producerEpoch());
    world.writeMarkers();
    assertEquals(TransactionState.COMPLETE_COMMIT, state());
  }

  @Test
  void topicThatWasReplacedByAMirroredOneDoesNotBlockTheTransactionalId() {
    end(begun(), ABORT, NEXT);
    world.answer(world.sent.get(0), ErrorCode.POLICY_VIOLATION);
    world.writeMarkers();
    assertEquals(TransactionState.COMPLETE_ABORT, state());
  }

  @Test
  void partitionThatHasALaterEpochDoesNotBlockTheTransactionalId() {
    end(begun(), ABORT, NEXT);
    world.answer(world.sent.get(0), ErrorCode.INVALID_PRODUCER_EPOCH);
    world.writeMarkers();
    assertEquals(TransactionState.COMPLETE_ABORT, state());
  }
}
