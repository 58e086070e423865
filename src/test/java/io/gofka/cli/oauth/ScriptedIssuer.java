package io.gofka.cli.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gofka.node.login.TestHttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** An issuer on this machine whose answers a test chooses. Other answers are the usual answers. */
public final class ScriptedIssuer implements AutoCloseable {
  static final String DISCOVERY = "/.well-known/openid-configuration";
  static final String DEVICE = "/device";
  static final String REVOKE = "/revoke";
  public static final String TOKEN = "/token";

  /** Answers one request. */
  @FunctionalInterface
  public interface Reply {
    void send(HttpExchange exchange) throws IOException;
  }

  /** The path of each request, followed by its sorted form fields. */
  public final List<String> requests = new CopyOnWriteArrayList<>();

  /** While this isn't complete, the issuer holds its answers back. */
  public volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

  private final HttpServer server = TestHttpServer.plain();
  private final Map<String, Queue<Reply>> script = new ConcurrentHashMap<>();
  private int issued;

  public ScriptedIssuer() {
    server.createContext("/", this::answer);
    server.start();
  }

  public String url() {
    return TestHttpServer.url(server);
  }

  void next(String path, Reply... replies) {
    script.computeIfAbsent(path, absent -> new ConcurrentLinkedQueue<>()).addAll(List.of(replies));
  }

  /** The next answer is the usual answer with one field changed. */
  void nextWith(String path, String field, Object value) {
    next(path, exchange -> reply(200, usual(path).put(field, value).encode()).send(exchange));
  }

  static Reply error(String code) {
    return reply(400, JsonObject.of("error", code).encode());
  }

  static Reply reply(int status, String body) {
    return exchange -> {
      try (exchange) {
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(body.getBytes(UTF_8));
      }
    };
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    Map<String, String> fields = new TreeMap<>();
    for (String field :
        new String(exchange.getRequestBody().readAllBytes(), UTF_8).split("&", -1)) {
      String[] parts = field.split("=", 2);
      if (parts.length == 2) {
        fields.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
      }
    }
    requests.add(path + fields);
    gate.join();
    Reply scripted = script.getOrDefault(path, new ConcurrentLinkedQueue<>()).poll();
    (scripted == null ? reply(200, usual(path).encode()) : scripted).send(exchange);
  }

  /** Tokens are numbered from 1 on, and last 100 seconds. */
  private JsonObject usual(String path) {
    return switch (path) {
      case DISCOVERY ->
          JsonObject.of(
              "issuer", url(),
              "device_authorization_endpoint", url() + DEVICE,
              "token_endpoint", url() + TOKEN,
              "revocation_endpoint", url() + REVOKE);
      case DEVICE ->
          JsonObject.of(
              "device_code",
              "device-code",
              "user_code",
              "ABCD",
              "verification_uri",
              url() + "/approve",
              "expires_in",
              600,
              "interval",
              1);
      case TOKEN -> {
        issued++;
        yield JsonObject.of(
            "access_token",
            "access-" + issued,
            "refresh_token",
            "refresh-" + issued,
            "token_type",
            "bearer",
            "expires_in",
            100);
      }
      default -> new JsonObject();
    };
  }

  @Override
  public void close() {
    gate.complete(null);
    server.stop(0);
  }
}
