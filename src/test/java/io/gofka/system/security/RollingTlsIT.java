package io.gofka.system.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.AdminLoad;
import io.gofka.system.KafkaClients;
import io.gofka.system.ReplicatedLoad;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * TLS between nodes is turned on and off by rolling restarts, and renews its keys, while Kafka's
 * clients work.
 */
@InLongRuns
class RollingTlsIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("rolling-tls", "384m")
          .with("controller.quorum.election.timeout.ms", "5000")
          .with("offsets.topic.num.partitions", "3")
          .with("group.initial.rebalance.delay.ms", "0");

  private static final Map<String, String> PLAINTEXT = Map.of();

  @TempDir Path folder;

  private final Map<String, String> required = new HashMap<>();
  private final Map<String, String> optional = new HashMap<>();

  /** The environment of the node that starts next. */
  private final Map<String, String> environment = new HashMap<>();

  @BeforeEach
  void writeCertificates() throws IOException {
    Instant until = Instant.parse("2200-01-01T00:00:00Z");
    var ca = new CertificateAuthority("CN=nodes", Instant.EPOCH, until);
    Identity node = ca.issue("CN=node", List.of("127.0.0.1"), Instant.EPOCH, until);
    Path keys = Files.writeString(folder.resolve("node.pem"), node.keyPem() + node.chainPem());
    Path trust = Files.writeString(folder.resolve("ca.pem"), ca.identity().chainPem());
    required.put("SERVER_CLUSTER_TLS_KEYSTORE", keys.toString());
    required.put("SERVER_CLUSTER_TLS_TRUSTSTORE", trust.toString());
    optional.putAll(required);
    optional.put("SERVER_CLUSTER_TLS_REQUIRED", "false");
  }

  @Test
  void tlsIsTurnedOnWithoutALostRecordAndMistakesAreNamed() throws Exception {
    try (var cluster = Cluster.combined(3, SETTINGS, it -> new GofkaProcess(it, environment))) {
      cluster.start();
      try (var load = new ReplicatedLoad(cluster.bootstrap(), "tls", List.of("none"));
          var admin = new AdminLoad(cluster.bootstrap(), "tls-admin")) {
        load.start();
        load.awaitProgress();

        assertShutOut(cluster.node(1), required, "server.cluster.tls.required: false");
        restart(cluster.node(1), optional, load, admin);
        awaitDoctor(cluster, "Give nodes 2, 3 server.cluster.tls");
        restart(cluster.node(2), optional, load, admin);
        restart(cluster.node(3), optional, load, admin);

        restart(cluster.node(1), required, load, admin);
        awaitDoctor(cluster, "server.port still accepts plaintext on nodes 2, 3");
        restart(cluster.node(2), required, load, admin);
        restart(cluster.node(3), required, load, admin);
        awaitDoctor(cluster, "ok Access");

        assertShutOut(cluster.node(3), PLAINTEXT, "if that node requires TLS");
        restart(cluster.node(3), required, load, admin);

        assertEquals(List.of(), admin.endAndCheck());
        assertEquals(List.of(), load.endAndCheck());
        assertEquals(List.of(), load.history().surfaced());
      }
    }
  }

  @Test
  void separateRolesTurnTlsOffBesideTheEarlierRelease() throws Exception {
    Path earlier = EarlierRelease.LATEST.jar();
    use(required);
    try (var cluster = Cluster.separate(1, 3, SETTINGS, it -> new GofkaProcess(it, environment))) {
      cluster.nodes().forEach(node -> install(node, earlier));
      cluster.start();
      try (var load = new ReplicatedLoad(cluster.bootstrap(), "off", List.of("none"));
          var admin = new AdminLoad(cluster.bootstrap(), "off-admin")) {
        load.start();
        load.awaitProgress();
        for (Broker node : cluster.nodes()) {
          install(node, GofkaProcess.jar());
          restart(node, optional, load, admin);
        }
        for (Broker node : cluster.nodes()) {
          install(node, earlier);
          restart(node, PLAINTEXT, load, admin);
        }
        assertEquals(List.of(), admin.endAndCheck());
        assertEquals(List.of(), load.endAndCheck());
      }
    }
  }

  @Test
  @Needs(Need.LINUX)
  void boringSslReplicatesToAndFromTheTlsOfTheJdk() throws Exception {
    use(required);
    try (var cluster = Cluster.combined(3, SETTINGS, this::withTlsOfTheJdkOnNode1)) {
      cluster.start();
      assertFalse(cluster.node(1).log().contains("Replication encrypts with BoringSSL"));
      String log = cluster.node(2).log();
      assertTrue(log.contains("Replication encrypts with BoringSSL"), log);
      try (var load = new ReplicatedLoad(cluster.bootstrap(), "mixed", List.of("none"))) {
        load.start();
        Await.until("300 records are stored", () -> load.history().acknowledgements(0) >= 300);
        // With acks=all, a follower that gets no records has left the in-sync replicas by now.
        load.awaitProgress();
        load.awaitInSync();
        assertEquals(Set.of(1, 2, 3), leaders(cluster, load.topic()));
        assertEquals(List.of(), load.endAndCheck());
        assertEquals(List.of(), load.history().surfaced());
      }
    }
  }

  private Broker withTlsOfTheJdkOnNode1(BrokerSettings settings) {
    boolean isFirst = settings.place().orElseThrow().id() == 1;
    return new GofkaProcess(
        isFirst ? settings.with("ssl.provider", "SunJSSE") : settings, environment);
  }

  @Test
  void followersRenewTheirKeysWithoutLeavingTheIsr() throws Exception {
    use(required);
    BrokerSettings settings = SETTINGS.withJvmOption("-Dgofka.replica.tls.key.bytes=20000");
    try (var cluster = Cluster.combined(3, settings, it -> new GofkaProcess(it, environment))) {
      cluster.start();
      try (var load = new ReplicatedLoad(cluster.bootstrap(), "renewed", List.of("none"))) {
        load.start();
        load.awaitProgress();
        load.awaitInSync();
        long metadataEnd = metadataEnd(cluster);
        for (Broker node : cluster.nodes()) {
          int length = node.log().length();
          Await.until(
              "ten renewals",
              () -> node.log().substring(length).split("renews the TLS keys").length > 10);
        }
        load.awaitProgress();
        assertEquals(metadataEnd, metadataEnd(cluster), "no ISR and no leader has changed");
        assertEquals(List.of(), load.endAndCheck());
        assertEquals(List.of(), load.history().surfaced());
      }
    }
  }

  private static long metadataEnd(Cluster cluster) throws Exception {
    try (var admin = KafkaClients.admin(cluster.bootstrap())) {
      return KafkaClients.get(admin.describeMetadataQuorum().quorumInfo()).highWatermark();
    }
  }

  private static Set<Integer> leaders(Cluster cluster, String topic) throws Exception {
    try (var admin = KafkaClients.admin(cluster.bootstrap())) {
      var topics = KafkaClients.get(admin.describeTopics(Set.of(topic)).allTopicNames());
      return topics.get(topic).partitions().stream()
          .map(partition -> partition.leader().id())
          .collect(Collectors.toSet());
    }
  }

  private static void install(Broker node, Path jar) {
    ((GofkaProcess) node).replaceJar(jar);
  }

  private void use(Map<String, String> tls) {
    environment.clear();
    environment.putAll(tls);
  }

  private void restart(Broker node, Map<String, String> tls, ReplicatedLoad load, AdminLoad admin)
      throws Exception {
    use(tls);
    // An admin call would time out during a slow start of the only controller.
    admin.betweenRounds(
        () -> {
          if (node.isRunning()) {
            node.stop();
          }
          node.start();
        });
    load.awaitInSync();
    load.awaitProgress();
    admin.awaitProgress();
    load.checkCommits();
  }

  /** Leaves the node stopped. */
  private void assertShutOut(Broker node, Map<String, String> tls, String remedy) {
    node.stop();
    int length = node.log().length();
    use(tls);
    node.launch();
    Await.until(
        () -> remedy + " in\n" + node.log().substring(length),
        () -> node.log().substring(length).contains(remedy));
    node.kill();
    assertFalse(node.log().substring(length).contains(" is ready for Kafka clients"));
  }

  /** A broker asks the other nodes for the doctor over the connections of the dashboard. */
  private static void awaitDoctor(Cluster cluster, String expected) {
    List<String> command =
        GofkaProcess.shortLived("128m", List.of(), "doctor", "-b", cluster.bootstrap());
    String[] output = {""};
    Await.until(
        () -> expected + " in\n" + output[0],
        () -> {
          output[0] = ForkedProcess.run(command, Hang.LIMIT).all();
          return output[0].replaceAll("\\s+", " ").contains(expected);
        });
  }
}
