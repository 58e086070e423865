package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in this process, whose connections to each other get protected. */
@InLongRuns
class SecuredClusterIT {
  private static final List<Integer> IDS = List.of(1, 2, 3);
  private static final String SECRET = "server.cluster.secret";
  private static final String OLD = "the-old-secret-of-the-cluster";
  private static final String NEW = "the-new-secret-of-the-cluster";

  @TempDir Path folder;

  private final List<Integer> ports = IDS.stream().map(id -> Ports.free()).toList();
  private final List<String> listeners =
      IDS.stream().map(id -> "127.0.0.1:" + Ports.free()).toList();
  private final Map<String, Object> client =
      Map.of("bootstrap.servers", String.join(",", listeners));

  private final List<TestNode> nodes = IDS.stream().map(this::node).toList();

  @AfterEach
  void stop() {
    TestNode.closeAll(nodes);
  }

  private TestNode node(int id) {
    String peers =
        IDS.stream()
            .map(each -> "gofka-" + each + "=127.0.0.1:" + ports.get(each - 1))
            .collect(Collectors.joining(","));
    return new TestNode()
        .with("server.id", id)
        .with("server.address", "127.0.0.1")
        .with("server.port", ports.get(id - 1))
        .with("server.cluster.peers", peers)
        .with("kafka.listeners", "PLAINTEXT://" + listeners.get(id - 1));
  }

  private void startAll(Map<String, String> protection) throws Exception {
    nodes.forEach(node -> node.with(protection));
    TestNode.startAll(nodes);
    try (Admin admin = Admin.create(client)) {
      Await.until("three brokers", () -> admin.describeCluster().nodes().get().size() == 3);
      NewTopic topic =
          new NewTopic("orders", 3, (short) 3).configs(Map.of("min.insync.replicas", "3"));
      admin.createTopics(List.of(topic)).all().get();
    }
  }

  /** Records are acknowledged only when all three nodes have them. */
  private void assertReplicates() throws Exception {
    try (var producer =
        new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int partition = 0; partition < 3; partition++) {
        var record =
            new ProducerRecord<byte[], byte[]>("orders", partition, null, new byte[500_000]);
        assertEquals(partition, producer.send(record).get().partition());
      }
    }
  }

  @Test
  void secretIsIntroducedAndChangedOneNodeAtATime() throws Exception {
    startAll(Map.of());
    for (Map<String, String> step :
        List.of(
            Map.of(SECRET, OLD, SECRET + "_required", "false"),
            Map.of(SECRET, OLD),
            Map.of(SECRET, NEW + "," + OLD),
            Map.of(SECRET, NEW))) {
      for (TestNode node : nodes) {
        node.without(SECRET + "_required").with(step).restart();
        assertReplicates();
      }
    }
  }

  @Test
  void clusterWorksOverTls() throws Exception {
    Instant until = Instant.now().plus(Duration.ofDays(30));
    CertificateAuthority ca = new CertificateAuthority("CN=nodes", Instant.EPOCH, until);
    Identity node = ca.issue("CN=node", List.of("127.0.0.1"), Instant.EPOCH, until);
    Path keys = folder.resolve("node.pem");
    Path trust = Files.writeString(folder.resolve("ca.pem"), ca.identity().chainPem());
    Map<String, String> protection =
        Map.of(
            SECRET,
            NEW,
            "server.cluster.tls.keystore",
            keys.toString(),
            "server.cluster.tls.truststore",
            trust.toString());
    assertEquals(
        "server.cluster.tls: the file " + keys + " (server.cluster.tls.keystore) doesn't exist.",
        nodes.get(0).with(protection).refusedStart());
    Files.writeString(keys, node.keyPem() + node.chainPem());

    startAll(protection);
    assertReplicates();
    nodes.get(0).restart();

    assertReplicates();
  }
}
