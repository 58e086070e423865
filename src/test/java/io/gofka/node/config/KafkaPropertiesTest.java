package io.gofka.node.config;

import static io.gofka.platform.config.BrokerClusterKeys.BROKER_RACK;
import static io.gofka.platform.config.BrokerClusterKeys.NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerGroupKeys.GROUP_INITIAL_REBALANCE_DELAY_MS;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_TOPIC_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Role;
import io.gofka.node.listener.NodeListeners;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own {@code server.properties}, and its settings about a quorum wherever they stand. */
class KafkaPropertiesTest {
  /** All that the file of Apache Kafka 4.3.1 sets. */
  private static final String SERVER =
      """
      # One node, both roles.
      process.roles=broker,controller
      node.id=1
      controller.quorum.bootstrap.servers=localhost:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      inter.broker.listener.name=PLAINTEXT
      advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
      controller.listener.names=CONTROLLER
      listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL
      num.network.threads=3
      num.io.threads=8
      socket.send.buffer.bytes=102400
      socket.receive.buffer.bytes=102400
      socket.request.max.bytes=104857600
      log.dirs=/tmp/kraft-combined-logs
      num.partitions=1
      num.recovery.threads.per.data.dir=2
      offsets.topic.replication.factor=1
      share.coordinator.state.topic.replication.factor=1
      share.coordinator.state.topic.min.isr=1
      transaction.state.log.replication.factor=1
      transaction.state.log.min.isr=1
      log.retention.hours=168
      log.segment.bytes=1073741824
      log.retention.check.interval.ms=300000
      """;

  @TempDir private Path folder;

  private ConfigFiles files() {
    return new ConfigFiles(folder);
  }

  @Test
  void fileOfKafkaMakesANodeOfItsOwn() {
    NodeConfig config = files().read("server.properties", SERVER);
    assertEquals("gofka-1", config.server().nodeId());
    assertEquals(OptionalInt.of(1), config.server().id());
    assertEquals(Set.of(Role.BROKER, Role.CONTROLLER), config.server().roles());
    assertEquals(true, config.server().isAlone());
    assertEquals(false, config.opensNodePort());
    assertEquals(List.of(Path.of("/tmp/kraft-combined-logs")), config.server().logDirs());
    NodeListeners listeners = NodeListeners.of(config.kafka(), config.server().roles());
    assertEquals(List.of(new Listener("PLAINTEXT", "", 9092)), listeners.brokers());
    assertEquals(List.of(new Listener("CONTROLLER", "", 9093)), listeners.controllers());
    assertEquals((short) 1, config.kafka().get(OFFSETS_TOPIC_REPLICATION_FACTOR));
    assertTrue(
        config
            .notes()
            .get(0)
            .startsWith(
                "Settings without effect in this release: num.network.threads, num.io.threads,"
                    + " num.recovery.threads.per.data.dir ("),
        config.notes()::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"server.properties", "kafka.conf", "server"})
  void fileIsKnownByItsNameOrItsFirstSetting(String name) {
    assertEquals(
        7, files().read(name, "! note\n\n# note\nnum.partitions = 7").kafka().get(NUM_PARTITIONS));
  }

  @Test
  void formatIsThatOfJavasProperties() {
    String text =
        String.join(
            "\r\n",
            "\uFEFF# note \\",
            "  num.partitions : 3",
            "log.retention.hours 24",
            "listeners=PLAINTEXT://:9092,\\",
            "          CONTROLLER://:9093",
            "controller.listener.names=CONTR\\u004fLLER",
            "log.dirs=/data/a\\\\b",
            "broker.rack=r=1:2  ");
    NodeConfig config = files().read("server.properties", text);
    assertEquals(3, config.kafka().get(NUM_PARTITIONS));
    assertEquals(
        86_400_000, TopicConfig.of(config.kafka(), Map.of()).get(TopicConfigs.RETENTION_MS));
    assertEquals(2, config.kafka().get(LISTENERS).size());
    assertEquals(Set.of("CONTROLLER"), config.kafka().controllerListenerNames());
    assertEquals(List.of(Path.of("/data/a\\b")), config.server().logDirs());
    assertEquals(Optional.of("r=1:2"), config.kafka().find(BROKER_RACK));
  }

