package io.gofka.node.config.environment;

import static io.gofka.platform.config.BrokerClusterKeys.NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.config.ImageListener;
import io.gofka.node.config.NodeConfig;
import io.gofka.platform.config.ListenerConfig;
import io.gofka.platform.config.SaslConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Variables and mounts that were written for the images of Apache and Confluent. */
class KafkaImagesTest {
  private static final String MODULE =
      "org.apache.kafka.common.security.plain.PlainLoginModule required ";

  private static final String STORES =
      """
      KAFKA_SSL_KEYSTORE_FILENAME=keys.jks
      KAFKA_SSL_KEYSTORE_CREDENTIALS=store
      KAFKA_SSL_KEY_CREDENTIALS=key
      KAFKA_SSL_TRUSTSTORE_FILENAME=trust.jks
      KAFKA_SSL_TRUSTSTORE_CREDENTIALS=store
      """;

  private ImageFiles image;

  @BeforeEach
  void create(@TempDir Path root) {
    image = new ImageFiles(root);
  }

  /** A node with one listener for clients. */
  private static String node(String name, String protocol) {
    return """
        KAFKA_NODE_ID=1
        KAFKA_PROCESS_ROLES=broker,controller
        KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:9093
        KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
        KAFKA_LISTENERS=%1$s://:9092,CONTROLLER://:9093
        KAFKA_ADVERTISED_LISTENERS=%1$s://kafka:9092
        KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,%1$s:%2$s
        """
        .formatted(name, protocol);
  }

  private static void assertHas(List<String> sentences, String part) {
    assertTrue(sentences.stream().anyMatch(it -> it.contains(part)), sentences::toString);
  }

  private String mountKey() {
    image.mount("/etc/kafka/secrets/store", "one two\n");
    image.mount("/etc/kafka/secrets/key", "three");
    return image.mount("/etc/kafka/secrets/keys.jks", "");
  }

  @Test
  void storesAndTheirPasswordsAreFilesInTheFolderOfSecrets() {
    String keys = mountKey();
    String trust = image.mount("/etc/kafka/secrets/trust.jks", "");
    ListenerConfig listener = image.read(node("OUT", "SSL") + STORES).kafka().listener("OUT");
    assertEquals(Optional.of(keys), listener.text("ssl.keystore.location"));
    assertEquals(Optional.of("one two"), listener.text("ssl.keystore.password"));
    assertEquals(Optional.of("three"), listener.text("ssl.key.password"));
    assertEquals(Optional.of(trust), listener.text("ssl.truststore.location"));
  }

  @Test
  void trustStoreMustExistOnlyIfClientsShowCertificates() {
    mountKey();
    assertHas(image.read(node("SSL", "SSL") + STORES).notes(), "TRUSTSTORE_FILENAME is ignored");
    assertEquals(
        List.of(
            "environment variable KAFKA_SSL_TRUSTSTORE_FILENAME: /etc/kafka/secrets/trust.jks: the"
                + " file doesn't exist"),
        image.mistakes(node("SSL", "SSL") + STORES + "KAFKA_SSL_CLIENT_AUTH=required"));
  }

  @ParameterizedTest
  @CsvSource({"SSL,one two", "OUT,own"})
  void fileReplacesTheSettingOnlyWhereTheImagesDoThat(String name, String password) {
    mountKey();
    NodeConfig config = image.read(node(name, "SSL") + STORES + "KAFKA_SSL_KEYSTORE_PASSWORD=own");
    assertEquals(
        Optional.of(password), config.kafka().listener(name).text("ssl.keystore.password"));
  }

  @Test
  void keyInAVariableMayHaveEscapedLineBreaks() {
    NodeConfig config = image.read(node("SSL", "SSL") + "KAFKA_SSL_KEYSTORE_KEY=a\\nb\\n c");
    assertEquals(Optional.of("a\nb\nc"), config.kafka().listener("SSL").text("ssl.keystore.key"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"KAFKA_OPTS", "EXTRA_ARGS", "KAFKA_JMX_OPTS", "JAVA_TOOL_OPTIONS"})
  void jaasFileIsFoundAmongTheOptionsOfTheJvm(String variable) {
    String file =
        image.mount(
            "/etc/kafka/jaas.conf",
            "KafkaServer { %suser_all=\"a\"; };\nown.KafkaServer { %1$suser_own=\"o\"; };"
                .formatted(MODULE));
    String option = variable + "=-Xss1m -Djava.security.auth.login.config=" + file + " -Da=b";
    String variables = node("IN", "SASL_PLAINTEXT,OWN:SASL_PLAINTEXT") + option;
    assertEquals(Map.of("all", "a"), users(variables, "IN"));
    assertEquals(Map.of("own", "o"), users(variables, "OWN"));
  }

  private Map<String, String> users(String variables, String listener) {
    return new SaslConfig(image.read(variables).kafka().listener(listener)).plainUsers();
  }

  @Test
  void missingJaasFileIsNamed() {
    String option = "KAFKA_OPTS=-Djava.security.auth.login.config=" + image.root() + "/jaas.conf";
    assertEquals(
        List.of("/jaas.conf (environment variable KAFKA_OPTS): the file doesn't exist"),
        image.mistakes(node("IN", "SASL_PLAINTEXT") + option));
  }

  @ParameterizedTest
  @CsvSource({
    "SASL_HOST,SASL__HOST",
    "SASL_HOST,SASL_HOST",
    "SASL-HOST,SASL___HOST",
    "SASL-HOST,SASL-HOST",
    "SASL-HOST,SASL_HOST",
    "INNER_SSL,INNER_SSL",
    "SASL,SASL"
  })
  void listenerIsFoundHoweverItsNameIsWritten(String name, String written) {
    String variable = "KAFKA_LISTENER_NAME_" + written + "_PLAIN_SASL_JAAS_CONFIG=";
    assertEquals(
        Map.of("a", "b"),
        users(node(name, "SASL_PLAINTEXT") + variable + MODULE + "user_a=\"b\";", name));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/mnt/shared/config/server.properties",
        "/etc/kafka/docker/server.properties",
        "/bitnami/kafka/config/server.properties"
      })
  void mountedPropertiesStandBetweenTheImagesDefaultsAndTheVariables(String path) {
    image.mount(path, "listeners=PLAINTEXT://:19092\nnum.partitions=4");
    NodeConfig config = image.read("KAFKA_NUM_PARTITIONS=6");
    assertEquals("[PLAINTEXT://:19092]", config.kafka().get(LISTENERS).toString());
    assertEquals(6, config.kafka().get(NUM_PARTITIONS));
  }

