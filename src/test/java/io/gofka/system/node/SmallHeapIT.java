package io.gofka.system.node;

import static io.gofka.support.Hang.LIMIT_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.WireClient;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.GofkaProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** More producers, groups and transactional ids than the heap could hold. */
@InLongRuns
class SmallHeapIT {
  private static final String TOPIC = "orders";
  private static final int PARTITIONS = 100;

  private static GofkaProcess broker(String heap) {
    return new GofkaProcess(
        BrokerSettings.ofCluster("small-heap", heap).allowingInLog("has been blocked for"));
  }

  private static void createTopic(GofkaProcess broker) throws Exception {
    try (Admin admin = KafkaClients.admin(broker.bootstrap())) {
      KafkaClients.createTopic(admin, TOPIC, PARTITIONS, Map.of());
    }
  }

  /** One record for each partition; returns their offsets. */
  private static List<Long> produce(WireClient client, long producerId) throws IOException {
    var topic = new ProduceRequestData.TopicProduceData().setName(TOPIC);
    var records =
        MemoryRecords.withIdempotentRecords(
            Compression.NONE,
            producerId,
            (short) 0,
            0,
            new SimpleRecord(System.currentTimeMillis(), new byte[1]));
    for (int index = 0; index < PARTITIONS; index++) {
      topic
          .partitionData()
          .add(new ProduceRequestData.PartitionProduceData().setIndex(index).setRecords(records));
    }
    var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(LIMIT_MS);
    request.topicData().add(topic);
    return client
        .ask(request, 9, ProduceResponseData.class)
        .responses()
        .iterator()
        .next()
        .partitionResponses()
        .stream()
        .map(ProduceResponseData.PartitionProduceResponse::baseOffset)
        .distinct()
        .toList();
  }

  /** Producer n writes offset n, and the one before the first is recognised when it repeats. */
  private static void write(GofkaProcess broker, long first, long end) throws IOException {
    try (WireClient client = new WireClient(broker.bootstrap())) {
      for (long producerId = Math.max(0, first - 1); producerId < end; producerId++) {
        assertEquals(List.of(producerId), produce(client, producerId));
      }
    }
  }

  private static void writeAndRestart(String heap, int producers) throws Exception {
    try (GofkaProcess broker = broker(heap)) {
      broker.start();
      createTopic(broker);
      write(broker, 0, producers);
      broker.kill();
      broker.start();
      write(broker, producers, producers + 10);
      broker.stop();
      broker.start();
      write(broker, producers + 10, producers + 20);
    }
  }

  @Test
  void nodeServesThemAlsoAfterACrashAndAStop() throws Exception {
    writeAndRestart("64m", 2_500);
  }

  @Test
  void tenThousandProducersFitInto256Megabytes() throws Exception {
    writeAndRestart("256m", 10_000);
  }

  /** Offsets of 400 kB. */
  private static Errors commit(WireClient client, String groupId) throws IOException {
    var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(TOPIC);
    for (int index = 0; index < PARTITIONS; index++) {
      topic
          .partitions()
          .add(
              new OffsetCommitRequestData.OffsetCommitRequestPartition()
                  .setPartitionIndex(index)
                  .setCommittedMetadata("m".repeat(4_000)));
    }
    var request = new OffsetCommitRequestData().setGroupId(groupId).setTopics(List.of(topic));
    return Errors.forCode(
        client
            .ask(request, 8, OffsetCommitResponseData.class)
            .topics()
            .get(0)
            .partitions()
            .get(0)
            .errorCode());
  }

