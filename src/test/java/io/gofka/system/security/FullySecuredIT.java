package io.gofka.system.security;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.tls.CertificateAuthority;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.ClassArchive;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with TLS on all ports, logins, ACLs and a secret, as in docs/security.md. */
class FullySecuredIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  private final List<Integer> nodePorts = Stream.generate(Ports::free).limit(3).toList();
  private final List<String> listeners =
      Stream.generate(() -> "127.0.0.1:" + Ports.free()).limit(3).toList();
  private final String bootstrap = String.join(",", listeners);
  private final List<ForkedProcess> nodes = new ArrayList<>();

  @TempDir Path folder;

  @AfterEach
  void stop() {
    nodes.forEach(ForkedProcess::close);
  }

  @Test
  void usersGetWhatTheirAclsAllowAlsoWhenTheLeaderIsKilled() throws Exception {
    startAll();
    try (Admin admin = admin("admin", "admin-pw")) {
      Await.until("three brokers", () -> get(admin.describeCluster().nodes()).size() == 3);
      var orders = new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL);
      var reads =
          new AccessControlEntry("User:shop", "*", AclOperation.READ, AclPermissionType.ALLOW);
      get(admin.createAcls(List.of(new AclBinding(orders, reads))).all());
      get(admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2, 3))))).all());
    }
    List<String> values = KafkaClients.values("order-", 10);
    try (var producer = KafkaClients.producer(bootstrap, login("admin", "admin-pw"))) {
      KafkaClients.send(producer, ORDERS, values);
    }
    nodes.get(0).kill();

    try (var consumer = KafkaClients.consumer(bootstrap, login("shop", "shop-pw"))) {
      consumer.assign(List.of(ORDERS));
      consumer.seekToBeginning(List.of(ORDERS));
      assertEquals(values, KafkaClients.valuesOf(KafkaClients.read(consumer, values.size())));
    }
    Map<String, String> shop = login("shop", "shop-pw");
    shop.put("enable.idempotence", "false");
    try (var producer = KafkaClients.producer(bootstrap, shop)) {
      var refused =
          assertThrows(ExecutionException.class, () -> KafkaClients.send(producer, ORDERS, values));
      assertInstanceOf(TopicAuthorizationException.class, refused.getCause());
    }
    try (Admin stranger = admin("shop", "guessed")) {
      assertInstanceOf(
          SaslAuthenticationException.class, KafkaClients.failureOf(stranger.listTopics().names()));
    }
  }

  private Admin admin(String user, String password) {
    Map<String, Object> settings = new HashMap<>(login(user, password));
    settings.put("bootstrap.servers", bootstrap);
    return Admin.create(settings);
  }

  private Map<String, String> login(String user, String password) {
    return new HashMap<>(
        Map.of(
            "security.protocol", "SASL_SSL",
            "ssl.truststore.type", "PEM",
            "ssl.truststore.location", folder.resolve("ca.pem").toString(),
            "sasl.mechanism", "SCRAM-SHA-512",
            "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                    .formatted(user, password)));
  }

  private void startAll() throws IOException {
    Instant until = Instant.now().plus(Duration.ofDays(30));
    var ca = new CertificateAuthority("CN=nodes", Instant.EPOCH, until);
    var own = ca.issue("CN=node", List.of("127.0.0.1"), Instant.EPOCH, until);
    Files.writeString(folder.resolve("ca.pem"), ca.identity().chainPem());
    Files.writeString(folder.resolve("node.pem"), own.keyPem() + own.chainPem());
    for (int id = 1; id <= 3; id++) {
      Path file = Files.writeString(folder.resolve(id + ".yaml"), yaml(id));
      List<String> options = new ArrayList<>(ClassArchive.options());
      options.addAll(List.of("-XX:TieredStopAtLevel=1", "-jar", GofkaProcess.jar().toString()));
      options.addAll(List.of("server", "--config", file.toString()));
      nodes.add(ForkedProcess.start(Java.command("192m", options)));
    }
    for (ForkedProcess node : nodes) {
      Await.until(() -> node.out() + node.err(), () -> node.out().contains(" is ready "));
    }
  }

  private String yaml(int id) {
    String peers =
        IntStream.rangeClosed(1, 3)
            .mapToObj(each -> "gofka-" + each + ": \"127.0.0.1:" + nodePorts.get(each - 1) + '"')
            .collect(Collectors.joining(", "));
    return """
        server:
          id: %2$d
          data_dir: %1$s/data-%2$d
          address: 127.0.0.1
          port: %3$d
          cluster:
            peers: {%4$s}
            secret: what-only-the-nodes-know
            tls: {keystore: %1$s/node.pem, truststore: %1$s/ca.pem}
        http: {port: 0, tls: true}
        login.users: {admin: admin-pw, shop: shop-pw}
        kafka:
          listeners: SASL_SSL://%5$s
          ssl.keystore.location: %1$s/node.pem
          authorizer.class.name: StandardAuthorizer
          super.users: User:admin
        """
        .formatted(folder, id, nodePorts.get(id - 1), peers, listeners.get(id - 1));
  }
}
