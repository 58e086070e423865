package io.gofka.node.config;

import static io.gofka.platform.config.BrokerClusterKeys.AUTO_CREATE_TOPICS_ENABLE;
import static io.gofka.platform.config.BrokerClusterKeys.CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS;
import static io.gofka.platform.config.BrokerClusterKeys.NODE_ID;
import static io.gofka.platform.config.BrokerClusterKeys.NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerClusterKeys.REPLICA_LAG_TIME_MAX_MS;
import static io.gofka.platform.config.BrokerGroupKeys.GROUP_INITIAL_REBALANCE_DELAY_MS;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_TOPIC_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerLogKeys.MESSAGE_MAX_BYTES;
import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;
import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigReaderTest {
  @TempDir private Path folder;

  @Test
  void nothingSetMeansASingleNodeForThisMachineOnly() {
    NodeConfig config = NodeConfigReader.read(Optional.empty(), Map.of());
    assertEquals("gofka-1", config.server().nodeId());
    assertEquals(OptionalInt.of(1), config.server().id());
    assertEquals(Set.of(Role.BROKER, Role.CONTROLLER), config.server().roles());
    assertEquals(Path.of("./data"), config.server().dataDir());
    assertEquals(42069, config.server().port());
    assertEquals(250, config.get(NodeKeys.INITIAL_BACKOFF));
    assertEquals(Map.of("gofka-1", new HostPort("localhost", 42069)), config.server().peers());
    assertEquals(5000, config.get(NodeKeys.KRAFT_TIMEOUT));
    assertEquals(10_000, config.get(NodeKeys.GRACE_PERIOD));
    assertEquals(Optional.empty(), config.find(NodeKeys.CONTROLLER_ADDRESS));
    assertEquals(250, config.get(NodeKeys.HEARTBEAT_INTERVAL));
    assertEquals(30_000, config.kafka().get(REPLICA_LAG_TIME_MAX_MS));
    assertEquals(3000, config.kafka().get(GROUP_INITIAL_REBALANCE_DELAY_MS));
    assertTrue(config.get(NodeKeys.VISUALIZER_ENABLED));
    assertEquals(Optional.empty(), config.find(NodeKeys.VISUALIZER_ADDRESS));
    assertEquals(
        List.of(new Listener("PLAINTEXT", "127.0.0.1", 9092)), config.kafka().get(LISTENERS));
    assertEquals(Optional.empty(), config.kafka().find(ADVERTISED_LISTENERS));
    assertEquals((short) 3, config.kafka().get(OFFSETS_TOPIC_REPLICATION_FACTOR));
    assertEquals(1, config.kafka().get(NODE_ID));
    assertEquals(List.of(), config.notes());
  }

  @Test
  void settingsOfTheFirstGofkaAreReadAsTheyStand() {
    NodeConfig config =
        read(
            """
            server:
              node_id: broker-7
              address: node7.example
              port: 42067
              roles: [broker, controller]
              max_reconnection_retries: 3
              initial_backoff: 100ms
              cluster:
                peers:
                  broker-7: node7.example:42067
            kraft:
              timeout: 6s
              grace_period: 1m
            broker:
              controller_address: node7.example:42067
              heartbeat_interval: 300ms
              metadata_interval: 1s
              max_lag_timeout: 15s
              replica:
                fetch_interval: 500ms
              consumer_group:
                joining_duration: 750ms
            visualizer:
              enabled: false
              address: localhost:42169
            """);
    assertEquals("broker-7", config.server().nodeId());
    assertEquals(3, config.get(NodeKeys.MAX_RECONNECTION_RETRIES));
    assertEquals(6000, config.get(NodeKeys.KRAFT_TIMEOUT));
    assertEquals(60_000, config.get(NodeKeys.GRACE_PERIOD));
    HostPort self = new HostPort("node7.example", 42067);
    assertEquals(Optional.of(List.of(self)), config.find(NodeKeys.CONTROLLER_ADDRESS));
    assertEquals(300, config.get(NodeKeys.HEARTBEAT_INTERVAL));
    assertEquals(15_000, config.kafka().get(REPLICA_LAG_TIME_MAX_MS));
    assertEquals(750, config.kafka().get(GROUP_INITIAL_REBALANCE_DELAY_MS));
    assertEquals(15_000, config.kafka().get(REPLICA_LAG_TIME_MAX_MS));
    assertEquals(750, config.kafka().get(GROUP_INITIAL_REBALANCE_DELAY_MS));
    assertEquals(
        List.of(
            "Settings without effect in this release: broker.replica.fetch_interval (leaders push"
                + " to their followers, which don't fetch); broker.metadata_interval (the active"
                + " controller sends new metadata immediately)",
            "Other nodes reach this one at node7.example, but Kafka clients only from this machine,"
                + " because listeners isn't set. To accept others, set"
                + " kafka.listeners: PLAINTEXT://0.0.0.0:9092."),
        config.notes());
  }

  @Test
  void visualizerNeedsNoAddressOfTheCluster() {
    NodeConfig config = read("server.roles: visualizer");
    assertEquals("visualizer", config.server().nodeId());
    assertEquals(Map.of(), config.server().peers());
    assertTrue(config.opensNodePort());
  }

  @Test
  void nodeWithAVisualizerCanBeReachedByIt() {
    assertFalse(read("").opensNodePort());
    assertTrue(read("visualizer.address: localhost:42169").opensNodePort());
  }

  @Test
  void kafkasNamesMayBeDottedOrNested() {
    NodeConfig config =
        read(
            """
            server.data_dir: /tmp/x
            kafka:
              log.retention.hours: 24
              num:
                partitions: 3
              auto: {create.topics: {enable: false}}
              log.cleanup.policy: [compact, delete]
            kafka.message.max.bytes: 5
            """);
    assertEquals(
        86_400_000, TopicConfig.of(config.kafka(), Map.of()).get(TopicConfigs.RETENTION_MS));
    assertEquals(3, config.kafka().get(NUM_PARTITIONS));
    assertEquals(false, config.kafka().get(AUTO_CREATE_TOPICS_ENABLE));
    assertEquals(Optional.of("compact,delete"), config.kafka().text("log.cleanup.policy"));
    assertEquals(5, config.kafka().get(MESSAGE_MAX_BYTES));
    assertEquals(Path.of("/tmp/x"), config.server().dataDir());
  }

  @Test
  void environmentGoesBeforeTheFile() {
    NodeConfig config =
        read(
            "server: {id: 5, node_id: five}\nkafka: {num.partitions: 3}",
            Map.of(
                "SERVER_NODE_ID", "six",
                "KAFKA_NUM_PARTITIONS", "9",
                "KAFKA_LOG_RETENTION_HOURS", "2",
                "SERVER_CLUSTER_PEERS", "six=localhost:42069",
                "SERVER_PORT", " "));
    assertEquals("six", config.server().nodeId());
    assertEquals(OptionalInt.of(5), config.server().id());
    assertEquals(9, config.kafka().get(NUM_PARTITIONS));
    assertEquals(
        7_200_000, TopicConfig.of(config.kafka(), Map.of()).get(TopicConfigs.RETENTION_MS));
    assertEquals(List.of(), config.notes());
  }

  @Test
  void nodeMayBeNamedByKafkasSettingsAlone() {
    NodeConfig config = read("kafka: {node.id: 4, log.dirs: /tmp/y}");
    assertEquals(List.of(Path.of("/tmp/y")), config.server().logDirs());
    assertEquals(OptionalInt.of(4), config.server().id());
    assertEquals("gofka-4", config.server().nodeId());
    assertEquals(Path.of("/tmp/y"), config.server().dataDir());
    assertEquals(Optional.of("4"), config.kafka().text("broker.id"));
  }

  @Test
  void misfitsAreToldTogetherWithMistakesButNotAgainstWhatIsNotUnderstood() {
    Path file =
        write(
            """
            visualizer:
              enabled: perhaps
            kafka:
              num.partitons: 2
              node.id: 5
              broker.id: 6
              listeners: "PLAINTEXT:/127.0.0.1"
              advertised.listeners: "OUTSIDE://example.org:9092"
            """);
    List<String> told = mistakes(file, Map.of());
    assertEquals(4, told.size(), told.toString());
    assertTrue(told.get(0).contains("visualizer.enabled"), told.get(0));
    assertTrue(told.get(1).contains("num.partitons"), told.get(1));
    assertTrue(told.get(2).contains("kafka.broker.id is \"6\""), told.get(2));
    assertTrue(told.get(3).contains("kafka.listeners"), told.get(3));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{kraft.timeout: x, broker.heartbeat_interval: 1h}",
        "{server.cluster.discovery: x, server.cluster.controllers: 3}",
        "{server.cluster.secret: short, server.cluster.secret_required: true}",
        "kafka: {group.max.session.timeout.ms: x, group.min.session.timeout.ms: 9000000}",
        "kafka: {authorizer.class.name: x, super.users: 'User:a'}"
      })
  void invalidValueCausesNoConflictWithItsDefault(String yaml) {
    List<String> told = mistakes(write(yaml), Map.of());
    assertEquals(1, told.size(), told::toString);
  }

  @Test
  void unknownNameHidesNoConflictWhoseMessageHasThatWord() {
    List<String> told = mistakes(write("kafka: {id: 1, node.id: 5, broker.id: 6}"), Map.of());
    assertEquals(2, told.size(), told::toString);
  }

  @Test
  void allMistakesAreToldTogetherEachWithItsPlace() {
    Path file =
        write(
            """
            server:
              node_id: a b
              prot: 42069
            kafka:
              num.partitions: 0
              num.partition: 1
              retention.ms: 5
            num.partitions: 5
            """);
    assertEquals(
        List.of(
            "FILE:2: server.node_id is \"a b\", but must be a name of up to 249 letters, digits,"
                + " dots, underscores and dashes",
            "FILE:3: server.prot is not accepted: there is no such setting (did you mean"
                + " server.port?)",
            "FILE:5: kafka.num.partitions is \"0\", but must be a whole number (32 bits), at least"
                + " 1",
            "FILE:6: kafka.num.partition is not accepted: no such broker configuration (did you"
                + " mean num.partitions?)",
            "FILE:8: num.partitions is not accepted: there is no such setting; settings of Kafka"
                + " have the prefix kafka. (kafka.num.partitions)",
            "environment variable KRAFT_TIMEOUT: kraft.timeout is \"soon\", but must be a duration"
                + " such as 250ms, 5s, 10m, 2h or 7d, or a number of ms, more than 0"),
        mistakes(file, Map.of("KRAFT_TIMEOUT", "soon")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          server.id: -1                        | a whole number from 0 to 2147483647
          server.id: one                       | a whole number from 0 to 2147483647
          server.port: 65536                   | a port, from 0 to 65535
          server.port: tcp                     | a port, from 0 to 65535
          server.port: 9092                    | another port than those of kafka.listeners, which are for Kafka clients
          server.address: "a b"                | a host name or an address
          server.data_dir: ""                  | a path
          server.data_dir: "a\\0b"             | a path
          kafka.log.dirs: "a\\0b"              | paths, separated by commas
          server.data_dir: a,b                 | a path without commas
          kafka.log.dirs: "a,,b"               | paths, separated by commas
          server.roles: [broker]               | a list with controller, unless broker.controller_address or server.cluster.peers says
          server.roles: [broker, visualizer]   | a list of broker and controller
          server.roles: []                     | a list of broker and controller
          server.cluster.peers: {gofka-1: "b:1"} | a list in which this node has the address of server.address and server.port, localhost:42069
          server.cluster.peers: [a, b]         | node ids with their host:port
          server.cluster.peers: {a: b}         | node ids with their host:port
          broker.controller_address: other:1   | localhost:42069 or not set, because this node is a controller itself
          broker.controller_address: localhost | a list of host:port
          broker.heartbeat_interval: 0         | a duration
          broker.heartbeat_interval: 5s        | less than kraft.timeout, which is 5s
          broker.metadata_interval: 5 parsecs  | a duration
          broker.max_lag_timeout: 0.0005s      | a duration
          broker.consumer_group.joining_duration: 400d | a whole number (32 bits)
          kraft.timeout: 100ms                 | more than broker.heartbeat_interval
          kraft.timeout: -5s                   | a duration
          visualizer.enabled: perhaps          | true or false
          kafka.listeners: SSL://:9092         | set ssl.keystore.location
          kafka.listeners: PLAINTEXT:9092      | a comma-separated list, of NAME://host:port
          kafka.listeners: "PLAINTEXT://:1,B://:1" | a comma-separated list, of NAME://host:port
          kafka.listeners: CONTROLLER://:9093  | CONTROLLER stands for no protocol
          kafka.advertised.listeners: PLAINTEXT://0.0.0.0:9092 | with a host and a port, not empty; clients can't connect to 0.0.0.0
          kafka.advertised.listeners: B://h:1  | an address whose name is one of those in listeners: PLAINTEXT
          kafka.log.cleanup.policy: shred      | of compact and delete
          kafka.message.max.bytes: 1M          | a whole number (32 bits), at least 0; a size may have a unit such as KiB
          kafka.log.retention.ms: 6M           | a whole number (64 bits), at least 1, or -1 for no limit; a duration may have the units
          kafka.log.retention.ms: 0            | at least 1, or -1 for no limit
          kafka.queued.max.request.bytes: 9    | at least socket.request.max.bytes, which is
          kafka.group.max.session.timeout.ms: 5 | at least group.min.session.timeout.ms, which is 6000
          kafka.max.connections.per.ip.overrides: a | of host:number
          kafka.ssl.client.auth: always        | one of required, requested, none
          kafka.sasl.jaas.config: secret       | PlainLoginModule
          kafka.process.roles: broker          | a list with controller, unless broker.controller_address or server.cluster.peers says
          kafka.process.roles: boss            | a list of broker and controller
          kafka.remote.log.storage.system.enable: true | set together with gofka.remote.bucket
          kafka.zookeeper.connect: "z:2181"    | Kafka 4 doesn't have it any more
          kafka.metric.reporters: a.B          | Gofka loads no classes
          kafka.broker.id: x                   | a whole number (32 bits), at least 0
          """)
  void whatIsNotAllowedIsRefusedWithWhatIs(String line, String allowed) {
    List<String> mistakes = mistakes(write(line), Map.of());
    assertEquals(1, mistakes.size(), mistakes.toString());
    String mistake = mistakes.get(0);
    assertTrue(mistake.contains(allowed), mistake);
    assertTrue(mistake.startsWith("FILE:1: " + line.substring(0, line.indexOf(':'))), mistake);
  }

  @Test
  void controllersOfAClusterKnowEachOtherByName() {
    NodeConfig config =
        read(
            """
            server:
              node_id: b
              address: hb
              port: 2
              cluster.peers: {a: "ha:1", b: "hb:2", c: "hc:3"}
            kafka.controller.quorum.election.timeout.ms: 500
            """);
    assertEquals(OptionalInt.empty(), config.server().id(), "the controllers give it one");
    assertEquals(List.of("a", "b", "c"), List.copyOf(config.server().peers().keySet()));
    assertEquals(false, config.server().isAlone());
    assertEquals(true, config.opensNodePort());
    assertEquals(500, config.kafka().get(CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS));
  }

  @Test
  void brokerFindsControllersByTheirAddressesOrAsPeers() {
    NodeConfig byAddress =
        read("server: {roles: broker}\nbroker.controller_address: [\"a:1\", \"b:2\"]");
    assertEquals(
        List.of(new HostPort("a", 1), new HostPort("b", 2)),
        byAddress.get(NodeKeys.CONTROLLER_ADDRESS));
    assertEquals(Map.of(), byAddress.server().peers());
    assertEquals(true, byAddress.opensNodePort());
    NodeConfig byPeers = read("server: {roles: broker, cluster.peers: {a: \"ha:1\"}}");
    assertEquals(Map.of("a", new HostPort("ha", 1)), byPeers.server().peers());
  }

  @Test
  void controllerWithoutPeersOpensItsPortOnlyWhenItIsAskedTo() {
    assertEquals(false, read("").opensNodePort());
    assertEquals(true, read("server.port: 42069").opensNodePort());
    assertEquals(true, read("server.address: here").opensNodePort());
    assertEquals(true, read("server.cluster.peers: {other: \"o:1\"}").opensNodePort());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          server.port: 0      | server.cluster.peers: {a: "b:1"} | more than 0, because the other nodes must know the port
          server.roles: broker | server.cluster.peers: {gofka-1: "localhost:42069"} | a list of controllers; gofka-1 (this node) isn't one
          """)
  void nodeThatOthersCannotFindIsRefused(String first, String second, String told) {
    List<String> mistakes = mistakes(write(first + "\n" + second), Map.of());
    assertEquals(1, mistakes.size(), mistakes.toString());
    assertTrue(mistakes.get(0).contains(told), mistakes.get(0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          server.id: 1        | kafka.node.id: 2        | kafka.node.id is "2"
          server.id: 1        | kafka.broker.id: 2      | kafka.broker.id is "2"
          kafka.node.id: 1    | kafka.broker.id: 2      | kafka.broker.id is "2"
          broker.max_lag_timeout: 5s | kafka.replica.lag.time.max.ms: 6000 | the same as broker.max_lag_timeout, which is 5s
          broker.consumer_group.joining_duration: 5s | kafka.group.initial.rebalance.delay.ms: 1 | which is 5s
          server.id: 1        | server.id: 2            | it is already set at FILE:1
          """)
  void settingsThatContradictEachOtherAreRefused(String first, String second, String told) {
    List<String> mistakes = mistakes(write(first + "\n" + second), Map.of());
    assertEquals(1, mistakes.size(), mistakes.toString());
    assertTrue(mistakes.get(0).contains(told), mistakes.get(0));
    assertTrue(mistakes.get(0).startsWith("FILE:2: "), mistakes.get(0));
  }

  @Test
  void secretsAreNotShown() {
    ConfigMistakesException refused =
        assertThrows(
            ConfigMistakesException.class,
            () -> read("kafka: {ssl.key.pasword: hunter2, sasl.jaas.config: hunter2}"));
    assertTrue(!refused.getMessage().contains("hunter2"), refused.getMessage());
    assertTrue(!refused.mistakes().toString().contains("hunter2"), refused.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a: b: c",
        "server: [",
        "\tserver: 1",
        "- a\n- b",
        "just text",
        "server: *nobody",
        "a: &x {b: *x}",
        "? {a: 1}\n: 2",
        "server.port: {a: [1]}",
        "server.roles: [[broker]]",
        "--- 1\n--- 2"
      })
  void whatIsNoYamlOfSettingsIsRefusedWithALine(String text) {
    List<String> mistakes = mistakes(write(text), Map.of());
    assertTrue(mistakes.get(0).matches("(?s)FILE(:\\d+)?: .*"), mistakes.get(0));
    assertTrue(mistakes.stream().noneMatch(m -> m.contains("\n")), mistakes.toString());
  }

  @Test
  void valueThatIsMissingIsAMistakeAndAnEmptySectionIsNot() {
    assertEquals(
        List.of(
            "FILE:2: server.port is not accepted: its value is missing; it must be a port, from 0"
                + " to 65535"),
        mistakes(write("server:\n  port:\nkafka:\nbroker: ~\n"), Map.of()));
  }

  @Test
  void emptyFileChangesNothing() {
    assertEquals(OptionalInt.of(1), read("# nothing\n").server().id());
    assertEquals(OptionalInt.of(1), read("").server().id());
  }

  @Test
  void fileThatCannotBeReadIsOneMistake() throws IOException {
    Path missing = folder.resolve("missing.yaml");
    assertEquals(List.of(missing + ": the file doesn't exist"), raw(missing));
    assertEquals(List.of(folder + ": it is a directory"), raw(folder));
    Path binary = folder.resolve("binary.yaml");
    Files.write(binary, new byte[] {(byte) 0x1f, (byte) 0x8b, 8, 0, 0});
    assertEquals(List.of(binary + ": it is not text"), raw(binary));
    Path huge = folder.resolve("huge.yaml");
    Files.write(huge, "#".repeat(2_000_000).getBytes(StandardCharsets.US_ASCII));
    assertEquals(
        List.of(huge + ": it is larger than 1048576 bytes, too large for a configuration"),
        raw(huge));
  }

  @Test
  void environmentOfOthersIsLeftAloneButSlipsAreNoted() {
    NodeConfig config =
        read(
            "# Nothing.",
            Map.of(
                "SERVER_SOFTWARE", "apache",
                "KAFKA_HEAP_OPTS", "-Xmx1g",
                "KAFKA_PORT", "tcp://10.0.0.1:9092",
                "KAFKA_SSL_SERVICE_HOST", "10.0.0.1",
                "SERVER_PORT", "tcp://10.0.0.1:1",
                "KAFKA_PORT_9092_TCP_ADDR", "10.0.0.1",
                "SERVER_NODEID", "x",
                "KAFKA_NUM_PARTITION", "3"));
    assertEquals(
        List.of(
            "The environment variable KAFKA_NUM_PARTITION is ignored; did you mean"
                + " KAFKA_NUM_PARTITIONS?",
            "The environment variable SERVER_NODEID is ignored; did you mean SERVER_NODE_ID?"),
        config.notes());
  }

  @Test
  void variableThatNamesNoSettingOfOursIsNoted() {
    NodeConfig config =
        read(
            "# Nothing.",
            Map.of(
                "KAFKA_NOSUCH_SETTING", "1",
                "KRAFT_NOSUCH", "1",
                "SERVER_SOFTWARE", "apache",
                "KAFKA_OPTS", "-Xmx1g",
                "KAFKA_HOME", "/opt/kafka",
                "GOFKA_PROFILE", "prod",
                "GOFKA_PAGE", "http://127.0.0.1:8080",
                "GOFKA_REGISTRY_PASSWORD", "secret",
                "GOFKA_CONNECT", "http://127.0.0.1:8083",
                "GOFKA_BOOTSTRAP", "broker-1:9092"));
    assertEquals(
        List.of(
            "The environment variable KAFKA_NOSUCH_SETTING is ignored: there is no setting"
                + " kafka.nosuch.setting.",
            "The environment variable KRAFT_NOSUCH is ignored: there is no setting kraft.nosuch."),
        config.notes());
  }

  @Test
  void timesOfKafkasQuorumAreAcceptedAndNamedAsWithoutEffect() {
    NodeConfig config =
        read(
            """
            kafka:
              controller.quorum.election.backoff.max.ms: 500
              controller.quorum.request.timeout.ms: 1000
              controller.quorum.fetch.timeout.ms: 1000
            """);
    assertEquals(1, config.notes().size(), config.notes()::toString);
    for (String name : List.of("election.backoff.max", "request.timeout", "fetch.timeout")) {
      assertTrue(config.notes().get(0).contains(name), config.notes()::toString);
    }
  }

  @Test
  void whatKafkaHasAndThisReleaseRefusesIsRefusedInTheEnvironmentToo() {
    List<String> mistakes =
        mistakes(
            write(""), Map.of("KAFKA_CLIENT_QUOTA_CALLBACK_CLASS", "a.B", "KAFKA_SASL_X", "s"));
    assertEquals(
        List.of(
            "environment variable KAFKA_CLIENT_QUOTA_CALLBACK_CLASS: kafka.client.quota.callback.class is not accepted:"
                + " Gofka loads no classes of Kafka's plug-in interfaces",
            "environment variable KAFKA_SASL_X: kafka.sasl.x is not accepted: there is no such"
                + " security setting"),
        mistakes);
  }

  @Test
  void kafkasNamesForTheNodesOwnSettingsAreUnderstood() {
    NodeConfig config =
        read(
            """
            kafka:
              broker.heartbeat.interval.ms: 2000
              broker.session.timeout.ms: 9000
            """);
    assertEquals(2_000, config.get(NodeKeys.HEARTBEAT_INTERVAL));
    assertEquals(9_000, config.get(NodeKeys.KRAFT_TIMEOUT));
    assertEquals(List.of(), config.notes());
    NodeConfig ours = read("broker.heartbeat_interval: 300ms");
    assertEquals(Optional.of("300"), ours.kafka().text("broker.heartbeat.interval.ms"));
    assertEquals(
        List.of(
            "FILE:2: kafka.broker.session.timeout.ms is \"6000\", but must be the same as"
                + " kraft.timeout, which is 5s"),
        mistakes(
            write(
                """
                kraft.timeout: 5s
                kafka.broker.session.timeout.ms: 6000
                """),
            Map.of()));
    assertEquals(
        List.of(
            "FILE:1: kafka.broker.heartbeat.interval.ms is \"5000\", but must be less than"
                + " kraft.timeout, which is 5s"),
        mistakes(write("kafka.broker.heartbeat.interval.ms: 5000"), Map.of()));
  }

  /** What people bring along from a server.properties, and from the environment of a container. */
  @Test
  void kafkasSettingsThatAskForNothingAreNamedInOneLine() {
    NodeConfig config =
        read(
            """
            kafka:
              security.inter.broker.protocol: PLAINTEXT
              controller.socket.timeout.ms: 30000
              remote.log.manager.thread.pool.size: 2
              remote.log.reader.max.pending.tasks: 100
              file.delete.delay.ms: 60000
              num.io.threads: 8
            """,
            Map.of("KAFKA_SSL_KEYSTORE_TYPE", "PEM"));
    assertEquals(1, config.notes().size(), config.notes()::toString);
    String note = config.notes().get(0);
    for (String named :
        List.of(
            "kafka.security.inter.broker.protocol",
            "kafka.controller.socket.timeout.ms",
            "kafka.remote.log.manager.thread.pool.size, kafka.remote.log.reader.max.pending.tasks",
            "kafka.file.delete.delay.ms (it is a setting of topics; the default for all topics is"
                + " log.segment.delete.delay.ms)",
            "kafka.num.io.threads",
            "kafka.ssl.keystore.type")) {
      assertTrue(note.contains(named), () -> named + " is not in " + note);
    }
  }

  @Test
  void everySettingHasAnEnvironmentVariableOfItsOwn() {
    List<String> variables =
        Stream.concat(
                NodeKeys.ALL.stream().map(key -> NodeKeys.environmentVariable(key.name())),
                BrokerConfigs.KEYS.keys().stream()
                    .map(key -> NodeKeys.environmentVariable("kafka." + key.name())))
            .toList();
    assertEquals(variables.size(), variables.stream().distinct().count());
  }

  private NodeConfig read(String yaml) {
    return read(yaml, Map.of());
  }

  private NodeConfig read(String yaml, Map<String, String> environment) {
    return NodeConfigReader.read(Optional.of(write(yaml)), environment);
  }

  private Path write(String yaml) {
    try {
      return Files.writeString(folder.resolve("node.yaml"), yaml);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private List<String> mistakes(Path file, Map<String, String> environment) {
    ConfigMistakesException refused =
        assertThrows(
            ConfigMistakesException.class,
            () -> NodeConfigReader.read(Optional.of(file), environment));
    return refused.mistakes().stream()
        .map(mistake -> mistake.message().replace(file.toString(), "FILE"))
        .collect(Collectors.toList());
  }

  private static List<String> raw(Path file) {
    ConfigMistakesException refused =
        assertThrows(
            ConfigMistakesException.class,
            () -> NodeConfigReader.read(Optional.of(file), Map.of()));
    return refused.mistakes().stream().map(Mistake::message).toList();
  }
}
