package io.gofka.client.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.Login;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.node.login.TestIssuer;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class SaslPropertiesTest {
  private static final TestIssuer ISSUER = new TestIssuer();
  private static final String MODULE =
      "sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule"
          + " required ";
  private static final String URL = "sasl.oauthbearer.token.endpoint.url=" + ISSUER.url();
  private static final String CLIENT = MODULE + "clientId=shop clientSecret='hush +one'";

  @AfterAll
  static void stop() {
    ISSUER.close();
  }

  private static Map<String, String> properties(List<String> lines) {
    Map<String, String> all = new HashMap<>();
    lines.forEach(line -> all.put(line.split("=", 2)[0], line.split("=", 2)[1]));
    return all;
  }

  private static Login login(String... lines) {
    return SaslProperties.read(
            properties(List.of(lines)), Optional.of(Login.BEARER), Optional.empty())
        .orElseThrow();
  }

  /** The command line and mirrors read a login first, and then give it to the client. */
  @Test
  void givenLoginKeepsItsExtensions() {
    Login given = login(URL + "/token", CLIENT + " extension_logicalCluster=lkc-1;");
    assertEquals(
        Map.of("logicalCluster", "lkc-1"),
        SaslProperties.read(Map.of(), Optional.empty(), Optional.of(given))
            .orElseThrow()
            .extensions());
  }

  @Test
  void eachWayToWriteClientCredentialsGetsOneToken() {
    for (Login login :
        List.of(
            login(URL + "/token", CLIENT + " scope='a b' extension_pool=p1;"),
            login(
                URL + "/token",
                MODULE + "extension_pool=p1;",
                "sasl.oauthbearer.client.credentials.client.id=shop",
                "sasl.oauthbearer.client.credentials.client.secret=hush +one",
                "sasl.oauthbearer.scope=a b"),
            login(
                MODULE
                    + "oauth.client.id=shop oauth.client.secret='hush +one' oauth.scope='a b'"
                    + " oauth.sasl.extension.pool=p1 oauth.token.endpoint.uri='%s/token' ;"
                        .formatted(ISSUER.url())))) {
      ISSUER.tokenRequests.clear();

      assertEquals(login.secret().get().join(), login.secret().get().join());
      assertEquals(List.of("grant_type=client_credentials&scope=a+b"), ISSUER.tokenRequests);
      assertEquals(Map.of("pool", "p1"), login.extensions());
    }
  }

  private static String failure(String... lines) {
    var failed = assertThrows(CompletionException.class, login(lines).secret().get()::join);
    ClientException cause = (ClientException) failed.getCause();
    return cause.kind() + " " + cause.getMessage().replace(ISSUER.url(), "");
  }

  @Test
  void failureOfTheEndpointIsNamedWithoutTheSecret() {
    assertEquals(
        "LOGIN_REFUSED the token endpoint /token: it answers shop with the status 401,"
            + " invalid_client, not [hidden]",
        failure(URL + "/token?key=hush", MODULE + "clientId=shop clientSecret=hush;"));
    assertTrue(failure(URL + "/moved", CLIENT + ";").endsWith("status 302"));
    assertTrue(failure(URL + "/large", CLIENT + ";").contains("has no access_token"));
    assertTrue(
        failure(URL + "/silent", CLIENT + ";", "sasl.login.read.timeout.ms=50")
            .startsWith("UNREACHABLE the token endpoint /silent: "));
  }

  @Test
  void whatIsNotFollowedIsRefusedByName() {
    Map.of(
            "sasl.login.callback.handler.class=x.Own",
            "sasl.login.callback.handler.class is not",
            "sasl.oauthbearer.assertion.file=a",
            "sasl.oauthbearer.assertion.file is not",
            "sasl.login.read.timeout.ms=soon",
            "sasl.login.read.timeout.ms must be",
            "sasl.oauthbearer.token.endpoint.url=http://a:hush@b",
            "without a login",
            CLIENT + " oauth.refresh.token=hush;",
            "option oauth.refresh.token,",
            CLIENT + " extension_auth=hush;",
            "extension auth,",
            MODULE + "clientSecret=hush;",
            "client.id is missing",
            MODULE + "clientSecret='hush;",
            "sasl.jaas.config must be",
            "security.protocol=",
            "OAUTHBEARER needs TLS",
            "ssl.keystore.type=PKCS11",
            "ssl.keystore.type must be")
        .forEach(
            (line, expected) -> {
              Map<String, String> all =
                  properties(
                      List.of(
                          "security.protocol=SASL_SSL",
                          "sasl.mechanism=OAUTHBEARER",
                          URL,
                          CLIENT + ";",
                          line));
              assertRefused(expected, Gofka.builder("127.0.0.1:1").properties(all));
            });
    assertRefused(
        "endpoint.url can't be used together with login or bearerToken",
        Gofka.builder("127.0.0.1:1")
            .bearerToken(Uni.createFrom().item("hush"))
            .properties(properties(List.of(URL))));
  }

  @Test
  void commandLineDecidesItselfWhetherASecretGoesWithoutTls() {
    Login plain = new Login("ann", "hush").withMechanism(Login.PLAIN);
    for (Login login : List.of(plain, login(URL, CLIENT + ";"))) {
      new ClientBuilder("a:1").security(ClientSecurity.NONE.withLogin(login)).checkProperties();
    }
  }

  private static void assertRefused(String expected, Gofka.Builder builder) {
    String message = assertThrows(IllegalArgumentException.class, builder::connect).getMessage();
    assertTrue(message.contains(expected), message);
    assertFalse(message.contains("hush"), message);
  }
}
