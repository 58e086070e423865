package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.MovableClock;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The registries of three brokers in this process. Each test begins without {@code _schemas}. */
@InCi
class SchemaRegistryTest {
  private static final String TOPIC = "_schemas";
  private static final List<TestNode> NODES = new ArrayList<>();
  private static final List<TestNode> BROKERS = new ArrayList<>();
  private static Admin admin;

  @BeforeAll
  static void start() {
    int port = Ports.free();
    node(100, "controller", port).start();
    for (int id = 1; id <= 3; id++) {
      BROKERS.add(
          node(id, "broker", Ports.free()).with("broker.controller_address", "127.0.0.1:" + port));
    }
    TestNode.startAll(BROKERS);
    admin = BROKERS.get(0).admin();
    Await.until(
        "three brokers are active", () -> admin.describeCluster().nodes().get().size() == 3);
  }

  private static TestNode node(int id, String role, int port) {
    TestNode node =
        new TestNode(Machine.inMemory(new MovableClock(), 1, 200 << 20))
            .with("server.id", id)
            .with("server.roles", role)
            .with("server.address", "127.0.0.1")
            .with("server.port", port)
            .with("server.initial_backoff", "20ms")
            .with("kafka.transaction.state.log.num.partitions", 1);
    NODES.add(node);
    return node;
  }

  @AfterEach
  void deleteTopic() throws Exception {
    admin.deleteTopics(List.of(TOPIC)).all().get();
    // The leader learns of that a moment later, and answers from the old topic until then.
    for (TestNode broker : BROKERS) {
      Await.until(
          "the broker knows of the deletion",
          () ->
              await(
                      broker
                          .running()
                          .bus()
                          .request(
                              ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()))
                  .topic(TOPIC)
                  .isEmpty());
    }
  }

  @AfterAll
  static void stop() {
    NODES.forEach(TestNode::kill);
    TestNode.closeAll(NODES);
  }

  @Test
  void registrationsAtOnceGetIdsOfTheirOwnThatEveryBrokerAnswers() throws Exception {
    assertEquals(List.of(), await(registry(0).subjects("", false)));
    assertFalse(admin.listTopics().names().get().contains(TOPIC));

    List<Version> versions =
        await(
                Future.all(
                    IntStream.range(0, 18).mapToObj(i -> register(i % 3, "s" + i, i / 2)).toList()))
            .list();

    assertEquals(9, versions.stream().map(Version::id).distinct().count());
    for (int i = 0; i < versions.size(); i++) {
      assertEquals(schema(i / 2), await(registry((i + 1) % 3).schema(versions.get(i).id())));
    }
    var partitions =
        admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions();
    assertEquals(List.of(3), partitions.stream().map(each -> each.replicas().size()).toList());
  }

  @Test
  void idsOfADeletedTopicAreNotGivenAgainByABrokerThatNeverReadThem() throws Exception {
    int former = await(register(0, "a", 100)).id();
    deleteTopic();

    assertTrue(await(register(1, "a", 101)).id() > former);

    await(registry(2).setMode(Optional.of("b"), Mode.IMPORT, false));
    OptionalInt id = OptionalInt.of(former);
    assertEquals(
        RegistryException.NOT_PERMITTED,
        refusal(registry(2).register("b", schema(102), false, id, OptionalInt.empty())).code());
    assertEquals(
        former, await(registry(2).register("b", schema(100), false, id, OptionalInt.empty())).id());
  }

  @Test
  void topicOfKafkaClientsIsReadAndThenHandedOver() throws Exception {
    createCompacted(1);
    assertTrue(refusal(register(1, "a", 200)).getMessage().contains("hand the topic over"));
    try (var producer = BROKERS.get(0).producer(Map.of())) {
      for (int id = 1_001; id <= 1_003; id++) {
        producer.send(versionOfOthers(id)).get();
        assertEquals("\"int\"", await(registry(0).schema(id)).text());
      }
    }
    assertTrue(refusal(register(1, "a", 200)).getMessage().contains("hand the topic over"));

    await(handOver(2));

    assertEquals(1_004, await(register(1, "a", 200)).id());
  }

  @Test
  void onlyCommittedTransactionsOfAMirrorCount() throws Exception {
    createCompacted(1);
    Map<String, Object> settings = Map.of("transactional.id", "mirror", "retry.backoff.ms", 10);
    try (var mirror = BROKERS.get(0).producer(settings)) {
      mirror.initTransactions();
      mirror.beginTransaction();
      mirror.send(versionOfOthers(901)).get();
      assertEquals(List.of(), await(registry(0).subjects("", true)));
      mirror.abortTransaction();
      mirror.beginTransaction();
      mirror.send(versionOfOthers(902));
      mirror.commitTransaction();
    }

    Await.until("the commit is read", () -> await(registry(0).subjects("", true)).contains("s902"));
    assertEquals(List.of("s902"), await(registry(0).subjects("", true)));
  }

  @Test
  void topicThatDeletesOldRecordsGetsNoSchemas() throws Exception {
    admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 3))).all().get();

    assertTrue(refusal(handOver(0)).getMessage().contains("cleanup.policy"));
  }

  @Test
  void topicWhoseOtherPartitionsMayHaveIdsGetsNoSchemas() throws Exception {
    createCompacted(2);

    assertTrue(refusal(handOver(0)).getMessage().contains("2 partitions"));
  }

  private static ProducerRecord<String, String> versionOfOthers(int id) {
    String key = "{\"keytype\":\"SCHEMA\",\"subject\":\"s%d\",\"version\":1,\"magic\":1}";
    String value = "{\"id\":%d,\"schema\":\"\\\"int\\\"\"}";
    return new ProducerRecord<>(TOPIC, key.formatted(id), value.formatted(id));
  }

  private static Future<Void> handOver(int broker) {
    return registry(broker).setMode(Optional.empty(), Mode.READWRITE, true);
  }

  private static void createCompacted(int numPartitions) throws Exception {
    NewTopic topic = new NewTopic(TOPIC, numPartitions, (short) 3);
    admin.createTopics(List.of(topic.configs(Map.of("cleanup.policy", "compact")))).all().get();
  }

  private static Registry registry(int broker) {
    return BROKERS.get(broker).running().registry().orElseThrow();
  }

  private static Schema schema(int number) {
    String text = "{\"type\":\"fixed\",\"name\":\"F" + number + "\",\"size\":1}";
    return Schema.of(SchemaType.AVRO, text, List.of());
  }

  private static Future<Version> register(int broker, String subject, int number) {
    return registry(broker)
        .register(subject, schema(number), false, OptionalInt.empty(), OptionalInt.empty());
  }

  private static RegistryException refusal(Future<?> call) {
    return (RegistryException) assertThrows(ExecutionException.class, () -> await(call)).getCause();
  }
}
