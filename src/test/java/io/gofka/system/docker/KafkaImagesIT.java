package io.gofka.system.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TestCertificates;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Services that were written for Kafka's images, in containers of Gofka's image. */
@Needs(Need.CONTAINERS)
class KafkaImagesIT {
  private static final int PORT = 19_092;
  private static final String MODULES = "org.apache.kafka.common.security.";

  private final TestCertificates certificates = new TestCertificates("images");
  private final String address = "127.0.0.1:" + PORT;
  private final String bootstrap = " --bootstrap-server " + address;
  private final List<String> options = new ArrayList<>(List.of("--memory=512m"));

  private ContainerEngine engine;
  private Container container;

  @BeforeEach
  void create() throws IOException {
    engine = ContainerEngine.start();
    Path ca = engine.file("client/ca.pem", certificates.ca().chainPem());
    options.add("--volume=" + ca.getParent() + ":/client:ro");
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  /** Gives the container a file, and returns its path there. */
  private String mount(String path, String text) throws IOException {
    options.add("--volume=" + engine.file(path.substring(1), text) + ":" + path + ":ro");
    return path;
  }

  /**
   * @param variables lines of the form NAME=value
   */
  private void start(String variables, String... command) throws IOException {
    variables.lines().forEach(line -> options.add("--env=" + line));
    options.add(engine.image());
    options.addAll(List.of(command));
    container = engine.run(options).awaitHealthy();
  }

  /** The options of a tool for a login over TLS. */
  private String as(String mechanism, String user, String password) throws IOException {
    String module = mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram";
    String properties =
        """
        security.protocol=SASL_SSL
        ssl.truststore.type=PEM
        ssl.truststore.location=/client/ca.pem
        sasl.mechanism=%s
        sasl.jaas.config=%s%sLoginModule required username="%s" password="%s";
        """
            .formatted(mechanism, MODULES, module, user, password);
    engine.file("client/" + password, properties);
    return bootstrap + " --command-config /client/" + password;
  }

  @Test
  @InLongRuns
  void serviceForConfluentsImageHasItsKeyItsUsersAndItsHealthChecks() throws IOException {
    mount("/etc/kafka/secrets/node.pem", TestCertificates.pem(certificates.node("n")));
    String jaas =
        mount(
            "/etc/kafka/jaas.conf",
            "KafkaServer { " + MODULES + "plain.PlainLoginModule required user_ann=\"a\"; };");
    String id = engine.output("run", "--rm", engine.image(), "kafka-storage", "random-uuid");
    start(
        """
        KAFKA_LISTENERS=SASL_SSL://%s
        KAFKA_SECURITY_PROTOCOL=SASL_SSL
        KAFKA_SSL_KEYSTORE_FILENAME=node.pem
        KAFKA_OPTS=-Djava.security.auth.login.config=%s
        """
            .formatted(address, jaas),
        "bash",
        "-c",
        "kafka-storage format -t %s --add-scram 'SCRAM-SHA-512=[name=Bob,password=b]' && exec %s"
            .formatted(id, "/etc/confluent/docker/run"));

    String ann = as("PLAIN", "ann", "a");
    container.output("kafka-topics --create --if-not-exists --topic orders --partitions 2" + ann);
    assertEquals("orders", container.output("/opt/kafka/bin/kafka-topics.sh --list" + ann));
    assertEquals(
        "Cluster ID: " + id,
        container.output("kafka-cluster cluster-id" + as("SCRAM-SHA-512", "Bob", "b")));
    assertEquals(
        address + " (id: 1 rack: null)", container.output("kafka-broker-api-versions" + ann));
    assertNotEquals(
        0, container.exec("kafka-broker-api-versions" + as("PLAIN", "ann", "x")).exitCode());
    var unregister = container.exec("kafka-cluster unregister --id 4" + ann);
    assertEquals(1, unregister.exitCode());
    assertTrue(unregister.err().contains("use 'gofka cluster remove 4'"), unregister.err());
    container.output("nc -z 127.0.0.1 " + PORT + " && nc -vw1 127.0.0.1 " + PORT + " -z");
    assertEquals(1, container.exec("nc -z 127.0.0.1 " + (PORT + 1)).exitCode());
  }

  @Test
  @InLongRuns
  void serviceForBitnamisImageLetsOnlyItsUsersIn() throws IOException {
    Identity node = certificates.node("n");
    mount("/bitnami/kafka/config/certs/kafka.keystore.key", node.keyPem());
    mount("/bitnami/kafka/config/certs/kafka.keystore.pem", node.chainPem());
    mount("/bitnami/kafka/config/certs/kafka.truststore.pem", certificates.ca().chainPem());
    start(
        """
        KAFKA_NODE_ID_COMMAND=echo $((3 + 4))
        KAFKA_CFG_LISTENERS=CLIENT://%s
        KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CLIENT:SASL_SSL
        KAFKA_TLS_TYPE=PEM
        KAFKA_CLIENT_USERS=shop
        KAFKA_CLIENT_PASSWORDS=pw
        """
            .formatted(address));

    String check = "/opt/bitnami/kafka/bin/kafka-broker-api-versions.sh";
    assertEquals(
        address + " (id: 7 rack: null)", container.output(check + as("PLAIN", "shop", "pw")));
    assertNotEquals(0, container.exec(check + as("PLAIN", "user", "bitnami")).exitCode());
  }

  @InLongRuns
  @Test
  void scriptsStartANodeFromAFileAndPrepareIt() throws IOException {
    String file = mount("/kafka/own.properties", "listeners=PLAINTEXT://" + address);
    mount("/docker-entrypoint-initdb.d/rack.sh", "export KAFKA_BROKER_RACK=north");
    start("", "kafka-server-start.sh", file, "--override", "num.partitions=3");

    assertEquals(
        address + " (id: 1 rack: north)",
        container.output("kafka-broker-api-versions" + bootstrap));

    container.output("cub kafka-ready -b PLAINTEXT://" + address + " 1 30");
    assertEquals(1, container.exec("cub kafka-ready 2 1 -b " + address).exitCode());
    container.output("kafka-topics.sh --create --topic=orders" + bootstrap);
    container.output("echo one | kafka-console-producer --topic orders --broker-list " + address);
    assertEquals(
        "one",
        container.output(
            "kafka-console-consumer --topic orders --from-beginning --max-messages 1" + bootstrap));
    assertTrue(
        container
            .output("kafka-topics --describe --topic orders" + bootstrap)
            .matches("(?s).*\n *2 .*"));
    container.output(
        "kafka-configs --alter --entity-type users --entity-name ann"
            + " --add-config 'SCRAM-SHA-256=[iterations=4096,password=a]'"
            + bootstrap);
    assertTrue(container.output("gofka users" + bootstrap).contains("ann"));
    container.output("kafka-topics --delete --topic orders" + bootstrap);
    assertEquals("", container.output("kafka-topics --list --exclude-internal" + bootstrap));
  }

  /** A client without permissions learns only the brokers, as from Kafka. */
  @InLongRuns
  @Test
  void healthChecksNeedNoPermission() throws IOException {
    start(
        "KAFKA_LISTENERS=PLAINTEXT://"
            + address
            + "\nKAFKA_SUPER_USERS=User:ann"
            + "\nKAFKA_AUTHORIZER_CLASS_NAME=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    assertEquals(
        address + " (id: 1 rack: null)", container.output("kafka-broker-api-versions" + bootstrap));
    assertEquals("", container.output("kafka-topics --list" + bootstrap));
    container.output("cub kafka-ready 1 30 -b " + address);
  }
}
