package io.gofka.system.mirror;

import static io.gofka.common.tls.TestCertificates.write;
import static io.gofka.support.Hang.LONG_LIMIT;
import static io.gofka.system.mirror.MirrorFixture.SOURCE;
import static io.gofka.system.mirror.MirrorFixture.TARGET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TestCertificates;
import io.gofka.common.tls.TlsSettings;
import io.gofka.mirror.login.MskStandIn;
import io.gofka.mirror.login.TestSts;
import io.gofka.node.login.TestIssuer;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mirror logs in with OAuth and a referenced key, and with AWS IAM. All secrets have "hush". */
@InLongRuns
class SourceLoginIT {
  private static final String KAFKA = "org.apache.kafka.common.security.";
  private static final String BEARER = KAFKA + "oauthbearer.OAuthBearerLoginModule required";
  private static final String PLAIN = KAFKA + "plain.PlainLoginModule required";
  private static final String CONFIG = "--source-config=";

  @TempDir Path folder;

  private final TestCertificates ca = new TestCertificates("CA");

  /** Of each process that the test starts, apart from a source. */
  private final Map<String, String> environment = new HashMap<>();

  private Side target;

  @Test
  void recordsAreCopiedFromApacheKafkaWhileTokensExpire() throws Exception {
    copyWithOAuth(ApacheKafkaProcess::new);
  }

  @Test
  void recordsAreCopiedFromGofkaWhileTokensExpire() throws Exception {
    copyWithOAuth(GofkaProcess::new);
  }

  private void copyWithOAuth(Function<BrokerSettings, Broker> kind) throws Exception {
    Path secrets = Files.createDirectory(folder.resolve("secrets"));
    Path classes = folder.resolve("classes.log");
    Identity own = ca.client("CN=mirror");
    write(secrets.resolve("client"), TestIssuer.SECRET + "\n");
    write(secrets.resolve("tls.key"), own.keyPem());
    try (var issuer = new TestIssuer()) {
      issuer.tokenSeconds = 4;
      String endpoint = issuer.url() + "/token";
      Map<String, String> login = oauthLogin(secrets, own, endpoint);
      Map<String, String> administrator = new HashMap<>(ca.trusting(ca.client("CN=ann")));
      administrator.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", "PLAIN"));
      administrator.put("sasl.jaas.config", PLAIN + " username=ann password=one;");
      Side source = new Side(List.of(kind.apply(withOAuth(issuer))), administrator);
      BrokerSettings settings =
          TARGET
              .with("config.providers", "directory")
              .with("config.providers.directory.param.allowed.paths", secrets.toString())
              .with("gofka.mirror.allowed.token.urls", endpoint)
              .withJvmOption("-Xlog:class+load:file=" + classes)
              .allowingInLog("the token endpoint");
      target = new Side(new GofkaProcess(settings));
      try (var both = new MirrorFixture(source, target)) {
        source.createTopic("orders", 1, Map.of());
        source.send(Map.of(), "orders", 3);
        String other = CONFIG + file(oauthLogin(secrets, own, issuer.url() + "/keys"));
        String address = "--source=" + source.bootstrap();
        assertPrints(1, "/keys to gofka.mirror.allowed.token.urls", "create", "x", address, other);
        // The check of a new source asks only once, so its token must not expire.
        issuer.nextTokenSeconds.add(3_600L);
        assertPrints(0, "copies 1 topic", "create", "old", address, CONFIG + file(login));

        int before = issuer.tokenRequests.size();
        Await.until("tokens are renewed", () -> issuer.tokenRequests.size() > before + 1);
        source.send(Map.of(), "orders", 3);
        assertEquals(6, both.awaitSame("orders").size());
        assertPrints(0, "6 records are equal", "verify", "old", CONFIG + file(login));

        write(secrets.resolve("client"), "hush wrong");
        both.awaitStatus("old", "paused", "invalid_client, not \\[hidden]");
        write(secrets.resolve("client"), TestIssuer.SECRET);
        source.send(Map.of(), "orders", 3);
        assertEquals(9, both.awaitSame("orders").size());
        assertKeepsNoSecret(own.keyPem().lines().skip(1).findFirst().orElseThrow());
      }
    }
    String loaded = Files.readString(classes);
    assertTrue(loaded.contains("ReferencedToken"));
    assertFalse(loaded.contains("software.amazon"));
  }

