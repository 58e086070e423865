package io.gofka.node.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gofka.platform.security.oauth.TestKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** An issuer of bearer tokens on this machine. */
public final class TestIssuer implements AutoCloseable {
  private final HttpServer server;
  private volatile TestKey key = TestKey.create("first", "EC", 256);

  public TestIssuer() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    switch (exchange.getRequestURI().getPath()) {
      case "/.well-known/openid-configuration" ->
          send(exchange, 200, JsonObject.of("issuer", url(), "jwks_uri", url() + "/keys").encode());
      case "/keys" -> send(exchange, 200, TestKey.keySet(key).encode());
      case "/large" -> send(exchange, 200, " ".repeat(KeyDownload.MAX_BYTES + 1));
      case "/page" -> send(exchange, 200, "<html>");
      case "/silent" -> exchange.sendResponseHeaders(200, 10);
      default -> {
        exchange.getResponseHeaders().add("Location", url() + "/keys");
        send(exchange, 302, "moved");
      }
    }
  }

  private static void send(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Replaces the key. */
  public void rotate() {
    key = TestKey.create(key.id() + "+", "EC", 256);
  }

  /** A token for the audience "kafka" that expires in so many seconds. */
  public String token(String user, long seconds) {
    long now = System.currentTimeMillis() / 1000;
    return key.sign(
        "ES256", JsonObject.of("iss", url(), "aud", "kafka", "sub", user, "exp", now + seconds));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
