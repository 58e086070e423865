package io.gofka.system.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.gofka.common.http.TestProxy;
import io.gofka.common.tls.TestCertificates;
import io.gofka.node.login.ModelProvider;
import io.gofka.node.login.TestHttpServer;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.browser.Browser;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Visitor;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node and the command line reach their identity provider while a proxy is set. */
@InLongRuns
class ProviderProxyIT {
  private static final String HOST = "login.test";

  private final TestCertificates ca = new TestCertificates("Company");
  private final HttpServer server = TestHttpServer.encrypted(ca.trusting(ca.server(HOST)), false);
  private final ModelProvider provider = new ModelProvider(ModelProvider.Kind.DEX, server, HOST);
  private final TestProxy proxy = new TestProxy(server.getAddress().getPort());
  private final Map<String, String> variables = new HashMap<>();
  private final List<String> options = new ArrayList<>();

  @TempDir Path home;

  @AfterEach
  void stop() {
    proxy.close();
    provider.close();
  }

  @Test
  void providerThatOnlyTheProxyOfAVariableReaches() throws IOException {
    setVariable();
    try (GofkaProcess node = node("")) {
      assertSignOn(node);
    }
  }

  @Test
  void providerStaysReachableBesideAProxyThatServesOnlyTheBucket() throws IOException {
    proxy.mode = TestProxy.Mode.REFUSE;
    setProperties();
    try (GofkaProcess node = node(HOST)) {
      assertSignOn(node);
    }
  }

  @Test
  void nodeAndCommandsFollowTheProperties() throws IOException {
    setProperties();
    assertAllLogins("");
  }

  @Test
  void nodeAndCommandsFollowTheVariable() throws IOException {
    setVariable();
    assertAllLogins("");
  }

  @Test
  void nodeAndCommandsPassASilentProxy() throws IOException {
    proxy.mode = TestProxy.Mode.SILENT;
    setProperties();
    assertAllLogins(HOST);
  }

  @Test
  void nodeAndCommandsPassTheBucketsVariable() throws IOException {
    proxy.mode = TestProxy.Mode.REFUSE;
    setVariable();
    assertAllLogins(HOST);
  }

  private void setVariable() {
    variables.putAll(
        Map.of("HTTPS_PROXY", proxy.url(), "https_proxy", "", "NO_PROXY", "", "no_proxy", ""));
  }

  private void setProperties() {
    options.add("-Dhttps.proxyHost=127.0.0.1");
    options.add("-Dhttps.proxyPort=" + proxy.port());
    options.add("-Dhttps.proxyUser=" + TestProxy.USER);
    options.add("-Dhttps.proxyPassword=" + TestProxy.PASSWORD);
  }

  /**
   * @param knownHost the only name besides localhost that the processes can look up
   */
  private GofkaProcess node(String knownHost) throws IOException {
    Path hosts =
        Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost " + knownHost + "\n");
    options.add("-Djdk.net.hosts.file=" + hosts);
    BrokerSettings settings =
        BrokerSettings.named("provider-proxy")
            .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT");
    for (String option : options) {
      settings = settings.withJvmOption(option);
    }
    Map<String, String> all = new HashMap<>(variables);
    all.put("LOGIN_OAUTH_ISSUER", provider.issuer());
    all.put("LOGIN_OAUTH_AUDIENCE", ModelProvider.CLIENT);
    all.put("LOGIN_OAUTH_PAGE_CLIENT_ID", ModelProvider.CLIENT);
    all.put("LOGIN_OAUTH_TRUSTSTORE", Files.writeString(caFile(), ca.ca().chainPem()).toString());
    return new GofkaProcess(settings, all);
  }

  private Path caFile() {
    return home.resolve("ca.pem");
  }

  private void assertSignOn(GofkaProcess node) {
    node.start();
    JsonObject session = provider.signOn(new Visitor(Optional.empty()), Browser.pageOf(node));
    assertEquals("ann", session.getString("user"), session.encode());
  }

  private void assertAllLogins(String knownHost) throws IOException {
    try (GofkaProcess node = node(knownHost)) {
      assertSignOn(node);
      gofka(
          "profiles add prod -b SASL_PLAINTEXT://%s --issuer %s --issuer-ca %s"
                  .formatted(node.bootstrap(), provider.issuer(), caFile())
              + " --issuer-client-id gofka --issuer-client-secret shared --issuer-token id");
      assertEquals(2, gofka("login --profile prod").lines().count(), "only the URL and the code");
      assertEquals("", gofka("topics --json --profile prod"));
      String program =
          """
          security.protocol=SASL_PLAINTEXT
          sasl.mechanism=OAUTHBEARER
          sasl.oauthbearer.token.endpoint.url=%s/token
          sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule \
          required clientId=shop clientSecret=hush ssl.truststore.location="%s";
          """
              .formatted(provider.issuer(), caFile());
      Path file = Files.writeString(home.resolve("program.properties"), program);
      assertEquals("", gofka("topics --json -b " + node.bootstrap() + " --command-config " + file));
    }
  }

  /** Returns the standard error. */
  private String gofka(String words) {
    variables.put("XDG_CONFIG_HOME", home.toString());
    List<String> line = GofkaProcess.shortLived("200m", options, words.split(" "));
    try (ForkedProcess command = ForkedProcess.start(line, variables, null)) {
      ForkedProcess.Result result = command.await(Hang.LIMIT);
      assertEquals(0, result.exitCode(), result.all());
      return result.err();
    }
  }
}
