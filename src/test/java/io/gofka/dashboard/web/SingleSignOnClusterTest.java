package io.gofka.dashboard.web;

import static io.gofka.dashboard.web.SecuredNode.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.TestVertx;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.IdentityProvider;
import io.gofka.system.process.Ports;
import io.gofka.system.process.Visitor;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Sessions at a real provider with a private CA, used at all nodes of a cluster: two brokers and
 * two visualizers. The node without single sign-on is the only node that knows the visualizers.
 */
@Needs(Need.IDENTITY_PROVIDER)
@InLongRuns
class SingleSignOnClusterTest {
  private static final String RENEWAL = "refresh_token";
  private static final String TOPICS = "dashboard.view.topics";
  private static final String RECORD = JsonObject.of("value", "a".repeat(50_000)).encode();
  private static final int CONTROLLER_PORT = Ports.free();
  private static final List<TestNode> NODES = new ArrayList<>();

  private static Vertx vertx;
  private static IdentityProvider provider;
  private static TestNode broker;
  private static TestNode visualizer;
  private static TestNode otherVisualizer;

  @BeforeAll
  static void start() {
    vertx = TestVertx.create();
    provider = IdentityProvider.startWithPrivateCa();
    TestNode first = node(1, "controller,broker").with("login.users.admin", "adminadmin").start();
    broker = withSingleSignOn(2, "broker");
    visualizer = withSingleSignOn(3, "visualizer");
    otherVisualizer = withSingleSignOn(4, "visualizer");
    for (String group : List.of("payments", "shipping")) {
      asAdmin(first, "/topics?partitions=1&name=" + group);
      for (String operation : List.of("describe", "write")) {
        asAdmin(
            first,
            "/acls?kind=topic&user=Group:%s&name=%s&operation=%s"
                .formatted(group, group, operation));
      }
    }
  }

  private static TestNode node(int id, String roles) {
    TestNode node =
        TestNode.inMemory()
            .with("server.id", id)
            .with("server.roles", roles)
            .with("server.address", "127.0.0.1")
            .with("server.port", id == 1 ? CONTROLLER_PORT : Ports.free())
            .with("server.initial_backoff", "20ms")
            .with("http.port", 0)
            .with("kafka.listeners", "SASL_PLAINTEXT://127.0.0.1:0")
            .with("kafka.authorizer.class.name", "StandardAuthorizer")
            .with("kafka.super.users", "User:admin");
    NODES.add(node);
    return node;
  }

  private static TestNode withSingleSignOn(int id, String role) {
    TestNode node =
        node(id, role)
            .with("broker.controller_address", "127.0.0.1:" + CONTROLLER_PORT)
            .with("login.oauth.issuer", provider.issuer())
            .with("login.oauth.audience", IdentityProvider.AUDIENCE)
            .with("login.oauth.groups_claim", "groups")
            .with("login.oauth.truststore", provider.caFile())
            .with("login.oauth.page.client_id", IdentityProvider.PAGE_CLIENT)
            .with("login.oauth.page.client_secret", IdentityProvider.PAGE_SECRET)
            // Short tokens are renewed often, but a slow machine can't let them expire.
            .with("kafka.sasl.oauthbearer.clock.skew.seconds", 3_600)
            .start();
    provider.allowRedirects(page(node) + "/login/callback");
    return node;
  }

  private static void asAdmin(TestNode node, String path) {
    Map<String, String> headers =
        Map.of(
            "Authorization",
            SecuredNode.basic("admin", "adminadmin"),
            "Content-Type",
            "application/json");
    var answer = provider.visitor().send("POST", page(node) + "/api/v1" + path, headers, "");
    assertEquals(200, answer.statusCode(), answer.body());
  }

  @AfterEach
  void reset() {
    provider.setTokenSeconds(3_600);
  }

  @AfterAll
  static void stop() {
    TestNode.closeAll(NODES);
    provider.close();
    vertx.close().await();
  }

  private static String page(TestNode node) {
    return "http://" + node.running().page().orElseThrow().getAuthority();
  }

