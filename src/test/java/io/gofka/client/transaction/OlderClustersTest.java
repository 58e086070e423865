package io.gofka.client.transaction;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AddPartitionsToTxnResponse;
import io.gofka.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import io.gofka.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import io.gofka.protocol.message.EndTxnResponse;
import io.gofka.protocol.message.InitProducerIdResponse;
import io.gofka.protocol.message.ProduceResponse;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.gofka.protocol.message.ProduceResponse.TopicProduceResponse;
import io.gofka.support.InLongRuns;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transactions on clusters that don't have the feature {@code transaction.version}. */
class OlderClustersTest {
  private static final Topic<String, String> ORDERS = Topic.ofStrings("orders");

  private final Vertx vertx = Vertx.vertx();
  private ScriptedCluster nodes;
  private Gofka kafka;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 1, this::answer);
    nodes.create("orders", 1);
    kafka = Gofka.builder(nodes.addresses().get(0).toString()).vertx(vertx).connect();
  }

  @AfterEach
  void stop() {
    kafka.close();
    vertx.close().await();
  }

  private ApiMessage answer(int nodeId, Asked asked) {
    return switch (asked.key()) {
      case FIND_COORDINATOR -> nodes.coordinator(nodeId, asked);
      case INIT_PRODUCER_ID -> new InitProducerIdResponse().producerId(7);
      case ADD_PARTITIONS_TO_TXN ->
          new AddPartitionsToTxnResponse()
              .resultsByTopicV3AndBelow(
                  List.of(
                      new AddPartitionsToTxnTopicResult()
                          .name("orders")
                          .resultsByPartition(List.of(new AddPartitionsToTxnPartitionResult()))));
      case PRODUCE ->
          new ProduceResponse()
              .responses(
                  List.of(
                      new TopicProduceResponse()
                          .name("orders")
                          .partitionResponses(List.of(new PartitionProduceResponse()))));
      default -> new EndTxnResponse();
    };
  }

  private Uni<SentRecord> sell() {
    return kafka.transaction("shop", tx -> tx.send(ORDERS.record("o-1")));
  }

  private List<String> requests() {
    return nodes.received.stream()
        .map(ScriptedCluster.Received::asked)
        .filter(asked -> asked.key() != ApiKey.FIND_COORDINATOR)
        .map(asked -> asked.key().apiName() + " " + asked.version())
        .toList();
  }

  @Test
  void newBrokersGetOnlyVersionsThatNeedNoFeature() {
    sell().await().atMost(LIMIT);

    assertEquals(
        List.of("InitProducerId 5", "AddPartitionsToTxn 3", "Produce 11", "EndTxn 4"), requests());
  }

  @Test
  void kafka21GivesANewEpochAfterAnAbort() {
    nodes.offerAsKafka21();
    Uni<Object> failing =
        kafka.transaction(
            "shop",
            tx ->
                tx.send(ORDERS.record("o-0"))
                    .chain(() -> Uni.createFrom().failure(new ArithmeticException())));

    assertThrows(ArithmeticException.class, () -> failing.await().atMost(LIMIT));
    sell().await().atMost(LIMIT);

    List<String> one = List.of("InitProducerId 1", "AddPartitionsToTxn 1", "Produce 7", "EndTxn 1");
    assertEquals(List.of(one, one).stream().flatMap(List::stream).toList(), requests());
  }

  @Test
  @InLongRuns
  void clusterWithoutTransactionsIsNamedAsTheReason() {
    nodes.offerOnly(
        List.of(
            ApiKey.API_VERSIONS,
            ApiKey.METADATA,
            ApiKey.FIND_COORDINATOR,
            ApiKey.INIT_PRODUCER_ID,
            ApiKey.PRODUCE));

    var refused = assertThrows(GofkaException.Refused.class, () -> sell().await().atMost(LIMIT));

    assertTrue(refused.getMessage().contains("has no transactions"), refused.getMessage());
    assertEquals(List.of(), requests());
  }
}
