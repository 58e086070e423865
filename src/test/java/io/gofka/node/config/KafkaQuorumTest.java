package io.gofka.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ClusterSecret;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that only Kafka's settings describe. */
class KafkaQuorumTest {
  private static final String THREE = "voters=1@a:9093,2@b:9093,3@c:9093";

  private static final String LOGIN =
      """
      sasl.enabled.mechanisms=PLAIN
      sasl.mechanism.controller.protocol=PLAIN
      listener.name.controller.plain.sasl.jaas.config=\\
        org.apache.kafka.common.security.plain.PlainLoginModule required \\
        username="node" password="between-nodes" user_node="between-nodes";
      """;

  private static final String KEYS =
      "ssl.keystore.location=/keys/own.p12\nssl.truststore.location=/keys/ca.p12\n";

  @TempDir private Path folder;

  private static String file(String roles, String quorum, String more) {
    return """
        process.roles=%s
        node.id=2
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093
        advertised.listeners=PLAINTEXT://me.invalid:9092
        controller.listener.names=CONTROLLER
        controller.quorum.%s
        %s
        """
        .formatted(roles, quorum, more);
  }

  private static String controllerListener(String protocol) {
    return "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:" + protocol + "\n";
  }

  private NodeConfig read(String roles, String quorum, String more) {
    return new ConfigFiles(folder).read("server.properties", file(roles, quorum, more));
  }

