package io.gofka.system.mirror;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.Shell;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the commands of "Fail back" in docs/mirror.md. Kafka's clients write and judge. */
class FailbackIT {
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^(old|standby)\\$ (.*)\n((?:(?!\\w+\\$ |```).*\n)*)");
  private static final Map<String, String> SHOP =
      Map.of("transactional.id", "shop", "transaction.timeout.ms", "900000");
  private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact");
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  private final MirrorFixture fixture =
      new MirrorFixture(side(MirrorFixture.SOURCE), side(MirrorFixture.TARGET));
  private final Side old = fixture.source;
  private final Side standby = fixture.target;

  private static Side side(BrokerSettings settings) {
    return new Side(
        new GofkaProcess(
            settings
                .with("transaction.state.log.num.partitions", "1")
                .with("offsets.topic.num.partitions", "1")));
  }

  @AfterEach
  void stopBrokers() {
    fixture.close();
  }

  @Test
  void nothingIsLostThatOnlyTheOldClusterHad() throws Exception {
    failOver();
    List<Side.Seen> before = old.read("orders", "read_committed");
    var shells =
        Map.of("old", new Shell(old.bootstrap()), "standby", new Shell(standby.bootstrap()));
    List<MatchResult> commands =
        COMMAND.matcher(Files.readString(Path.of("docs/mirror.md"))).results().toList();
    assertEquals(10, commands.size());

    for (MatchResult command : commands) {
      String line =
          command.group(2).replace("/mnt/safe/", "").replace("standby-1:9092", standby.bootstrap());
      String printed = shells.get(command.group(1)).out(line + " <<< y");
      if (!command.group(3).isEmpty()) {
        assertEquals(
            MirrorPageIT.comparable(command.group(3).replace("[y/N] y\n", "[y/N] ")),
            MirrorPageIT.comparable(printed));
      }
      if (line.contains(" recover ")) {
        recoverAgainWithASchemaThatOnlyTheOldClusterHas();
      }
    }

    // The same transactional id has written at the old cluster and at the standby.
    try (var shop = old.producer(SHOP)) {
      shop.initTransactions();
      shop.beginTransaction();
      send(shop, "orders", "k=back");
      shop.commitTransaction();
    }
    Await.until("the marker is written", () -> content("orders").contains("k=back"));
    assertEquals(
        List.of("k=copied", "k=standby", "k=open", "k=committed-late", "k=uncopied", "k=back"),
        content("orders"));
    assertEquals(
        List.of("a=copied", "b=copied", "a=standby", "b=null", "c=last"), content("customers"));
    assertEquals(List.of("k=only-old"), content("refunds"));
    assertEquals(1, content("_schemas").stream().filter(it -> it.contains("\"SCHEMA\"")).count());
    Side.Seen original = before.get(before.size() - 1);
    Side.Seen recovered = old.read("orders", "read_committed").get(4);
    assertEquals(original.timestamp(), recovered.timestamp());
    assertTrue(
        recovered.headers().matches(".*key = trace.*key = gofka-recovered.*"), recovered::headers);
    assertEquals(2, offset("billing"), "as at the standby");
    assertEquals(1, offset("audit"), "after the last record that both clusters had");
  }

  @Test
  @InLongRuns
  void recordsComeBackAfterTheStepsInAWrongOrder() throws Exception {
    failOver();
    var shell = new Shell(old.bootstrap());
    shell.out("gofka backup run safe");
    fixture.mirror("remove", "old", "--delete-topics", "--yes");
    shell.out("gofka mirror create back --source " + standby.bootstrap());
    ForkedProcess.Result early = shell.run("gofka mirror promote back");
    assertEquals(1, early.exitCode(), early::all);
    shell.out("gofka configs set broker all 'gofka.topic.policy.unprotected.pattern=.*'");
    shell.out("gofka topics delete _schemas customers orders refunds --yes");
    Await.until("the standby is copied", () -> content("orders").contains("k=standby"));

    shell.out("gofka mirror remove back --delete-topics --yes");
    shell.out("gofka backup restore safe --yes");
    fixture.create("old");
    fixture.mirror("recover", "old", "--topics", "orders|customers", "--yes");

    assertEquals(
        List.of("copied", "standby", "open", "committed-late", "uncopied"),
        standby.read("orders", "read_committed").stream().map(Side.Seen::value).toList());
  }

  /** The old cluster goes on after the promotion, as if only the standby had lost sight of it. */
  private void failOver() throws Exception {
    old.createTopic("orders", 1, Map.of());
    old.createTopic("customers", 1, COMPACTED);
    old.createTopic("_schemas", 1, COMPACTED);
    var protection = new ConfigEntry("gofka.topic.policy.protected.pattern", "orders|_schemas");
    var change = List.of(new AlterConfigOp(protection, AlterConfigOp.OpType.SET));
    get(
        old.admin()
            .incrementalAlterConfigs(
                Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), change))
            .all());
    try (var plain = old.producer(Map.of());
        var shop = old.producer(SHOP)) {
      register(plain, 1);
      send(plain, "orders", "k=copied");
      send(plain, "customers", "a=copied", "b=copied");
      shop.initTransactions();
      shop.beginTransaction();
      send(shop, "orders", "k=open");
      fixture.create("old");
      List.of("orders", "customers", "_schemas").forEach(fixture::awaitSame);
      fixture.mirror("promote", "old", "--force", "--yes");

      old.createTopic("refunds", 1, Map.of());
      send(plain, "refunds", "k=only-old");
      send(shop, "orders", "k=committed-late");
      shop.commitTransaction();
      shop.beginTransaction();
      send(shop, "orders", "k=aborted");
      shop.abortTransaction();
      send(plain, "orders", "k=uncopied");
      send(plain, "customers", "a=outdated", "c=first", "b=null", "c=last");
    }
    try (var shop = standby.producer(SHOP)) {
      shop.initTransactions();
      shop.beginTransaction();
      send(shop, "orders", "k=standby");
      send(shop, "customers", "a=standby");
      shop.commitTransaction();
    }
    commit(old, "billing", 7);
    commit(old, "audit", 7);
    commit(standby, "billing", 2);
    fixture.awaitSame("refunds");
  }

  private void recoverAgainWithASchemaThatOnlyTheOldClusterHas() throws Exception {
    try (var plain = old.producer(Map.of())) {
      register(plain, 2);
    }
    ForkedProcess.Result refused = fixture.run("recover", "old", "--yes");
    assertEquals(1, refused.exitCode(), refused::all);
    assertTrue(refused.err().contains("has 1 schema that this cluster lacks"), refused::all);

    String again = fixture.mirror("recover", "old", "--yes", "--exclude", "_schemas");
    assertTrue(again.endsWith("more in: _schemas\nNothing to recover in 3 topics.\n"), again);
  }

  private static void register(Producer<String, String> producer, int id) throws Exception {
    String subject = "\"subject\":\"s" + id + "\",\"version\":1";
    String key = "{\"keytype\":\"SCHEMA\"," + subject + ",\"magic\":1}";
    String value =
        "{" + subject + ",\"id\":" + id + ",\"schema\":\"\\\"string\\\"\",\"deleted\":false}";
    producer.send(new ProducerRecord<>("_schemas", key, value)).get();
  }

  private static void send(Producer<String, String> producer, String topic, String... pairs)
      throws Exception {
    for (String pair : pairs) {
      String[] parts = pair.split("=");
      var record = new ProducerRecord<>(topic, parts[0], parts[1].equals("null") ? null : parts[1]);
      record.headers().add("trace", new byte[] {7});
      producer.send(record).get();
    }
  }

  private static void commit(Side side, String group, long offset) throws Exception {
    get(
        side.admin()
            .alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(offset)))
            .all());
  }

  private long offset(String group) throws Exception {
    return get(old.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
        .get(ORDERS)
        .offset();
  }

  private List<String> content(String topic) {
    return old.read(topic, "read_committed").stream()
        .map(it -> it.key() + "=" + it.value())
        .toList();
  }
}
