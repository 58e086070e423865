package io.gofka.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.TestCertificates;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The usual reasons why a client can't connect, at one broker with a listener for each. Gofka and
 * Apache Kafka must get the same diagnosis.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ConnectionScenario {
  private static final Map<String, String> PROTOCOLS =
      Map.of(
          "PLAINTEXT", "PLAINTEXT",
          "CONTROLLER", "PLAINTEXT",
          "CONTAINER", "PLAINTEXT",
          "MAPPED", "PLAINTEXT",
          "CROSSED", "PLAINTEXT",
          "SECURE", "SSL",
          "MUTUAL", "SSL",
          "LOGIN", "SASL_PLAINTEXT");

  private final TestCertificates certificates = new TestCertificates("our-ca");
  private final Map<String, String> addresses = new TreeMap<>();
  private final String unusedAddress = "127.0.0.1:" + Ports.free();
  private Path folder;
  private Admin admin;

  /** Starts a broker that is its own controller, with these of Kafka's settings. */
  protected abstract void startBroker(Map<String, String> settings);

  protected abstract void stopBroker();

  protected final String address(String listener) {
    return addresses.computeIfAbsent(listener, any -> "127.0.0.1:" + Ports.free());
  }

  @BeforeAll
  final void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    write("ca.pem", certificates.ca().chainPem());
    write("node.pem", TestCertificates.pem(certificates.node("broker")));
    write("password", "shop-hush");
    startBroker(settings());
    admin = Admin.create(Map.of("bootstrap.servers", address("PLAINTEXT")));
    admin.createTopics(List.of(topic("orders"), topic("prices"), topic("salaries"))).all().get();
    admin
        .createAcls(
            List.of(
                allow(AclOperation.WRITE, ResourceType.TOPIC, "orders"),
                allow(AclOperation.READ, ResourceType.TOPIC, "orders"),
                allow(AclOperation.READ, ResourceType.GROUP, "billing"),
                allow(AclOperation.READ, ResourceType.TOPIC, "prices")))
        .all()
        .get();
    Await.until(
        "the broker has the topics and ACLs",
        () -> asShop("--topic", "prices").text("topic").contains("lacks Write"));
  }

  private Map<String, String> settings() {
    Map<String, String> advertised = new TreeMap<>();
    PROTOCOLS.keySet().forEach(name -> advertised.put(name, address(name)));
    advertised.put("CONTAINER", "kafka.invalid:9092");
    advertised.put("MAPPED", unusedAddress);
    advertised.put("CROSSED", address("LOGIN"));
    Map<String, String> settings = new TreeMap<>();
    settings.put("listeners", joined(addresses, "://"));
    settings.put("advertised.listeners", joined(advertised, "://"));
    settings.put("listener.security.protocol.map", joined(PROTOCOLS, ":"));
    settings.put("controller.listener.names", "CONTROLLER");
    settings.put("ssl.keystore.type", "PEM");
    settings.put("ssl.keystore.location", file("node.pem"));
    settings.put("ssl.truststore.type", "PEM");
    settings.put("ssl.truststore.location", file("ca.pem"));
    settings.put("listener.name.secure.ssl.enabled.protocols", "TLSv1.3");
    settings.put("listener.name.mutual.ssl.client.auth", "required");
    settings.put("sasl.enabled.mechanisms", "PLAIN");
    settings.put(
        "listener.name.login.plain.sasl.jaas.config",
        "org.apache.kafka.common.security.plain.PlainLoginModule required user_shop='shop-hush';");
    settings.put(
        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    settings.put("super.users", "User:ANONYMOUS");
    settings.put("offsets.topic.replication.factor", "3");
    return settings;
  }

  private static String joined(Map<String, String> pairs, String separator) {
    return pairs.entrySet().stream()
        .map(pair -> pair.getKey() + separator + pair.getValue())
        .collect(Collectors.joining(","));
  }

  private static NewTopic topic(String name) {
    return new NewTopic(name, 1, (short) 1);
  }

  private static AclBinding allow(AclOperation operation, ResourceType type, String name) {
    return new AclBinding(
        new ResourcePattern(type, name, PatternType.LITERAL),
        new AccessControlEntry("User:shop", "*", operation, AclPermissionType.ALLOW));
  }

  @AfterAll
  final void stop() {
    if (admin != null) {
      admin.close();
    }
    stopBroker();
  }

  private String write(String name, String text) {
    return TestCertificates.write(folder.resolve(name), text).toString();
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }

  private Doctor asShop(String... options) {
    Stream<String> login =
        Stream.of(
            "--user", "shop", "--password-file", file("password"), "--sasl-mechanism", "PLAIN");
    return Doctor.at(
        address("LOGIN"), Stream.concat(login, Stream.of(options)).toArray(String[]::new));
  }

  /** Whether a group gets a coordinator while the offsets topic can't have all its replicas. */
  protected abstract boolean createsOffsetsTopicWithFewerReplicas();

  @Test
  void clientWithTheRightSettingsPassesEveryStep() {
    Doctor.at(address("PLAINTEXT"), "--topic", "orders").assertConnects();
    Doctor.at(address("SECURE"), "--tls-ca", file("ca.pem")).assertConnects();
    String own = write("client.pem", TestCertificates.pem(certificates.client("CN=shop")));
    Doctor.at(address("MUTUAL"), "--tls-ca", file("ca.pem"), "--tls-cert", own).assertConnects();
    asShop("--topic", "orders", "--group", "billing", "--operation", "write").assertConnects();
  }

  @Test
  void brokerAdvertisesTheNameOfItsContainer() {
    Doctor.at(address("CONTAINER"))
        .assertStopsAt(
            "advertised_addresses",
            Cause.UNKNOWN_HOST,
            "kafka.invalid:9092",
            "advertised.listeners");
  }

  @Test
  void brokerAdvertisesThePortInsideItsContainer() {
    Doctor.at(address("MAPPED"))
        .assertStopsAt(
            "advertised_addresses", Cause.PORT_CLOSED, unusedAddress, "advertised.listeners");
  }

  @Test
  void brokerAdvertisesAListenerWithAnotherProtocol() {
    Doctor.at(address("CROSSED"))
        .assertStopsAt("advertised_addresses", Cause.LOGIN_REQUIRED, "another security protocol");
  }

  @Test
  void clientUsesTheControllersPort() {
    Doctor.at(address("CONTROLLER")).assertStopsAt("login", Cause.CONTROLLER_LISTENER);
  }

  @Test
  void clientHasATrustStoreButNoSecurityProtocolForTls() {
    String properties =
        write("plain.properties", "security.protocol=PLAINTEXT\nssl.truststore.location=ca.pem\n");
    Doctor.at(address("SECURE"), "--command-config", properties)
        .assertStopsAt("tls", Cause.TLS_REQUIRED, "security.protocol");
  }

  @Test
  void clientUsesTlsAtAPlaintextListener() {
    Doctor.at(address("PLAINTEXT"), "--tls").assertStopsAt("tls", Cause.TLS_NOT_OFFERED);
  }

  @Test
  void clientDoesNotKnowThePrivateCa() {
    Doctor.at(address("SECURE"), "--tls")
        .assertStopsAt("tls", Cause.CERTIFICATE_UNTRUSTED, "CN=our-ca", "ssl.truststore.location");
  }

  @Test
  void certificateLacksTheNameThatTheClientUses() {
    Doctor.at(address("SECURE").replace("127.0.0.1", "localhost"), "--tls-ca", file("ca.pem"))
        .assertStopsAt(
            "tls", Cause.CERTIFICATE_FOR_OTHER_HOST, "127.0.0.1, node.example, not for localhost");
  }

  @Test
  void clientAndBrokerShareNoTlsVersion() {
    String properties =
        write(
            "old.properties",
            "security.protocol=SSL\nssl.enabled.protocols=TLSv1.2\nssl.truststore.type=PEM\n");
    Doctor.at(address("SECURE"), "--command-config", properties, "--tls-ca", file("ca.pem"))
        .assertStopsAt("tls", Cause.TLS_MISMATCH, "ssl.enabled.protocols");
  }

  @Test
  void brokerRequiresAClientCertificate() {
    Doctor.at(address("MUTUAL"), "--tls-ca", file("ca.pem"))
        .assertStopsAt("tls", Cause.CLIENT_CERTIFICATE_REQUIRED, "--tls-cert", "server.port");
  }

  @Test
  void clientCertificateIsOfAnotherCa() {
    var foreign = new TestCertificates("other-ca").client("CN=shop");
    String own = write("foreign.pem", TestCertificates.pem(foreign));
    Doctor.at(address("MUTUAL"), "--tls-ca", file("ca.pem"), "--tls-cert", own)
        .assertStopsAt("tls", Cause.CLIENT_CERTIFICATE_REFUSED, "CN=other-ca");
  }

  @Test
  void clientDoesNotLogInAtASaslListener() {
    Doctor.at(address("LOGIN"))
        .assertStopsAt("login", Cause.LOGIN_REQUIRED, "by PLAIN", "SASL_PLAINTEXT");
  }

  @Test
  void clientLogsInAtAListenerWithoutSasl() {
    Doctor.at(address("PLAINTEXT"), "--user", "shop", "--password-file", file("password"))
        .assertStopsAt("login", Cause.LOGIN_NOT_OFFERED);
  }

  @Test
  void clientUsesAMechanismThatTheBrokerLacks() {
    Doctor.at(
            address("LOGIN"),
            "--user=shop",
            "--password-file=" + file("password"),
            "--sasl-mechanism=SCRAM-SHA-512")
        .assertStopsAt("login", Cause.MECHANISM_NOT_OFFERED, "SCRAM-SHA-512", "only PLAIN");
  }

  @Test
  void passwordIsWrong() {
    Doctor doctor =
        Doctor.at(
            address("LOGIN"),
            "--user=shop",
            "--password-file=" + write("wrong", "mistyped-hush"),
            "--sasl-mechanism=PLAIN");
    doctor.assertStopsAt("login", Cause.LOGIN_REFUSED, "Invalid username or password");
    assertFalse(doctor.output().contains("hush"), doctor.output());
  }

  @Test
  void aclsNameAnotherTopic() {
    asShop("--topic", "salaries", "--operation", "write")
        .assertStopsAt(
            "topic", Cause.TOPIC_NOT_ALLOWED, "'gofka acls allow shop producer --topic salaries'");
  }

  @Test
  void aclsNameAnotherGroup() {
    asShop("--topic", "orders", "--group", "shipping")
        .assertStopsAt("group", Cause.GROUP_NOT_ALLOWED, "Read on group shipping");
  }

  @Test
  void missingRightFailsOnlyIfTheClientNeedsIt() {
    asShop("--topic", "prices").assertConnects("topic warning TOPIC_NOT_ALLOWED");
    asShop("--topic", "prices", "--operation", "read").assertConnects();
    asShop("--topic", "prices", "--operation", "read,write")
        .assertStopsAt("topic", Cause.TOPIC_NOT_ALLOWED, "lacks Write");
  }

  @Test
  void offsetsTopicNeedsMoreReplicasThanThereAreBrokers() {
    Doctor doctor = Doctor.at(address("PLAINTEXT"), "--group", "billing");
    if (createsOffsetsTopicWithFewerReplicas()) {
      doctor.assertConnects();
    } else {
      doctor.assertStopsAt("group", Cause.OFFSETS_TOPIC_IMPOSSIBLE, "needs 3 replicas", "1 broker");
    }
  }

  @Test
  void neitherAMisspeltTopicNorAnInternalTopicIsCreated() throws Exception {
    Doctor.at(address("PLAINTEXT"), "--topic", "order")
        .assertStopsAt("topic", Cause.UNKNOWN_TOPIC, "Did you mean orders?");
    asShop("--topic", "orders", "--group", "billing").assertConnects();
    Doctor.at(address("PLAINTEXT"), "--bundle", file("unchanged.zip")).assertConnects();

    // The controller decides in order, so a creation that the doctor has caused shows by now.
    admin.createTopics(List.of(topic("last"))).all().get();
    var withInternal = new ListTopicsOptions().listInternal(true);
    Await.until("the last topic", () -> admin.listTopics().names().get().contains("last"));
    assertEquals(
        Set.of("orders", "prices", "salaries", "last"),
        admin.listTopics(withInternal).names().get());
  }

  @Test
  void nothingThatAUserMayNotSeeCountsAsFine() {
    Doctor doctor = asShop();
    for (Check check : Stream.of(Check.values()).filter(Check::isOfEveryCluster).toList()) {
      String line = check.name().toLowerCase(Locale.ROOT) + " not_checked";
      assertTrue(doctor.problems().contains(line), line + doctor.output());
    }
    assertTrue(doctor.text("replicas").contains("lacks Describe on all topics"), doctor.output());
    assertEquals(0, doctor.exitCode());
    assertEquals(3, asShop("--strict").exitCode());
  }

  @Test
  void deadBootstrapAddressBesideAWorkingAddressIsAWarning() {
    Doctor.at(unusedAddress + "," + address("PLAINTEXT"))
        .assertConnects("port warning PORT_CLOSED");
  }

  /** The checks of the cluster that an administrator gets no result for. */
  protected final List<String> notChecked() {
    return Doctor.at(address("PLAINTEXT")).problems().stream()
        .filter(line -> line.endsWith(" not_checked"))
        .map(line -> line.replace(" not_checked", ""))
        .toList();
  }
}
