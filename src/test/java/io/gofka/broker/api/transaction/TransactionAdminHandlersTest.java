package io.gofka.broker.api.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RefusingAuthorizer;
import io.gofka.broker.api.group.GroupBroker;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.transaction.DescribeTransactions;
import io.gofka.coordinator.transaction.DescribeTransactions.Result;
import io.gofka.coordinator.transaction.ListTransactions;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.coordinator.transaction.TransactionDescription;
import io.gofka.coordinator.transaction.TransactionState;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.platform.bus.Address;
import io.gofka.protocol.message.DescribeTransactionsRequest;
import io.gofka.protocol.message.DescribeTransactionsResponse;
import io.gofka.protocol.message.DescribeTransactionsResponse.TopicData;
import io.gofka.protocol.message.ListTransactionsRequest;
import io.gofka.protocol.message.ListTransactionsResponse;
import io.gofka.protocol.message.WriteTxnMarkersRequest;
import io.gofka.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.gofka.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.gofka.protocol.message.WriteTxnMarkersResponse;
import io.gofka.protocol.record.EndTxnMarker;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** What the handlers ask of a coordinator, and what they make of its answers. */
class TransactionAdminHandlersTest extends GroupBroker {
  private final List<Object> asked = new CopyOnWriteArrayList<>();

  private <Q, R> void answer(Address<Q, R> address, R reply) throws Exception {
    broker.loop.run(
        () ->
            broker
                .context
                .bus()
                .serve(
                    address,
                    question -> {
                      asked.add(question);
                      return Future.succeededFuture(reply);
                    }));
  }

  private BrokerContext refusing(String... questions) {
    return broker.context.withAuthorizer(new RefusingAuthorizer(Set.of(questions)::contains));
  }

  private static TransactionDescription ongoing(String id) {
    return new TransactionDescription(
        id,
        TransactionState.ONGOING,
        new ProducerIdAndEpoch(7, (short) 3),
        60_000,
        1_000,
        2_000,
        List.of(new TopicPartition("a", 0), new TopicPartition("a", 2), new TopicPartition("b", 1)),
        "");
  }

  private ListTransactionsResponse listed(ListTransactionsRequest request) throws Exception {
    return broker.ask(
        new ListTransactionsHandler(refusing("DESCRIBE TRANSACTIONAL_ID app-secret")),
        request,
        2,
        ListTransactionsResponse::read);
  }

  private static List<String> ids(ListTransactionsResponse response) {
    return response.transactionStates().stream().map(each -> each.transactionalId()).toList();
  }

  @Test
  void listPassesFiltersOnAndNamesUnknownStates() throws Exception {
    answer(TransactionAddresses.TRANSACTION_LIST, List.of(ongoing("app-1")));
    ListTransactionsResponse response =
        listed(
            new ListTransactionsRequest()
                .stateFilters(List.of("Ongoing", "ongoing"))
                .producerIdFilters(List.of(7L, 7L))
                .durationFilter(500));
    assertEquals(
        List.of(new ListTransactions(Set.of(TransactionState.ONGOING), Set.of(7L), 500)), asked);
    assertEquals(List.of("ongoing"), response.unknownStateFilters());
    assertEquals(
        List.of(
            new ListTransactionsResponse.TransactionState()
                .transactionalId("app-1")
                .producerId(7)
                .transactionState("Ongoing")),
        response.transactionStates());
  }

  @Test
  void unknownStatesAloneMatchNothing() throws Exception {
    answer(TransactionAddresses.TRANSACTION_LIST, List.of(ongoing("app-1")));
    assertEquals(List.of(), ids(listed(new ListTransactionsRequest().stateFilters(List.of("X")))));
  }

  @Test
  void listHasOnlyIdsThatMatchAndMayBeDescribed() throws Exception {
    answer(
        TransactionAddresses.TRANSACTION_LIST,
        List.of(ongoing("app-1"), ongoing("app-secret"), ongoing("b")));
    assertEquals(
        List.of("app-1", "b"),
        ids(listed(new ListTransactionsRequest().transactionalIdPattern(""))));
    assertEquals(
        List.of("app-1"),
        ids(listed(new ListTransactionsRequest().transactionalIdPattern("app-.*"))));
    assertEquals(
        ErrorCode.INVALID_REGULAR_EXPRESSION.code(),
        listed(new ListTransactionsRequest().transactionalIdPattern("(")).errorCode());
  }