  private static Errors joinClassic(WireClient client, String groupId) throws IOException {
    var request =
        new JoinGroupRequestData()
            .setGroupId(groupId)
            .setProtocolType("other")
            .setSessionTimeoutMs(10_000);
    request.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("any"));
    return Errors.forCode(client.ask(request, 5, JoinGroupResponseData.class).errorCode());
  }

  private static Errors join(WireClient client, String groupId) throws IOException {
    var request =
        new ConsumerGroupHeartbeatRequestData()
            .setGroupId(groupId)
            .setMemberId("ann")
            .setRebalanceTimeoutMs(10_000)
            .setSubscribedTopicNames(List.of(TOPIC))
            .setTopicPartitions(List.of());
    return Errors.forCode(
        client.ask(request, 1, ConsumerGroupHeartbeatResponseData.class).errorCode());
  }

  /** With an id of 30 kB. */
  private static Errors initTransactions(WireClient client, int number) throws IOException {
    var request =
        new InitProducerIdRequestData()
            .setTransactionalId(number + "t".repeat(30_000))
            .setTransactionTimeoutMs(60_000);
    return Errors.forCode(client.ask(request, 4, InitProducerIdResponseData.class).errorCode());
  }

  private interface Numbered {
    Errors send(int number) throws IOException;
  }

  /** Sends requests until one is refused for good, and returns how many were accepted. */
  private static int acceptedUntilRefusal(Numbered request) throws IOException {
    int accepted = 0;
    while (true) {
      Errors error = request.send(accepted);
      if (error == Errors.POLICY_VIOLATION) {
        return accepted;
      }
      if (error == Errors.NONE || error == Errors.MEMBER_ID_REQUIRED) {
        accepted++;
      } else {
        assertTrue(error.exception() instanceof RetriableException, error::name);
      }
    }
  }

  @Test
  void newGroupsAndTransactionalIdsAreRefusedWhileThoseThatExistGoOn() throws Exception {
    try (GofkaProcess broker = broker("64m")) {
      broker.start();
      createTopic(broker);
      try (WireClient client = new WireClient(broker.bootstrap());
          Admin admin = KafkaClients.admin(broker.bootstrap())) {
        for (byte keyType = 0; keyType < 2; keyType++) { // Creates the two internal topics.
          client.ask(
              new FindCoordinatorRequestData().setKey("any").setKeyType(keyType),
              3,
              FindCoordinatorResponseData.class);
        }
        assertTrue(acceptedUntilRefusal(number -> commit(client, "g" + number)) > 30);
        acceptedUntilRefusal(number -> joinClassic(client, "classic" + number));
        assertEquals(Errors.POLICY_VIOLATION, join(client, "a-group-with-a-longer-name"));
        assertEquals(Errors.NONE, commit(client, "g0"));
        assertEquals(Errors.NONE, join(client, "g1"));

        KafkaClients.get(admin.deleteConsumerGroups(List.of("g2", "g3")).all());
        Await.until(() -> "a new group has room", () -> commit(client, "new") == Errors.NONE);

        assertTrue(acceptedUntilRefusal(number -> initTransactions(client, number)) > 200);
        assertEquals(Errors.NONE, initTransactions(client, 0));
      }
      assertTrue(broker.log().contains("Too little memory, new groups are refused"));
    }
  }

  private static Errors openShareSession(GofkaProcess broker, int unknownPartitions)
      throws IOException {
    var request =
        new ShareFetchRequestData()
            .setGroupId("g")
            .setMemberId("m" + unknownPartitions)
            .setMaxRecords(1);
    for (int added = 0; added < unknownPartitions; added += PARTITIONS) {
      var topic = new ShareFetchRequestData.FetchTopic().setTopicId(Uuid.randomUuid());
      for (int index = 0; index < PARTITIONS; index++) {
        topic.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(index));
      }
      request.topics().add(topic);
    }
    try (WireClient client = new WireClient(broker.bootstrap())) {
      return Errors.forCode(client.ask(request, 1, ShareFetchResponseData.class).errorCode());
    }
  }

  @Test
  void shareFetchWithPartitionsThatDoNotExistLeavesTheNodeServing() throws Exception {
    try (GofkaProcess broker = broker("64m")) {
      broker.start();
      assertThrows(IOException.class, () -> openShareSession(broker, 500_000));
      assertEquals(Errors.SHARE_SESSION_LIMIT_REACHED, openShareSession(broker, 50_000));
      assertEquals(Errors.NONE, openShareSession(broker, PARTITIONS));
      assertTrue(broker.log().contains("too many for this node's heap"));
    }
  }
}
