package io.gofka.cluster.rpc.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.platform.bus.ToBroker;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 asks the coordinator on broker 2, and sends markers there. */
class TransactionCallsTest {
  private static final TopicIdPartition FIRST = new TopicIdPartition(new UUID(1, 2), "orders", 0);
  private static final TopicIdPartition SECOND = new TopicIdPartition(new UUID(3, 4), "bills", 9);
  private static final PartitionsInTransaction QUESTION =
      new PartitionsInTransaction(
          "billing", new ProducerIdAndEpoch(1L << 40, (short) 3), List.of(FIRST, SECOND), Mode.ADD);

  private final ReplicatingNode one = new ReplicatingNode(1, 10);
  private final ReplicatingNode two = new ReplicatingNode(2, 11);

  @BeforeEach
  void meet() {
    one.sees(ReplicatingNode.image(20, 1, List.of(one.registration(), two.registration())));
    Await.until(
        () -> "there is a connection",
        () -> {
          try {
            return ask(2).equals(QUESTION.forAll(ErrorCode.COORDINATOR_NOT_AVAILABLE));
          } catch (ApiException notConnected) {
            return false;
          }
        });
  }

  @AfterEach
  void stop() {
    one.close();
    two.close();
  }

  private List<ErrorCode> ask(int brokerId) {
    return one.node.ask(
        TransactionAddresses.TRANSACTION_PARTITIONS.elsewhere(),
        new ToBroker<>(brokerId, QUESTION));
  }

  @Test
  void questionAndMarkersArriveUnchangedAndSoDoTheirAnswers() {
    List<ErrorCode> errors = List.of(ErrorCode.NONE, ErrorCode.TRANSACTION_ABORTABLE);
    var markers =
        new WriteTransactionMarkers(
            List.of(
                new PartitionMarker(
                    FIRST, 7, Short.MAX_VALUE, MarkerEpoch.NEXT, 4, EndTxnMarker.Type.COMMIT, 5, 6),
                new PartitionMarker(
                    SECOND, 8, (short) 0, MarkerEpoch.SAME, 0, EndTxnMarker.Type.ABORT)));
    List<Written> written =
        List.of(
            new Written(FIRST, ErrorCode.NONE, 12),
            new Written(SECOND, ErrorCode.NOT_LEADER_OR_FOLLOWER, -1));
    two.node.serve(
        TransactionAddresses.TRANSACTION_PARTITIONS,
        asked -> {
          assertEquals(QUESTION, asked);
          return Future.succeededFuture(errors);
        });
    two.node.serve(
        TransactionAddresses.TRANSACTION_WRITE_MARKERS,
        asked -> {
          assertEquals(markers, asked);
          return Future.succeededFuture(written);
        });

    assertEquals(errors, ask(2));
    assertEquals(
        written,
        one.node.ask(
            TransactionAddresses.TRANSACTION_WRITE_MARKERS.elsewhere(),
            new ToBroker<>(2, markers)));
  }

  @Test
  void answerWithTooFewResultsCountsAsNone() {
    two.node.serve(
        TransactionAddresses.TRANSACTION_PARTITIONS,
        asked -> Future.succeededFuture(List.of(ErrorCode.NONE)));
    assertEquals(
        ErrorCode.BROKER_NOT_AVAILABLE, assertThrows(ApiException.class, () -> ask(2)).errorCode());
  }
}
