package io.gofka.system.mirror;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.Shell;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import org.junit.jupiter.api.function.Executable;

/** Runs the commands of "Fail back" in docs/mirror.md. Kafka's clients write and judge. */
@InLongRuns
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
                .with("log.cleaner.backoff.ms", "100")
                .with("offsets.topic.num.partitions", "1")));
  }

  @AfterEach
  void stopBrokers() {
    fixture.close();
  }

  @Test
  void nothingIsLostThatOnlyTheOldClusterHad() throws Throwable {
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
      Shell shell = shells.get(command.group(1));
      Executable documented = () -> assertPrints(command.group(3), shell.out(line + " <<< y"));
      if (line.contains(" recover ")) {
        ForkedProcess.Result earlier = confirmAfter(shell, line + " --topics orders", documented);
        assertEquals(1, earlier.exitCode(), earlier::all);
        assertTrue(earlier.err().contains("A later run of this command"), earlier::all);
        recoverAgainWithASchemaThatOnlyTheOldClusterHas();
      } else {
        documented.execute();
      }
    }

    // The same transactional id has written at the old cluster and at the standby.
    try (var shop = old.producer(SHOP)) {
      shop.initTransactions();
      shop.beginTransaction();
      send(shop, "orders", "k=back");
      shop.commitTransaction();
    }
    Await.until("the marker is written", () -> content(old, "orders").contains("k=back"));
    assertEquals(
        List.of("k=copied", "k=standby", "k=open", "k=committed-late", "k=uncopied", "k=back"),
        content(old, "orders"));
    assertEquals(
        List.of("a=copied", "b=copied", "a=standby", "b=null", "c=last"),
        content(old, "customers"));
    assertEquals(List.of("k=only-old"), content(old, "refunds"));
    assertEquals(
        1, content(old, "_schemas").stream().filter(it -> it.contains("\"SCHEMA\"")).count());
    Side.Seen original = before.get(before.size() - 1);
    Side.Seen recovered = old.read("orders", "read_committed").get(4);
    assertEquals(original.timestamp(), recovered.timestamp());
    assertTrue(
        recovered.headers().matches(".*key = trace.*key = gofka-recovered.*"), recovered::headers);
    assertEquals(2, offset(old, "billing"), "as at the standby");
    assertEquals(1, offset(old, "audit"), "after the last record that both clusters had");
  }

  @Test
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
    Await.until("the standby is copied", () -> content(old, "orders").contains("k=standby"));

    shell.out("gofka mirror remove back --delete-topics --yes");
    shell.out("gofka backup restore safe --yes");
    fixture.create("old");
    fixture.mirror("recover", "old", "--topics", "orders|customers", "--yes");

    awaitContent(standby, "orders", "k=copied k=standby k=open k=committed-late k=uncopied");
  }

  @Test
  void noRecordIsDoubledByAKilledRunOrByRunsInBothDirections() throws Exception {
    failOver();
    var shell = new Shell(old.bootstrap());
    fixture.mirror("recover", "old", "--topics", "orders", "--yes");
    shell.out("gofka mirror create back --topics orders --source " + standby.bootstrap());
    shell.out("gofka mirror recover back --topics orders --yes");
    awaitContent(old, "orders", "k=copied k=open k=committed-late k=uncopied k=standby");

    var sameId = Map.of("transactional.id", "gofka-recover", "transaction.timeout.ms", "900000");
    try (var killed = standby.producer(sameId);
        var plain = old.producer(Map.of())) {
      send(plain, "orders", "k=late");
      killed.initTransactions();
      killed.beginTransaction();
      send(killed, "orders", "k=late");
      fixture.mirror("recover", "old", "--topics", "orders", "--yes");
    }
    awaitContent(standby, "orders", "k=copied k=standby k=open k=committed-late k=uncopied k=late");
  }

  @Test
  void changesWhileTheCommandAsksAreNeitherOverwrittenNorMissed() throws Throwable {
    failOver();
    old.send(Map.of(), "customers", 4_500); // Three transactions.
    var shell = new Shell(standby.bootstrap());
    String recover = "gofka mirror recover old";
    try (var atStandby = standby.producer(Map.of());
        var atOld = old.producer(Map.of())) {
      ForkedProcess.Result first =
          confirmAfter(shell, recover, () -> send(atStandby, "customers", "c=newer"));
      assertTrue(first.err().contains("customers-0 is compacted, and has new"), first::all);

      ForkedProcess.Result second =
          confirmAfter(
              shell,
              recover,
              () -> {
                commit(standby, "audit", 3);
                send(atOld, "orders", "k=forgotten");
              });
      assertAll(
          () -> assertTrue(second.err().contains("orders-0 has new records at the"), second::all),
          () -> assertEquals(3, offset(standby, "audit")));
    }
    Await.until("all keys are there", () -> table("customers").size() == 4_502);
    assertEquals("newer", table("customers").get("c"));
  }

  @Test
  void noKeyComesBackWhoseTombstoneHasExpired() throws Exception {
    old.createTopic("customers", 1, COMPACTED);
    try (var atOld = old.producer(Map.of())) {
      send(atOld, "customers", "left=copied", "closed=copied", "kept=copied");
      fixture.create("old");
      fixture.awaitSame("customers");
      fixture.mirror("promote", "old", "--force", "--yes");
      send(atOld, "customers", "closed=outdated", "joined=uncopied");
      deleteWithoutTrace(old, atOld, "left");
    }
    try (var atStandby = standby.producer(Map.of())) {
      deleteWithoutTrace(standby, atStandby, "closed");

      ForkedProcess.Result refused = fixture.run("recover", "old", "--yes");
      assertEquals(1, refused.exitCode(), refused::all);
      assertTrue(refused.err().matches("(?s).* 3 keys, .*closed.*joined.*left.*"), refused::all);

      fixture.mirror("recover", "old", "--yes", "--unsure-keys", "skip");
      assertEquals(Map.of("left", "copied", "kept", "copied", "other", "any"), table("customers"));

      standby.set("customers", "min.compaction.lag.ms", "86400000");
      send(atStandby, "customers", "closed=null");
    }
    fixture.mirror("recover", "old", "--yes", "--unsure-keys", "append");
    Await.until("joined is appended", () -> table("customers").containsKey("joined"));
    assertEquals(
        Map.of("kept", "copied", "other", "any", "joined", "uncopied"), table("customers"));
  }

  private static void deleteWithoutTrace(Side side, Producer<String, String> producer, String key)
      throws Exception {
    side.set("customers", "segment.ms", "1");
    side.set("customers", "min.cleanable.dirty.ratio", "0");
    side.set("customers", "delete.retention.ms", "1");
    send(producer, "customers", key + "=null");
    Await.slowlyUntil(
        () -> "the tombstone of " + key + " has expired",
        () -> {
          send(producer, "customers", "other=any");
          return content(side, "customers").stream().noneMatch(it -> it.startsWith(key + "="));
        });
  }

  /** Lets a command make its plan, and answers its question after the step. */
  private static ForkedProcess.Result confirmAfter(Shell shell, String command, Executable step)
      throws Throwable {
    var asking = shell.start("rm -f answer; mkfifo answer; " + command + " <> answer");
    try {
      Await.until(
          () -> "the command asks: " + asking.out() + asking.err(),
          () -> asking.out().contains("Go on?"));
      step.execute();
      Files.writeString(shell.folder().resolve("answer"), "y\n");
      return asking.await(Hang.LIMIT);
    } finally {
      asking.killWithChildren();
    }
  }

  private static void assertPrints(String documented, String printed) {
    if (!documented.isEmpty()) {
      assertEquals(
          MirrorPageIT.comparable(documented.replace("[y/N] y\n", "[y/N] ")),
          MirrorPageIT.comparable(printed));
    }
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

  private static long offset(Side side, String group) throws Exception {
    return get(side.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
        .get(ORDERS)
        .offset();
  }

  /** At the standby. */
  private Map<String, String> table(String topic) {
    Map<String, String> table = new HashMap<>();
    standby.read(topic, "read_committed").forEach(it -> table.put(it.key(), it.value()));
    table.values().removeIf(Objects::isNull);
    return table;
  }

  /** A transaction's marker is written a moment after its commit. */
  private static void awaitContent(Side side, String topic, String pairs) {
    List<String> wanted = List.of(pairs.split(" "));
    Await.until("the markers are written", () -> content(side, topic).size() >= wanted.size());
    assertEquals(wanted, content(side, topic));
  }

  private static List<String> content(Side side, String topic) {
    return side.read(topic, "read_committed").stream()
        .map(it -> it.key() + "=" + it.value())
        .toList();
  }
}
