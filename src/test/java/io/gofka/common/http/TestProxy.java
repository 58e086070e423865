package io.gofka.common.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.node.TestVertx;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP proxy with a login. All its tunnels lead to the same port of this machine. */
public final class TestProxy implements AutoCloseable {
  public static final String USER = "gofka";
  public static final String PASSWORD = "hush";

  /** Java refuses MD5, the default algorithm. */
  private static final String DIGEST_CHALLENGE =
      "Digest realm=\"r\", nonce=\"n\", algorithm=SHA-256";

  /** What the proxy does with a request. */
  public enum Mode {
    TUNNEL,
    REFUSE,
    SILENT
  }

  /** Method and target of each request. */
  public final List<String> requests = new CopyOnWriteArrayList<>();

  public volatile Mode mode = Mode.TUNNEL;

  /** In place of Basic, as in RFC 2069. */
  public volatile boolean demandsDigest;

  private final Vertx vertx = TestVertx.create(new VertxOptions().setEventLoopPoolSize(1));
  private final NetClient client = vertx.createNetClient();
  private final int targetPort;
  private final int port;

  public TestProxy(int targetPort) {
    this.targetPort = targetPort;
    port =
        vertx
            .createHttpServer()
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
  }

  public int port() {
    return port;
  }

  /** For HTTPS_PROXY. */
  public String url() {
    return "http://" + USER + ":" + PASSWORD + "@127.0.0.1:" + port;
  }

  private void answer(HttpServerRequest request) {
    requests.add(request.method() + " " + request.uri());
    if (!hasLogin(request)) {
      if (demandsDigest) {
        request.response().putHeader("Proxy-Authenticate", DIGEST_CHALLENGE);
      }
      request.response().setStatusCode(407).end();
    } else if (mode == Mode.REFUSE || !request.method().equals(HttpMethod.CONNECT)) {
      request.response().setStatusCode(403).end();
    } else if (mode == Mode.TUNNEL) {
      request.pause();
      client
          .connect(targetPort, "127.0.0.1")
          .onSuccess(far -> request.toNetSocket().onSuccess(near -> join(near, far)));
    }
  }

  private boolean hasLogin(HttpServerRequest request) {
    String given = String.valueOf(request.getHeader("Proxy-Authorization"));
    if (!demandsDigest) {
      byte[] login = (USER + ":" + PASSWORD).getBytes(UTF_8);
      return given.equals("Basic " + Base64.getEncoder().encodeToString(login));
    }
    String uri = given.replaceFirst(".* uri=\"([^\"]*)\".*", "$1");
    return given.contains(
        hash(hash(USER + ":r:" + PASSWORD) + ":n:" + hash(request.method() + ":" + uri)));
  }

  private static String hash(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException missing) {
      throw new AssertionError(missing);
    }
  }

  private static void join(NetSocket near, NetSocket far) {
    near.pipeTo(far);
    far.pipeTo(near);
  }

  @Override
  public void close() {
    vertx.close().await();
  }
}
