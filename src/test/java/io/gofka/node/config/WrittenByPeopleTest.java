package io.gofka.node.config;

import static io.gofka.platform.config.BrokerClusterKeys.AUTO_CREATE_TOPICS_ENABLE;
import static io.gofka.platform.config.BrokerClusterKeys.BROKER_RACK;
import static io.gofka.platform.config.BrokerClusterKeys.NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerLogKeys.LOG_ROLL_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration as people write and save it: it is read, or told by name and line. */
class WrittenByPeopleTest {
  private static final String HOME = System.getProperty("user.home");

  @TempDir private Path folder;

  private ConfigFiles files() {
    return new ConfigFiles(folder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
  void fileIsReadInWhateverUnicodeItWasSaved(String name) {
    Charset charset = Charset.forName(name);
    String text = "# Größe\nserver:\n  port: 42070\nkafka:\n  broker.rack: Zürich\n";
    NodeConfig config = files().read("a.yaml", ("\uFEFF" + text).getBytes(charset));
    assertEquals(42070, config.server().port());
    assertEquals(Optional.of("Zürich"), config.kafka().find(BROKER_RACK));
    if (!name.equals("UTF-32LE")) {
      String ascii = "server:\n  port: 42070\n";
      assertEquals(42070, files().read("a.yaml", ascii.getBytes(charset)).server().port());
    }
  }

  @Test
  void emptyFileIsNamed() {
    assertEquals(
        List.of(folder + "/a.yaml is empty; all settings have their defaults."),
        files().read("a.yaml", "\n").notes());
    assertEquals(List.of(), files().read("a.yaml", "# All as it is.\n").notes());
  }

  @Test
  void lettersOfAnotherEncodingMatterOnlyInValues() {
    byte[] latin1 =
        "# Größe\nserver.port: 42070\nkafka.broker.rack: Zürich"
            .getBytes(StandardCharsets.ISO_8859_1);
    assertEquals(
        List.of(
            "a.yaml:3: kafka.broker.rack is \"Z\uFFFDrich\", but must be text in UTF-8; this line"
                + " contains characters of another encoding"),
        files().mistakes("a.yaml", latin1));
    byte[] comment = "# Größe\nserver.port: 42070".getBytes(StandardCharsets.ISO_8859_1);
    assertEquals(42070, files().read("a.yaml", comment).server().port());
  }

  @Test
  void blanksOfWebPagesAreBlanks() {
    String text =
        """
        server:
        ~~port:~42070~
         ~id: 3~# three
        kafka:~
        \u2003broker.rack: a~b
        """;
    NodeConfig config = files().read("a.yaml", text.replace('~', '\u00a0'));
    assertEquals(42070, config.server().port());
    assertEquals(3, config.server().id().orElseThrow());
    assertEquals(Optional.of("a\u00a0b"), config.kafka().find(BROKER_RACK));
  }

  @Test
  void letterThatNobodySeesIsShownByItsCode() {
    assertEquals(
        List.of("a.yaml:1: server.port is \"42<U+00A0>070\", but must be a port, from 0 to 65535"),
        files().mistakes("a.yaml", "server.port: 42\u00a0070"));
  }

  @Test
  void missingSpacesAndColonsAreToldWithAllOtherMistakes() {
    assertEquals(
        List.of(
            "a.yaml:2: port:42070 lacks the space after its colon; write port: 42070",
            "a.yaml:3: server.id is \"x\", but must be a whole number from 0 to 2147483647",
            "a.yaml:5: num.partitions = 3 lacks a colon and a space; write num.partitions: 3",
            "a.yaml:6: listeners:PLAINTEXT://:9092 lacks the space after its colon; write"
                + " listeners: PLAINTEXT://:9092"),
        files()
            .mistakes(
                "a.yaml",
                """
                server:
                  port:42070
                  id: x
                kafka:
                  num.partitions = 3
                  listeners:PLAINTEXT://:9092
                """));
    assertEquals(
        List.of("a.yaml:1: server.port:1 is not accepted: a space is missing after the colon"),
        files().mistakes("a.yaml", "server: {port:1}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          server:/  port: 1/   id: 2                 | a.yaml:3: id has an indentation of 3, but needs 2 to line up with 'port' in line 2
          server:/  port: 1/ id: 2                   | a.yaml:3: id has an indentation of 1, but needs 2 to line up with 'port' in line 2
          server:/  port: 1/kafka:/\tnode.id: 2      | a.yaml:4: node.id is indented by a tab; use spaces
          `  server.port: 1/kafka.node.id: 2`        | a.yaml:2: kafka.node.id has an indentation of 0, but needs 2 to line up with 'server.port' in line 1
          server.port: 1/kafka.listeners: @here:9092 | a.yaml:2: kafka.listeners needs quotation marks around its value, which begins with @
          kafka:/  broker.rack: "a/  node.id: "2"    | a.yaml:2: broker.rack lacks the " at the end of its value
          kafka.broker.rack: 'a/                     | a.yaml:1: kafka.broker.rack lacks the ' at the end of its value
          server:/port: 1                            | a.yaml:2: port is not accepted: there is no such setting (did you mean server.port or hazelcast.port or http.port?)
          server:/  http:/    port: 1                | a.yaml:3: server.http.port is not accepted: there is no such setting (did you mean http.port?)
          kafka:/  server.port: 1                    | a.yaml:2: kafka.server.port is not accepted: no such broker configuration (did you mean server.port?)
          server:/  kafka.num.partitions: 1          | a.yaml:2: server.kafka.num.partitions is not accepted: there is no such setting (did you mean kafka.num.partitions?)
          server: gofka-1                            | a.yaml:1: server is "gofka-1", but must be a section, with its settings indented in the lines below
          """)
  void wrongLayoutIsToldByNameAndLine(String lines, String told) {
    assertEquals(List.of(told), files().mistakes("a.yaml", lines.replace("/", "\n")));
  }

  @ParameterizedTest
  @CsvSource({"yes,true", "On,true", "TRUE,true", "no,false", "off,false"})
  void switchesAreReadAsPeopleSay(String written, boolean meant) {
    NodeConfig config =
        files()
            .read(
                "a.yaml",
                "kafka.auto.create.topics.enable: " + written + "\nvisualizer.enabled: off");
    assertEquals(meant, config.kafka().get(AUTO_CREATE_TOPICS_ENABLE));
  }

  @Test
  void kafkasSizesMayHaveAUnit() {
    NodeConfig config = files().read("a.yaml", "kafka.log.retention.bytes: 10240MiB");
    assertEquals(
        10L << 30, TopicConfig.of(config.kafka(), Map.of()).get(TopicConfigs.RETENTION_BYTES));
  }

  @Test
  void kafkasTimesMayHaveAUnit() {
    NodeConfig config = files().read("a.yaml", "kafka: {log.retention.ms: 7d, log.roll.ms: 5 min}");
    assertEquals(
        604_800_000, TopicConfig.of(config.kafka(), Map.of()).get(TopicConfigs.RETENTION_MS));
    assertEquals(300_000, config.kafka().get(LOG_ROLL_MS));
    assertEquals(
        List.of(
            "a.yaml:1: kafka.log.retention.ms is \"7 parsecs\", but must be a whole number (64"
                + " bits), at least 1, or -1 for no limit; a duration may have the units ms, s, m,"
                + " h, d and w, as in 1h30m",
            "a.yaml:2: kafka.log.retention.hours is \"7d\", but must be a whole number (32 bits),"
                + " at least 1, or -1 for no limit"),
        files()
            .mistakes(
                "a.yaml", "kafka.log.retention.ms: 7 parsecs\nkafka.log.retention.hours: 7d"));
  }

  @Test
  void addressAtWhichNobodyReachesTheNodeIsNamed() {
    NodeConfig config = files().read("a.yaml", "server.address: 0.0.0.0");
    assertEquals(1, config.notes().size());
    assertTrue(config.notes().get(0).startsWith("server.address is 0.0.0.0, at which other"));
  }

  @Test
  void numberWithoutAUnitIsTakenAsMsAndNamed() {
    NodeConfig config =
        files()
            .read(
                "a.yaml",
                "kraft: {timeout: 6000, grace_period: 10 s}\n"
                    + "broker.consumer_group.joining_duration: 0");
    assertEquals(6000, config.get(NodeKeys.KRAFT_TIMEOUT));
    assertEquals(10_000, config.get(NodeKeys.GRACE_PERIOD));
    assertEquals(
        List.of("Durations without a unit, read as ms: kraft.timeout = 6000."),
        config.interpretations());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          server.data_dir: ~/gofka-none            | /gofka-none
          server.data_dir: ~                       | ''
          kafka.log.dirs: ~/gofka-none             | /gofka-none
          kafka.log.dir: "~/gofka-none"            | /gofka-none
          """)
  void tildeIsTheHomeDirectory(String line, String below) {
    NodeConfig config = files().read("a.yaml", line);
    assertEquals(Path.of(HOME + below), config.server().dataDir());
    assertEquals(List.of(Path.of(HOME + below)), config.server().logDirs());
  }

  @Test
  void tildeThatMayMeanSomethingElseIsRefused() throws IOException {
    List<String> ofOther = files().mistakes("a.yaml", "server.data_dir: ~kafka/data");
    assertEquals(1, ofOther.size());
    assertTrue(
        ofOther.get(0).contains("for a folder of that name, write ./~kafka/data"), ofOther.get(0));
    Path once = Files.createDirectories(Path.of("~", "gofka-once"));
    try {
      List<String> mistakes = files().mistakes("a.yaml", "server.data_dir: ~/gofka-once");
      assertTrue(
          mistakes.get(0).contains("or ./~/gofka-once for the folder that exists"),
          mistakes.get(0));
    } finally {
      Files.delete(once);
      Files.delete(once.getParent());
    }
  }

  @Test
  void variablesOfOursGoBeforeThoseOfOthersAndAreNamed() {
    NodeConfig config =
        NodeConfigReader.read(
            Optional.empty(),
            Map.of(
                "SERVER_PORT", "8080",
                "GOFKA_SERVER_PORT", "42070",
                "GOFKA_KAFKA_NUM_PARTITIONS", "4",
                "GOFKA_CONFIG_PATH", "/a",
                "GOFKA_SERVER_PROT", "1",
                "GOFKA_PORT", "tcp://10.0.0.1:9092"));
    assertEquals(42070, config.server().port());
    assertEquals(4, config.kafka().get(NUM_PARTITIONS));
    assertEquals(
        List.of(
            "Settings from environment variables: GOFKA_KAFKA_NUM_PARTITIONS, GOFKA_SERVER_PORT."),
        config.interpretations());
    assertEquals(
        List.of(
            "The environment variable GOFKA_SERVER_PROT is ignored; did you mean"
                + " GOFKA_SERVER_PORT?"),
        config.notes());
  }

  @Test
  void variableThatSpringBootReadsTooIsNamedAsSuch() {
    NodeConfig config = NodeConfigReader.read(Optional.empty(), Map.of("SERVER_PORT", "8081"));
    assertEquals(
        List.of(
            "Settings from environment variables: SERVER_PORT. SERVER_PORT is also a setting of"
                + " Spring Boot; if it isn't meant for Gofka, set GOFKA_SERVER_PORT, which takes"
                + " precedence."),
        config.interpretations());
  }
}
