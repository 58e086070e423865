package io.gofka.system.admin;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.failureOf;
import static io.gofka.system.KafkaClients.fresh;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.WireClient;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * What a controller and two brokers answer to administrators, where clients, tools and scripts go
 * by it: codes, and words in messages. With {@code -Dgofka.peer=kafka} Apache Kafka is asked.
 */
@InLongRuns
class AdminAnswersIT {
  private static final int CONTROLLER = 1;
  private static final int BROKER = Cluster.FIRST_BROKER_ID;
  private static final int OTHER_BROKER = BROKER + 1;

  /** Each node is configured with another number. */
  private static final Map<Integer, Integer> NUM_PARTITIONS =
      Map.of(CONTROLLER, 7, BROKER, 3, OTHER_BROKER, 4);

  /** Three nodes that load their classes at once, on cores that others use, hold their loops. */
  private static final int BLOCKED_LOOP_MS = 10_000;

  private static final String REASSIGN =
      "org.apache.kafka.tools.reassign.ReassignPartitionsCommand";

  private static Cluster cluster;

  @BeforeAll
  static void start() {
    cluster =
        Cluster.separate(
            1, 2, BrokerSettings.ofCluster("admin-answers", "256m"), AdminAnswersIT::node);
    cluster.start();
  }

  private static Broker node(BrokerSettings settings) {
    int id = settings.place().orElseThrow().id();
    return Broker.create(
        settings
            .with("num.partitions", NUM_PARTITIONS.get(id).toString())
            .withJvmOption("-Dgofka.event.loop.blocked.ms=" + BLOCKED_LOOP_MS));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static WireClient ask(int node) throws IOException {
    return new WireClient(cluster.node(node).bootstrap());
  }

  // ---- defaults of new topics

  @Test
  void topicOfAFirstUseHasThePartitionsThatTheAskedBrokerIsConfiguredWith() throws Exception {
    for (int id : List.of(BROKER, OTHER_BROKER)) {
      String topic = fresh("first-use");
      try (WireClient broker = ask(id)) {
        var asked = new MetadataRequestData.MetadataRequestTopic().setName(topic);
        var metadata = new MetadataRequestData().setTopics(List.of(asked));
        Await.until(
            topic + " exists",
            () -> {
              var answer = broker.ask(metadata, 9, MetadataResponseData.class);
              return answer.topics().find(topic).partitions().size() == NUM_PARTITIONS.get(id);
            });
      }
    }
  }

  @Test
  void topicThatIsCreatedWithoutANumberHasThatOfTheController() throws Exception {
    for (int id : List.of(BROKER, OTHER_BROKER, CONTROLLER)) {
      CreatableTopicResult created = create(id, fresh("created"), -1, -1);
      assertEquals(Errors.NONE.code(), created.errorCode(), created.errorMessage());
      assertEquals(NUM_PARTITIONS.get(CONTROLLER), created.numPartitions());
    }
  }

  // ---- followers

  @Test
  void followersTellTheirProducersAndToADebuggingConsumerTheirOffsets() throws Exception {
    String topic = fresh("replicated");
    try (Admin admin = KafkaClients.admin(cluster.bootstrap());
        var producer = KafkaClients.producer(cluster.bootstrap(), Map.of("acks", "all"))) {
      var assignment = Map.of(0, List.of(BROKER, OTHER_BROKER));
      get(admin.createTopics(List.of(new NewTopic(topic, assignment))).all());
      producer.send(new ProducerRecord<>(topic, "v")).get();
      producer.send(new ProducerRecord<>(topic, "v")).get();
    }
    for (int id : List.of(BROKER, OTHER_BROKER)) {
      try (WireClient broker = ask(id)) {
        PartitionResponse producers = producers(broker, topic, 0);
        assertEquals(Errors.NONE.code(), producers.errorCode(), "broker " + id);
        assertEquals(1, producers.activeProducers().size());
        assertEquals(1, producers.activeProducers().get(0).lastSequence());
        ListOffsetsPartitionResponse end =
            offset(broker, topic, ListOffsetsRequest.DEBUGGING_REPLICA_ID);
        assertEquals(Errors.NONE.code(), end.errorCode(), "broker " + id);
        assertEquals(2, end.offset());
      }
    }
    try (WireClient follower = ask(OTHER_BROKER)) {
      assertEquals(
          Errors.NOT_LEADER_OR_FOLLOWER.code(),
          offset(follower, topic, ListOffsetsRequest.CONSUMER_REPLICA_ID).errorCode());
      assertEquals(
          Errors.UNKNOWN_TOPIC_OR_PARTITION.code(), producers(follower, "none", 0).errorCode());
      assertEquals(
          Errors.INVALID_TOPIC_EXCEPTION.code(), producers(follower, "a/b", 0).errorCode());
    }
  }

  private static PartitionResponse producers(WireClient broker, String topic, int partition)
      throws IOException {
    var request = new DescribeProducersRequestData();
    request
        .topics()
        .add(
            new DescribeProducersRequestData.TopicRequest()
                .setName(topic)
                .setPartitionIndexes(List.of(partition)));
    return broker
        .ask(request, 0, DescribeProducersResponseData.class)
        .topics()
        .get(0)
        .partitions()
        .get(0);
  }

  private static ListOffsetsPartitionResponse offset(WireClient broker, String topic, int replicaId)
      throws IOException {
    var asked = new ListOffsetsTopic().setName(topic);
    asked
        .partitions()
        .add(new ListOffsetsPartition().setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP));
    var request = new ListOffsetsRequestData().setReplicaId(replicaId).setTopics(List.of(asked));
    return broker
        .ask(request, 9, ListOffsetsResponseData.class)
        .topics()
        .get(0)
        .partitions()
        .get(0);
  }

