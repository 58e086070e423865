package io.gofka.common.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.gofka.client.connection.ClientThreads;
import io.gofka.common.http.IssuerHttp.Limits;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TestCertificates;
import io.gofka.common.tls.TlsSettings;
import io.gofka.node.login.TestHttpServer;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests for tokens that only the JDK can send. */
@InCi
class JdkRequestTest {
  private static final TestCertificates CA = new TestCertificates("Company");
  private static final FileTls TRUST = FileTls.load(TlsSettings.of(CA.trusting()), "The test");

  private final HttpServer server = TestHttpServer.encrypted(CA.trusting(CA.node("issuer")), false);
  private final String closed = "127.0.0.1:" + Ports.free();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final TestProxy proxy = new TestProxy(server.getAddress().getPort());
  private final Properties properties = new Properties();
  private final Authenticator authenticator = Authenticator.getDefault();
  private final SSLSocketFactory factory = HttpsURLConnection.getDefaultSSLSocketFactory();
  private final HostnameVerifier verifier = HttpsURLConnection.getDefaultHostnameVerifier();
  private Proxy selected = new Proxy(Proxy.Type.HTTP, loopback(proxy.port()));
  private Optional<FileTls> tls = Optional.of(TRUST);

  @BeforeEach
  void start() {
    proxy.demandsDigest = true;
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            received.add(
                exchange.getRequestHeaders().getFirst("Authorization")
                    + " "
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            String path = exchange.getRequestURI().getPath();
            exchange.sendResponseHeaders(path.equals("/refuse") ? 401 : 200, 0);
            String body = path.equals("/large") ? " ".repeat(20_000) : "{\"error\":\"none\"}";
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
    server.start();
  }

  @AfterEach
  void stop() {
    Authenticator.setDefault(authenticator);
    HttpsURLConnection.setDefaultSSLSocketFactory(factory);
    HttpsURLConnection.setDefaultHostnameVerifier(verifier);
    System.clearProperty("socksProxyVersion");
    proxy.close();
    server.stop(0);
  }

  private static InetSocketAddress loopback(int port) {
    return InetSocketAddress.createUnresolved("127.0.0.1", port);
  }

  private IssuerAnswer post(String target) {
    ProxySelector selector =
        new ProxySelector() {
          @Override
          public List<Proxy> select(URI any) {
            return List.of(selected);
          }

          @Override
          public void connectFailed(URI any, SocketAddress address, IOException cause) {}
        };
    var routes = new Routes(Optional.of(selector), new Variables(Map.of(), properties));
    var request = IssuerRequest.post(target, Map.of("a", "b")).withBasic("id", "secret");
    return IssuerHttp.forClientCredentials(Limits.of(Hang.LIMIT_MS, 1_000), routes)
        .await(ClientThreads.ownVertx(), tls, request);
  }

  private IssuerFailure failure(String target) {
    return assertThrows(IssuerFailure.class, () -> post(target));
  }

  private static void setAuthenticator() {
    Authenticator.setDefault(
        new Authenticator() {
          @Override
          protected PasswordAuthentication getPasswordAuthentication() {
            return getRequestingScheme().equalsIgnoreCase("digest")
                ? new PasswordAuthentication(TestProxy.USER, TestProxy.PASSWORD.toCharArray())
                : null;
          }
        });
  }

  @Test
  void proxyWithDigestGetsTheLoginOfTheAuthenticator() {
    setAuthenticator();

    assertEquals(200, post("https://" + closed).status());
    assertEquals(List.of("Basic aWQ6c2VjcmV0 a=b"), received);
    assertEquals(
        403, post("http://" + closed).status(), "the proxy takes the login, but only tunnels");
  }

  @Test
  void proxyWithDigestGetsTheLoginOfTheProperties() {
    String message = failure("https://" + closed).getMessage();
    assertTrue(message.matches(".*407.*through the proxy.*refused \\(directly\\)"), message);

    properties.setProperty("https.proxyUser", TestProxy.USER);
    properties.setProperty("https.proxyPassword", TestProxy.PASSWORD);
    assertEquals(200, post("https://" + closed).status());
  }

  @Test
  void answersAreReadAndBoundedAndCertificatesChecked() {
    setAuthenticator();

    IssuerAnswer refusal = post("https://" + closed + "/refuse");
    assertEquals("the status 401, none", refusal.statusText(List.of()));
    assertEquals(IssuerFailure.Kind.TOO_LARGE, failure("https://" + closed + "/large").kind());
    tls = Optional.empty();
    assertTrue(failure("https://" + closed).reason("name the CA").endsWith("; name the CA"));
    assertEquals(2, received.size());
  }

  @Test
  void socks4IsSpokenIfThePropertySaysSo() throws Exception {
    System.setProperty("socksProxyVersion", "4");
    properties.setProperty("socksProxyVersion", "4");
    try (var socks = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      selected = new Proxy(Proxy.Type.SOCKS, loopback(socks.getLocalPort()));
      var answer = CompletableFuture.supplyAsync(() -> post("http://" + closed));
      socks.setSoTimeout(Hang.LIMIT_MS);
      try (Socket accepted = socks.accept()) {
        accepted.setSoTimeout(Hang.LIMIT_MS);
        assertEquals(4, accepted.getInputStream().read());
        accepted.getInputStream().skipNBytes(7); // The command and the target.
        while (accepted.getInputStream().read() > 0) {} // The user.
        accepted.getOutputStream().write(new byte[] {0, 90, 0, 0, 0, 0, 0, 0});
        assertEquals('P', accepted.getInputStream().read());
        accepted.getOutputStream().write("HTTP/1.1 204 OK\r\n\r\n".getBytes(UTF_8));

        assertEquals(204, answer.join().status());
      }
    }
  }

  @Test
  void propertyBringsTheDefaultsOfHttpsUrlConnectionBack() {
    String otherHost = "https://" + closed.replace("127.0.0.1", "127.0.0.2");
    var trusted = tls;
    tls = Optional.empty();
    HttpsURLConnection.setDefaultSSLSocketFactory(TRUST.current().context().getSocketFactory());
    HttpsURLConnection.setDefaultHostnameVerifier((host, session) -> host.equals("127.0.0.2"));
    setAuthenticator();
    failure("https://" + closed);
    tls = trusted;
    failure(otherHost);
    assertEquals(List.of(), received);
    tls = Optional.empty();
    selected = Proxy.NO_PROXY;
    assertEquals(IssuerFailure.Kind.TLS_REFUSED, failure(TestHttpServer.url(server)).kind());

    properties.setProperty("gofka.token.jdk.http", "true");
    assertEquals(200, post(TestHttpServer.url(server)).status());
    selected = new Proxy(Proxy.Type.HTTP, loopback(proxy.port()));
    assertEquals(200, post(otherHost).status());

    properties.setProperty("gofka.token.jdk.http", "yes");
    assertEquals(
        "gofka.token.jdk.http takes true or false; not 'yes'",
        assertThrows(IllegalArgumentException.class, () -> post(otherHost)).getMessage());
  }
}