  private Map<String, String> oauthLogin(Path secrets, Identity own, String endpoint) {
    Map<String, String> login = new HashMap<>(ca.trusting(own));
    login.put("ssl.keystore.key", "${directory:" + secrets + ":tls.key}");
    login.put("security.protocol", "SASL_SSL");
    login.put("sasl.mechanism", "OAUTHBEARER");
    login.put("sasl.oauthbearer.token.endpoint.url", endpoint);
    login.put(
        "sasl.jaas.config",
        BEARER
            + " clientId=shop clientSecret=\"${directory:%s:client}\" extension_logicalCluster=a;"
                .formatted(secrets));
    return login;
  }

  private BrokerSettings withOAuth(TestIssuer issuer) {
    String own = "listener.name.plaintext.";
    String keys = issuer.url() + "/keys";
    Identity node = ca.node("n");
    return SOURCE
        .withJvmOption("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + keys)
        .with("listener.security.protocol.map", "PLAINTEXT:SASL_SSL,CONTROLLER:PLAINTEXT")
        .with("inter.broker.listener.name", "PLAINTEXT")
        .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
        .with("sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER")
        .with("connections.max.reauth.ms", "3600000")
        .with("sasl.oauthbearer.jwks.endpoint.url", keys)
        .with("sasl.oauthbearer.expected.issuer", issuer.url())
        .with("sasl.oauthbearer.expected.audience", "kafka")
        .with(own + "oauthbearer.sasl.jaas.config", BEARER + " unsecuredLoginStringClaim_sub=a;")
        .with(
            own + "oauthbearer.sasl.server.callback.handler.class",
            KAFKA + "oauthbearer.OAuthBearerValidatorCallbackHandler")
        .with(own + "plain.sasl.jaas.config", PLAIN + " username=ann password=one user_ann=one;")
        .with(own + "ssl.client.auth", "required")
        .with("ssl.keystore.type", "PEM")
        .with("ssl.keystore.key", node.keyPem().replace('\n', ' '))
        .with("ssl.keystore.certificate.chain", node.chainPem().replace('\n', ' '))
        .with("ssl.truststore.type", "PEM")
        .with("ssl.truststore.certificates", ca.ca().chainPem().replace('\n', ' '));
  }

  @Test
  void recordsAreCopiedWithAwsIamWhileKeysExpire() throws Exception {
    int port = Ports.free();
    int behind = Ports.free();
    String address = "--source=127.0.0.1:" + port;
    var tls = FileTls.load(TlsSettings.of(ca.trusting(ca.node("msk"))), "The stand-in").current();
    try (var sts = new TestSts(Clock.SYSTEM, Duration.ofSeconds(4));
        var msk = new MskStandIn(tls.context(), port, behind);
        TestNode source = MskStandIn.broker(port, behind);
        Side started = targetWithAwsKeys(sts)) {
      target = started;
      target.nodes().get(0).launch();
      source
          .start()
          .admin()
          .createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
          .all()
          .get();
      Side.send(source.producer(Map.of()), "orders", 3);
      assertAmazonsLibraryLogsIn(msk, port);
      target.nodes().get(0).awaitReady();

      Map<String, String> anyName = iam("");
      anyName.put("ssl.endpoint.identification.algorithm", "");
      String other = "--source=localhost:" + port;
      assertPrints(
          1, "add localhost to gofka.mirror", "create", "x", other, CONFIG + file(anyName));
      String wrong = CONFIG + file(iam("awsProfileName=wrong"));
      assertPrints(1, "can't log in: [1]: Access denied", "create", "x", address, wrong);
      assertEquals(List.of(), msk.logins);

      String role = CONFIG + file(iam("awsRoleArn=\"arn:aws:iam::123456789012:role/mirror\""));
      assertPrints(0, "copies 1 topic", "create", "old", address, role);
      Await.until(
          "keys of the role are renewed", () -> msk.logins.stream().distinct().count() >= 4);
      assertTrue(msk.logins.stream().allMatch(login -> login.startsWith("AWS_MSK_IAM ROLE")));
      Side.send(source.producer(Map.of()), "orders", 3);
      awaitRecords(6);
      assertPrints(
          0,
          "6 records are equal",
          "verify",
          "old",
          CONFIG + file(iamBearer("awsProfileName=msk")));
      assertTrue(msk.logins.contains("OAUTHBEARER PROFILE"), msk.logins::toString);

      assertPrints(0, "is changed", "set", "old", CONFIG + file(iamBearer("awsProfileName=msk")));
      writeProfiles("RENEWED");
      Await.until("the profile is read again", () -> msk.logins.contains("OAUTHBEARER RENEWED"));
      Side.send(source.producer(Map.of()), "orders", 3);
      awaitRecords(9);
      assertKeepsNoSecret("X-Amz");
      assertTrue(target.nodes().get(0).log().contains("DEBUG requestId"));
    }
  }

  /** The AWS SDK finds its keys in the first place where it looks, and no server but the test's. */
  private Side targetWithAwsKeys(TestSts sts) throws IOException {
    System.getenv().keySet().stream()
        .filter(name -> name.startsWith("AWS_"))
        .forEach(name -> environment.put(name, ""));
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("AWS_ENDPOINT_URL", sts.url());
    environment.put("AWS_REGION", MskStandIn.REGION);
    environment.put("AWS_ACCESS_KEY_ID", "NODE");
    environment.put("AWS_SECRET_ACCESS_KEY", TestSts.secretOf("NODE"));
    environment.put("AWS_CONFIG_FILE", write(folder.resolve("config"), "").toString());
    environment.put("AWS_SHARED_CREDENTIALS_FILE", writeProfiles("PROFILE").toString());
    BrokerSettings settings =
        TARGET
            .with("gofka.remote.credentials", "aws")
            .with("gofka.mirror.allowed.aws.hosts", "127.0.0.1")
            .withJvmOption("-Dlogback.configurationFile=" + tracingAws());
    return new Side(new GofkaProcess(settings, environment));
  }

  private Path tracingAws() throws IOException {
    String template = Files.readString(Path.of("conf/logging.xml"));
    return write(folder.resolve("logging.xml"), template.replace("\"ERROR\"", "\"TRACE\""));
  }

  private Path writeProfiles(String keyId) {
    String profile = "[%s]\naws_access_key_id=%s\naws_secret_access_key=%s\n";
    return write(
        folder.resolve("credentials"),
        profile.formatted("msk", keyId, TestSts.secretOf(keyId))
            + profile.formatted("wrong", "WRONG", "hush"));
  }

  /** So the stand-in behaves as that library expects it of MSK. */
  private void assertAmazonsLibraryLogsIn(MskStandIn msk, int port) throws IOException {
    var arguments = List.of("127.0.0.1:" + port, file(iam("")), file(iamBearer("")));
    var result = run(Java.onTestClassPath("200m", AmazonClient.class.getName(), arguments));
    assertEquals(0, result.exitCode(), result::all);
    assertEquals(
        List.of("AWS_MSK_IAM NODE", "OAUTHBEARER NODE"), msk.logins.stream().distinct().toList());
    msk.logins.clear();
  }

  private Map<String, String> iam(String options) {
    return trusting(MskStandIn.iam(options));
  }

  private Map<String, String> iamBearer(String options) {
    return trusting(MskStandIn.iamBearer(options));
  }

  private Map<String, String> trusting(Map<String, String> login) {
    Map<String, String> all = new HashMap<>(ca.trusting());
    all.putAll(login);
    return all;
  }

  private void awaitRecords(int count) {
    Await.slowlyUntil(
        () -> count + " records are copied",
        () -> target.read("orders", "read_committed").size() == count);
  }

  private String file(Map<String, String> login) throws IOException {
    var properties = new Properties();
    properties.putAll(login);
    Path file = Files.createTempFile(folder, "source", ".properties");
    try (var out = Files.newBufferedWriter(file)) {
      properties.store(out, null);
    }
    return file.toString();
  }

  private ForkedProcess.Result run(List<String> command) {
    try (var process = ForkedProcess.start(command, environment, null)) {
      return process.await(LONG_LIMIT);
    }
  }

  private void assertPrints(int exitCode, String part, String... words) {
    var command = new ArrayList<>(GofkaProcess.shortLived("200m", List.of(), "mirror"));
    command.addAll(List.of(words));
    command.addAll(List.of("--bootstrap", target.bootstrap(), "--timeout", "600"));
    ForkedProcess.Result result = run(command);
    assertEquals(exitCode, result.exitCode(), result::all);
    assertTrue(result.all().contains(part), result::all);
    assertFalse(result.all().contains("hush"), result::all);
  }

  /** Neither in the broker's log, nor in its metadata. */
  private void assertKeepsNoSecret(String another) throws IOException {
    Broker broker = target.nodes().get(0);
    var kept = new StringBuilder(broker.log());
    try (var files = Files.walk(broker.dataDir().resolve("metadata"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        kept.append(Files.readString(file, ISO_8859_1));
      }
    }
    assertTrue(kept.indexOf("sasl.jaas.config") >= 0);
    assertEquals(-1, kept.indexOf("hush"));
    assertEquals(-1, kept.indexOf(another));
  }
}
