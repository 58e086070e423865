package io.gofka.mirror.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gofka.common.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** AssumeRole of Amazon's STS, on this machine. It gives the keys ROLE1, ROLE2 and so on. */
public final class TestSts implements AutoCloseable {
  /** Of each request: the id of its key, its region, and its form. */
  public final List<String> requests = new CopyOnWriteArrayList<>();

  public volatile boolean refuses;

  private final HttpServer server;
  private final Clock clock;
  private final Duration lifetime;
  private int given;

  public TestSts(Clock clock, Duration lifetime) throws IOException {
    this.clock = clock;
    this.lifetime = lifetime;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  /** The secret key for any key's id. */
  public static String secretOf(String keyId) {
    return "hush/" + keyId + "+secret";
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String[] scope =
        exchange.getRequestHeaders().getFirst("Authorization").split("Credential=|/", -1);
    String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    requests.add(scope[1] + " " + scope[3] + " " + URLDecoder.decode(form, UTF_8));
    boolean isRefused = refuses;
    try (exchange) {
      exchange.sendResponseHeaders(isRefused ? 403 : 200, 0);
      exchange.getResponseBody().write((isRefused ? refusal(scope[1]) : keys()).getBytes(UTF_8));
    }
  }

  private static String refusal(String keyId) {
    return "<ErrorResponse><Error><Code>AccessDenied</Code><Message>not for %s</Message></Error></ErrorResponse>"
        .formatted(secretOf(keyId));
  }

  private String keys() {
    String id = "ROLE" + ++given;
    return """
        <AssumeRoleResponse><AssumeRoleResult><Credentials>
        <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey>
        <SessionToken>hush/+session=</SessionToken><Expiration>%s</Expiration>
        </Credentials></AssumeRoleResult></AssumeRoleResponse>
        """
        .formatted(id, secretOf(id), Instant.ofEpochMilli(clock.timestampMs()).plus(lifetime));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
