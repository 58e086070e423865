package io.gofka.dashboard.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gofka.node.login.TestHttpServer;
import io.gofka.platform.security.oauth.TestKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An OpenID provider on this machine whose token endpoint answers what the test says. */
final class ScriptedProvider implements AutoCloseable {
  static final String CLIENT = "page";

  final TestKey key = TestKey.create("key", "EC", 256);

  /** The header Authorization and the body of each request for tokens. */
  final List<String> tokenRequests = new CopyOnWriteArrayList<>();

  /** The paths that no client should ask for. */
  final List<String> strayRequests = new CopyOnWriteArrayList<>();

  final JsonObject description;
  volatile int status = 200;
  volatile String answer = "";

  private final HttpServer server = TestHttpServer.plain();

  ScriptedProvider() {
    description =
        JsonObject.of("issuer", url(), "jwks_uri", url() + "/keys")
            .put("authorization_endpoint", url() + "/auth?policy=staff")
            .put("token_endpoint", url() + "/token")
            .put("end_session_endpoint", url() + "/logout");
    server.createContext("/", this::answer);
    server.start();
  }

  String url() {
    return TestHttpServer.url(server);
  }

  /** Claims of alice that are valid for an hour. */
  JsonObject claims(String audience) {
    long now = System.currentTimeMillis() / 1_000;
    return JsonObject.of("iss", url(), "aud", audience, "sub", "alice", "exp", now + 3_600);
  }

  private void answer(HttpExchange exchange) throws IOException {
    switch (exchange.getRequestURI().getPath()) {
      case "/.well-known/openid-configuration" -> send(exchange, 200, description.encode());
      case "/keys" -> send(exchange, 200, TestKey.keySet(key).encode());
      case "/token" -> {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        tokenRequests.add(exchange.getRequestHeaders().getFirst("Authorization") + " " + body);
        exchange.getResponseHeaders().add("Location", url() + "/elsewhere");
        send(exchange, status, answer);
      }
      default -> {
        strayRequests.add(exchange.getRequestURI().getPath());
        send(exchange, 404, "");
      }
    }
  }

  private static void send(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
