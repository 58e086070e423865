package io.gofka.node.config.environment;

import static io.gofka.platform.config.BrokerClusterKeys.NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.directory.FileDataDirectory;
import io.gofka.node.directory.FileLogDirs;
import io.gofka.platform.config.JaasText;
import io.gofka.platform.config.ListenerConfig;
import io.gofka.platform.config.SaslConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Variables and mounts that were written for Bitnami's image. */
class BitnamiImageTest {
  private static final String NODE =
      """
      KAFKA_CFG_NODE_ID=0
      KAFKA_CFG_PROCESS_ROLES=controller, broker
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=0@localhost:9093
      KAFKA_CFG_CONTROLLER_LISTENER_NAMES=CONTROLLER
      KAFKA_CFG_LISTENERS=CLIENT://:9092,CONTROLLER://:9093
      """;
  private static final String MAP =
      "KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,";
  private static final String PLAIN = NODE + MAP + "CLIENT:PLAINTEXT\n";
  private static final String SASL = NODE + MAP + "CLIENT:SASL_PLAINTEXT\n";
  private static final String TLS = NODE + MAP + "CLIENT:SSL\n";
  private static final String SHOP = "KAFKA_CLIENT_USERS=shop\nKAFKA_CLIENT_PASSWORDS=pw\n";

  private ImageFiles image;

  @BeforeEach
  void create(@TempDir Path root) {
    image = new ImageFiles(root);
  }

  private static Map<String, String> plainUsers(NodeConfig config, String listener) {
    return new SaslConfig(config.kafka().listener(listener)).plainUsers();
  }

  private static void assertNoted(NodeConfig config, String part) {
    assertTrue(config.notes().stream().anyMatch(it -> it.contains(part)), config.notes()::toString);
  }

  @Test
  void listenersAndUsersAreAsGiven() {
    NodeConfig config =
        image.read(SASL + "KAFKA_CLIENT_USERS=shop,Ann\nKAFKA_CLIENT_PASSWORDS=pw;a\"b\\");
    assertEquals(OptionalInt.of(0), config.server().id());
    assertEquals("[CLIENT://:9092, CONTROLLER://:9093]", config.kafka().get(LISTENERS).toString());
    assertTrue(config.kafka().listener("CLIENT").securityProtocol().sasl());
    assertEquals(Map.of("shop", "pw", "Ann", "a\"b\\"), plainUsers(config, "CLIENT"));
    assertEquals(Map.of("shop", "pw", "Ann", "a\"b\\"), config.login().firstUsers());
  }

  @Test
  void usersOfPlainAloneAreNotStoredSoThatANewPasswordReplacesTheOldOne() {
    NodeConfig config = image.read(SASL + SHOP + "KAFKA_CFG_SASL_ENABLED_MECHANISMS=PLAIN");
    assertEquals(Map.of("shop", "pw"), plainUsers(config, "CLIENT"));
    assertEquals(Map.of(), config.login().firstUsers());
  }

  @Test
  void defaultUserExistsWithAWarningOnlyWhereNoOtherIsGiven() {
    NodeConfig config = image.read(SASL);
    assertEquals(Map.of("user", "bitnami"), config.login().firstUsers());
    assertNoted(config, "default password of Bitnami's image");

    assertEquals(Map.of("ann", "a"), image.read(SASL + "LOGIN_USERS_ANN=a").login().firstUsers());
    assertEquals(Map.of(), image.read(PLAIN).login().firstUsers());
    String ofOtherImage = SASL.replace("_CFG_", "_") + "KAFKA_CFG_NUM_PARTITIONS=3";
    assertEquals(Map.of(), image.read(ofOtherImage).login().firstUsers());
    assertEquals(Map.of(), plainUsers(image.read(ofOtherImage), "CLIENT"));
  }

  @Test
  void usersOfBrokersAndControllersLogInAtTheirListeners() {
    NodeConfig config =
        image.read(
            SASL.replace("CONTROLLER:PLAINTEXT", "CONTROLLER:SASL_PLAINTEXT")
                + SHOP
                + """
                KAFKA_CFG_INTER_BROKER_LISTENER_NAME=CLIENT
                KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=SCRAM-SHA-512
                KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL=PLAIN
                KAFKA_INTER_BROKER_USER=broker
                KAFKA_INTER_BROKER_PASSWORD=b, b
                KAFKA_CONTROLLER_PASSWORD=c
                """);
    assertEquals(Map.of("shop", "pw", "broker", "b, b"), plainUsers(config, "CLIENT"));
    assertEquals(Map.of("shop", "pw", "broker", "b, b"), config.login().firstUsers());
    assertEquals(Map.of("controller_user", "c"), plainUsers(config, "CONTROLLER"));
    ListenerConfig login = config.kafka().listener("CONTROLLER").ofMechanism("PLAIN");
    assertEquals(
        "c",
        JaasText.modules(login.text("sasl.jaas.config").orElseThrow())
            .get(0)
            .options()
            .get("password"));
  }

  @Test
  void usersWithoutAListenerForThemAreNamed() {
    assertNoted(
        image.read(PLAIN + SHOP), "KAFKA_CLIENT_USERS is ignored: no listener for clients asks");
  }

  @Test
  void eachUserNeedsAPassword() {
    assertEquals(
        List.of(
            "environment variable KAFKA_CLIENT_USERS: each user needs one password, but"
                + " KAFKA_CLIENT_USERS has 2 and KAFKA_CLIENT_PASSWORDS has 1; commas, semicolons"
                + " and blanks separate them"),
        image.mistakes(SASL + "KAFKA_CLIENT_USERS=a,b\nKAFKA_CLIENT_PASSWORDS=pw"));
  }

