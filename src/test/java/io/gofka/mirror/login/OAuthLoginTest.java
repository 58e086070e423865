package io.gofka.mirror.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Login;
import io.gofka.client.connection.Secret;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TestCertificates;
import io.gofka.common.tls.TlsSettings;
import io.gofka.mirror.SourceClients;
import io.gofka.node.login.TestIssuer;
import io.gofka.platform.config.BrokerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OAuthLoginTest {
  private static final String URL = "sasl.oauthbearer.token.endpoint.url";

  @TempDir Path folder;

  private final TestIssuer issuer = new TestIssuer();
  private String endpoint = issuer.url() + "/token";
  private volatile String referenced = TestIssuer.SECRET;

  @AfterEach
  void stop() {
    issuer.close();
  }

  private LoginMachine broker() {
    String allowed = endpoint + "," + folder.resolve("token").toUri();
    var config = BrokerConfig.of(Map.of("gofka.mirror.allowed.token.urls", allowed));
    return LoginMachine.ofBroker(1, config, any -> referenced, any -> "", any -> {}, Map.of());
  }

  private static Map<String, String> properties(String url, String options) {
    return new HashMap<>(
        Map.of(
            "sasl.mechanism",
            "OAUTHBEARER",
            URL,
            url,
            "sasl.jaas.config",
            OAuthLogin.MODULE + "LoginModule required " + options + ";"));
  }

  private Login login(String url, String options) {
    return OAuthLogin.find(properties(url, options)).orElseThrow().login(broker());
  }

  @Test
  void tokenIsKeptUntilItIsRefusedOrTheReferencedSecretChanges() {
    Secret token = login(endpoint, "clientId=shop clientSecret=\"${env:S}\"").secret();
    String first = token.get().join();
    assertEquals(first, token.get().join());
    token.onRefused(first);
    assertNotEquals(first, token.get().join());
    assertEquals(2, issuer.tokenRequests.size());

    referenced = "hush two";
    Throwable refusal = token.get().handle((text, failure) -> failure).join();
    String why = assertInstanceOf(ClientException.class, refusal).getMessage();
    assertTrue(why.endsWith("401, invalid_client, not [hidden]"), why);
  }

  @Test
  void extensionsOfConfluentCloudAreSent() {
    String options =
        "clientId='a' clientSecret='${env:S}' extension_logicalCluster='lkc-1'"
            + " extension_identityPoolId='pool-2'";
    assertEquals(
        Map.of("logicalCluster", "lkc-1", "identityPoolId", "pool-2"),
        login(endpoint, options).extensions());
  }

  @Test
  void tokenComesFromAnAllowedFileOrAReference() {
    Path file = TestCertificates.write(folder.resolve("token"), "abc\n");
    assertEquals("abc", login(file.toUri().toString(), "").secret().get().join());
    referenced = "def";
    assertEquals("def", login("", "oauth.access.token=\"${env:T}\"").secret().get().join());
    referenced = "hush hush";
    Secret malformed = login("", "oauth.access.token=\"${env:T}\"").secret();
    String why = assertThrows(CompletionException.class, malformed.get()::join).getMessage();
    assertTrue(why.contains("without spaces") && !why.contains("hush"), why);
  }

  @Test
  void brokerTrustsTheEndpointsCaWithoutItsFile() throws IOException {
    var ca = new TestCertificates("CA");
    var tls = FileTls.load(TlsSettings.of(ca.trusting(ca.node("issuer"))), "The issuer").current();
    var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls.context()));
    server.createContext("/", OAuthLoginTest::giveToken);
    server.start();
    try {
      endpoint = "https://127.0.0.1:" + server.getAddress().getPort();
      Path store = TestCertificates.write(folder.resolve("ca.pem"), ca.ca().chainPem());
      String options = "clientId=a clientSecret=${env:S} oauth.ssl.truststore.location=" + store;
      Map<String, String> sent =
          OAuthLogin.find(properties(endpoint, options)).orElseThrow().withoutFiles();
      Files.delete(store);

      assertEquals(
          "abc", OAuthLogin.find(sent).orElseThrow().login(broker()).secret().get().join());
    } finally {
      server.stop(0);
    }
  }

  private static void giveToken(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write("{\"access_token\":\"abc\"}".getBytes(UTF_8));
    }
  }

  /** A request needn't come from the command line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ENDPOINT/other | clientId=a clientSecret=hush | ENDPOINT/other to gofka.mirror.allowed",
        "ENDPOINT?key=hush | clientId=a clientSecret=hush | gofka.mirror.allowed.token.urls",
        "file:FOLDER/other | '' | gofka.mirror.allowed.token.urls",
        "file:FOLDER/token/../other | '' | gofka.mirror.allowed.token.urls",
        "'' | oauth.token.endpoint.uri=file:FOLDER/other | gofka.mirror.allowed.token.urls",
        "'' | oauth.access.token.location=FOLDER/other | add file:FOLDER/other to",
        "ENDPOINT | clientId=a clientSecret=b ssl.keystore.location=x | ssl.keystore.location, which",
        "ENDPOINT | clientId=a clientSecret=b oauth.ssl.truststore.location=x | a mirror can't use",
        "ENDPOINT | clientId=a clientSecret=b oauth.refresh.token=hush | a mirror can't use",
        "ENDPOINT | clientId=${env:A} clientSecret=b | can be references, not clientId",
        "ENDPOINT | clientId=a clientSecret=b extension_a=${env:A} | not extension_a"
      })
  void brokerReadsAndAsksNothingElse(String url, String options, String part) {
    for (String mechanism : List.of("OAUTHBEARER", " oauthbearer\n")) {
      Map<String, String> sent = properties(filled(url), filled(options));
      sent.put("sasl.mechanism", mechanism);
      String why = refusal(sent);
      assertTrue(why.contains(filled(part)), why);
      assertFalse(why.contains("hush"), why);
    }
    assertEquals(List.of(), issuer.tokenRequests);
  }

  /** The status would show the value, since messages repeat the client's id. */
  @Test
  void clientIdIsNoReferenceEvenWithSpacesAroundIt() {
    String name = "sasl.oauthbearer.client.credentials.client.id";
    Map<String, String> sent = properties(endpoint, "clientSecret=b");
    sent.put("security.protocol", "SASL_PLAINTEXT");
    sent.put(name, " ${env:S} ");
    assertTrue(refusal(sent).endsWith("can be references, not " + name), refusal(sent));
  }

  @Test
  void clientTakesNoOtherSpellingForOAuth() {
    Map<String, String> sent = properties(filled("file:FOLDER/other"), "");
    sent.put("security.protocol", "SASL_PLAINTEXT");
    sent.put("sasl.mechanism", "OAUTHBEARER\1");
    assertTrue(refusal(sent).contains("sasl.mechanism must be one of"), refusal(sent));
  }

  private String refusal(Map<String, String> sent) {
    var clients = new SourceClients(broker());
    return assertThrows(
            IllegalArgumentException.class,
            () -> clients.builder("m", "127.0.0.1:1", sent).checkProperties())
        .getMessage();
  }

  private String filled(String text) {
    return text.replace("ENDPOINT", endpoint).replace("FOLDER", folder.toString());
  }
}
