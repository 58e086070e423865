package io.gofka.node.login;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TlsSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import javax.net.ssl.SSLParameters;

/** The JDK's HTTP servers at a free port of 127.0.0.1; they aren't started yet. */
public final class TestHttpServer {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private TestHttpServer() {}

  public static HttpServer plain() {
    try {
      return HttpServer.create(ANY_PORT, 0);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * @param ssl Kafka's settings for key and trust
   */
  public static HttpServer encrypted(Map<String, String> ssl, boolean needsCertificate) {
    try {
      HttpsServer server = HttpsServer.create(ANY_PORT, 0);
      server.setHttpsConfigurator(
          new HttpsConfigurator(FileTls.load(TlsSettings.of(ssl), "The test").current().context()) {
            @Override
            public void configure(HttpsParameters connection) {
              SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
              parameters.setNeedClientAuth(needsCertificate);
              connection.setSSLParameters(parameters);
            }
          });
      return server;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  public static String url(HttpServer server) {
    String scheme = server instanceof HttpsServer ? "https" : "http";
    return scheme + "://127.0.0.1:" + server.getAddress().getPort();
  }
}
