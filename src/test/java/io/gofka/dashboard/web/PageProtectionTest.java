package io.gofka.dashboard.web;

import static io.gofka.dashboard.web.SecuredNode.basic;
import static io.gofka.dashboard.web.SecuredNode.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.chaos.ChaosCommand;
import io.gofka.common.http.RestAddress;
import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TlsSettings;
import io.gofka.node.TestVertx;
import io.gofka.schema.RegistryException;
import io.gofka.schema.rest.RegistryAddress;
import io.gofka.schema.rest.RemoteRegistry;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Ports;
import io.vertx.core.Vertx;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Settings of the HTTP server that each need a node of their own. */
@InCi
class PageProtectionTest {
  private static final String OPEN = "kafka.listeners: PLAINTEXT://127.0.0.1:0\n";

  @TempDir Path folder;

  @Test
  void withoutUsersEverythingIsClosedAndTheAnswerSaysWhatToDo() {
    try (SecuredNode node = new SecuredNode(folder, OPEN + "http.metrics_login: true\n")) {
      for (String path : List.of("/api/v1/topics", "/metrics", "/health/before-stop")) {
        HttpResponse<String> refused = node.send("GET", path, "");
        assertEquals(401, refused.statusCode(), path);
        assertTrue(refused.body().contains("login.users"), refused.body());
      }
    }
  }

  @Test
  void proxyGetsThePageButNeitherMetricsNorHealth() {
    String settings = "http.metrics_by_proxy: false\nhttp.hosts: [localhost]\n";
    try (SecuredNode node = new SecuredNode(folder, OPEN + settings)) {
      String byName = "http://LocalHost:" + node.page().getPort();
      for (String path : List.of("/metrics", "/health/live", "/api/v1/topics")) {
        int byProxy = path.startsWith("/api") ? 200 : 403;
        assertEquals(200, node.send("GET", path, "").statusCode(), path);
        assertEquals(byProxy, node.send("GET", byName + path, "").statusCode(), path);
        assertEquals(
            byProxy, node.send("GET", path, "", "X-Forwarded-For", "192.0.2.1").statusCode(), path);
      }
    }
  }

  @Test
  @InLongRuns
  void metricsNeedDescribeOnEverythingAndHealthOnlyALogin() {
    try (SecuredNode node =
        new SecuredNode(folder, SecuredNode.LOCKED + "http.metrics_login: true\n")) {
      node.addUser("probe");
      String probe = basic("probe", "probeprobe");
      assertEquals(200, node.send("GET", "/health/live", "", "Authorization", probe).statusCode());
      assertEquals(403, node.send("GET", "/metrics", "", "Authorization", probe).statusCode());
      assertEquals(
          200,
          node.send("GET", "/metrics", "", "Authorization", basic("admin", "adminadmin"))
              .statusCode());
    }
  }

  @Test
  @InLongRuns
  void withoutCommandsSchemasAreOnlyReadAndTheRefusalSaysWhatToDo() {
    try (SecuredNode node = new SecuredNode(folder, OPEN + "http.commands: false\n")) {
      HttpResponse<String> refused =
          node.send("POST", "/registry/subjects/s/versions", "{'schema':'[]'}");

      assertEquals(403, refused.statusCode());
      assertTrue(refused.body().contains("set http.commands: true"), refused.body());
      assertEquals("[]", node.send("GET", "/registry/subjects", "").body());
    }
  }

  @Test
  void registryTakesSchemasWhileThePageTakesNoCommands() {
    String settings = "http.commands: false\nhttp.registry_changes: true\n";
    try (SecuredNode node = new SecuredNode(folder, OPEN + settings)) {
      // More than a request for figures may have.
      String schema = "{'schema':'[]" + " ".repeat(200_000) + "'}";

      assertEquals(200, node.send("POST", "/registry/subjects/s/versions", schema).statusCode());
      assertEquals(403, node.send("DELETE", "/api/v1/topics/_schemas", "").statusCode());
      assertEquals("[\"s\"]", node.send("GET", "/registry/subjects", "").body());
    }
  }

  @Test
  @InLongRuns
  void registryCanBeClosedWhileThePageTakesCommands() {
    try (SecuredNode node = new SecuredNode(folder, OPEN + "http.registry_changes: false\n")) {
      HttpResponse<String> refused =
          node.send("POST", "/registry/subjects/s/versions", "{'schema':'[]'}");

      assertEquals(403, refused.statusCode());
      assertTrue(refused.body().contains("set http.registry_changes: true"), refused.body());
    }
  }

  @Test
  void tlsWithoutAKeyStopsTheStart() {
    CompletionException stopped =
        assertThrows(
            CompletionException.class, () -> new SecuredNode(folder, OPEN + "http.tls: true\n"));
    assertTrue(stopped.getMessage().contains("ssl.keystore.location"), stopped.getMessage());
  }

