package io.gofka.dashboard.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.gofka.node.config.ConfigMistakesException;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.platform.security.oauth.TestKey;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Visitor;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What a node does with the answers of a provider and of a browser, above all with bad answers. */
@InCi
class SingleSignOnTest {
  private static final String CODE = "the-code";
  private static final String REFRESH_TOKEN = "the-refresh-token";

  private static ScriptedProvider provider;
  private static TestNode node;

  private final Visitor browser = new Visitor(Optional.empty());
  private final Logger auditLog = (Logger) LoggerFactory.getLogger(AuditLog.LOGGER);
  private final Level auditLevel = auditLog.getLevel();
  private final List<String> audit = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          audit.add(event.getFormattedMessage());
        }
      };

  /** Of the login that has begun last. */
  private Map<String, List<String>> parameters;

  private String page = pageOf(node);

  /** No listener takes tokens, as on a controller or visualizer. */
  private static TestNode nodeFor(ScriptedProvider issuer) {
    return TestNode.inMemory()
        .with("http.port", 0)
        .with("login.oauth.issuer", issuer.url())
        .with("login.oauth.audience", "kafka")
        .with("login.oauth.groups_claim", "groups")
        .with("login.oauth.page.client_id", ScriptedProvider.CLIENT);
  }

  private static String pageOf(TestNode started) {
    return "http://" + started.running().page().orElseThrow().getAuthority();
  }

  @BeforeAll
  static void start() {
    provider = new ScriptedProvider();
    node = nodeFor(provider).with("login.oauth.page.client_secret", "hush +one");
    node.with("http.path", "/kafka").start();
  }

  @AfterAll
  static void stop() {
    node.close();
    provider.close();
  }

  @BeforeEach
  void listen() {
    provider.status = 200;
    provider.tokenRequests.clear();
    appender.start();
    auditLog.setLevel(Level.INFO);
    auditLog.addAppender(appender);
  }

  @AfterEach
  void stopListening() {
    auditLog.detachAppender(appender);
    auditLog.setLevel(auditLevel);
    assertEquals(List.of(), provider.strayRequests);
  }

  private HttpResponse<String> start(String claimedPage, String next) {
    return browser.get(
        "%s/login/start?page=%s&next=%s"
            .formatted(
                page, URLEncoder.encode(claimedPage, UTF_8), URLEncoder.encode(next, UTF_8)));
  }

  /** Begins a login, and lets the provider answer with valid tokens. */
  private void begin(String next) {
    parameters = new QueryStringDecoder(Visitor.location(start(page, next))).parameters();
    answerWith(sign(provider.claims("kafka")), sign(idClaims()));
  }

  private String parameter(String name) {
    return parameters.get(name).get(0);
  }

  private JsonObject idClaims() {
    return provider.claims(ScriptedProvider.CLIENT).put("nonce", parameter("nonce"));
  }

  private static String sign(JsonObject claims) {
    return provider.key.sign("ES256", claims);
  }

  private static void answerWith(String accessToken, String idToken) {
    provider.answer =
        JsonObject.of("access_token", accessToken, "id_token", idToken)
            .put("refresh_token", REFRESH_TOKEN)
            .encode();
  }

  private String callback() {
    return page + "/login/callback?code=" + CODE + "&state=" + parameter("state");
  }

  private JsonObject session() {
    return new JsonObject(browser.get(page + "/api/v1/session").body());
  }

  /** The login form and the audit log have the reason. */
  private void assertRefused(String callback, String reason) {
    audit.clear();
    assertEquals(page + "/", Visitor.location(browser.get(callback)));
    JsonObject session = session();
    assertNull(session.getString("user"));
    assertTrue(session.getString("refusal").contains(reason), session.encode());
    assertTrue(audit.toString().contains(reason), audit.toString());
    assertEquals(401, browser.get(page + "/api/v1/topics").statusCode());
  }

  private void assertAccessTokenRefused(Consumer<JsonObject> change, String reason) {
    begin("/");
    JsonObject claims = provider.claims("kafka");
    change.accept(claims);
    answerWith(sign(claims), sign(idClaims()));
    assertRefused(callback(), reason);
  }

  private void assertIdTokenRefused(Consumer<JsonObject> change, String reason) {
    begin("/");
    JsonObject claims = idClaims();
    change.accept(claims);
    answerWith(sign(provider.claims("kafka")), sign(claims));
    assertRefused(callback(), reason);
  }

  @Test
  void loginBelowAPathEndsAtTheWantedPageAndKeepsTokensInTheNode() {
    page += "/kafka";
    assertEquals(JsonObject.of("required", true, "sso", true, "passwords", false), session());
    begin("/topics?q=a#end");
    assertEquals("staff", parameter("policy"));
    assertEquals(page + "/login/callback", parameter("redirect_uri"));
    assertEquals("openid profile", parameter("scope"));

    HttpResponse<String> finished = browser.get(callback());

    assertEquals(page + "/topics?q=a#end", Visitor.location(finished));
    assertEquals("alice", session().getString("user"));
    assertEquals(200, browser.get(page + "/api/v1/topics").statusCode());
    String basic = Base64.getEncoder().encodeToString("page:hush+%2Bone".getBytes(UTF_8));
    assertTrue(provider.tokenRequests.get(0).startsWith("Basic " + basic + " "));
    assertEquals(1, browser.cookies.size());
    String cookie = "gofka-sso-[\\w-]+=gofka-1:[\\w-]{43}; Path=/kafka/; HTTPOnly; SameSite=Lax";
    List<String> set = finished.headers().allValues("Set-Cookie");
    assertTrue(set.stream().anyMatch(each -> each.matches(cookie)), set.toString());
    assertTrue(audit.toString().matches(".*User:alice.*Dashboard login.*"), audit.toString());
  }

  @Test
  void cookiesAreSecureBehindAProxyThatDoesTls() {
    HttpResponse<String> begun = start(page.replace("http:", "https:"), "/");
    assertTrue(begun.headers().firstValue("Set-Cookie").orElseThrow().contains("; Secure"));
    assertTrue(Visitor.location(begun).contains("redirect_uri=https"));
  }

  @Test
  void logoutNeedsTheCsrfTokenAndGivesTheBrowserNoToken() {
    begin("/");
    browser.get(callback());
    Map<String, String> cookies = Map.copyOf(browser.cookies);
    String url = page + "/api/v1/session";
    assertEquals(403, browser.send("DELETE", url, Map.of(), "").statusCode());

    var csrf = Map.of(LoginRoutes.CSRF_HEADER, session().getString("csrf"));
    String logout =
        new JsonObject(browser.send("DELETE", url, csrf, "").body()).getString("logout");

    assertEquals(
        Map.of("client_id", List.of("page"), "post_logout_redirect_uri", List.of(page + "/")),
        new QueryStringDecoder(logout).parameters());
    assertEquals(Map.of(), browser.cookies);
    browser.cookies.putAll(cookies);
    assertNull(session().getString("user"));
  }

  @Test
  void forgedTokensAreRefused() {
    TestKey stranger = TestKey.create(provider.key.id(), "EC", 256);
    begin("/");
    answerWith(stranger.sign("ES256", provider.claims("kafka")), sign(idClaims()));
    assertRefused(callback(), "access_token is refused: the token's signature is wrong");

    begin("/");
    answerWith(sign(provider.claims("kafka")), stranger.sign("ES256", idClaims()));
    assertRefused(callback(), "id_token is refused: the token's signature is wrong");

    begin("/");
    String unsigned = "eyJhbGciOiJub25lIn0." + sign(idClaims()).split("\\.", -1)[1] + ".";
    answerWith(sign(provider.claims("kafka")), unsigned);
    assertRefused(callback(), "must be signed");

    begin("/");
    answerWith(sign(provider.claims("kafka")), null);
    assertRefused(callback(), "id_token is refused: the provider has sent none");
  }

  @Test
  void tokensForOthersAreRefused() {
    assertAccessTokenRefused(claims -> claims.put("aud", "mail"), "audience is [mail]");
    assertAccessTokenRefused(claims -> claims.put("iss", "other"), "the token's issuer is");
    assertIdTokenRefused(claims -> claims.put("aud", "mail"), "audience is [mail]");
    assertIdTokenRefused(claims -> claims.put("azp", "mail"), "another client");
    begin("/");
    assertRefused(callback() + "&iss=other", "from another provider");
  }

  @Test
  void expiredAnswersAreRefused() {
    assertAccessTokenRefused(claims -> claims.put("exp", 1), "has expired");
    assertIdTokenRefused(claims -> claims.put("exp", 1), "has expired");

    begin("/");
    provider.tokenRequests.clear();
    long longAgoMs = System.currentTimeMillis() - 10 * 60_000;
    browser.cookies.replaceAll(
        (name, value) -> value.replaceFirst(":\\d+:", ":" + longAgoMs + ":"));
    assertRefused(callback(), "more than 10 minutes");
    assertEquals(List.of(), provider.tokenRequests);
  }

  @Test
  void tokensOfAnEarlierLoginAreRefused() {
    begin("/");
    String earlier = provider.answer;
    begin("/");
    provider.answer = earlier;
    assertRefused(callback(), "belongs to another login");
    assertIdTokenRefused(claims -> claims.remove("nonce"), "belongs to another login");
  }

  @Test
  void redirectOfTheProviderWorksOnlyOnceAndOnlyInTheBrowserThatBeganTheLogin() {
    begin("/");
    Visitor victim = new Visitor(Optional.empty());
    victim.get(page + "/login/start?page=" + page);
    assertEquals(400, victim.get(callback()).statusCode());
    assertEquals(400, browser.get(callback() + "x").statusCode());
    assertEquals(400, browser.get(page + "/login/callback?code=" + CODE).statusCode());
    assertEquals(List.of(), provider.tokenRequests);

    assertEquals(303, browser.get(callback()).statusCode());
    assertEquals(400, browser.get(callback()).statusCode());
    assertEquals(1, provider.tokenRequests.size());
  }

  @Test
  void browserIsNeverSentToAnotherSite() {
    String host = page.substring("http://".length());
    for (String other :
        List.of(
            "",
            "http://other.example",
            page + ".other.example",
            page + "@other.example",
            page + "//other.example",
            page + "/..",
            "javascript://" + host)) {
      assertEquals(400, start(other, "/").statusCode(), other);
    }
    for (String next :
        List.of(
            "https://other.example",
            "//other.example",
            "/\\other.example",
            "/\t/other.example",
            "@other.example",
            ".other.example",
            "/topics/../../other",
            "/%2E%2e/other",
            "/\r\nSet-Cookie: a=b",
            "/" + "a".repeat(2_000))) {
      begin(next);
      assertEquals(page + "/", Visitor.location(browser.get(callback())), next);
    }

    begin("/");
    browser.cookies.replaceAll((name, value) -> value.replace("127.0.0.1", "other.example"));
    assertEquals(400, browser.get(callback()).statusCode());
  }

  @Test
  void nodeFollowsNoRedirectOfTheTokenEndpoint() {
    begin("/");
    provider.status = 307;
    provider.answer = "";
    assertRefused(callback(), "it sends neither tokens nor a reason");
  }

  private static List<String> groups(int count) {
    return IntStream.range(0, count).mapToObj(number -> "department-" + number).toList();
  }

  @Test
  void hugeTokensAreRefusedAndLargeTokensLeaveTheCookieSmall() {
    assertAccessTokenRefused(claims -> claims.put("groups", groups(5_000)), "has 5000 groups");
    assertAccessTokenRefused(
        claims -> claims.put("photo", "x".repeat(1 << 20)), "sasl.server.max.receive.size");

    begin("/");
    answerWith(sign(provider.claims("kafka").put("groups", groups(500))), sign(idClaims()));
    browser.get(callback());
    assertEquals("alice", session().getString("user"));
    assertTrue(browser.cookieHeader().length() < 100, browser.cookieHeader());
  }

  @Test
  void errorsOfTheProviderAreShownWithoutSecrets() {
    begin("/");
    provider.status = 401;
    String echo = String.join(" ", CODE, "hush +one", sign(idClaims()));
    provider.answer = JsonObject.of("error", "invalid_client", "error_description", echo).encode();
    assertRefused(
        callback(),
        "(invalid_client: [hidden] [hidden] [hidden].[hidden].[hidden]). Check login.oauth.page");

    begin("/");
    provider.status = 200;
    provider.answer = "{\"refresh_token\": " + REFRESH_TOKEN;
    assertRefused(callback(), "can't be used: its answer is not a JSON object");

    begin("/");
    String denied = callback().replace("code=" + CODE, "error=access_denied");
    assertRefused(denied, "has refused the login: access_denied");
  }

  @Test
  void guessedCookiesAreNoSessions() {
    begin("/");
    browser.get(callback());
    String name = browser.cookies.keySet().iterator().next();
    String secret = browser.cookies.get(name).split(":", -1)[1];
    for (String guess : List.of("gofka-1:guess", "gofka-2:" + secret, secret, "%zz:x", ":")) {
      browser.cookies.put(name, guess);
      assertEquals(401, browser.get(page + "/api/v1/topics").statusCode(), guess);
    }
  }

  @Test
  void severalTabsLogInAtOnceButAbandonedLoginsDoNotPileUp() {
    for (int tab = 0; tab < 10; tab++) {
      begin("/");
    }
    String earlierCallback = callback();
    String earlierAnswer = provider.answer;
    begin("/");
    assertEquals(4, browser.cookies.size());

    provider.answer = earlierAnswer;
    browser.get(earlierCallback);
    assertEquals("alice", session().getString("user"));
  }

  @Test
  void wrongDescriptionIsToldOnTheFormUntilTheProviderIsRepaired() {
    try (var other = new ScriptedProvider();
        TestNode own = nodeFor(other).with("login.oauth.page.provider_logout", false)) {
      Object endpoint = other.description.getValue("authorization_endpoint");
      other.description.put("authorization_endpoint", "javascript:alert(1)");
      page = pageOf(own.start());
      assertEquals(page + "/topics", Visitor.location(start(page, "/topics")));
      String refusal = session().getString("refusal");
      assertTrue(refusal.contains("its authorization_endpoint is javascript:alert(1)"), refusal);

      other.description.put("authorization_endpoint", endpoint);
      begin("/");
      assertNull(session().getString("refusal"));
      JsonObject id = other.claims(ScriptedProvider.CLIENT).put("nonce", parameter("nonce"));
      other.answer =
          JsonObject.of("access_token", other.key.sign("ES256", other.claims("kafka")))
              .put("id_token", other.key.sign("ES256", id))
              .encode();
      browser.get(callback());
      assertTrue(other.tokenRequests.get(0).matches("null .*client_id=page.*"), "a public client");
      var csrf = Map.of(LoginRoutes.CSRF_HEADER, session().getString("csrf"));
      String loggedOut = browser.send("DELETE", page + "/api/v1/session", csrf, "").body();
      assertFalse(new JsonObject(loggedOut).containsKey("logout"));
    }
  }

  @Test
  void incompleteSettingsStopTheStart() {
    try (TestNode own = nodeFor(provider).without("login.oauth.audience")) {
      assertTrue(own.refusedStart().contains("client_id needs login.oauth.issuer"));
    }
    assertMistake(
        nodeFor(provider).with("login.oauth.page.scope", "profile"), "scopes that includes openid");
    assertMistake(
        new TestNode().with("login.oauth.page.client_secret", "hush"),
        "it needs login.oauth.page.client_id");
  }

  private static void assertMistake(TestNode configured, String text) {
    try (configured) {
      String message = assertThrows(ConfigMistakesException.class, configured::start).getMessage();
      assertTrue(message.contains(text) && !message.contains("hush"), message);
    }
  }
}
