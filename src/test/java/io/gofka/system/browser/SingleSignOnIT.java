package io.gofka.system.browser;

import static io.gofka.support.Hang.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.IdentityProvider;
import io.gofka.system.process.Visitor;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes behind one address, a real provider on another site, and Chromium. */
@Needs(Need.IDENTITY_PROVIDER)
@InLongRuns
class SingleSignOnIT {
  @RegisterExtension static final Browser BROWSER = new Browser();

  private static final String BUTTON = "Log in with single sign-on";
  private static final Map<String, String> ADMIN =
      Map.of(
          "Authorization",
          "Basic " + Base64.getEncoder().encodeToString("admin:admin-pw".getBytes(UTF_8)),
          "Content-Type",
          "application/json");

  private final Visitor script = new Visitor(Optional.empty());
  private final AtomicInteger requests = new AtomicInteger();

  @TempDir Path folder;

  private static BrokerSettings secured(String name) {
    return BrokerSettings.ofCluster(name, "256m")
        .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
        .with("authorizer.class.name", "StandardAuthorizer")
        .with("super.users", "User:admin")
        .with("sasl.oauthbearer.clock.skew.seconds", "3600");
  }

  private static Map<String, String> forListeners(IdentityProvider provider) {
    return Map.of(
        "LOGIN_USERS_ADMIN",
        "admin-pw",
        "LOGIN_OAUTH_ISSUER",
        provider.issuer(),
        "LOGIN_OAUTH_AUDIENCE",
        IdentityProvider.AUDIENCE,
        "LOGIN_OAUTH_GROUPS_CLAIM",
        "groups");
  }

  @Test
  void peopleInDifferentGroupsSeeDifferentTopicsInPageCommandLineAndRegistry() throws IOException {
    Map<String, String> variables = new HashMap<>();
    try (IdentityProvider provider = IdentityProvider.start()) {
      variables.putAll(forListeners(provider));
      variables.put("LOGIN_OAUTH_PAGE_CLIENT_ID", IdentityProvider.PAGE_CLIENT);
      variables.put("LOGIN_OAUTH_PAGE_CLIENT_SECRET", IdentityProvider.PAGE_SECRET);
      try (Cluster cluster =
          Cluster.combined(3, secured("sso"), settings -> new GofkaProcess(settings, variables))) {
        cluster.start();
        List<String> pages = cluster.nodes().stream().map(Browser::pageOf).toList();
        createTopics(pages);

        for (var person : Map.of("alice", "payments", "bob", "shipping").entrySet()) {
          String topic = person.getValue() + "-log";
          assertRegistryShows(topic, provider.accessToken(person.getKey()), pages.get(1));
          assertCommandLineShows(topic, person.getKey(), provider, cluster);
        }
        try (PathProxy proxy = PathProxy.withWebSockets(path -> nodeFor(path, pages))) {
          String page = proxy.page().replace("127.0.0.1", "localhost");
          provider.allowRedirects(page, page + "login/callback");
          usePage(page, provider);
          assertEquals(List.of(), proxy.outside());
        }

        String logs = cluster.nodes().stream().map(Broker::log).collect(Collectors.joining());
        assertTrue(logs.contains("not renewed"), logs);
        assertFalse(logs.contains(IdentityProvider.PAGE_SECRET));
        provider.issuedTokens().forEach(token -> assertFalse(logs.contains(token)));
      }
    }
  }

  /** The two steps of a login and the socket reach three different nodes. */
  private URI nodeFor(String path, List<String> pages) {
    int node = List.of("/login/start", "/login/callback", "/live/websocket").indexOf(path);
    return URI.create(pages.get(node >= 0 ? node : requests.incrementAndGet() % pages.size()));
  }

  private void createTopics(List<String> pages) {
    for (String group : List.of("payments", "shipping")) {
      String topic = group + "-log";
      asAdmin(pages.get(0) + "/api/v1/topics", JsonObject.of("name", topic, "partitions", 1));
      var acl = JsonObject.of("user", "Group:" + group, "operation", "read", "kind", "topic");
      asAdmin(pages.get(0) + "/api/v1/acls", acl.put("name", topic));
      asAdmin(
          pages.get(0) + "/registry/subjects/" + topic + "-value/versions",
          JsonObject.of("schema", "\"string\""));
    }
  }

  private void asAdmin(String url, JsonObject body) {
    Await.until(
        "POST " + url,
        () -> {
          var answer = script.send("POST", url, ADMIN, body.encode());
          if (answer.statusCode() != 200) {
            throw new IOException(answer.body());
          }
          return true;
        });
  }