  @Test
  void valueMayComeFromAFileWhichMustExist() {
    String file = image.mount("/run/secrets/passwords", "pw\n");
    String variables = SASL + "KAFKA_CLIENT_USERS=shop\nKAFKA_CLIENT_PASSWORDS_FILE=" + file;
    assertEquals(Map.of("shop", "pw"), image.read(variables).login().firstUsers());
    assertEquals(
        List.of(
            "environment variable KAFKA_CLIENT_PASSWORDS_FILE: /run/secrets/passwords2: the file"
                + " doesn't exist"),
        image.mistakes(variables + "2"));
  }

  @Test
  void mountedJaasFileHasThePlainUsers() {
    image.mount(
        "/bitnami/kafka/config/kafka_jaas.conf",
        "KafkaServer { org.apache.kafka.common.security.plain.PlainLoginModule required user_a=\"b\"; };");
    String copy = image.root() + "/opt/bitnami/kafka/config/kafka_jaas.conf";
    for (String option : List.of("", "KAFKA_OPTS=-Djava.security.auth.login.config=" + copy)) {
      NodeConfig config = image.read(SASL + option);
      assertEquals(Map.of("a", "b"), plainUsers(config, "CLIENT"));
      assertEquals(Map.of(), config.login().firstUsers());
    }
  }

  @Test
  void missingJaasFileDoesNotMatterToListenersWithUsers() {
    String option = "KAFKA_OPTS=-Djava.security.auth.login.config=" + image.root() + "/none.conf";
    NodeConfig config = image.read(SASL + SHOP + option);
    assertEquals(Map.of("shop", "pw"), plainUsers(config, "CLIENT"));
    assertNoted(config, "none.conf doesn't exist");
  }

  @Test
  void storesAreFoundAndClientsNeedCertificatesByDefault() {
    String keys = image.mount("/opt/bitnami/kafka/config/certs/kafka.keystore.jks", "");
    String trust = image.mount("/bitnami/kafka/config/certs/kafka.truststore.jks", "");
    ListenerConfig listener =
        image.read(TLS + "KAFKA_CERTIFICATE_PASSWORD=pw").kafka().listener("CLIENT");
    assertEquals(Optional.of(keys), listener.text("ssl.keystore.location"));
    assertEquals(Optional.of(trust), listener.text("ssl.truststore.location"));
    assertEquals(Optional.of("pw"), listener.text("ssl.keystore.password"));
    assertEquals(Optional.of("pw"), listener.text("ssl.truststore.password"));
    assertEquals(Optional.of("required"), listener.text("ssl.client.auth"));
    for (String variable : List.of("KAFKA_TLS_CLIENT_AUTH", "KAFKA_TLS_CLIENT_CLIENT_AUTH")) {
      assertEquals(
          Optional.of("none"),
          image.read(TLS + variable + "=none").kafka().listener("CLIENT").text("ssl.client.auth"));
    }
  }

  @Test
  void missingKeyIsNamedWithItsPlace() {
    assertEquals(
        "default of Bitnami's image: TLS needs certs/kafka.keystore.key and"
            + " certs/kafka.keystore.pem in /bitnami/kafka/config/",
        image.mistakes(TLS + "KAFKA_TLS_TYPE=PEM").get(0));
  }

  @Test
  void nameWithoutThePrefixTakesPrecedence() {
    NodeConfig config = image.read(PLAIN + "KAFKA_CFG_NUM_PARTITIONS=2\nKAFKA_NUM_PARTITIONS=5");
    assertEquals(5, config.kafka().get(NUM_PARTITIONS));
    assertNoted(config, "KAFKA_CFG_NUM_PARTITIONS: KAFKA_NUM_PARTITIONS takes precedence");
  }

  @Test
  void clusterIdAndEarlierNamesAreUnderstood() {
    String id = "=bWFkZS11cC1mb3ItdGVzdA\n";
    NodeConfig config = image.read(PLAIN + "KAFKA_KRAFT_CLUSTER_ID" + id + "KAFKA_LOGS_DIRS=/x/y");
    assertTrue(config.find(NodeKeys.CLUSTER_ID).isPresent());
    assertEquals(
        image.read(PLAIN + "CLUSTER_ID" + id).find(NodeKeys.CLUSTER_ID),
        config.find(NodeKeys.CLUSTER_ID));
    assertEquals(List.of(Path.of("/x/y")), config.server().logDirs());
  }

  @Test
  void singleNodeThatHasStoredDataWithoutTheseVariablesKeepsItsIdAndItsRecords() {
    Path own = image.root().resolve("gofka");
    String variables = PLAIN + "SERVER_VOLUMES=%s\nKAFKA_CFG_LOG_DIRS=%1$s-logs".formatted(own);
    assertEquals(OptionalInt.of(0), image.read(variables).server().id());
    try (FileDataDirectory data = FileDataDirectory.open(own)) {
      data.claimFor("gofka-1");
      FileLogDirs.open(data, List.of(own)).close();
    }
    NodeConfig config = image.read(variables);
    assertEquals(OptionalInt.of(1), config.server().id());
    assertEquals(List.of(own), config.server().logDirs());
    assertNoted(config, "KAFKA_CFG_NODE_ID is ignored: the node in " + own + " has the id 1");
  }

  @Test
  void commandThatNobodyHasRunIsRefused() {
    assertEquals(
        List.of(
            "environment variable KAFKA_NODE_ID_COMMAND: only the start script of the image runs"
                + " commands; set KAFKA_NODE_ID"),
        image.mistakes(PLAIN + "KAFKA_NODE_ID_COMMAND=echo 3"));
  }
}
