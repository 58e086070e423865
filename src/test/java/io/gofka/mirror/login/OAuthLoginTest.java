package io.gofka.mirror.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Login;
import io.gofka.client.connection.Secret;
import io.gofka.client.security.JaasLogin;
import io.gofka.common.tls.TestCertificates;
import io.gofka.mirror.SourceClients;
import io.gofka.node.login.TestIssuer;
import io.gofka.platform.config.BrokerConfig;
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
  private final String endpoint = issuer.url() + "/token";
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
  void trustStoreOfTheEndpointIsSentAsPem() {
    String pem = new TestCertificates("CA").ca().chainPem();
    String store = TestCertificates.write(folder.resolve("ca.pem"), pem).toString();
    String options = "clientId=a clientSecret=b oauth.ssl.truststore.location=" + store;
    Map<String, String> sent =
        OAuthLogin.find(properties(endpoint, options)).orElseThrow().withoutFiles();

    assertEquals(
        Map.of("clientId", "a", "clientSecret", "b", "ssl.truststore.certificates", pem),
        JaasLogin.options("OAuthBearer", sent.get("sasl.jaas.config")).orElseThrow());
    assertTrue(OAuthLogin.find(sent).orElseThrow().login(broker()).isBearer());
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
