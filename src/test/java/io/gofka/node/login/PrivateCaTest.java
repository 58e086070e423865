package io.gofka.node.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.common.tls.TestCertificates;
import io.gofka.node.TestVertx;
import io.gofka.node.config.ConfigMistakesException;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.platform.config.SaslConfig;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestLoop;
import io.gofka.support.TestNode;
import io.vertx.core.Vertx;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Listeners and clients talk to an issuer whose certificate is signed by a private CA. */
@InCi
class PrivateCaTest {
  private static final Vertx VERTX = TestVertx.create();
  private static final String MODULE =
      "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";
  private static final String JAAS =
      "kafka.listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config";
  private static final String TRUSTSTORE = "login.oauth.truststore";
  private static final String FETCHED = "fetched";
  private static final String UNTRUSTED =
      "its certificate is not signed by a CA that is trusted here; set login.oauth.truststore";

  private final TestCertificates ca = new TestCertificates("Company");
  private final TestCertificates other = new TestCertificates("Other");
  private TestIssuer issuer =
      new TestIssuer(TestHttpServer.encrypted(ca.trusting(ca.node("issuer")), false));

  @TempDir Path folder;

  @AfterEach
  void stopIssuer() {
    issuer.close();
  }

  @AfterAll
  static void stop() throws Exception {
    TestLoop.await(VERTX.close());
  }

  private String file(String name, String text) {
    return TestCertificates.write(folder.resolve(name), text).toString().replace('\\', '/');
  }

  private String caFile() {
    return file("ca.pem", ca.ca().chainPem());
  }

  private static String trusting(String file) {
    return MODULE + "ssl.truststore.location=\"" + file + "\";";
  }

  private KeyDownload download(Map<String, String> more) {
    Map<String, String> settings = new HashMap<>(more);
    settings.put("kafka.listeners", "SASL_PLAINTEXT://127.0.0.1:9092");
    settings.put("login.oauth.issuer", issuer.url());
    settings.put("login.oauth.audience", "kafka");
    NodeConfig config = NodeConfigReader.read(settings);
    SaslConfig sasl = new SaslConfig(config.kafka().listener("SASL_PLAINTEXT"));
    return new KeyDownload(
        VERTX, sasl.bearer().orElseThrow(), IssuerTls.of(config.login(), sasl).load(), 3_600_000);
  }

  private static String outcome(KeyDownload download) throws Exception {
    return new TestLoop(VERTX)
        .run(() -> download.keys().map(FETCHED).otherwise(Throwable::getMessage));
  }

  @Test
  void eitherSettingNamesTheCaAndTheJaasOptionTakesPrecedence() throws Exception {
    String wrong = file("other.pem", other.ca().chainPem());

    assertEquals(UNTRUSTED, outcome(download(Map.of())));
    assertEquals(FETCHED, outcome(download(Map.of(TRUSTSTORE, caFile()))));
    assertEquals(FETCHED, outcome(download(Map.of(JAAS, trusting(caFile()), TRUSTSTORE, wrong))));
    assertEquals(UNTRUSTED, outcome(download(Map.of(JAAS, trusting(wrong), TRUSTSTORE, caFile()))));
  }

  @Test
  void changedTrustStoreIsUsedAtTheNextFetch() throws Exception {
    KeyDownload download = download(Map.of(TRUSTSTORE, file("ca.pem", other.ca().chainPem())));
    assertEquals(UNTRUSTED, outcome(download));

    caFile();

    assertEquals(FETCHED, outcome(download));
  }

  @Test
  void trustStoreMayHaveAPassword() throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("ca", ca.ca().certificate());
    Path file = folder.resolve("ca.p12");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, "hunter2".toCharArray());
    }

    assertEquals(
        FETCHED,
        outcome(download(Map.of(TRUSTSTORE, file + "", TRUSTSTORE + "_password", "hunter2"))));
  }

  @Test
  void certificateMustBeForTheIssuersHost() throws Exception {
    issuer.close();
    issuer = new TestIssuer(TestHttpServer.encrypted(ca.trusting(ca.server("a.example")), false));

    String outcome = outcome(download(Map.of(TRUSTSTORE, caFile())));

    assertTrue(outcome.startsWith("its certificate is not for this host name"), outcome);
  }

  @Test
  void nodeShowsTheCertificateOfItsJaasOptions() throws Exception {
    issuer.close();
    issuer = new TestIssuer(TestHttpServer.encrypted(ca.trusting(ca.node("issuer")), true));
    String key = file("key.pem", TestCertificates.pem(ca.client("CN=node")));
    String jaas = MODULE + "ssl.protocol=SSL ssl.keystore.location=\"" + key + "\";";

    assertEquals(FETCHED, outcome(download(Map.of(JAAS, jaas, TRUSTSTORE, caFile()))));
  }

  @Test
  void settingThatWouldNotBeFollowedIsRefusedByName() {
    Map.of(
            Map.of(JAAS, MODULE + "ssl.provider=hunter2;"),
            "without the option ssl.provider",
            Map.of(
                JAAS,
                "org.apache.kafka.common.security.plain.PlainLoginModule required"
                    + " ssl.truststore.password=hunter2;"),
            "only OAuthBearerLoginModule has options for TLS",
            Map.of(TRUSTSTORE + "_password", "hunter2"),
            "together with login.oauth.truststore")
        .forEach(
            (settings, expected) -> {
              String message =
                  assertThrows(ConfigMistakesException.class, () -> download(settings))
                      .getMessage();
              assertTrue(message.contains(expected), message);
              assertFalse(message.contains("hunter2"), message);
            });
  }

  private TestNode node(String jaas) {
    return new TestNode()
        .withYaml(
            """
            login.oauth: {issuer: "%s", audience: kafka}
            kafka.listeners: SASL_PLAINTEXT://127.0.0.1:0
            %s: '%s'
            """
                .formatted(issuer.url(), JAAS, jaas));
  }

  @Test
  void missingTrustStoreStopsTheStart() throws Exception {
    try (TestNode node = node(trusting("missing.pem"))) {
      String message = node.refusedStart();

      assertTrue(
          message.endsWith(
              "TLS to the issuer of tokens can't be used: the file missing.pem (the JAAS option"
                  + " ssl.truststore.location) doesn't exist."),
          message);
    }
  }

  @Test
  void clientAndListenerTrustTheCaOfTheirJaasOptions() throws Exception {
    String login = " clientId=shop clientSecret='" + TestIssuer.SECRET + "';";
    try (TestNode node = node(trusting(caFile()))) {
      node.start();

      listTopics(node, trusting(caFile()).replace(";", login));
      String message =
          assertThrows(GofkaException.AccessDenied.class, () -> listTopics(node, MODULE + login))
              .getMessage();

      assertEquals(1, issuer.tokenRequests.size());
      assertTrue(message.contains("its ssl.* options belong into sasl.jaas.config"), message);
    }
  }

  private void listTopics(TestNode node, String jaas) {
    Map<String, String> properties =
        Map.of(
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "OAUTHBEARER",
            "sasl.oauthbearer.token.endpoint.url",
            issuer.url() + "/token",
            "sasl.jaas.config",
            jaas);
    try (Gofka kafka = Gofka.builder(node.address()).properties(properties).connect()) {
      Hang.await(kafka.admin().topics());
    }
  }
}
