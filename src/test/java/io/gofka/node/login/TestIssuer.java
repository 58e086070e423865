package io.gofka.node.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gofka.common.http.IssuerHttp;
import io.gofka.platform.security.oauth.TestKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** An issuer of bearer tokens on this machine. */
public final class TestIssuer implements AutoCloseable {
  public static final String SECRET = "hush +one";

  /** The bodies of the requests at {@code /token}. */
  public final List<String> tokenRequests = new CopyOnWriteArrayList<>();

  /** The lifetimes of the next tokens. Later tokens live for {@link #tokenSeconds}. */
  public final Queue<Long> nextTokenSeconds = new ConcurrentLinkedQueue<>();

  public volatile long tokenSeconds = 3_600;
  public volatile boolean givesTokens = true;

  private final HttpServer server;
  private volatile TestKey key = TestKey.create("first", "EC", 256);

  public TestIssuer() {
    this(TestHttpServer.plain());
  }

  public TestIssuer(HttpServer server) {
    this.server = server;
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    switch (exchange.getRequestURI().getPath()) {
      case "/.well-known/openid-configuration" ->
          send(exchange, 200, JsonObject.of("issuer", url(), "jwks_uri", url() + "/keys").encode());
      case "/keys" -> send(exchange, 200, TestKey.keySet(key).encode());
      case "/token" -> giveToken(exchange);
      case "/large" -> send(exchange, 200, " ".repeat(IssuerHttp.MAX_BYTES + 1));
      case "/page" -> send(exchange, 200, "<html>");
      case "/silent" -> exchange.sendResponseHeaders(200, 10);
      default -> {
        exchange.getResponseHeaders().add("Location", url() + "/keys");
        send(exchange, 302, "moved");
      }
    }
  }

  /** By client credentials, to any client with {@link #SECRET}. */
  private void giveToken(HttpExchange exchange) throws IOException {
    tokenRequests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    String basic = exchange.getRequestHeaders().getFirst("Authorization").split(" ", 2)[1];
    String[] login = new String(Base64.getDecoder().decode(basic), UTF_8).split(":", 2);
    if (!givesTokens) {
      send(exchange, 503, "<html>");
    } else if (login[1].equals(SECRET)) {
      String token =
          token(login[0], Objects.requireNonNullElse(nextTokenSeconds.poll(), tokenSeconds));
      send(exchange, 200, JsonObject.of("access_token", token).encode());
    } else {
      var error = JsonObject.of("error", "invalid_client", "error_description", "not " + login[1]);
      send(exchange, 401, error.encode());
    }
  }

  private static void send(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  public String url() {
    return TestHttpServer.url(server);
  }

  /** Replaces the key. */
  public void rotate() {
    key = TestKey.create(key.id() + "+", "EC", 256);
  }

  /** A token for the audience "kafka" that expires in so many seconds. */
  public String token(String user, long seconds) {
    long now = System.currentTimeMillis() / 1000;
    return key.sign(
        "ES256",
        JsonObject.of("iss", url(), "aud", "kafka", "sub", user, "iat", now, "exp", now + seconds));
  }

  /** A token for an hour with further claims. */
  public String tokenWith(String user, JsonObject claims) {
    long expires = System.currentTimeMillis() / 1000 + 3_600;
    return key.sign(
        "ES256",
        JsonObject.of("iss", url(), "aud", "kafka", "sub", user, "exp", expires).mergeIn(claims));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
