package io.gofka.system.security;

import static io.gofka.common.tls.TestCertificates.pem;
import static io.gofka.common.tls.TestCertificates.write;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TestCertificates;
import io.gofka.common.tls.TlsSettings;
import io.gofka.node.login.TestIssuer;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerProcess;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Client and command line log in over TLS, with credentials that change while records flow. */
@InLongRuns
class ClientLoginIT {
  private static final String KAFKA = "org.apache.kafka.common.security.";
  private static final String BEARER = KAFKA + "oauthbearer.OAuthBearerLoginModule required";

  private final TestCertificates ca = new TestCertificates("CA");
  private final TestIssuer issuer = new TestIssuer();
  private BrokerProcess broker;
  @TempDir Path folder;

  @AfterEach
  void stop() {
    issuer.close();
    broker.close();
  }

  private void start(Function<BrokerSettings, BrokerProcess> kind) {
    String own = "listener.name.plaintext.";
    String keys = issuer.url() + "/keys";
    write(folder.resolve("client.pem"), pem(ca.client("CN=shop")));
    broker =
        kind.apply(
            BrokerSettings.named("client-login")
                .withJvmOption("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + keys)
                .with("listener.security.protocol.map", "PLAINTEXT:SASL_SSL,CONTROLLER:PLAINTEXT")
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .with("sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER")
                .with("connections.max.reauth.ms", "2000")
                .with("sasl.oauthbearer.jwks.endpoint.url", keys)
                .with("sasl.oauthbearer.expected.issuer", issuer.url())
                .with("sasl.oauthbearer.expected.audience", "kafka")
                .with(
                    own + "oauthbearer.sasl.jaas.config",
                    BEARER + " unsecuredLoginStringClaim_sub=a;")
                .with(
                    own + "oauthbearer.sasl.server.callback.handler.class",
                    KAFKA + "oauthbearer.OAuthBearerValidatorCallbackHandler")
                .with(
                    own + "plain.sasl.jaas.config",
                    KAFKA
                        + "plain.PlainLoginModule required username=ann password=one user_ann=one;")
                .with(own + "ssl.client.auth", "required")
                .with("ssl.keystore.type", "PEM")
                .with(
                    "ssl.keystore.location", write(folder.resolve("n.pem"), pem(ca.node("n"))) + "")
                .with("ssl.truststore.type", "PEM")
                .with(
                    "ssl.truststore.location",
                    write(folder.resolve("ca.pem"), ca.ca().chainPem()) + ""));
    broker.start();
  }

  private Map<String, String> stores() {
    return Map.of(
        "ssl.truststore.location", folder.resolve("ca.pem").toString(),
        "ssl.keystore.location", folder.resolve("client.pem").toString());
  }

  private SSLContext context() {
    return FileTls.load(TlsSettings.of(stores()), "The test").current().context();
  }

  private Map<String, String> clientCredentials() {
    Map<String, String> all = new HashMap<>(stores());
    all.put("security.protocol", "SASL_SSL");
    all.put("sasl.mechanism", "OAUTHBEARER");
    all.put("sasl.oauthbearer.token.endpoint.url", issuer.url() + "/token");
    all.put(
        "sasl.jaas.config",
        BEARER
            + " clientId=shop clientSecret=\"%s\" extension_pool=a;".formatted(TestIssuer.SECRET));
    return all;
  }

  @Test
  void recordsFlowWhileTokensExpire() throws IOException {
    start(GofkaProcess::new);
    expireTokens(2);
    useTheCommandLine();
  }

  @Test
  void everythingRotatesAtGofka() {
    start(GofkaProcess::new);
    rotateEverything();
  }

  @Test
  void everythingRotatesAtApacheKafka() throws IOException {
    start(ApacheKafkaProcess::new);
    rotateEverything();
    useTheCommandLine();
  }

  private void rotateEverything() {
    expireTokens(5);
    outliveTheEndpoint();
    rotateTooEarly();
    rotateCertificate();
    refuseWhatIsWrong();
  }

  /** Sends numbers to its own consumer. */
  private static final class Traffic implements AutoCloseable {
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final Topic<String, String> topic;
    private final Gofka kafka;
    private int sent;

    Traffic(String name, Gofka.Builder builder) {
      topic = Topic.ofStrings(name);
      kafka = builder.connect();
      send();
      kafka
          .consume(topic)
          .group(name, Position.earliest())
          .startBlocking(record -> received.add(record.value()));
      until(() -> !received.isEmpty());
    }

    private void send() {
      kafka.send(topic.record("key", "" + sent++)).await().atMost(LIMIT);
    }

    void until(BooleanSupplier condition) {
      Await.until(
          "the end of the traffic",
          () -> {
            send();
            return condition.getAsBoolean();
          });
    }

    @Override
    public void close() {
      try (kafka) {
        send();
        Await.until(() -> received + " of " + sent, () -> received.size() >= sent);
        assertEquals(IntStream.range(0, sent).mapToObj(Integer::toString).toList(), received);
      }
    }
  }

  private Gofka.Builder builder() {
    return Gofka.builder(broker.bootstrap());
  }

  private void expireTokens(int count) {
    issuer.tokenSeconds = 3;
    try (var traffic = new Traffic("tokens", builder().properties(clientCredentials()))) {
      traffic.until(() -> issuer.tokenRequests.size() >= count);
    }
  }

  private void outliveTheEndpoint() {
    try (var traffic = new Traffic("outage", builder().properties(clientCredentials()))) {
      issuer.givesTokens = false;
      int before = issuer.tokenRequests.size();
      traffic.kafka.sendAndForget(Topic.ofStrings("other").record("any"));
      // With growing pauses between them, these take longer than a token lives.
      Await.until("retries", () -> issuer.tokenRequests.size() > before + 6);
      issuer.givesTokens = true;
    }
  }

  /** The client has its new password and certificate earlier than the broker accepts them. */
  private void rotateTooEarly() {
    AtomicInteger passwords = new AtomicInteger();
    AtomicInteger certificates = new AtomicInteger();
    Uni<String> password =
        Uni.createFrom().item(() -> passwords.getAndDecrement() > 0 ? "two" : "one");
    var other = TlsSettings.of(ca.trusting(new TestCertificates("other").client("CN=shop")));
    SSLContext early = FileTls.load(other, "The test").current().context();
    Gofka.Builder changing =
        builder()
            .tls(() -> certificates.getAndDecrement() > 0 ? early : context())
            .login("ann", password);
    try (var traffic = new Traffic("early", changing)) {
      certificates.set(3);
      passwords.set(8);
      traffic.until(() -> passwords.get() < -3 && certificates.get() < 0);
    }
  }

  private void rotateCertificate() {
    issuer.tokenSeconds = 3_600;
    Path file = folder.resolve("client.pem");
    write(file, pem(new TestCertificates("other").client("CN=shop")));
    try (Gofka kafka = builder().properties(clientCredentials()).connect()) {
      assertDenied("certificate", kafka);
      write(file, pem(ca.client("CN=shop")));
      kafka.admin().topics().await().atMost(LIMIT);
    }
  }

  private void refuseWhatIsWrong() {
    AtomicReference<String> token = new AtomicReference<>(issuer.token("shop", -600));
    Uni<String> tokens = Uni.createFrom().item(token::get);
    try (Gofka kafka = builder().tls(this::context).bearerToken(tokens).connect()) {
      assertFalse(assertDenied("the client can't log in", kafka).contains(token.get()));
      token.set(issuer.token("shop", 600));
      kafka.admin().topics().await().atMost(LIMIT);
    }
    Gofka.Builder otherName =
        Gofka.builder("localhost:" + broker.port()).tls(context()).bearerToken(tokens);
    try (Gofka kafka = otherName.connect()) {
      assertDenied("its certificate is not for this host name", kafka);
    }
    try (Gofka kafka =
        otherName.properties(Map.of("ssl.endpoint.identification.algorithm", "")).connect()) {
      kafka.admin().topics().await().atMost(LIMIT);
    }
    try (Gofka kafka = builder().tls(null, null).bearerToken(tokens).connect()) {
      assertDenied("not signed by a CA that is trusted here", kafka);
    }
  }

  private static String assertDenied(String reason, Gofka kafka) {
    Uni<?> topics = kafka.admin().topics();
    String message =
        assertThrows(GofkaException.AccessDenied.class, () -> topics.await().atMost(LIMIT))
            .getMessage();
    assertTrue(message.contains(reason), message);
    return message;
  }

  private void useTheCommandLine() throws IOException {
    issuer.tokenSeconds = 3_600;
    Properties properties = new Properties();
    properties.putAll(clientCredentials());
    Path file = folder.resolve("client.properties");
    try (var out = Files.newOutputStream(file)) {
      properties.store(out, null);
    }
    List<String> command =
        GofkaProcess.shortLived(
            "128m",
            List.of(),
            "topics",
            "--timeout=600",
            "--bootstrap=" + broker.bootstrap(),
            "--command-config=" + file);
    ForkedProcess.Result result = ForkedProcess.run(command, LIMIT);
    assertTrue(result.exitCode() == 0 && result.out().contains("tokens"), result::all);
  }
}