  /** Logs in a new user of the group payments. The node owns the session. */
  private static Visitor logIn(String user, TestNode node) {
    provider.setGroups(user, List.of("payments"));
    Visitor browser = provider.visitor();
    Await.until("the node has metadata", () -> session(browser, node).getBoolean("passwords"));
    var form = browser.follow(browser.get(page(node) + "/login/start?page=" + page(node)));
    browser.follow(browser.submit(form, IdentityProvider.credentials(user)));
    assertEquals(user, session(browser, node).getString("user"), session(browser, node).encode());
    return browser;
  }

  private static JsonObject session(Visitor browser, TestNode node) {
    return new JsonObject(browser.get(page(node) + "/api/v1/session").body());
  }

  private static HttpResponse<String> change(
      Visitor browser, TestNode node, String method, String path, String body) {
    Map<String, String> headers =
        Map.of(
            LoginRoutes.CSRF_HEADER,
            session(browser, broker).getString("csrf"),
            "Content-Type",
            "application/json");
    return browser.send(method, page(node) + "/api/v1" + path, headers, body);
  }

  private static TestBrowser socket(Visitor browser, TestNode node) {
    TestBrowser socket =
        new TestBrowser(
            vertx,
            new WebSocketConnectOptions()
                .setHost("127.0.0.1")
                .setPort(URI.create(page(node)).getPort())
                .setURI("/live/websocket")
                .addHeader("Origin", page(node))
                .addHeader("Cookie", browser.cookieHeader()));
    socket.write("register", TOPICS);
    return socket;
  }

  private static void assertShows(TestBrowser socket, String topic) {
    eventually(
        Set.of(topic),
        () ->
            socket
                .whole(TOPICS)
                .getJsonObject("body")
                .getJsonObject("state", new JsonObject())
                .getJsonObject("rows", new JsonObject())
                .fieldNames());
  }

  private static void awaitClose(TestBrowser socket) {
    Await.until(
        "the node closes the socket",
        () -> {
          socket.socket().writeTextMessage("{\"type\":\"ping\"}");
          return socket.socket().isClosed();
        });
  }

  @Test
  void sessionOfAVisualizerWorksAtAllNodesUntilTheLogoutAtAnyNode() {
    Visitor browser = logIn("ann", visualizer);
    assertEquals("ann", session(browser, broker).getString("user"));
    assertEquals("ann", session(browser, otherVisualizer).getString("user"));
    TestBrowser atOwner = socket(browser, visualizer);
    TestBrowser atBroker = socket(browser, broker);
    assertShows(atOwner, "payments");
    assertShows(atBroker, "payments");
    String refreshToken = provider.issuedTokens().get(provider.issuedTokens().size() - 2);
    assertFalse(provider.hasRevoked(refreshToken));
    Map<String, String> cookies = Map.copyOf(browser.cookies);

    assertEquals(200, change(browser, otherVisualizer, "DELETE", "/session", "").statusCode());

    browser.cookies.putAll(cookies);
    for (TestNode node : List.of(broker, visualizer, otherVisualizer)) {
      assertNull(session(browser, node).getString("user"));
    }
    awaitClose(atOwner);
    awaitClose(atBroker);
    Await.until("the refresh token is revoked", () -> provider.hasRevoked(refreshToken));
  }

  @Test
  void newLoginAtAnotherNodeClosesThePagesOfTheEarlierSession() {
    Visitor browser = logIn("bo", broker);
    TestBrowser earlier = socket(browser, broker);
    assertShows(earlier, "payments");
    String refreshToken = provider.issuedTokens().get(provider.issuedTokens().size() - 2);

    browser.follow(browser.get(page(visualizer) + "/login/start?page=" + page(visualizer)));

    awaitClose(earlier);
    assertEquals("bo", session(browser, broker).getString("user"));
    assertFalse(provider.hasRevoked(refreshToken));
  }

