package io.gofka.system.security;

import static io.gofka.support.Hang.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.NetworkNamespaces;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The HTTP server of a node on a host of its own, open at all addresses as in the image. */
@Needs(Need.NETWORK_NAMESPACES)
@InLongRuns
class PageFromOtherHostsIT {
  private static final String BASIC =
      "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(UTF_8));

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private NetworkNamespaces network;
  private ForkedProcess node;

  @BeforeEach
  void createNetwork() {
    network = NetworkNamespaces.create(1);
  }

  @AfterEach
  void close() {
    if (node != null) {
      node.close();
    }
    if (network != null) {
      network.close();
    }
  }

  /** Runs on the node's host. */
  private ForkedProcess gofka(Map<String, String> environment, String... arguments) {

    return ForkedProcess.start(
        network.on(1, GofkaProcess.shortLived("128m", List.of(), arguments)), environment, null);
  }

  private void start(Map<String, String> settings) {
    Map<String, String> environment = new HashMap<>(settings);
    environment.put("SERVER_DATA_DIR", TestFolders.create("page").toString());
    environment.put("HTTP_ADDRESS", "0.0.0.0");
    environment.put("KAFKA_LISTENERS", "SASL_PLAINTEXT://0.0.0.0:9092");
    environment.put("LOGIN_USERS_ANN", "secret");
    node = gofka(environment, "server");
    Await.until(() -> node.out() + node.err(), () -> log().contains(" is ready for "));
  }

  private String log() {
    return node.out() + node.err();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://" + network.address(1) + ":8080" + path))
        .timeout(LIMIT);
  }

  private HttpRequest.Builder login() {
    return request("/api/v1/session")
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString("{\"user\":\"ann\",\"password\":\"secret\"}"));
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return http.send(request.build(), BodyHandlers.ofString());
  }

  @Test
  void passwordsAreRefusedOverPlainHttpButHealthAndMetricsAreServed() throws Exception {
    start(Map.of());
    for (var request :
        List.of(
            login(),
            request("/api/v1/topics"),
            request("/api/v1/topics").header("Authorization", BASIC))) {
      HttpResponse<String> refused = send(request);
      assertEquals(403, refused.statusCode(), refused.body());
      assertTrue(refused.body().contains("http.behind_proxy"), refused.body());
      assertEquals(List.of(), refused.headers().allValues("WWW-Authenticate"));
    }
    assertTrue(
        send(request("/api/v1/session")).body().contains("http.tls"), "so the form is hidden");
    for (String path :
        List.of("/health/live", "/health/ready", "/metrics", "/health/before-stop")) {
      assertEquals(200, send(request(path)).statusCode(), path);
    }
    assertTrue(!log().contains("This node may stop now"), "another host takes no permit");

    node.terminate();
    assertEquals(143, node.await(LIMIT).exitCode());
    assertTrue(log().matches("(?s).*This node may stop now.*Gofka has stopped.*"), this::log);
  }

  @Test
  void passwordsAreTakenBehindAProxy() throws Exception {
    start(Map.of("HTTP_BEHIND_PROXY", "true", "HTTP_METRICS_LOGIN", "true"));
    assertEquals(200, send(login()).statusCode());
    assertEquals(401, send(request("/health/ready")).statusCode());
    for (String path : List.of("/api/v1/topics", "/health/ready")) {
      assertEquals(200, send(request(path).header("Authorization", BASIC)).statusCode(), path);
    }
  }

  @Test
  void commandLineLogsInOnlyOverLoopback() {
    start(Map.of("CHAOS_ENABLED", "true", "CHAOS_USERS", "ann"));
    var login = Map.of("GOFKA_USER", "ann", "GOFKA_PASSWORD", "secret");
    try (var own = gofka(login, "chaos", "undo", "--page", "http://127.0.0.1:8080");
        var other =
            gofka(login, "chaos", "undo", "--page", "http://" + network.address(1) + ":8080")) {
      var done = own.await(LIMIT);
      assertEquals(0, done.exitCode(), done::all);
      var refused = other.await(LIMIT);
      assertEquals(1, refused.exitCode());
      assertTrue(refused.all().contains("http.tls"), refused::all);
    }
  }
}