  @Test
  @InLongRuns
  void httpsFollowsItsFileAndServesTheCommandLine() throws IOException {
    Instant from = Instant.now().minus(Duration.ofDays(1));
    Instant until = from.plus(Duration.ofDays(3));
    CertificateAuthority authority = new CertificateAuthority("CN=ca", from, until);
    Path ca = Files.writeString(folder.resolve("ca.pem"), authority.identity().chainPem());
    Identity first = authority.issue("CN=first", List.of("127.0.0.1"), from, until);
    Path keys = Files.writeString(folder.resolve("node.pem"), first.keyPem() + first.chainPem());
    String tls = "http.tls: true\nkafka.ssl.keystore.location: " + keys + "\n";
    try (SecuredNode node = new SecuredNode(folder, SecuredNode.LOCKED + tls)) {
      HttpResponse<String> login = logIn(node, ca);
      assertEquals("CN=first", subject(login));
      assertTrue(login.headers().firstValue("Set-Cookie").orElseThrow().contains("Secure"));

      RestAddress address =
          RegistryAddress.of(node.page() + "registry").withLogin("admin", "adminadmin");
      Vertx vertx = TestVertx.create();
      RestAddress trusting = address.withTrust(new PemTrustOptions().addCertPath(ca.toString()));
      assertEquals(List.of(), new RemoteRegistry(vertx, trusting).subjects("", false).await());
      RegistryException untrusted =
          assertThrows(
              RegistryException.class, new RemoteRegistry(vertx, address).schema(1)::await);
      assertTrue(untrusted.getMessage().contains("not signed by a CA"), untrusted.getMessage());
      vertx.close().await();

      Path password = Files.writeString(folder.resolve("password"), "adminadmin");
      String page = "undo --page " + node.page() + " --tls-ca " + ca;
      assertTrue(chaos(1, page).contains("--user"));
      chaos(0, page + " --user admin --password-file " + password);

      Identity second = authority.issue("CN=second", List.of("127.0.0.1"), from, until);
      Files.writeString(keys, second.keyPem() + second.chainPem());
      eventually("CN=second", () -> subject(logIn(node, ca)));
    }
  }

  private static String chaos(int exitCode, String arguments) {
    StringWriter printed = new StringWriter();
    PrintWriter both = new PrintWriter(printed, true);
    int actual =
        new CommandLine(new ChaosCommand())
            .setOut(both)
            .setErr(both)
            .execute(arguments.split(" ", -1));
    assertEquals(exitCode, actual, printed.toString());
    return printed.toString();
  }

  /** With a new connection that resumes no TLS session. */
  private static HttpResponse<String> logIn(SecuredNode node, Path ca) {
    SSLContext trusting =
        FileTls.load(TlsSettings.of(Map.of("ssl.truststore.location", ca.toString())), "The test")
            .current()
            .context();
    HttpRequest request =
        HttpRequest.newBuilder(node.page().resolve(LoginRoutes.PATH))
            .header("Content-Type", "application/json")
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    "{\"user\":\"admin\",\"password\":\"adminadmin\"}"))
            .build();
    return HttpClient.newBuilder()
        .sslContext(trusting)
        .build()
        .sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .join();
  }

  private static String subject(HttpResponse<String> response) {
    try {
      return response.sslSession().orElseThrow().getPeerPrincipal().getName();
    } catch (IOException unverified) {
      throw new AssertionError(unverified);
    }
  }

  @Test
  @InLongRuns
  void pageOfAControllerActsAsItsUserAtAnotherNode() throws IOException {
    int port = Ports.free();
    String shared =
        SecuredNode.LOCKED.replaceAll("kafka.listeners.*\n", "") + "server.address: 127.0.0.1\n";
    String broker =
        "server.node_id: b\nserver.roles: broker\nserver.port: %d\nkafka.listeners: SASL_PLAINTEXT://127.0.0.1:0\n"
                .formatted(Ports.free())
            + "broker.controller_address: 127.0.0.1:"
            + port;
    try (SecuredNode page =
            new SecuredNode(
                folder.resolve("c"),
                shared + "server.node_id: c\nserver.roles: controller\nserver.port: " + port);
        SecuredNode other = new SecuredNode(folder.resolve("b"), shared + broker)) {
      other.done("admin", "POST", "/topics", "{'name':'orders','partitions':1}");
      page.addUser("ann");
      page.allow("ann", "write", "topic", "orders");
      page.allow("ann", "read", "topic", "orders");
      String record = "/topics/orders/partitions/0/records/0";
      eventually(404, () -> other.as("ann", "GET", record, "").statusCode());
      page.done("ann", "POST", "/topics/orders/records", "{'value':'passed on'}");
      assertTrue(page.done("ann", "GET", record, "").encode().contains("passed on"));

      String ann = basic("ann", "annann");
      String versions = "/registry/subjects/orders-value/versions";
      page.send("POST", versions, "{'schema':'[]'}", "Authorization", ann);
      assertEquals("[1]", page.send("GET", versions, "", "Authorization", ann).body());
      assertTrue(
          page.send("GET", versions + "/2", "", "Authorization", ann).body().contains("40402"));

      page.done("admin", "POST", "/traffic/producers", "{'id':'p','topic':'orders','node':'b'}");
      eventually(200, () -> page.as("ann", "GET", record.replaceAll("0$", "1"), "").statusCode());
    }
  }

  @Test
  void pageOfAControllerNeedsALoginOnceABrokerDoes() throws IOException {
    String port = "" + Ports.free();
    String controller =
        "server: {node_id: c, roles: controller, address: 127.0.0.1, port: " + port + "}\n";
    String broker =
        """
        server: {node_id: b, roles: broker, address: 127.0.0.1, port: %d}
        broker.controller_address: 127.0.0.1:%s
        kafka.listeners: CLIENT://127.0.0.1:0
        kafka.listener.security.protocol.map: CLIENT:SASL_PLAINTEXT
        kafka.inter.broker.listener.name: CLIENT
        """
            .formatted(Ports.free(), port);
    try (SecuredNode page = new SecuredNode(folder.resolve("c"), controller)) {
      assertEquals(200, page.send("GET", "/api/v1/topics", "").statusCode());
      try (SecuredNode locked = new SecuredNode(folder.resolve("b"), broker)) {
        assertEquals(401, locked.send("GET", "/api/v1/topics", "").statusCode());
        eventually(401, () -> page.send("GET", "/api/v1/topics", "").statusCode());
      }
    }
  }
}
