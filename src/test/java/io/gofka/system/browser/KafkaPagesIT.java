package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.DashboardProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code gofka dashboard} with three nodes of Apache Kafka. Leaves a picture of each page. */
@InLongRuns
class KafkaPagesIT {
  @RegisterExtension static final Browser BROWSER = new Browser();

  private static final String LOGIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required username='admin' password='hush'";
  private static final Map<String, String> AS_ADMIN =
      Map.of(
          "security.protocol",
          "SASL_PLAINTEXT",
          "sasl.mechanism",
          "PLAIN",
          "sasl.jaas.config",
          LOGIN + ";");

  private final Path folder = TestFolders.create("kafka-pages");
  private int pictures;

  @Test
  void pagesShowAKilledBrokerAndWhatAUserMayNotSee() throws Exception {
    try (Cluster kafka = Cluster.combined(3, settings(), ApacheKafkaProcess::new)) {
      kafka.start();
      fill(kafka.bootstrap());
      try (DashboardProcess ofAdmin = dashboard(kafka, "admin");
          DashboardProcess ofAnn = dashboard(kafka, "ann")) {
        seeOnlyOneTopic(ofAnn.page());
        seeHealthyCluster(ofAdmin.page());
        kafka.node(3).kill();
        seeKilledBroker();
        kafka.node(2).kill();
        follow("Now", "The state of the controllers is unknown.");
        assertEquals("", ofAnn.process().err() + ofAdmin.process().err());
        kafka.node(1).kill();
        follow("Now", "No news from the cluster.");
        BROWSER.open("about:blank");
      }
    }
  }

  private void seeOnlyOneTopic(String page) throws IOException {
    BROWSER.open(page + "/");
    follow("Now", "lacks the permission");
    assertEquals("unknown", BROWSER.run("return document.querySelector('.health').dataset.level"));
    follow("Groups", "The groups are not known.");
    follow("Security", "The ACLs are unknown.");
    follow("Topics", "orders", "disks are unknown.");
    assertFalse(BROWSER.text().contains("salaries"), BROWSER::text);
    follow("orders");
    follow("Messages", "order 9");
  }

  private void seeHealthyCluster(String page) throws IOException {
    BROWSER.open(page + "/");
    follow("Now", "1 partition has only one replica.", "Every broker answers.");
    follow("Topics", "salaries", "3 days");
    follow("Transactions", "No transaction is open.");
    follow("Security", "may read orders");
    follow("Groups");
    follow("billing", "billing is 5 h", "6 records wait");
  }

  private void seeKilledBroker() throws IOException {
    follow("Now", "Broker 3 has stopped, or was fenced.", "salaries-0 has no leader.");
    follow("Nodes", "Broker 3 needs attention.", "no answer");
    follow("Topics", "offsets of salaries-0 are unknown");
    follow("Groups");
    follow("payroll", "The lag of payroll is not known.");
    BROWSER.dark(true);
    BROWSER.resize(400, 900);
    takePicture("narrow");
    BROWSER.resize(1_280, 900);
  }

  private void follow(String link, String... texts) throws IOException {
    BROWSER.click(Kind.LINK, link);
    List.of(texts).forEach(BROWSER::see);
    takePicture(link);
  }

  private void takePicture(String name) throws IOException {
    Files.write(folder.resolve("%02d-%s.png".formatted(++pictures, name)), BROWSER.picture());
  }

  private DashboardProcess dashboard(Cluster kafka, String user) throws IOException {
    Path password = Files.writeString(folder.resolve(user + ".password"), "hush");
    return DashboardProcess.start(
        kafka.bootstrap(),
        "--user",
        user,
        "--password-file",
        password.toString(),
        "--sasl-mechanism",
        "PLAIN");
  }

  private static BrokerSettings settings() {
    return BrokerSettings.ofCluster("kafka-pages", "400m")
        .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
        .with("inter.broker.listener.name", "PLAINTEXT")
        .with("sasl.enabled.mechanisms", "PLAIN")
        .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
        .with(
            "listener.name.plaintext.plain.sasl.jaas.config",
            LOGIN + " user_admin='hush' user_ann='hush';")
        .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
        .with("super.users", "User:ANONYMOUS;User:admin")
        .with("offsets.topic.num.partitions", "3")
        .with("log.cleaner.dedupe.buffer.size", "2000000")
        .with("log.retention.hours", "72");
  }

  private static void fill(String bootstrap) throws Exception {
    Map<String, Object> connection = new HashMap<>(AS_ADMIN);
    connection.put("bootstrap.servers", bootstrap);
    try (Admin admin = Admin.create(connection);
        var producer = KafkaClients.producer(bootstrap, AS_ADMIN)) {
      admin
          .createTopics(
              List.of(
                  new NewTopic("orders", 3, (short) 3),
                  new NewTopic("salaries", Map.of(0, List.of(3)))))
          .all()
          .get();
      var orders = new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL);
      var annReads =
          new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW);
      admin.createAcls(List.of(new AclBinding(orders, annReads))).all().get();
      long writtenMs = Instant.now().minus(Duration.ofHours(5)).toEpochMilli();
      for (int number = 0; number < 10; number++) {
        producer.send(new ProducerRecord<>("orders", 0, writtenMs, "key", "order " + number)).get();
        producer.send(new ProducerRecord<>("salaries", "salary " + number)).get();
      }
      for (var group : Map.of("billing", "orders", "payroll", "salaries").entrySet()) {
        var offsets = Map.of(new TopicPartition(group.getValue(), 0), new OffsetAndMetadata(4));
        admin.alterConsumerGroupOffsets(group.getKey(), offsets).all().get();
      }
    }
  }
}
