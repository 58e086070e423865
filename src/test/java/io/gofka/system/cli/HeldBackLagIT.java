package io.gofka.system.cli;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.KafkaTool;
import io.gofka.system.process.OlderKafka;
import io.gofka.system.process.Visitor;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The group billing is at offset 0, before 1,000 records of the open transaction "till". */
@InLongRuns
class HeldBackLagIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.named("held-back")
          .with("offsets.topic.replication.factor", "1")
          .with("offsets.topic.num.partitions", "1")
          .with("transaction.state.log.num.partitions", "1")
          .with("transaction.state.log.replication.factor", "1")
          .with("transaction.state.log.min.isr", "1");

  private final Visitor visitor = new Visitor(Optional.empty());
  private String bootstrap;
  private Admin admin;
  private Producer<String, String> producer;

  private void openTransaction(Broker broker) throws Exception {
    broker.start();
    bootstrap = broker.bootstrap();
    admin = KafkaClients.admin(bootstrap);
    TopicPartition orders = KafkaClients.createTopic(admin, "orders");
    get(admin.alterConsumerGroupOffsets("billing", Map.of(orders, new OffsetAndMetadata(0))).all());
    producer =
        KafkaClients.producer(
            bootstrap, Map.of("transactional.id", "till", "transaction.timeout.ms", "900000"));
    producer.initTransactions();
    producer.beginTransaction();
    KafkaClients.send(producer, orders, KafkaClients.values("order", 1_000));
  }

  @AfterEach
  void closeClients() {
    producer.close(Duration.ZERO);
    admin.close(Duration.ZERO);
  }

  @Test
  void commandPageMetricAndKafkasToolAgree() throws Exception {
    try (Broker broker = new GofkaProcess(SETTINGS)) {
      openTransaction(broker);

      String tool = "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand";
      var arguments = List.of("--bootstrap-server", bootstrap, "--describe", "--group", "billing");
      assertHas(
          "billing +orders +0 +0 +1000 +1000 ", run(KafkaTool.command(bootstrap, tool, arguments)));
      String text = groups("billing");
      assertHas("billing: empty, 0 members, 1,000 offsets behind an open transaction\n", text);
      assertHas("BEHIND +AGE +MEMBER +HELD\norders +0 +0 +0 +- +- +1,000\n", text);
      assertHas("the open transaction 'till'", text);
      assertHas("held back by the open transaction 'till'", groups("why", "billing"));
      JsonObject json =
          new JsonObject(groups("--lag", "--json")).getJsonArray("groups").getJsonObject(0);
      assertEquals(0, json.getLong("lagRecords"));
      assertEquals(1_000, json.getLong("heldBackRecords"));
      awaitAnswer(
          broker.httpAddress() + "/metrics",
          "gofka_group_lag_records{group=\"billing\",topic=\"orders\"} 1000\n");
      awaitAnswer(
          broker.httpAddress() + "/api/v1/views/group?group=billing",
          "\"records\":1000,",
          "1,000 offsets are held back by the open transaction 'till'");
      try (Gofka client = Gofka.connect(bootstrap)) {
        assertEquals(0, client.admin().lag("billing").await().atMost(LIMIT).records());
      }
    }
  }

  @Test
  void userWhoMayNotDescribeTheIdLearnsTheProducer() throws Exception {
    BrokerSettings withAcls =
        SETTINGS
            .with("authorizer.class.name", "StandardAuthorizer")
            .with("allow.everyone.if.no.acl.found", "true");
    try (Broker broker = new GofkaProcess(withAcls)) {
      openTransaction(broker);
      hideTheId();
      String hidden = groups("billing");
      assertHas("the open transaction of producer \\d+;", hidden);
      assertFalse(hidden.contains("till"), hidden);
    }
  }

  /** Once a resource has an ACL, it is closed to everybody else. */
  private void hideTheId() throws Exception {
    var id = new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "till", PatternType.LITERAL);
    var ann = new AccessControlEntry("User:ann", "*", AclOperation.ALL, AclPermissionType.ALLOW);
    get(admin.createAcls(List.of(new AclBinding(id, ann))).all());
    Await.until("the id is hidden", () -> get(admin.listTransactions().all()).isEmpty());
  }

  @Test
  void oldKafkaTellsTheFigureWithoutAName() throws Exception {
    try (var older = new OlderKafka("2.1.1");
        Broker kafka = older.broker(SETTINGS)) {
      openTransaction(kafka);
      String text = groups("billing");
      assertHas("1,000 offsets behind an open transaction\n", text);
      assertHas("after the end of an open transaction", text);
      kafka.kill();
    }
  }

  private void awaitAnswer(String url, String... parts) {
    Await.slowlyUntil(
        () -> List.of(parts) + " are in " + visitor.get(url).body(),
        () -> List.of(parts).stream().allMatch(visitor.get(url).body()::contains));
  }

  private String groups(String... words) {
    var command = new ArrayList<>(GofkaProcess.shortLived("200m", List.of(), "groups"));
    command.addAll(List.of(words));
    command.addAll(List.of("--bootstrap", bootstrap, "--timeout", "600"));
    return run(command);
  }

  private static String run(List<String> command) {
    ForkedProcess.Result result = ForkedProcess.run(command, LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }

  private static void assertHas(String pattern, String text) {
    assertTrue(Pattern.compile(pattern).matcher(text).find(), text);
  }
}