  @Test
  void eachIdIsDescribedOrRefusedByItself() throws Exception {
    answer(
        TransactionAddresses.TRANSACTION_DESCRIBE,
        List.of(
            new Result(ErrorCode.NONE, Optional.of(ongoing("app"))),
            new Result(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND, Optional.empty())));
    var states =
        broker
            .ask(
                new DescribeTransactionsHandler(
                    refusing("DESCRIBE TRANSACTIONAL_ID secret", "DESCRIBE TOPIC b")),
                new DescribeTransactionsRequest()
                    .transactionalIds(List.of("secret", "app", "", "none", "app")),
                0,
                DescribeTransactionsResponse::read)
            .transactionStates();
    assertEquals(List.of(new DescribeTransactions(List.of("app", "none"))), asked);
    assertEquals(
        List.of(
            ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
            ErrorCode.NONE,
            ErrorCode.INVALID_REQUEST,
            ErrorCode.TRANSACTIONAL_ID_NOT_FOUND),
        states.stream().map(each -> ErrorCode.of(each.errorCode())).toList());
    assertEquals(
        new DescribeTransactionsResponse.TransactionState()
            .transactionalId("app")
            .transactionState("Ongoing")
            .transactionTimeoutMs(60_000)
            .transactionStartTimeMs(1_000)
            .producerId(7)
            .producerEpoch((short) 3)
            .topics(List.of(new TopicData().topic("a").partitions(List.of(0, 2)))),
        states.get(1));
  }

  private static WritableTxnMarker marker(long producerId, Integer... partitions) {
    return new WritableTxnMarker()
        .producerId(producerId)
        .producerEpoch((short) 3)
        .coordinatorEpoch(5)
        .topics(
            List.of(
                new WritableTxnMarkerTopic().name("topic").partitionIndexes(List.of(partitions))));
  }

  @Test
  void markersGoToThePartitionsThatExistIfOneOfTwoPermissionsIsThere() throws Exception {
    TopicIdPartition first = broker.image().topic("topic").orElseThrow().partition(0);
    TopicIdPartition second = broker.image().topic("topic").orElseThrow().partition(1);
    answer(
        TransactionAddresses.TRANSACTION_WRITE_MARKERS,
        List.of(
            new Written(first, ErrorCode.NONE, 9),
            new Written(second, ErrorCode.NOT_COORDINATOR, -1)));
    var request =
        new WriteTxnMarkersRequest()
            .markers(
                List.of(
                    marker(7, 9, 0),
                    marker(-1, 0),
                    marker(8, 1).transactionResult(true).transactionVersion((byte) 2)));
    for (String refused : List.of("ALTER", "CLUSTER_ACTION")) {
      asked.clear();
      WriteTxnMarkersResponse response =
          broker.ask(
              new WriteTxnMarkersHandler(refusing(refused + " CLUSTER kafka-cluster")),
              request,
              2,
              WriteTxnMarkersResponse::read);
      assertEquals(
          List.of(
              new WriteTransactionMarkers(
                  List.of(
                      new PartitionMarker(
                          first, 7, (short) 3, MarkerEpoch.SAME, 5, EndTxnMarker.Type.ABORT),
                      new PartitionMarker(
                          second, 8, (short) 3, MarkerEpoch.NEXT, 5, EndTxnMarker.Type.COMMIT)))),
          asked);
      assertEquals(
          List.of(
              ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
              ErrorCode.NONE,
              ErrorCode.INVALID_REQUEST,
              ErrorCode.NOT_LEADER_OR_FOLLOWER),
          response.markers().stream()
              .flatMap(each -> each.topics().get(0).partitions().stream())
              .map(each -> ErrorCode.of(each.errorCode()))
              .toList());
    }
  }
}
