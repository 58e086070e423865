package io.gofka.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.common.OwnerOnlyFiles;
import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TestCertificates;
import io.gofka.protocol.message.DescribeNodesRequest;
import io.gofka.protocol.message.DescribeNodesResponse;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The archive of {@code --bundle}. Every secret and record of these tests contains {@code hush}.
 */
@InLongRuns
class DoctorBundleTest {
  private static final String PLAIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required ";

  private final TestCertificates certificates = new TestCertificates("ca");
  private final Identity nodeKey = certificates.node("node");
  private final Identity clientKey = certificates.client("CN=admin");
  private final String secured = "127.0.0.1:" + Ports.free();
  private final String open = "127.0.0.1:" + Ports.free();

  @TempDir Path folder;

  /** The files by their paths below the archive's folder. */
  static Map<String, String> unzip(Path file) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String text = new String(zip.getInputStream(entry).readAllBytes(), UTF_8);
        files.put(entry.getName().replace("gofka-doctor/", ""), text);
      }
    }
    return files;
  }

  private String write(String name, String text) {
    return TestCertificates.write(folder.resolve(name), text).toString();
  }

  private String store(String name, Identity identity, String password) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    X509Certificate[] chain = identity.chain().toArray(X509Certificate[]::new);
    store.setKeyEntry("own", identity.key(), password.toCharArray(), chain);
    store.setCertificateEntry("ca", certificates.ca().certificate());
    try (OutputStream out = Files.newOutputStream(folder.resolve(name))) {
      store.store(out, password.toCharArray());
    }
    return folder.resolve(name).toString();
  }

  private TestNode nodeWithSecrets() throws Exception {
    String nowhere = "127.0.0.1:" + Ports.free();
    String store = store("node.p12", nodeKey, "store-hush");
    String keys = "listener.name.secured.ssl.keystore.";
    return new TestNode()
        .with("server.port", Ports.free())
        .with("server.cluster.secret", "cluster-hush-0123456789")
        .with("server.cluster.tls.keystore", store)
        .with("server.cluster.tls.truststore", store)
        .with("server.cluster.tls.password", "store-hush")
        .with("login.users.admin", "admin-hush")
        .with("visualizer.registry.url", "http://reader:url-hush@" + nowhere)
        .with("visualizer.registry.user", "reader")
        .with("visualizer.registry.password", "registry-hush")
        .with("kafka.listeners", "PLAINTEXT://" + open + ",SECURED://" + secured)
        .with("kafka.listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SECURED:SASL_SSL")
        .with("kafka." + keys + "type", "PEM")
        .with("kafka." + keys + "key", nodeKey.keyPem())
        .with("kafka." + keys + "certificate.chain", nodeKey.chainPem())
        .with("kafka.ssl.truststore.location", store)
        .with("kafka.ssl.truststore.type", "PKCS12")
        .with("kafka.ssl.truststore.password", "store-hush")
        .with(
            "kafka.listener.name.secured.plain.sasl.jaas.config", PLAIN + "user_shop='jaas-hush';")
        .with("kafka.delegation.token.secret.key", "token-key-hush")
        .with("kafka.sasl.oauthbearer.client.credentials.client.secret", "oauth-hush")
        .with(
            "kafka.sasl.oauthbearer.token.endpoint.url",
            "https://" + nowhere + "/token?key=query-hush")
        .with("kafka.authorizer.class.name", "StandardAuthorizer")
        .with("kafka.super.users", "User:admin;User:ANONYMOUS")
        .with("kafka.offsets.topic.num.partitions", 1)
        .with("kafka.transaction.state.log.num.partitions", 1)
        .withEnvironment(
            Map.of("LOGIN_USERS_AUDITOR", "variable-hush", "AWS_SECRET_ACCESS_KEY", "aws-hush"));
  }

  /** Secrets and records that are stored in the running cluster. */
  private void fill(TestNode node, TestNode source) throws Exception {
    Admin admin = node.admin();
    var orders = new NewTopic("orders", 1, (short) 1).configs(Map.of("retention.ms", "4711000"));
    admin.createTopics(List.of(orders)).all().get();
    var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
    admin
        .alterUserScramCredentials(
            List.of(new UserScramCredentialUpsertion("billing", credential, "scram-hush")))
        .all()
        .get();

    var record = new ProducerRecord<>("orders", "key-hush", "value-hush");
    record.headers().add("header-hush", "header-value-hush".getBytes(UTF_8));
    node.producer(Map.of()).send(record).get();
    var transactional =
        node.producer(Map.of("transactional.id", "checkout", "transaction.timeout.ms", 900_000));
    transactional.initTransactions();
    transactional.beginTransaction();
    transactional.send(new ProducerRecord<>("orders", "uncommitted-hush")).get();
    var offset = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1, "commit-hush"));
    admin.alterConsumerGroupOffsets("invoices", offset).all().get();

    String login =
        write(
            "source.properties",
            "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config="
                + PLAIN
                + "username='copier' password='mirror-hush';");
    CommandLineCalls calls = new CommandLineCalls();
    List<String> create =
        List.of(
            "mirror",
            "create",
            "old",
            "-b",
            open,
            "--timeout",
            "600",
            "--source",
            source.address(),
            "--source-config",
            login);
    assertEquals(0, calls.run(create), calls.err.toString());
  }

  private String clientProperties(String user, String password) throws Exception {
    return write(
        "client.properties",
        String.join(
            "\n",
            "security.protocol=SASL_SSL",
            "sasl.mechanism=PLAIN",
            "sasl.jaas.config=" + PLAIN + "username='" + user + "' password='" + password + "';",
            "ssl.truststore.type=PEM",
            "ssl.truststore.location="
                + write("ca.pem", certificates.ca().chainPem()).replace('\\', '/'),
            "ssl.keystore.type=PKCS12",
            "ssl.keystore.location="
                + store("client.p12", clientKey, "client-hush").replace('\\', '/'),
            "ssl.keystore.password=client-hush"));
  }

  private Map<String, String> bundleOf(String user, String password) throws Exception {
    return cleanBundle("--command-config=" + clientProperties(user, password));
  }

  /** Asserts that no file has a secret or a record. */
  private Map<String, String> cleanBundle(String... options) throws IOException {
    Path file = Files.createTempDirectory(folder, "bundle").resolve("report.zip");
    Doctor.at(
        secured,
        Stream.concat(Stream.of(options), Stream.of("--bundle=" + file)).toArray(String[]::new));
    assertTrue(OwnerOnlyFiles.hasPrivateMode(file));
    Map<String, String> files = unzip(file);
    List<String> secrets = new ArrayList<>(List.of("hush", "PRIVATE KEY"));
    Stream.of(nodeKey, clientKey).forEach(key -> secrets.add(key.keyPem().lines().toList().get(1)));
    files.forEach(
        (name, text) ->
            assertEquals(
                List.of(),
                text.lines().filter(line -> secrets.stream().anyMatch(line::contains)).toList(),
                name));
    return files;
  }

  @Test
  void bundleHasStateAndSettingsButNoSecretAndNoRecord() throws Exception {
    try (TestNode node = nodeWithSecrets();
        TestNode source =
            TestNode.inMemory()
                .with("kafka.listeners", "SASL_PLAINTEXT://127.0.0.1:" + Ports.free())
                .with("login.users.copier", "mirror-hush")) {
      fill(node.start(), source.start());

      Map<String, String> files = bundleOf("admin", "admin-hush");
      assertEquals(null, files.get("missing.txt"));
      Map.of(
              "command-line.txt", "Java " + System.getProperty("java.version"),
              "findings.txt", "accepts the login of admin",
              "cluster.txt", "role=LEADER",
              "partitions.txt", "orders-0 leader=1",
              "topic-settings.txt", "retention.ms=4711000",
              "groups.txt", "invoices",
              "transactions.txt", "checkout",
              "nodes/1/broker-settings.txt", "super.users=User:admin",
              "nodes/1/metrics.txt", "gofka_topic_produced_records_total{topic=\"orders\"} 2",
              "nodes/1/threads.txt", "vert.x-eventloop")
          .forEach(
              (name, part) ->
                  assertTrue(files.get(name).contains(part), name + ": " + files.get(name)));
      String settings = files.get("nodes/1/settings.txt");
      assertTrue(settings.contains("login.users.auditor=(hidden)"), settings);
      assertTrue(settings.contains("visualizer.registry.url=http://(hidden)@127.0.0.1"), settings);

      assertSecretsStayOnTheNode(node);
      var request = new DescribeNodesRequest().timeoutMs(Hang.LIMIT_MS);
      assertTrue(
          node.ask(request, DescribeNodesResponse::read).nodes().get(0).anonymousIsSuperUser());

      Map<String, String> ofUser = bundleOf("shop", "jaas-hush");
      assertTrue(ofUser.get("missing.txt").contains("lacks DescribeConfigs"), ofUser.toString());
      assertFalse(ofUser.toString().contains("orders"), ofUser.toString());

      Map<String, String> refused = bundleOf("admin", "mistyped-hush");
      assertEquals(
          Set.of("command-line.txt", "findings.json", "findings.txt", "missing.txt"),
          refused.keySet());
      assertTrue(refused.get("findings.json").contains("LOGIN_REFUSED"));

      String token = "--token-file=" + write("token", "bearer-hush");
      assertTrue(
          cleanBundle(token, "--tls-ca=" + folder.resolve("ca.pem"))
              .get("findings.txt")
              .contains("OAUTHBEARER"));
    }
  }

  private static void assertSecretsStayOnTheNode(TestNode node) throws IOException {
    var request = new DescribeNodesRequest().detailsOf("gofka-1").timeoutMs(Hang.LIMIT_MS);
    var settings = node.ask(request, DescribeNodesResponse::read).nodes().get(0).settings();
    assertTrue(settings.size() > 20);
    settings.forEach(it -> assertFalse(it.value().matches("(?s).*(hush|PRIVATE).*"), it.name()));
  }
}
