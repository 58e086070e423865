package io.gofka.system.replication;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An operator follows the doctor while a partition waits for its only in-sync replica. */
@InLongRuns
class ElectWithoutIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final List<String> ON_BOTH = KafkaClients.values("both-", 300);
  private static final List<String> ON_ONE = List.of("alone-0", "alone-1");

  private final Cluster cluster =
      Cluster.separate(1, 2, BrokerSettings.ofCluster("elect-without", "128m"));
  private final Broker inSync = cluster.node(101);
  private final Broker behind = cluster.node(102);

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void doctorsCommandGoesOnWithoutTheNodeWhoseRecordsAreThenSetAside() throws Exception {
    stopTheOnlyInSyncReplica();

    String diagnosis =
        awaitDoctor(
            "orders-0. The last copy of committed records may be on broker 101. Remedy: Start broker 101.");
    assertHas("never had a broker 7", gofka(1, "cluster elect-leaders --without 7 --yes"));
    assertHas(
        "orders-0 101 yes not reported ? - given up orders-0 102 no readable 300 0 leads",
        gofka(0, "cluster elect-leaders --without gofka-101 --dry-run"));
    follow(diagnosis);

    inSync.allowInLog("orders-0: records from 300 on");
    inSync.start();
    awaitBothInSync();
    String folder = find("(orders-0\\S+-stray)", gofka(0, "set-aside"));
    String[] print =
        words("set-aside print " + folder + " --json --timeout 600").toArray(String[]::new);
    var printed = ForkedProcess.run(GofkaProcess.shortLived("64m", List.of(), print), Hang.LIMIT);
    assertEquals(
        ON_ONE,
        printed.out().lines().map(line -> new JsonObject(line).getString("value")).toList());
    assertServesTheElectedLog();
  }

  @Test
  void unreadableReplicaOfARunningNodeCanBeGivenUp() throws Exception {
    stopTheOnlyInSyncReplica();
    try (var files = Files.list(inSync.dataDir().resolve("logs/orders-0"))) {
      List<Path> segments = files.filter(it -> it.toString().endsWith(".log")).sorted().toList();
      assertTrue(segments.size() > 2, segments::toString);
      Files.delete(segments.get(1));
    }
    inSync.allowInLog("orders-0.*: offline and no longer served");
    inSync.start();

    follow(awaitDoctor("Remedy: Repair the unreadable replica on broker 101"));

    awaitBothInSync();
    assertHas("-stray", gofka(0, "set-aside"));
    assertServesTheElectedLog();
  }

  private void stopTheOnlyInSyncReplica() throws Exception {
    cluster.start();
    try (Admin admin = KafkaClients.admin(inSync.bootstrap());
        var producer = KafkaClients.producer(inSync.bootstrap(), Map.of("batch.size", "512"))) {
      var topic =
          new NewTopic("orders", Map.of(0, List.of(101, 102)))
              .configs(Map.of("min.insync.replicas", "1", "internal.segment.bytes", "1024"));
      get(admin.createTopics(List.of(topic)).all());
      KafkaClients.send(producer, ORDERS, ON_BOTH);
      awaitBothInSync();
      behind.stop();
      KafkaClients.send(producer, ORDERS, ON_ONE);
    }
    inSync.stop();
    behind.start();
  }

  private void awaitBothInSync() {
    try (Admin admin = KafkaClients.admin(inSync.bootstrap())) {
      Await.until(
          "both replicas are in sync",
          () ->
              get(admin.describeTopics(List.of("orders")).allTopicNames())
                      .get("orders")
                      .partitions()
                      .get(0)
                      .isr()
                      .size()
                  == 2);
    }
  }

  private void follow(String diagnosis) throws Exception {
    String command = find("'gofka (cluster elect-leaders[^']+)'", diagnosis);
    var calls = new CommandLineCalls();
    List<String> pasted = List.of((command + " --yes --timeout 600").split(" ", -1));
    assertTrue(command.endsWith(" --bootstrap " + behind.bootstrap()), command);
    assertEquals(0, calls.run(pasted), () -> calls.out + " " + calls.err);
    assertHas("Elected the leaders of 1 partition.", calls.out.toString());
    KafkaClients.send(behind.bootstrap(), ORDERS, List.of("afterwards"));
  }

  private void assertServesTheElectedLog() {
    try (var consumer = KafkaClients.consumer(behind.bootstrap(), Map.of())) {
      consumer.assign(List.of(ORDERS));
      List<String> values = KafkaClients.valuesOf(KafkaClients.read(consumer, ON_BOTH.size() + 1));
      assertEquals(ON_BOTH, values.subList(0, ON_BOTH.size()));
      assertEquals(List.of("afterwards"), values.subList(ON_BOTH.size(), values.size()));
    }
  }

  private String awaitDoctor(String part) {
    var diagnosis = new AtomicReference<String>();
    Await.slowlyUntil(
        () -> "the doctor says: " + part + "; but: " + diagnosis,
        () -> {
          var calls = new CommandLineCalls();
          calls.run(words("doctor"));
          diagnosis.set(calls.out.toString().replaceAll("\\s+", " "));
          return diagnosis.get().contains(part);
        });
    return diagnosis.get();
  }

  private String gofka(int exitCode, String line) {
    var calls = new CommandLineCalls();
    assertEquals(
        exitCode, calls.run(words(line + " --timeout 600")), () -> calls.out + " " + calls.err);
    return (exitCode == 0 ? calls.out : calls.err).toString();
  }

  private List<String> words(String line) {
    return List.of((line + " -b " + behind.bootstrap()).split(" ", -1));
  }

  private static String find(String pattern, String text) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertTrue(found.find(), text);
    return found.group(1);
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.replaceAll("\\s+", " ").contains(part), text);
  }
}
