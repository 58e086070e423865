package io.gofka.node.login;

import static io.gofka.node.login.ModelProvider.CLIENT;
import static io.gofka.node.login.ModelProvider.SECRET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.oauth.IssuerSettings;
import io.gofka.cli.oauth.ProfileLogin;
import io.gofka.client.Gofka;
import io.gofka.node.config.ConfigMistakesException;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.login.ModelProvider.Kind;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Visitor;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's recipes for providers: a profile and the dashboard log in, and renew the login. */
@InLongRuns
class ProvidersTest {
  private static final String AUDIENCE = "login.oauth.audience";
  private static final String PARAMETERS = "login.oauth.page.parameters";

  private final TestNode node = new TestNode();
  private final Visitor browser = new Visitor(Optional.empty());
  private final Map<String, String> profile = new HashMap<>();
  private ModelProvider provider;

  @TempDir Path folder;

  @AfterEach
  void stop() {
    node.close();
    if (provider != null) {
      provider.close();
    }
  }

  private TestNode nodeAt(Kind kind) {
    provider = new ModelProvider(kind, TestHttpServer.plain(), "127.0.0.1");
    provider.tokenSeconds = 1;
    profile.put(IssuerSettings.ISSUER, provider.issuer());
    profile.put(IssuerSettings.CLIENT_ID, CLIENT);
    return node.with("http.port", 0)
        .with("kafka.listeners", "SASL_PLAINTEXT://127.0.0.1:0")
        .with("kafka.sasl.oauthbearer.clock.skew.seconds", 3_600)
        .with("login.oauth.issuer", provider.issuerOfAccessTokens())
        .with(AUDIENCE, CLIENT)
        .with("login.oauth.page.client_id", CLIENT)
        .with("login.oauth.page.client_secret", SECRET)
        .with("login.oauth.page.scope", "openid profile offline_access");
  }

  private JsonObject signOn() {
    return provider.signOn(browser, "http://" + node.running().page().orElseThrow().getAuthority());
  }

  private void assertSignOnRefused(String reason) {
    JsonObject session = signOn();
    assertTrue(session.getString("refusal", "").contains(reason), session.encode());
  }

  private void assertLoginsLast(String user) throws InterruptedException {
    ProfileLogin login = new ProfileLogin("prod", profile, folder.resolve("tokens"));
    login.logIn(code -> {});
    provider.tokenSeconds = 3_600;
    var secret = login.forClient().secret();
    Await.until(
        "the profile's renewal",
        () -> !secret.get().join().isEmpty() && provider.renewals.get() > 0);
    String token = secret.get().join();
    try (Gofka kafka =
        Gofka.builder(node.address())
            .properties(Map.of("security.protocol", "SASL_PLAINTEXT"))
            .bearerToken(Uni.createFrom().item(token))
            .connect()) {
      Hang.await(kafka.admin().topics());
    }

    provider.tokenSeconds = 0;
    provider.renewals.set(0);
    JsonObject session = signOn();
    assertEquals(user, session.getString("user"), session.encode());
    // Only a session that has accepted its first renewal asks for a second renewal.
    Await.until("the dashboard's renewals", () -> provider.renewals.get() >= 2);
  }

  @Test
  void entraIdHasTwoIssuersAndRenewsOnlyWithTheScope() throws Exception {
    String scope = "openid profile offline_access " + ModelProvider.API_SCOPE;
    nodeAt(Kind.ENTRA_ID)
        .with(AUDIENCE, "api://kafka")
        .with("login.oauth.page.issuer", provider.issuer())
        .with("login.oauth.page.scope", scope)
        .start();
    profile.put(IssuerSettings.SCOPE, scope);

    assertLoginsLast("ann");
  }

  @Test
  void auth0NeedsTheAudienceInTheRequest() throws Exception {
    nodeAt(Kind.AUTH0).with(AUDIENCE, "https://kafka.example.com").start();
    assertSignOnRefused("set audience in " + PARAMETERS);

    node.with(PARAMETERS, "audience=https://kafka.example.com").restart();
    profile.put(IssuerSettings.AUDIENCE, "https://kafka.example.com");

    assertLoginsLast("ann");
  }

  @Test
  void googlesIdTokenTakesThePlaceOfItsOpaqueAccessToken() throws Exception {
    nodeAt(Kind.GOOGLE)
        .without("login.oauth.page.scope")
        .with(PARAMETERS, "access_type=offline&prompt=consent")
        .start();
    profile.put(IssuerSettings.SCOPE, "openid email");
    profile.put(IssuerSettings.CLIENT_SECRET, SECRET);
    profile.put(IssuerSettings.TOKEN, "id");

    assertLoginsLast("ann");
  }

  @Test
  void dexIsAskedForTheScopesOfTheClaims() throws Exception {
    nodeAt(Kind.DEX)
        .with("login.oauth.claim", "email")
        .with("login.oauth.groups_claim", "groups")
        .with("login.oauth.groups_required", true)
        .start();

    assertLoginsLast("ann@example.com");
  }

  @Test
  void personWithoutTheClaimIsNoProgramAtTheDashboard() {
    nodeAt(Kind.DEX)
        .with("login.oauth.claim", "email")
        .with("login.oauth.fallback_claim", "aud")
        .with("login.oauth.page.add_scopes", false)
        .start();

    assertSignOnRefused("no user name in its claim email");
  }

  @Test
  void personCannotTakeAProgramsNameAtTheDashboard() {
    nodeAt(Kind.DEX).with("login.oauth.fallback_claim", "client_id").start();
    provider.subject = "client/shop";

    assertSignOnRefused("reserves for programs");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"audience", "a=1&a=2", "a=%", "a b=1", "state=x", "response_mode=form_post"})
  void parameterThatCannotBeFollowedIsRefused(String query) {
    String message =
        assertThrows(
                ConfigMistakesException.class,
                () -> NodeConfigReader.read(Map.of(PARAMETERS, query)))
            .getMessage();
    assertTrue(message.contains(PARAMETERS), message);
  }
}
