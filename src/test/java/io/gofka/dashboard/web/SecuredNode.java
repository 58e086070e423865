package io.gofka.dashboard.web;

import static io.gofka.support.Hang.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.TestNode;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** A node in this JVM whose page is asked over HTTP. The password of a user is its name twice. */
public final class SecuredNode implements AutoCloseable {
  /** Settings of a node whose only listener needs a login, with the super user admin. */
  public static final String LOCKED =
      """
      login.users: {admin: adminadmin}
      kafka.listeners: SASL_PLAINTEXT://127.0.0.1:0
      kafka.authorizer.class.name: org.apache.kafka.metadata.authorizer.StandardAuthorizer
      kafka.super.users: User:admin
      """;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final TestNode node = new TestNode().without("kafka.listeners").with("http.port", 0);

  public SecuredNode(Path folder, String settings) {
    try {
      node.with("server.data_dir", folder.resolve("data")).withYaml(settings).start();
    } catch (RuntimeException refused) {
      node.close();
      throw refused;
    }
  }

  TestNode node() {
    return node;
  }

  public URI page() {
    return node.running().page().orElseThrow();
  }

  /**
   * @param headers names and values in turn
   */
  HttpResponse<String> send(String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(page().resolve(path))
            .timeout(LIMIT)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  /** A request to any path, with Basic authentication. The body is sent as it is. */
  HttpResponse<String> sendAs(String user, String method, String path, String type, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(page().resolve(path))
            .timeout(LIMIT)
            .header("Content-Type", type)
            .header("Authorization", basic(user, user + user))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
  }

  static String basic(String user, String password) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ':' + password).getBytes(UTF_8));
  }

  /** A call of the HTTP API, with Basic authentication. Single quotes stand for double ones. */
  public HttpResponse<String> as(String user, String method, String path, String body) {
    return send(method, HttpApi.PATH + path, body, "Authorization", basic(user, user + user));
  }

  /** The same, which must succeed. */
  public JsonObject done(String user, String method, String path, String body) {
    HttpResponse<String> response = as(user, method, path, body);
    assertEquals(200, response.statusCode(), response.body());
    return new JsonObject(response.body());
  }

  public void addUser(String user) {
    done("admin", "PUT", "/users/" + user, "{'password':'" + user + user + "'}");
  }

  /** Adds a rule, and waits until the authorizer has it. */
  public void allow(String user, String operation, String kind, String name) {
    String rule = "?user=%s&operation=%s&kind=%s&name=%s".formatted(user, operation, kind, name);
    done("admin", "POST", "/acls" + rule, "");
    eventually(true, () -> done("admin", "GET", "/permission" + rule, "").getBoolean("allowed"));
  }

  HttpResponse<String> logIn(String user, String password) {
    return send("POST", LoginRoutes.PATH, "{'user':'" + user + "','password':'" + password + "'}");
  }

  static String cookie(HttpResponse<String> login) {
    return login.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
  }

  TestBrowser browser(Vertx vertx, String cookie) {
    return new TestBrowser(
        vertx,
        new WebSocketConnectOptions()
            .setHost("127.0.0.1")
            .setPort(page().getPort())
            .setURI("/live/websocket")
            .addHeader("Origin", "http://" + page().getAuthority())
            .addHeader("Cookie", cookie));
  }

  static <T> void eventually(T expected, Supplier<T> actual) {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    T last = actual.get();
    while (!expected.equals(last) && System.nanoTime() < deadline) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
      last = actual.get();
    }
    assertEquals(expected, last);
  }

  @Override
  public void close() {
    node.close();
  }
}
