package io.gofka.system.node;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.docker.IsolatedContainers.ready;
import static io.gofka.system.docker.IsolatedContainers.stop;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.docker.IsolatedContainers;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Volumes and clusters as people have them for Kafka's images. */
@Needs(Need.NETWORK_NAMESPACES)
@InLongRuns
class KafkaSetUpsIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final List<String> VALUES = KafkaClients.values("order-", 100);
  private static final String ID = "ciWo7IWazngRchmPES6q5B==";

  private IsolatedContainers containers;

  @BeforeEach
  void createNetwork() throws Exception {
    containers = new IsolatedContainers("kafka-1", "kafka-2", "kafka-3");
  }

  @AfterEach
  void close() {
    if (containers != null) {
      containers.close();
    }
  }

  /** Nodes reach each other by name, and the test by the listener OUTSIDE. */
  private Map<String, String> node(int id, String roles, String voters, String... more) {
    Map<String, String> variables = new HashMap<>();
    List<String> listeners = new ArrayList<>();
    if (roles.contains("broker")) {
      listeners.addAll(List.of("PLAINTEXT://:9092", "OUTSIDE://:9094"));
      variables.put(
          "KAFKA_ADVERTISED_LISTENERS",
          "PLAINTEXT://kafka-%d:9092,OUTSIDE://%s".formatted(id, bootstrap(id)));
    }
    if (roles.contains("controller")) {
      listeners.add("CONTROLLER://:9093");
    }
    variables.put("CLUSTER_ID", ID);
    variables.put("KAFKA_NODE_ID", "" + id);
    variables.put("KAFKA_PROCESS_ROLES", roles);
    variables.put("KAFKA_CONTROLLER_QUORUM_VOTERS", voters);
    variables.put("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER");
    variables.put("KAFKA_LISTENERS", String.join(",", listeners));
    variables.put(
        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
        "PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT");
    for (String variable : more) {
      variables.put(variable.split("=", 2)[0], variable.split("=", 2)[1]);
    }
    return variables;
  }

  private Map<String, String> single(String... more) {
    return node(1, "broker,controller", "1@kafka-1:9093", more);
  }

  private String bootstrap(int id) {
    return containers.address("kafka-" + id) + ":9094";
  }

  private void write(int id, int replicas) throws Exception {
    try (var admin = KafkaClients.admin(bootstrap(id))) {
      Await.until(
          replicas + " brokers",
          () -> KafkaClients.get(admin.describeCluster().nodes()).size() == replicas);
      KafkaClients.get(
          admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) replicas))).all());
      assertEquals(ID, KafkaClients.get(admin.describeCluster().clusterId()));
    }
    KafkaClients.send(bootstrap(id), ORDERS, VALUES);
  }

  private void assertAllAreAt(int id) {
    assertEquals(
        VALUES, KafkaClients.valuesOf(KafkaClients.readAll(bootstrap(id), ORDERS, VALUES.size())));
  }

  private void writeAndStop(Map<String, String> variables, String... volumes) throws Exception {
    ForkedProcess first = ready(containers.start("kafka-1", variables, volumes));
    write(1, 1);
    stop(first);
  }

  @Test
  void newContainerFindsItsRecordsInTheVolumeOfKafka() throws Exception {
    writeAndStop(single(), "first:/var/lib/gofka", "data:/var/lib/kafka/data");
    ready(
        containers.start("kafka-1", single(), "second:/var/lib/gofka", "data:/var/lib/kafka/data"));
    assertAllAreAt(1);
  }

  @Test
  void logDirectoryHoldsAllThatANewContainerNeeds() throws Exception {
    Map<String, String> variables = single("KAFKA_LOG_DIRS=/var/lib/logs");
    writeAndStop(variables, "own:/var/lib/gofka", "data:/var/lib/logs");
    ForkedProcess kept = ready(containers.start("kafka-1", variables, "data:/var/lib/logs"));
    assertAllAreAt(1);
    stop(kept);
    ready(containers.start("kafka-1", variables, "own:/var/lib/gofka"));
    try (var admin = KafkaClients.admin(bootstrap(1))) {
      assertEquals(Set.of(), KafkaClients.get(admin.listTopics().names()));
    }
  }

  @Test
  void noClusterIsFormedOverPartitionsWhoseMetadataIsElsewhere() throws Exception {
    String logs = "KAFKA_LOG_DIRS=/var/lib/logs";
    writeAndStop(
        single(logs, "SERVER_DATA_DIR=/var/lib/gofka"), "own:/var/lib/gofka", "data:/var/lib/logs");
    for (int start = 0; start < 2; start++) {
      ForkedProcess.Result refused =
          containers.start("kafka-1", single(logs), "data:/var/lib/logs").await(LIMIT);
      assertEquals(1, refused.exitCode());
      assertTrue(refused.all().contains("/var/lib/logs/logs has partitions"), refused.all());
    }
    ready(containers.start("kafka-1", single(logs), "own:/var/lib/gofka", "data:/var/lib/logs"));
    assertAllAreAt(1);
  }

  @Test
  void votersWithALoginAreAllThatThreeNodesNeed() throws Exception {
    List<ForkedProcess> nodes = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      Map<String, String> variables =
          node(
              id,
              "broker,controller",
              "1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093",
              "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
              "KAFKA_SASL_ENABLED_MECHANISMS=PLAIN",
              "KAFKA_SASL_MECHANISM_CONTROLLER_PROTOCOL=PLAIN",
              "KAFKA_LISTENER_NAME_CONTROLLER_PLAIN_SASL_JAAS_CONFIG=org.apache.kafka.common.security.plain.PlainLoginModule"
                  + " required username=\"node\" password=\"pw\" user_node=\"pw\";");
      nodes.add(containers.start("kafka-" + id, variables));
    }
    nodes.forEach(IsolatedContainers::ready);
    write(1, 3);
    nodes.get(0).kill();
    assertAllAreAt(2);
  }

  @Test
  void brokersFindTheOnlyControllerWhetherItIsABrokerOrNot() throws Exception {
    for (String roles : List.of("controller", "broker,controller")) {
      List<ForkedProcess> nodes = new ArrayList<>();
      for (int id = 3; id >= 1; id--) {
        nodes.add(
            containers.start(
                "kafka-" + id, node(id, id == 1 ? roles : "broker", "1@kafka-1:9093")));
      }
      nodes.forEach(IsolatedContainers::ready);
      write(2, roles.contains("broker") ? 3 : 2);
      assertAllAreAt(3);
      nodes.forEach(ForkedProcess::close);
    }
  }

  @Test
  void controllersWhoseNamesAreSpeltInTwoWaysFormAQuorum() throws Exception {
    List<ForkedProcess> nodes = new ArrayList<>();
    for (int id = 1; id <= 2; id++) {
      Path file = containers.volume("controller" + id + ".yaml");
      Files.writeString(
          file,
          """
          server:
            node_id: controller_%1$d
            address: kafka-%1$d
            roles: [controller]
            cluster.peers: {controller-1: "kafka-1:42069", controller-2: "kafka-2:42069"}
          """
              .formatted(id));
      nodes.add(containers.start("kafka-" + id, Map.of("GOFKA_CONFIG_PATH", file.toString())));
    }
    nodes.forEach(node -> assertTrue(ready(node).out().contains("is ready for other nodes")));
  }
}