  @Test
  void lettersAreReadAsUtf8OrElseAsLatin1() {
    String text = "broker.rack=Zürich";
    for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1)) {
      assertEquals(
          Optional.of("Zürich"),
          files().read("server.properties", text.getBytes(charset)).kafka().find(BROKER_RACK));
    }
  }

  @Test
  void damagedLetterIsNotGuessed() {
    byte[] text = "# ?\nbroker.rack=Zürich".getBytes(StandardCharsets.UTF_8);
    text[2] = (byte) 0xFC;
    NodeConfig config = files().read("server.properties", text);
    assertEquals(Optional.of("Zürich"), config.kafka().find(BROKER_RACK));
  }

  @Test
  void quotesAreNoPartOfAPath() {
    assertEquals(
        List.of(
            "a.properties:1: log.dirs is \"\"/data\"\", but must be a value without quotes, which"
                + " would become part of it"),
        files().mistakes("a.properties", "log.dirs=\"/data\""));
    Map<String, String> inCompose =
        Map.of("KAFKA_LOG_DIRS", "'/data'", "KAFKA_BROKER_RACK", "a #1");
    List<String> mistakes = files().mistakes(Optional.empty(), inCompose);
    assertEquals(1, mistakes.size(), mistakes::toString);
    assertTrue(mistakes.get(0).startsWith("environment variable KAFKA_LOG_DIRS"), mistakes.get(0));
  }

  @Test
  void mistakesAreToldWithKafkasNamesAndTheirLines() {
    assertEquals(
        List.of(
            "server.properties:2: num.partitions is \"none\", but must be a whole number (32 bits),"
                + " at least 1",
            "server.properties:3: num.partition is not accepted: no such broker configuration (did"
                + " you mean num.partitions?)",
            "server.properties:5: log.dirs is \"/data # main\", but must be a value without a"
                + " comment, which would become part of it",
            "server.properties:6: server.prot is not accepted: there is no such setting (did you"
                + " mean server.port?)",
            "server.properties:7: \\u must be followed by four hexadecimal digits; write a"
                + " backslash as \\\\"),
        files()
            .mistakes(
                "server.properties",
                """
                broker.rack=a
                num.partitions=none
                num.partition=1

                log.dirs=/data # main
                server.prot=1
                broker.rack=\\uzz
                """));
  }

  @Test
  void fileOfSomethingElseIsToldInBounds() {
    String lines = IntStream.range(0, 20_000).mapToObj(i -> "a" + i + "=1\n").collect(joining());
    ConfigMistakesException refused =
        assertThrows(ConfigMistakesException.class, () -> files().read("server.properties", lines));
    List<String> told = refused.getMessage().lines().toList();
    assertEquals(102, told.size());
    assertEquals("  and 9901 more", told.get(101));
    String last = refused.mistakes().get(10_000).message();
    assertTrue(
        last.endsWith(":10001: there are more than 10000 settings, too many for a configuration"));
    assertTrue(files().mistakes("a.properties", "a".repeat(99_999)).get(0).length() < 500);
  }

  @Test
  void lastOneOfTwoHoldsAndTheOtherIsNamed() {
    NodeConfig config =
        files().read("server.properties", "num.partitions=1\nnum.partitions=5\nbroker.rack=a");
    assertEquals(5, config.kafka().get(NUM_PARTITIONS));
    assertEquals(
        List.of(
            folder
                + "/server.properties:2: num.partitions is set again; this value applies, not the"
                + " one at "
                + folder
                + "/server.properties:1."),
        config.notes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          controller.quorum.voters=1@localhost:9093
          controller.quorum.voters=1@elsewhere.example:9093
          controller.quorum.bootstrap.servers=localhost:9093
          controller.quorum.bootstrap.servers=kafka.example:9093
          """)
  void quorumOfTheNodeItselfNeedsNothingMore(String quorum) {
    NodeConfig config =
        files()
            .read(
                "server.properties",
                """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://:9092,CONTROLLER://:9093
                advertised.listeners=PLAINTEXT://kafka.example:9092
                controller.listener.names=CONTROLLER
                """
                    + quorum);
    assertEquals(true, config.server().isAlone());
    assertEquals(List.of(), config.notes());
  }

  @Test
  void kafkasQuorumMayStayOnceThePeersAreNamed() {
    NodeConfig config =
        files()
            .read(
                "server.properties",
                """
                process.roles=broker,controller
                node.id=2
                controller.quorum.voters=1@a:9093,2@b:9093
                server.cluster.peers=gofka-1=a:42069,gofka-2=b:42069
                server.address=b
                """);
    assertEquals(Set.of("gofka-1", "gofka-2"), config.server().peers().keySet());
    assertEquals(
        List.of(
            "Settings without effect in this release: controller.quorum.voters (Gofka's own"
                + " settings say where the controllers are)",
            "Other nodes reach this one at b, but Kafka clients only from this machine,"
                + " because listeners isn't set. To accept others, set"
                + " listeners=PLAINTEXT://0.0.0.0:9092."),
        config.notes());
  }

  @Test
  void fileOfAnEarlierKafkaOnlyHasToLoseItsZooKeeper() {
    String file =
        """
        broker.id=0
        log.dirs=/tmp/kafka-logs
        zookeeper.connect=localhost:2181
        zookeeper.connection.timeout.ms=18000
        inter.broker.protocol.version=3.9
        log.message.format.version=3.0
        group.initial.rebalance.delay.ms=0
        """;
    assertEquals(
        List.of(
            "server.properties:3: zookeeper.connect is not accepted: Kafka 4 doesn't have it any"
                + " more. Remove it for a single node; several nodes find each other by"
                + " server.cluster.peers"),
        files().mistakes("server.properties", file));
    NodeConfig config =
        files().read("server.properties", file.replaceFirst("zookeeper.connect=.*\n", ""));
    assertEquals(OptionalInt.of(0), config.server().id());
    assertEquals(
        List.of(
            "Settings without effect in this release: zookeeper.connection.timeout.ms,"
                + " inter.broker.protocol.version, log.message.format.version (Kafka 4 doesn't have"
                + " it any more)"),
        config.notes());
  }

  @Test
  void controllerWithoutABrokerLetsOtherNodesIn() {
    NodeConfig config =
        files()
            .read(
                "controller.properties",
                """
                process.roles=controller
                node.id=1
                controller.quorum.bootstrap.servers=localhost:9093
                listeners=CONTROLLER://:9093
                controller.listener.names=CONTROLLER
                """);
    assertEquals(Set.of(Role.CONTROLLER), config.server().roles());
    assertEquals(true, config.opensNodePort());
  }

  @Test
  void rolesOfBothNamesMustBeTheSame() {
    assertEquals(
        List.of(
            "a.properties:2: process.roles is \"broker,controller\", but must be the same as"
                + " server.roles, which is controller"),
        files()
            .mistakes("a.properties", "server.roles=controller\nprocess.roles=broker,controller"));
  }

  @Test
  void variablesOfKafkasImagesMakeASingleNode() {
    Map<String, String> environment =
        Map.ofEntries(
            Map.entry("KAFKA_NODE_ID", "1"),
            Map.entry("KAFKA_BROKER_ID", "1"),
            Map.entry("KAFKA_PROCESS_ROLES", "broker,controller"),
            Map.entry("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@broker:29093"),
            Map.entry(
                "KAFKA_LISTENERS",
                "PLAINTEXT://broker:29092,CONTROLLER://broker:29093,PLAINTEXT_HOST://0.0.0.0:9092"),
            Map.entry(
                "KAFKA_ADVERTISED_LISTENERS",
                "PLAINTEXT://broker:29092,PLAINTEXT_HOST://localhost:9092"),
            Map.entry(
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT"),
            Map.entry("KAFKA_INTER_BROKER_LISTENER_NAME", "PLAINTEXT"),
            Map.entry("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER"),
            Map.entry("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "1"),
            Map.entry("KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS", "0"),
            Map.entry("KAFKA_TRANSACTION_STATE_LOG_MIN_ISR", "1"),
            Map.entry("KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR", "1"),
            Map.entry("KAFKA_LOG_DIRS", "/tmp/kraft-combined-logs"),
            Map.entry("CLUSTER_ID", "ciWo7IWazngRchmPES6q5A=="));
    NodeConfig config = NodeConfigReader.read(Optional.empty(), environment);
    assertEquals(true, config.server().isAlone());
    assertEquals(0, config.kafka().get(GROUP_INITIAL_REBALANCE_DELAY_MS));
    NodeListeners listeners = NodeListeners.of(config.kafka(), config.server().roles());
    assertEquals(
        List.of("PLAINTEXT", "PLAINTEXT_HOST"),
        listeners.brokers().stream().map(Listener::name).toList());
    assertEquals(Optional.of("ciWo7IWazngRchmPES6q5A=="), config.find(NodeKeys.CLUSTER_ID));
    assertEquals(
        Optional.empty(),
        NodeConfigReader.read(Optional.empty(), Map.of("CLUSTER_ID", "anybody's"))
            .find(NodeKeys.CLUSTER_ID));
  }

  @Test
  void nodeOfSeveralMachinesIsToldWhatOpensItForClients() {
    String address = "server.address: 10.0.0.1\n";
    assertEquals(
        List.of(
            "Other nodes reach this one at 10.0.0.1, but Kafka clients only from this machine,"
                + " because listeners isn't set. To accept others, set"
                + " kafka.listeners: PLAINTEXT://0.0.0.0:9092."),
        files().read("a.yaml", address).notes());
    for (String fine :
        List.of(
            address + "kafka.listeners: PLAINTEXT://127.0.0.1:9092",
            address + "server.roles: controller",
            "server.address: localhost")) {
      assertEquals(List.of(), files().read("a.yaml", fine).notes(), fine);
    }
  }

  @Test
  void listenersThatAreOnlyAdvertisedAreToldWithWhatOpensThem() {
    Map<String, String> one = Map.of("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://broker:29092");
    assertEquals(
        List.of(
            "advertised.listeners is for clients on other machines, but the node accepts only"
                + " clients on this machine, because listeners isn't set. To accept others, set"
                + " KAFKA_LISTENERS=PLAINTEXT://0.0.0.0:29092."),
        NodeConfigReader.read(Optional.empty(), one).notes());
    Map<String, String> two =
        Map.of(
            "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://broker:29092, HOST://[::1]:9092",
            "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT");
    assertEquals(
        List.of(
            "environment variable KAFKA_ADVERTISED_LISTENERS: kafka.advertised.listeners is"
                + " \"HOST://[::1]:9092\", but must be an address whose name is one of those in"
                + " listeners: PLAINTEXT; set KAFKA_LISTENERS=PLAINTEXT://0.0.0.0:29092,"
                + " HOST://0.0.0.0:9092"),
        files().mistakes(Optional.empty(), two));
    assertEquals(
        List.of(),
        files().read("a.properties", "advertised.listeners=PLAINTEXT://localhost:9092").notes());
  }
}
