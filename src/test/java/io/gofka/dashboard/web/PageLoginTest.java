package io.gofka.dashboard.web;

import static io.gofka.dashboard.web.SecuredNode.basic;
import static io.gofka.dashboard.web.SecuredNode.cookie;
import static io.gofka.dashboard.web.SecuredNode.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.dashboard.call.Caller;
import io.gofka.node.TestVertx;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The page of a node whose only listener needs a login. Each test has users of its own. */
@InCi
class PageLoginTest {
  private static Vertx vertx;
  private static SecuredNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    vertx = TestVertx.create();
    node = new SecuredNode(folder, SecuredNode.LOCKED + "chaos: {enabled: true, users: [tess]}\n");
    for (String topic : List.of("orders", "secret")) {
      node.done("admin", "POST", "/topics", "{'name':'" + topic + "','partitions':1}");
      node.done("admin", "POST", "/topics/" + topic + "/records", "{'value':'in " + topic + "'}");
    }
  }

  @AfterAll
  static void stop() {
    node.close();
    TestSite.await(vertx.close());
  }

  private static int status(String user, String method, String path, String body) {
    return node.as(user, method, path, body).statusCode();
  }

  private static TestBrowser browserOf(String user) {
    return node.browser(vertx, cookie(node.logIn(user, user + user)));
  }

  @Test
  void viewThatAUserMayNotSeeIsNoWarningInTheLog() {
    node.addUser("vera");
    TestBrowser browser = browserOf("vera");
    Logger guard = (Logger) LoggerFactory.getLogger(Guard.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    guard.addAppender(lines);
    try {
      browser.write("register", "dashboard.view.now");
      assertEquals(404, browser.whole("dashboard.view.now").getInteger("failureCode"));
      browser.request("send", "elsewhere", new JsonObject());
    } finally {
      guard.detachAppender(lines);
    }

    assertEquals(
        List.of("Browsers have no access to the address elsewhere."),
        lines.list.stream().map(line -> line.getFormattedMessage().split(": ", 2)[1]).toList());
  }

  @Test
  void principalOfAnotherTypeIsNotCountedAsAUser() {
    Supplier<JsonObject> view = () -> node.done("admin", "GET", "/views/security", "");
    int users = view.get().getInteger("userCount");
    for (String principal : List.of("Group:eu", "group:eu")) {
      node.done("admin", "POST", "/acls?operation=read&kind=topic&name=eu&user=" + principal, "");
    }

    eventually(true, () -> view.get().encode().contains("group:eu"));
    assertEquals(users, view.get().getInteger("userCount"));
  }

  @Test
  void withoutALoginThereAreOnlyTheFormHealthAndMetrics() {
    for (String path :
        List.of("/api/v1/topics", "/api/v1/views/now", "/api/v1/openapi.json", "/live/info")) {
      assertEquals(401, node.send("GET", path, "").statusCode(), path);
      assertEquals(401, node.send("GET", path, "", "Authorization", "Basic !").statusCode(), path);
    }
    assertEquals(401, node.send("DELETE", "/api/v1/topics/orders", "").statusCode());
    assertThrows(AssertionError.class, () -> node.browser(vertx, "gofka-session=made-up"));
    assertTrue(node.send("GET", "/topics", "").body().contains("name=\"password\""));
    assertEquals(200, node.send("GET", "/health/live", "").statusCode());
    assertEquals(200, node.send("GET", "/metrics", "").statusCode());
  }

  @Test
  void sessionNeedsItsTokenForChangesAndEndsWithTheLogout() {
    HttpResponse<String> login = node.logIn("admin", "adminadmin");
    String attributes = login.headers().firstValue("Set-Cookie").orElseThrow();
    assertTrue(attributes.matches("(?i).*HttpOnly.*SameSite=Lax.*"), attributes);
    String cookie = cookie(login);
    String token = new JsonObject(login.body()).getString("csrf");
    String ofAnother = new JsonObject(node.logIn("admin", "adminadmin").body()).getString("csrf");
    Function<String, Integer> create =
        given ->
            node.send(
                    "POST",
                    "/api/v1/topics",
                    "{'name':'made','partitions':1}",
                    "Cookie",
                    cookie,
                    LoginRoutes.CSRF_HEADER,
                    given)
                .statusCode();
    assertEquals(403, create.apply(ofAnother));
    assertEquals(200, create.apply(token));
    assertEquals(
        403,
        node.send("GET", "/api/v1/me", "", "Cookie", cookie, "Origin", "http://127.0.0.1:1")
            .statusCode());

    TestBrowser browser = node.browser(vertx, cookie);
    node.send("DELETE", LoginRoutes.PATH, "", "Cookie", cookie, LoginRoutes.CSRF_HEADER, token);
    assertEquals(401, node.send("GET", "/api/v1/me", "", "Cookie", cookie).statusCode());
    eventually(true, () -> browser.socket().isClosed());
  }

  @Test
  void newPasswordEndsSessionsAndTheirSockets() {
    node.addUser("pat");
    String cookie = cookie(node.logIn("pat", "patpat"));
    TestBrowser browser = node.browser(vertx, cookie);
    node.done("admin", "PUT", "/users/pat", "{'password':'another'}");
    eventually(true, () -> browser.socket().isClosed());
    assertEquals(401, node.send("GET", "/api/v1/me", "", "Cookie", cookie).statusCode());
  }

  @Test
  void guessingIsSlowedDownAndTellsNothingAboutUsers() {
    assertEquals(node.logIn("admin", "wrong").body(), node.logIn("nobody", "wrong").body());
    eventually(
        429,
        () -> node.send("GET", "/api/v1/me", "", "Authorization", basic("eve", "x")).statusCode());
  }

  @Test
  void userWithoutRulesCanUseNoCallThatIsNotHarmless() {
    node.addUser("nina");
    for (String call :
        List.of(
            "GET /topics/orders",
            "GET /topics/missing",
            "GET /topics/orders/settings",
            "GET /topics/orders/older-records?ms=1",
            "GET /topics/orders/partitions/0/records/0",
            "GET /topics/orders/partitions/0/records/0/batch",
            "GET /groups/g/move?to=end",
            "GET /groups/g/history",
            "GET /events",
            "GET /find",
            "GET /traffic",
            "GET /views/now",
            "GET /views/security",
            "GET /views/group?group=g",
            "GET /views/tail?topic=orders&id=1",
            "POST /topics?name=mine&partitions=1",
            "POST /topics/orders/records?value=1",
            "POST /groups/g/move?to=end",
            "POST /transactions/end?id=t",
            "POST /acls?user=nina&operation=all&kind=topic&name=*",
            "PUT /users/admin?password=mine",
            "DELETE /users/admin",
            "PUT /topics/orders/settings",
            "PUT /topics/orders/partitions?partitions=2",
            "DELETE /topics/orders",
            "DELETE /topics/orders/records",
            "DELETE /groups/g",
            "DELETE /groups/g/members/m",
            "DELETE /faults")) {
      String[] parts = call.split(" ", 2);
      assertEquals(403, status("nina", parts[0], parts[1], ""), call);
    }
    assertEquals(0, node.done("nina", "GET", "/topics", "").getInteger("topics"));
  }

  @Test
  void creatingATopicNeedsOnlyCreate() {
    node.addUser("cleo");
    node.allow("cleo", "create", "topic", "of-cleo");
    String topic = "{'name':'of-cleo','partitions':1}";

    node.done("cleo", "POST", "/topics", topic);

    eventually(200, () -> status("admin", "GET", "/topics/of-cleo/settings", ""));
    String again = node.as("cleo", "POST", "/topics", topic).body();
    assertTrue(again.contains("There is already a topic of this name."), again);
  }

  @Test
  void readerSeesAndReadsOnlyItsTopic() {
    node.addUser("ann");
    node.allow("ann", "read", "topic", "orders");
    JsonObject record = node.done("ann", "GET", "/topics/orders/partitions/0/records/0", "");
    assertTrue(record.encode().contains("in orders"), record.encode());
    assertEquals(403, status("ann", "GET", "/topics/secret/partitions/0/records/0", ""));
    assertFalse(node.done("ann", "GET", "/topics/orders", "").containsKey("keptMs"));
    assertEquals(
        JsonArray.of("orders"), node.done("ann", "GET", "/topic-names", "").getJsonArray("names"));

    String view = "dashboard.view.topics";
    TestBrowser admin = browserOf("admin");
    admin.write("register", view);
    assertTrue(admin.whole(view).encode().contains("secret"));
    TestBrowser ann = browserOf("ann");
    ann.write("register", view);
    String shown = ann.whole(view).encode();
    assertTrue(shown.contains("orders") && !shown.contains("secret"), shown);

    ann.write(
        new JsonObject()
            .put("type", "send")
            .put("address", "dashboard.call.topic.delete")
            .put("replyAddress", "named")
            .put("headers", JsonObject.of(Caller.FIELD, ""))
            .put("body", JsonObject.of("topic", "secret")));
    assertEquals(
        403,
        ann.await(frame -> "named".equals(frame.getString("address"))).getInteger("failureCode"));
  }

  @Test
  void openViewEndsWithItsPermission() {
    node.addUser("rita");
    node.allow("rita", "read", "topic", "orders");
    TestBrowser rita = browserOf("rita");
    String view = "dashboard.view.messages?topic=orders&id=1";
    rita.write("register", view);
    eventually(true, () -> rita.whole(view).encode().contains("in orders"));
    node.done("admin", "DELETE", "/acls?user=rita&operation=read&kind=topic&name=orders", "");
    rita.await(
        frame ->
            view.equals(frame.getString("address")) && frame.getInteger("failureCode", 0) == 403);
    assertEquals(404, rita.whole(view).getInteger("failureCode"));
  }

  /** The page only asks for Read on the group; the broker also wants it on the topic. */
  @Test
  void brokersAuthorizeTheDashboardsClientAsTheUser() {
    node.addUser("gus");
    node.allow("gus", "read", "group", "billing");
    String move = "/groups/billing/move?to=end&topic=orders";
    node.allow("gus", "describe", "topic", "orders");
    HttpResponse<String> refused = node.as("gus", "POST", move, "");
    assertEquals(403, refused.statusCode(), refused.body());
    node.allow("gus", "read", "topic", "orders");
    node.done("gus", "POST", move, "");
  }

  @Test
  void wholeClusterNeedsDescribeOnEverythingAndFaultsNeedChaosUsers() {
    for (String user : List.of("olga", "tess")) {
      node.addUser(user);
      node.allow(user, "describe", "cluster", "kafka-cluster");
      for (String kind : List.of("topic", "group", "transactional_id")) {
        assertEquals(403, status(user, "GET", "/events", ""));
        node.allow(user, "describe", kind, "*");
      }
      assertEquals(200, status(user, "GET", "/events", ""));
    }
    node.allow("olga", "alter", "cluster", "kafka-cluster");
    assertEquals(403, status("olga", "DELETE", "/faults", ""));
    assertEquals(200, status("tess", "DELETE", "/faults", ""));

    String rule = "?user=olga&operation=describe&kind=topic&name=pay&prefix=true&allows=false";
    node.done("admin", "POST", "/acls" + rule, "");
    eventually(403, () -> status("olga", "GET", "/events", ""));
  }

  @Test
  @InLongRuns
  void groupIsShownOnlyToThoseWhoMayDescribeItAndItsTopics() {
    node.done("admin", "POST", "/groups/payroll/move?to=end&topic=secret", "");
    node.addUser("gina");
    node.allow("gina", "describe", "group", "payroll");
    eventually(true, () -> shows("admin", "/views/groups", "payroll"));
    assertFalse(shows("gina", "/views/groups", "payroll"));
    assertFalse(shows("gina", "/views/group?group=payroll", "secret"));
    node.allow("gina", "describe", "topic", "secret");
    eventually(true, () -> shows("gina", "/views/group?group=payroll", "secret"));

    node.addUser("tom");
    node.allow("tom", "describe", "topic", "secret");
    eventually(true, () -> shows("admin", "/views/topic?topic=secret", "payroll"));
    assertFalse(shows("tom", "/views/topic?topic=secret", "payroll"));
    assertFalse(shows("tom", "/views/topics", "payroll"));
  }

  private static boolean shows(String user, String view, String name) {
    return node.done(user, "GET", view, "").encode().contains(name);
  }

  /** SockJS ends a socket without requests after some seconds; then its owner gets 404 too. */
  @Test
  void socketOfPlainRequestsTakesNoMessagesOfAnotherSession() {
    String own = cookie(node.logIn("admin", "adminadmin"));
    String other = cookie(node.logIn("admin", "adminadmin"));
    String ping = JsonArray.of(JsonObject.of("type", "ping").encode()).encode();
    eventually(
        204,
        () -> {
          String socket = "/live/000/" + UUID.randomUUID();
          assertEquals(200, node.send("POST", socket + "/xhr", "", "Cookie", own).statusCode());
          assertEquals(
              404, node.send("POST", socket + "/xhr_send", ping, "Cookie", other).statusCode());
          return node.send("POST", socket + "/xhr_send", ping, "Cookie", own).statusCode();
        });
  }
}