  @Test
  void renewalsBringNewGroupsToAllNodesAndARefusalEndsTheSession() {
    provider.setTokenSeconds(2);
    Visitor browser = logIn("cy", broker);
    TestBrowser atOwner = socket(browser, broker);
    TestBrowser elsewhere = socket(browser, visualizer);
    assertShows(elsewhere, "payments");
    int renewals = provider.grants(RENEWAL);
    Await.until("three renewals", () -> provider.grants(RENEWAL) >= renewals + 3);
    assertFalse(atOwner.socket().isClosed() || elsewhere.socket().isClosed());

    provider.setGroups("cy", List.of("shipping"));
    awaitClose(atOwner);
    awaitClose(elsewhere);
    TestBrowser reopened = socket(browser, visualizer);
    assertShows(reopened, "shipping");
    assertEquals(0, provider.refusals(RENEWAL), "refresh tokens that were used twice");

    provider.block("cy");
    awaitClose(reopened);
    assertNull(session(browser, visualizer).getString("user"));
    assertNull(session(browser, broker).getString("user"));
  }

  @Test
  void sessionEndsWithItsOwnerAndTheProviderGivesANewSessionWithoutAPassword() {
    TestNode owner = withSingleSignOn(5, "visualizer");
    Visitor browser = logIn("di", owner);
    TestBrowser socket = socket(browser, broker);
    assertShows(socket, "payments");

    owner.stop();

    awaitClose(socket);
    assertNull(session(browser, broker).getString("user"));
    browser.follow(browser.get(page(broker) + "/login/start?page=" + page(broker)));
    assertEquals("di", session(browser, visualizer).getString("user"));
  }

  @Test
  void brokersApplyTheAclsAndQuotasOfTheUser() throws Exception {
    Visitor browser = logIn("ed", broker);
    assertShows(socket(browser, visualizer), "payments");
    var refused = change(browser, visualizer, "POST", "/topics/shipping/records", RECORD);
    assertEquals(403, refused.statusCode(), refused.body());

    var quota = new ClientQuotaAlteration.Op("producer_byte_rate", 1e6);
    var ed = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "ed"));
    try (Admin admin = Admin.create(broker.client(adminLogin()))) {
      admin.alterClientQuotas(List.of(new ClientQuotaAlteration(ed, List.of(quota)))).all().get();
    }
    String used = "gofka_quota_used_ratio{quota=\"producer_byte_rate\",user=\"ed\"";
    Await.until(
        "a record from the page counts against the quota",
        () -> {
          var sent = change(browser, visualizer, "POST", "/topics/payments/records", RECORD);
          assertEquals(200, sent.statusCode(), sent.body());
          return NODES.stream().limit(2).anyMatch(node -> node.metric(used).orElse(0.0) > 0);
        });
  }

  private static Map<String, String> adminLogin() {
    return Map.of(
        "security.protocol", "SASL_PLAINTEXT",
        "sasl.mechanism", "PLAIN",
        "sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required"
                + " username=\"admin\" password=\"adminadmin\";");
  }

  @Test
  void codeThatIsSentAgainWithItsCookieIsRefused() {
    provider.setGroups("flo", List.of());
    Visitor browser = provider.visitor();
    var form = browser.follow(browser.get(page(broker) + "/login/start?page=" + page(broker)));
    var submitted = browser.submit(form, IdentityProvider.credentials("flo"));
    String callback = Visitor.location(browser.followUntil(submitted, page(broker)));
    Visitor thief = provider.visitor();
    thief.cookies.putAll(browser.cookies);
    browser.get(callback);

    thief.get(callback);

    assertEquals("flo", session(browser, broker).getString("user"));
    String refusal = session(thief, broker).getString("refusal");
    assertTrue(refusal.contains("invalid_grant"), refusal);
  }

  @Test
  void untrustedCaIsToldOnTheForm() {
    try (TestNode node =
        TestNode.inMemory()
            .with("http.port", 0)
            .with("login.oauth.issuer", provider.issuer())
            .with("login.oauth.audience", IdentityProvider.AUDIENCE)
            .with("login.oauth.page.client_id", IdentityProvider.PAGE_CLIENT)
            .start()) {
      Visitor browser = provider.visitor();
      browser.get(page(node) + "/login/start?page=" + page(node));
      String refusal = session(browser, node).getString("refusal");
      assertTrue(refusal.endsWith("trusted here; set login.oauth.truststore"), refusal);
    }
  }
}