  private void assertRefused(String told, String roles, String quorum, String more) {
    List<String> mistakes =
        new ConfigFiles(folder).mistakes("server.properties", file(roles, quorum, more));
    assertEquals(1, mistakes.size(), mistakes::toString);
    assertTrue(mistakes.get(0).contains(told), mistakes.get(0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          voters=1@a:9093,2@b:29093                    | gofka-2         | b:42069          | {gofka-1=a:42069, gofka-2=b:42069}
          voters=2@a:9094, 1@a:9093,                   | gofka-2         | a:42070          | {gofka-1=a:42069, gofka-2=a:42070}
          voters=1@127.0.0.1:9093,2@localhost:9094     | gofka-2         | localhost:42070  | {gofka-1=127.0.0.1:42069, gofka-2=localhost:42070}
          voters=2@b:9093                              | gofka-2         | b:42069          | {gofka-2=b:42069}
          bootstrap.servers=me.invalid:9093,localhost:9099 | me.invalid-9093 | me.invalid:42069 | {localhost-9099=localhost:42069, me.invalid-9093=me.invalid:42069}
          """)
  void controllersWorkOutTheSameAddresses(String quorum, String name, String own, String peers) {
    for (String roles : List.of("controller", "broker,controller")) {
      NodeConfig config = read(roles, quorum, "");
      assertEquals(name, config.server().nodeId());
      assertEquals(own, config.server().hostPort().toString());
      assertEquals(peers, config.server().peers().toString());
      assertTrue(config.opensNodePort());
      assertEquals(List.of(), config.notes());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          voters=3@c:9093,1@a:9093                 | me.invalid:42069 | [a:42069, c:42069]
          bootstrap.servers=me.invalid:9093        | me.invalid:43002 | [me.invalid:42069]
          voters=1@localhost:9093,3@localhost:9095 | localhost:43002  | [localhost:42069, localhost:42070]
          """)
  void brokerFindsTheControllersAndHasAPortOfItsOwn(String quorum, String own, String controllers) {
    NodeConfig config = read("broker", quorum, "");
    assertEquals(own, config.server().hostPort().toString());
    assertEquals(
        controllers, config.find(NodeKeys.CONTROLLER_ADDRESS).orElse(List.of()).toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"2@localhost:9093", "2@:9093", "2@0.0.0.0:9093"})
  void controllerAtLocalhostAcceptsOthersOnlyWhenItsTopicsNeedThem(String voter) {
    assertEquals(false, read("broker,controller", "voters=" + voter, "").opensNodePort());
    NodeConfig replicated =
        read("broker,controller", "voters=" + voter, "default.replication.factor=2");
    assertTrue(replicated.opensNodePort());
    assertEquals("localhost:42069", replicated.server().bindAddress().toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          controller        | 1@a:9093,2@b:9093 | PLAINTEXT://:9092,CONTROLLER://10.0.0.2:9093   |                  | 10.0.0.2
          broker,controller | 1@a:9093,2@b:9093 | PLAINTEXT://:9092,CONTROLLER://b:9093          |                  | b
          broker,controller | 2@b:9093          | PLAINTEXT://:9092,CONTROLLER://127.0.1.1:9093  |                  | 127.0.1.1
          broker,controller | 1@a:9093,2@b:9093 | PLAINTEXT://10.0.0.2:9092,CONTROLLER://:9093   |                  | 0.0.0.0
          broker,controller | 2@b:9093          | PLAINTEXT://:9092,CONTROLLER://localhost:9093  | server.address=b | 0.0.0.0
          controller        | 1@a:9093,2@b:9093 | PLAINTEXT://:9092,CONTROLLER://b:9093          | server.bind_address=c | c
          broker            | 1@a:9093          | PLAINTEXT://10.0.0.2:9092                      |                  | 10.0.0.2
          broker            | 1@a:9093          | PLAINTEXT://10.0.0.2:9092                      | server.address=b | 0.0.0.0
          broker            | 1@a:9093          | PLAINTEXT://:9092                              |                  | 0.0.0.0
          """)
  void portForNodesIsOpenOnlyWhereTheListenerThatItReplacesIs(
      String roles, String voters, String listeners, String more, String host) {
    String text =
        file(roles, "voters=" + voters, more == null ? "" : more)
            .replace("PLAINTEXT://:9092,CONTROLLER://:9093", listeners);
    NodeConfig config = new ConfigFiles(folder).read("server.properties", text);
    assertEquals(host, config.server().bindAddress().host());
  }

  @Test
  void brokerIsToldWhatOpensItsOnlyController() {
    assertEquals(
        List.of(
            "If the controller at a:9093 is a broker, too, it accepts this one only with"
                + " server.address=a."),
        read("broker", "voters=1@a:9093", KEYS).notes().stream()
            .filter(note -> note.startsWith("If"))
            .toList());
    assertEquals(List.of(), read("broker", "voters=1@a:9093", "").notes());
  }

  @Test
  void securedNodeAcceptsOthersOnlyWhenItsTopicsNeedThem() {
    assertEquals(false, read("broker,controller", "voters=2@b:9093", KEYS).opensNodePort());
    String replicated = KEYS + "offsets.topic.replication.factor=2";
    assertEquals(true, read("broker,controller", "voters=2@b:9093", replicated).opensNodePort());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          voters=1@a:9093                  |                  | contains this controller's node.id, which is 2
          voters=1@a:9093,3@c:9093         |                  | contains this controller's node.id, which is 2
          bootstrap.servers=localhost:9099 |                  | Remove it for a single controller
          voters=a:9093                    |                  | must be a list of id@host:port
          voters=2@a:9093,2@b:9093         |                  | each id once
          bootstrap.servers=1@a:9093       |                  | must be a list of host:port
          voters=x@a:9093                  |                  | must be a list of id@host:port
          voters=1@a:9093,2@b:9093         | server.port=1909 | must be 42069, which the other controllers take from controller.quorum.voters
          voters=1@a:9093,2@b:9093         | server.node_id=x | must be gofka-2
          """)
  void listThatCannotBeFollowedIsRefused(String quorum, String more, String told) {
    assertRefused(told, "broker,controller", quorum, more == null ? "" : more);
  }

  @Test
  void passwordOfTheControllerListenerBecomesTheSecretOfAllNodes() {
    String secured = controllerListener("SASL_PLAINTEXT") + LOGIN;
    ClusterSecret secret = new ClusterSecret(List.of("between-nodes"), true);
    assertEquals(secret, read("broker,controller", THREE, secured).server().secret());
    assertEquals(secret, read("broker", "voters=1@a:9093", secured).server().secret());
    String own = secured + "server.cluster.secret=0123456789abcdef";
    assertEquals(
        List.of("0123456789abcdef"), read("broker", THREE, own).server().secret().values());
  }

  @Test
  void tlsOfTheControllerListenerBecomesThatBetweenNodes() {
    assertTrue(
        read("controller", THREE, controllerListener("SSL") + KEYS)
            .server()
            .tls()
            .orElseThrow()
            .hasKey());
    assertEquals(Optional.empty(), read("controller", THREE, KEYS).server().tls());
  }

  @Test
  void protectionThatCannotBeTakenOverIsRefusedWithItsRemedy() {
    String secret = "set server.cluster.secret=";
    assertRefused(secret, "controller", THREE, controllerListener("SASL_PLAINTEXT"));
    String acls = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    assertRefused(secret, "controller", THREE, controllerListener("SSL") + KEYS + acls);
    String noTrust = controllerListener("SSL") + "ssl.keystore.location=/keys/own.p12";
    assertRefused("ssl.truststore.location", "controller", THREE, noTrust);
  }

  @ParameterizedTest
  @ValueSource(strings = {"MkU3OEVBNTcwNTJENDM2Qk", "abcdefghijklmnopqrstuv==", "shop"})
  void clusterIdIsKeptToTheLetter(String id) {
    assertEquals(
        Optional.of(id),
        read("controller", THREE, "server.cluster.id=" + id).find(NodeKeys.CLUSTER_ID));
  }

  @ParameterizedTest
  @CsvSource({
    "controller_1, one, controller-1",
    "controller_1, two, controller-2",
    "controller-3, two, controller-3" // It replaces the second, and joins without a vote.
  })
  void controllerTakesTheSpellingOfItsPeers(String written, String host, String name) {
    String yaml =
        """
        server:
          node_id: %s
          address: %s
          data_dir: %s
          cluster.peers: {controller-1: "one:42069", controller-2: "two:42069"}
        """
            .formatted(written, host, folder);
    assertEquals(name, new ConfigFiles(folder).read("a.yaml", yaml).server().nodeId());
  }
}