  // ---- refusals

  private static void assertRefused(Errors error, String words, short code, String message) {
    assertEquals(error, Errors.forCode(code), message);
    assertTrue(message.contains(words), () -> "'" + words + "' is not in '" + message + "'");
  }

  private static CreatableTopicResult create(int node, String name, int partitions, int replicas)
      throws IOException {
    var request = new CreateTopicsRequestData().setTimeoutMs((int) LIMIT.toMillis());
    request
        .topics()
        .add(
            new CreateTopicsRequestData.CreatableTopic()
                .setName(name)
                .setNumPartitions(partitions)
                .setReplicationFactor((short) replicas));
    try (WireClient asked = ask(node)) {
      return asked.ask(request, 7, CreateTopicsResponseData.class).topics().iterator().next();
    }
  }

  private static void assertNotCreated(
      Errors error, String words, String name, int partitions, int replicas) throws IOException {
    CreatableTopicResult result = create(BROKER, name, partitions, replicas);
    assertRefused(error, words, result.errorCode(), result.errorMessage());
  }

  @Test
  void topicsThatCannotBeCreatedAreRefusedInKafkasWords() throws Exception {
    String name = fresh("there.is");
    assertEquals(Errors.NONE.code(), create(BROKER, name, 3, 1).errorCode());
    assertNotCreated(
        Errors.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.", name, 1, 1);
    assertNotCreated(
        Errors.INVALID_TOPIC_EXCEPTION,
        "collides with existing topic: " + name,
        name.replace('.', '_'),
        1,
        1);
    assertNotCreated(Errors.INVALID_TOPIC_EXCEPTION, "Topic name is invalid: ", "a/b", 1, 1);
    assertNotCreated(Errors.INVALID_TOPIC_EXCEPTION, "Topic name is invalid: ", "", 1, 1);
    assertNotCreated(
        Errors.INVALID_REQUEST,
        "Creation of internal topic __cluster_metadata is prohibited",
        "__cluster_metadata",
        1,
        1);
    String other = fresh("other");
    assertNotCreated(Errors.INVALID_PARTITIONS, "Number of partitions", other, 0, 1);
    assertNotCreated(
        Errors.INVALID_REPLICATION_FACTOR,
        "Replication factor must be larger than 0, or -1",
        other,
        1,
        0);
    assertNotCreated(
        Errors.INVALID_REPLICATION_FACTOR, "only 2 broker(s) are registered", other, 1, 3);
  }

  @Test
  void topicsThatCannotGrowOrGoAreRefusedInKafkasWords() throws Exception {
    String name = fresh("grows");
    assertEquals(Errors.NONE.code(), create(BROKER, name, 3, 1).errorCode());
    assertDoesNotGrow(Errors.INVALID_PARTITIONS, "Topic already has 3 partition(s).", name, 3);
    assertDoesNotGrow(
        Errors.INVALID_PARTITIONS,
        "The topic " + name + " currently has 3 partition(s); 2 would not be an increase.",
        name,
        2);
    var deletion = new DeleteTopicsRequestData().setTimeoutMs((int) LIMIT.toMillis());
    deletion.topics().add(new DeleteTopicsRequestData.DeleteTopicState().setName("none"));
    try (WireClient broker = ask(BROKER)) {
      var result = broker.ask(deletion, 6, DeleteTopicsResponseData.class).responses().find("none");
      assertRefused(
          Errors.UNKNOWN_TOPIC_OR_PARTITION,
          "This server does not host this topic-partition",
          result.errorCode(),
          result.errorMessage());
    }
  }

  private static void assertDoesNotGrow(Errors error, String words, String topic, int count)
      throws IOException {
    var request = new CreatePartitionsRequestData().setTimeoutMs((int) LIMIT.toMillis());
    request
        .topics()
        .add(
            new CreatePartitionsRequestData.CreatePartitionsTopic()
                .setName(topic)
                .setCount(count)
                .setAssignments(null));
    try (WireClient broker = ask(BROKER)) {
      var result = broker.ask(request, 3, CreatePartitionsResponseData.class).results().get(0);
      assertRefused(error, words, result.errorCode(), result.errorMessage());
    }
  }

  @Test
  void settingsOfTopicsThatAreNotThereAreRefusedInKafkasWords() throws Exception {
    assertNotAltered(Errors.INVALID_REQUEST, "Default topic resources are not allowed", "");
    assertNotAltered(Errors.INVALID_TOPIC_EXCEPTION, "Topic name is invalid: ", "a/b");
    assertNotAltered(Errors.UNKNOWN_TOPIC_OR_PARTITION, "opic 'none' does not exist.", "none");
    assertNotAltered(Errors.INVALID_REQUEST, "Null value not supported for", "none", null);
  }

  private static void assertNotAltered(Errors error, String words, String topic)
      throws IOException {
    assertNotAltered(error, words, topic, "5");
  }

  private static void assertNotAltered(Errors error, String words, String topic, String value)
      throws IOException {
    byte topicType = 2;
    var resource =
        new AlterConfigsRequestData.AlterConfigsResource()
            .setResourceType(topicType)
            .setResourceName(topic);
    resource
        .configs()
        .add(new AlterConfigsRequestData.AlterableConfig().setName("retention.ms").setValue(value));
    var request = new AlterConfigsRequestData();
    request.resources().add(resource);
    try (WireClient broker = ask(BROKER)) {
      var result = broker.ask(request, 2, AlterConfigsResponseData.class).responses().get(0);
      assertRefused(error, words, result.errorCode(), result.errorMessage());
    }
  }

  @Test
  void everyBrokerRefusesToDeleteOffsetsOfAGroupWithoutAnId() throws Exception {
    for (int id : List.of(BROKER, OTHER_BROKER)) {
      try (WireClient broker = ask(id)) {
        var answer = broker.ask(new OffsetDeleteRequestData(), 0, OffsetDeleteResponseData.class);
        assertEquals(Errors.INVALID_GROUP_ID, Errors.forCode(answer.errorCode()));
      }
    }
  }

  // ---- settings of brokers that no broker knows

  @Test
  void settingsThatNobodyKnowsAreKeptAndShownAndStopNoStart() throws Exception {
    var broker = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(OTHER_BROKER));
    var all = new ConfigResource(ConfigResource.Type.BROKER, "");
    var names = List.of("nobody.knows.it", "retention.ms", "zookeeper.connect");
    try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
      for (ConfigResource resource : List.of(broker, all)) {
        List<AlterConfigOp> changes =
            names.stream()
                .map(name -> new AlterConfigOp(new ConfigEntry(name, "x"), OpType.SET))
                .toList();
        get(admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
      }
      for (int id : List.of(OTHER_BROKER, CONTROLLER)) {
        cluster.node(id).stop();
        cluster.node(id).start();
      }
      for (ConfigResource resource : List.of(broker, all)) {
        Await.until(
            resource + " has kept them",
            () -> {
              var shown = get(admin.describeConfigs(List.of(resource)).all()).get(resource);
              return names.stream()
                  .map(shown::get)
                  .allMatch(entry -> entry != null && entry.isSensitive() && entry.value() == null);
            });
      }
      var readOnly = List.of(new AlterConfigOp(new ConfigEntry("num.partitions", "5"), OpType.SET));
      assertInstanceOf(
          InvalidRequestException.class,
          failureOf(admin.incrementalAlterConfigs(Map.of(broker, readOnly)).all()));
    }
  }

  // ---- tools at a controller

  /** It takes throttles off all nodes that the controller names: the controllers. */
  @Test
  void reassignmentIsCancelledByWayOfAController() throws Exception {
    String topic = fresh("moves");
    assertEquals(Errors.NONE.code(), create(BROKER, topic, 1, 1).errorCode());
    Path moves = TestFolders.create("cancelled").resolve("moves.json");
    Files.writeString(
        moves,
        """
        {"version":1,"partitions":[{"topic":"%s","partition":0,"replicas":[%d]}]}
        """
            .formatted(topic, BROKER));
    var arguments =
        new ArrayList<>(
            List.of("--bootstrap-controller", cluster.node(CONTROLLER).bootstrap(), "--cancel"));
    arguments.addAll(List.of("--reassignment-json-file", moves.toString()));
    try (var tool =
        ForkedProcess.start(Java.onTestClassPath("256m", REASSIGN, arguments), Map.of(), null)) {
      var result = tool.await(LIMIT);
      assertEquals(0, result.exitCode(), result.all());
      assertTrue(result.out().contains("Clearing broker-level throttles"), result.all());
    }
  }
}