  @Test
  void listenersAreThoseAdvertisedUnlessAPublishedPortMayBeMeant() {
    NodeConfig two =
        image.read(
            """
            KAFKA_ADVERTISED_LISTENERS=IN://kafka:29092,OUT://localhost:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=IN:PLAINTEXT,OUT:PLAINTEXT
            """);
    assertEquals("[IN://0.0.0.0:29092, OUT://0.0.0.0:9092]", two.kafka().get(LISTENERS).toString());
    NodeConfig one = image.read("KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:19092");
    assertEquals("[PLAINTEXT://0.0.0.0:9092]", one.kafka().get(LISTENERS).toString());
  }

  @ParameterizedTest
  @CsvSource({
    "broker:29092,,29092",
    "localhost:9092,,",
    "localhost:8080,,",
    "localhost:42069,,",
    "localhost:0,,",
    "broker:29092,KAFKA_LISTENERS=PLAINTEXT://0.0.0.0:9092,"
  })
  void advertisedPortIsOpenedTooUnlessItIsTakenOrListenersAreSet(
      String address, String variable, Integer port) {
    String advertised = "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://" + address;
    NodeConfig config = image.read(variable == null ? advertised : advertised + "\n" + variable);
    assertEquals(Optional.ofNullable(port), ImageListener.secondPort(config));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "KAFKA_SECURITY_PROTOCOL=SASL_SSL",
        "KAFKA_CFG_SECURITY_PROTOCOL=SSL",
        "KAFKA_SASL_MECHANISM=PLAIN",
        "KAFKA_SASL_PASSWORD=hunter2"
      })
  void variableForClientsSecuresNothingAndTheNodeSaysSo(String variable) {
    NodeConfig config = image.read(variable);
    assertEquals("[PLAINTEXT://0.0.0.0:9092]", config.kafka().get(LISTENERS).toString());
    assertEquals(1, config.notes().size(), config.notes()::toString);
    assertHas(config.notes(), variable.split("=")[0]);
    assertHas(config.notes(), "it is a setting of clients, and secures nothing");
    assertFalse(config.notes().get(0).contains("hunter2"));
  }

  @Test
  void listenersOfConfluentLocalNeedNoProtocols() {
    NodeConfig config =
        image.read("KAFKA_LISTENERS=PLAINTEXT://:1,CONTROLLER://:2,PLAINTEXT_HOST://:3");
    assertEquals(List.of("CONTROLLER"), List.copyOf(config.kafka().controllerListenerNames()));
    assertEquals("PLAINTEXT", config.kafka().listener("PLAINTEXT_HOST").securityProtocol().name());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "KAFKA_SECURITY_PROTOCOL=SASL_PLAINTEXT",
        "KAFKA_SASL_MECHANISM=PLAIN",
        "KAFKA_LISTENER_NAME_IN_SASL_MECHANISM=PLAIN",
        "KAFKA_SSL_ENABLED_MECHANISMS=PLAIN",
        "KAFKA_LOCAL_ENABLED_MECHANISMS=PLAIN",
        "KAFKA_ADVERTISED_HOST_NAME=kafka",
        "KAFKA_ZOOKEEPER_CONNECT=unused",
        "KAFKA_METRIC_REPORTERS=io.confluent.metrics.reporter.ConfluentMetricsReporter"
      })
  void whatKafkaIgnoresBesideTheSettingThatCountsIsNoted(String variable) {
    assertHas(image.read(node("IN", "SASL_PLAINTEXT") + variable).notes(), variable.split("=")[0]);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "KAFKA_SASL_ENABLED=true",
        "KAFKA_PORT=9094",
        "KAFKA_ADVERTISED_HOST_NAME=kafka",
        "KAFKA_CFG_ZOOKEEPER_CONNECT=zookeeper:2181",
        "KAFKA_LISTENER=SSL://:9092",
        "KAFKA_CFG_ADVERTISED_LISTENER=PLAINTEXT://kafka:9092",
        "KAFKA_SSL_CLIENT_AUHT=required",
        "KAFKA_SUPER_USER=User:ann",
        "KAFKA_LOGS_DIR=/data",
        "SERVER_CLUSTER_SECERT=sixteen characters"
      })
  void whatSeemsToSayWhoGetsInOrWhereButDoesNotIsRefused(String variable) {
    assertHas(image.mistakes(variable), "environment variable " + variable.split("=")[0] + ":");
  }

  @Test
  void ignoredInputIsNamedAlsoWhenTheStartFails() {
    List<String> notes =
        image.refusal("KAFKA_NUM_PARTITIONS=x\nKAFKA_NO_SUCH=1\nKAFKA_NUM_IO_THREADS=2").notes();
    assertHas(notes, "KAFKA_NO_SUCH is ignored");
    assertHas(notes, "num.io.threads");
  }
}
