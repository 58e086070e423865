package io.gofka.system.replication;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.ReplicatedLoad;
import io.gofka.system.browser.Browser;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster balances itself while Kafka's clients write and read: a fourth broker joins, and then
 * the broker that decides is killed. The brokers have an authorizer, so the balancer needs its own
 * rights.
 */
@InLongRuns
class SelfBalancingIT {
  private static final String TOPIC = "load";
  private static final ConfigResource ALL_BROKERS =
      new ConfigResource(ConfigResource.Type.BROKER, "");

  @TempDir Path folder;

  @Test
  void newBrokerGetsItsShareAndADeadBrokerIsReplaced() throws Exception {
    BrokerSettings settings =
        BrokerSettings.ofCluster("self-balancing", "256m")
            .with("offsets.topic.num.partitions", "4")
            .with(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .with("super.users", "User:ANONYMOUS;User:admin")
            .withJvmOption("-Xlog:class+load:file=" + folder.resolve("%p.txt"));
    try (Cluster cluster = Cluster.separate(1, 4, settings)) {
      List<Broker> first = Stream.of(1, 101, 102, 103).map(cluster::node).toList();
      first.forEach(Broker::prepare);
      first.forEach(Broker::launch);
      first.forEach(Broker::awaitReady);
      String bootstrap = cluster.node(102).bootstrap() + "," + cluster.node(103).bootstrap();
      try (Admin admin = KafkaClients.admin(bootstrap);
          ReplicatedLoad load = new ReplicatedLoad(bootstrap, TOPIC, List.of("none"))) {
        load.start();
        load.awaitProgress();
        assertEquals(List.of("BalancingVerticle"), loadedClasses(cluster.node(101)));

        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        var user = new UserScramCredentialUpsertion("admin", scram, "secret");
        get(admin.alterUserScramCredentials(List.of(user)).all());
        switchOn(admin);
        awaitEvent(cluster.node(103), "nothing more to move");
        cluster.node(104).start();
        awaitEvent(cluster.node(103), "nothing more to move to broker 104");
        awaitReplicas(admin, Map.of(101, 6, 102, 6, 103, 6, 104, 6));
        load.awaitProgress();

        cluster.node(101).kill();
        awaitReplicas(admin, Map.of(102, 8, 103, 8, 104, 8));
        load.awaitProgress();

        assertEquals(List.of(), load.endAndCheck());
        awaitEvent(cluster.node(103), "moves .* a fair share of the replicas");
        awaitEvent(cluster.node(103), "waits, because broker 101 is down");
        awaitEvent(cluster.node(103), "moves .* to replace the replicas of broker 101");
        assertTrue(cluster.node(102).log().contains("to replace the replicas of broker 101"));
        Await.until("the throttle is lifted", () -> !isThrottled(admin));
        assertFalse(events(cluster.node(103)).toString().contains("throttled"));
      }
    }
  }

  /** With a limit of 100%, it doesn't matter how full this machine's disk is. */
  private static void switchOn(Admin admin) throws Exception {
    List<AlterConfigOp> changes =
        Map.of(
                "enable",
                "true",
                "settle.ms",
                "2000",
                "dead.broker.ms",
                "4000",
                "disk.percent",
                "100")
            .entrySet()
            .stream()
            .map(it -> new ConfigEntry("gofka.balance." + it.getKey(), it.getValue()))
            .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
            .toList();
    get(admin.incrementalAlterConfigs(Map.of(ALL_BROKERS, changes)).all());
  }

  /** Those of self-balancing, and of the client. */
  private List<String> loadedClasses(Broker node) throws IOException {
    return Files.readAllLines(folder.resolve(node.pid() + ".txt")).stream()
        .filter(line -> line.matches(".* io\\.gofka\\.(balancing|client|tools\\.balance)\\..*"))
        .map(line -> line.replaceAll(".* io\\.gofka\\.[a-z.]+(\\w+).*", "$1"))
        .distinct()
        .toList();
  }

  /** Waits until each broker has so many replicas, and all are in sync. */
  private static void awaitReplicas(Admin admin, Map<Integer, Integer> expected) {
    Map<Integer, Integer> replicas = new TreeMap<>();
    Await.until(
        () -> "the replicas in sync are " + expected + ", not " + replicas,
        () -> {
          replicas.clear();
          boolean inSync = true;
          var topics = admin.describeTopics(Set.of(TOPIC, "__consumer_offsets")).allTopicNames();
          for (var topic : get(topics).values()) {
            for (var partition : topic.partitions()) {
              partition.replicas().forEach(node -> replicas.merge(node.id(), 1, Integer::sum));
              inSync &= partition.isr().size() == partition.replicas().size();
            }
          }
          return inSync && replicas.equals(expected);
        });
  }

  private static boolean isThrottled(Admin admin) throws Exception {
    var resources = List.of(ALL_BROKERS, new ConfigResource(ConfigResource.Type.TOPIC, TOPIC));
    return get(admin.describeConfigs(resources).all()).values().stream()
        .flatMap(config -> config.entries().stream())
        .anyMatch(entry -> entry.name().contains(".throttled.") && !entry.isDefault());
  }

  private static void awaitEvent(Broker node, String pattern) {
    Await.until(
        "an event says: " + pattern,
        () ->
            events(node).stream().anyMatch(it -> it.matches("Self-balancing.*" + pattern + ".*")));
  }

  private static List<String> events(Broker node) throws IOException {
    var page = URI.create(Browser.pageOf(node) + "/api/v1/events").toURL().openConnection();
    byte[] login = "admin:secret".getBytes(StandardCharsets.UTF_8);
    page.setRequestProperty("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    try (InputStream in = page.getInputStream()) {
      return new JsonObject(new String(in.readAllBytes(), StandardCharsets.UTF_8))
          .getJsonArray("events").stream()
              .map(event -> ((JsonObject) event).getString("text"))
              .toList();
    }
  }
}