  private void assertRegistryShows(String topic, String token, String page) {
    var bearer = Map.of("Authorization", "Bearer " + token);
    String[] subjects = {""};
    Await.until(
        () -> "only the subject of " + topic + " is listed: " + subjects[0],
        () -> {
          subjects[0] = script.send("GET", page + "/registry/subjects", bearer, "").body();
          return new JsonArray(subjects[0]).equals(JsonArray.of(topic + "-value"));
        });
  }

  private void assertCommandLineShows(
      String topic, String user, IdentityProvider provider, Cluster cluster) {
    output(
        user,
        "profiles add prod -b SASL_PLAINTEXT://%s --issuer %s --issuer-client-id %s"
            .formatted(
                cluster.node(2).bootstrap(), provider.issuer(), IdentityProvider.DEVICE_CLIENT));
    try (ForkedProcess login = command(user, "login")) {
      Await.until(login::err, () -> login.err().contains("Ctrl-C"));
      String url = login.err().lines().findFirst().orElseThrow().substring("Open ".length());
      provider.approveDevice(url, user);
      assertEquals(0, login.await(LIMIT).exitCode(), login.err());
    }
    assertEquals(topic, output(user, "topics --names"));
  }

  private ForkedProcess command(String user, String words) {
    return ForkedProcess.start(
        GofkaProcess.shortLived("200m", List.of(), words.split(" ", -1)),
        Map.of("XDG_CONFIG_HOME", folder.resolve(user).toString(), "GOFKA_PROFILE", "prod"),
        null);
  }

  private String output(String user, String words) {
    try (ForkedProcess command = command(user, words)) {
      ForkedProcess.Result result = command.await(LIMIT);
      assertEquals(0, result.exitCode(), result.all());
      return result.out().strip();
    }
  }

  private static void usePage(String page, IdentityProvider provider) {
    BROWSER.expectHost("localhost");
    BROWSER.expectError("WebSocket");
    BROWSER.expectError("401");
    provider.setTokenSeconds(2);
    BROWSER.open(page + "topics");
    BROWSER.see("With your company account or a password.");
    BROWSER.click(Kind.BUTTON, BUTTON);
    BROWSER.click(Kind.BUTTON, "Cancel");
    BROWSER.see("The provider has refused the login: access_denied");

    logIn("alice");
    seeOnly("payments-log", "shipping-log");
    assertEquals(page + "topics", BROWSER.url());
    assertEquals(
        List.of("", 0L, 0L),
        BROWSER.run("return [document.cookie, sessionStorage.length, localStorage.length]"));
    BROWSER.click(Kind.BUTTON, "Log out");
    BROWSER.click(Kind.BUTTON, "Continue");

    logIn("bob");
    BROWSER.click(Kind.LINK, "Topics");
    seeOnly("shipping-log", "payments-log");
    provider.setGroups("bob", List.of("payments"));
    seeOnly("payments-log", "shipping-log");
    provider.block("bob");
    BROWSER.see(BUTTON);
  }

  private static void logIn(String user) {
    BROWSER.click(Kind.BUTTON, BUTTON);
    BROWSER.type("Name", user);
    BROWSER.type("Password", IdentityProvider.passwordOf(user));
    BROWSER.click(Kind.BUTTON, "Continue");
  }

  private static void seeOnly(String topic, String other) {
    BROWSER.see(topic);
    assertFalse(BROWSER.text().contains(other), BROWSER.text());
  }

  @Test
  void nodeWithoutSingleSignOnLoadsNoneOfItsClasses() throws IOException {
    Path loaded = folder.resolve("loaded.txt");
    BrokerSettings settings = secured("no-sso").withJvmOption("-Xlog:class+load:file=" + loaded);
    try (IdentityProvider provider = IdentityProvider.start();
        Cluster cluster =
            Cluster.combined(1, settings, own -> new GofkaProcess(own, forListeners(provider)))) {
      cluster.start();
      BROWSER.open(Browser.pageOf(cluster.node(1)));
      BROWSER.type("User", "admin");
      assertFalse(BROWSER.text().contains(BUTTON));
      BROWSER.type("Password", "admin-pw");
      BROWSER.click(Kind.BUTTON, "Log in");
      BROWSER.expectError("WebSocket");
      BROWSER.see("Log out");
      BROWSER.expectErrorFromNowOn("status of 401"); // The page may still be connecting.
      BROWSER.click(Kind.BUTTON, "Log out");
      BROWSER.see("With the same user as a Kafka client.");
      cluster.stop();
    }
    List<String> classes = Files.readAllLines(loaded);
    assertTrue(classes.stream().anyMatch(line -> line.contains("dashboard.login.Session ")));
    String ofFeature = ".* io\\.gofka\\S*(\\.sso\\.|SingleSignOn|login\\.Provider|IdToken).*";
    assertEquals(List.of(), classes.stream().filter(line -> line.matches(ofFeature)).toList());
  }
}
