package io.gofka.common.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.http.Routes.Route;
import io.gofka.common.tls.FileTls;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/**
 * One request by the JDK's {@link HttpURLConnection}, which knows SOCKS 4, Digest, NTLM and
 * Negotiate. The JDK may send a request twice. It blocks, so the request has a thread of its own.
 */
final class JdkRequest {
  private final IssuerRequest request;

  private final Route route;
  private final Optional<FileTls> tls;
  private final boolean usesDefaults;
  private final IssuerHttp.Limits limits;
  private final CompletableFuture<Void> connected = new CompletableFuture<>();
  private final CompletableFuture<Boolean> maySend = new CompletableFuture<>();
  private final CompletableFuture<HttpAnswer> response = new CompletableFuture<>();

  /**
   * @param tls empty for the JVM's trust store
   * @param usesDefaults whether a program's defaults in {@link HttpsURLConnection} apply, which may
   *     trust any certificate
   */
  JdkRequest(
      IssuerRequest request,
      Route route,
      Optional<FileTls> tls,
      boolean usesDefaults,
      IssuerHttp.Limits limits) {
    this.usesDefaults = usesDefaults;
    this.request = request;
    this.route = route;
    this.tls = tls;
    this.limits = limits;
  }

  /** Sends nothing to the provider yet. {@link #close} must follow. */
  CompletionStage<Void> connect() {
    Thread thread = new Thread(this::run, "gofka-token-request");
    thread.setDaemon(true);
    thread.start();
    return connected;
  }

  CompletionStage<HttpAnswer> send() {
    maySend.complete(true);
    return response;
  }

  /** Doesn't block. The thread ends when its current read does. */
  void close() {
    maySend.complete(false);
    response.cancel(false);
  }

  private void run() {
    try {
      HttpURLConnection http = open();
      try {
        http.connect();
        connected.complete(null);
        if (maySend.join()) {
          response.complete(exchange(http));
        }
      } finally {
        http.disconnect();
      }
    } catch (IOException | NoSuchAlgorithmException | RuntimeException failure) {
      connected.completeExceptionally(failure);
      response.completeExceptionally(failure);
    }
  }

  private HttpURLConnection open() throws IOException, NoSuchAlgorithmException {
    Proxy proxy = route.proxy().map(JdkRequest::toJdk).orElse(Proxy.NO_PROXY);
    var http = (HttpURLConnection) URI.create(request.url()).toURL().openConnection(proxy);
    if (http instanceof HttpsURLConnection https && !usesDefaults) {
      https.setSSLSocketFactory(SSLContext.getDefault().getSocketFactory());
      https.setHostnameVerifier((host, session) -> false); // Asked only after a mismatch.
    }
    if (http instanceof HttpsURLConnection https && tls.isPresent()) {
      https.setSSLSocketFactory(tls.get().latest().context().getSocketFactory());
    }
    route
        .proxy()
        .filter(it -> !it.user().isEmpty() && Authenticator.getDefault() == null)
        .ifPresent(it -> http.setAuthenticator(loginAt(it)));
    http.setInstanceFollowRedirects(false);
    http.setConnectTimeout((int) Math.min(limits.connectMs(), Integer.MAX_VALUE));
    http.setReadTimeout((int) Math.min(limits.answerMs(), Integer.MAX_VALUE));
    request.options().getHeaders().forEach(http::setRequestProperty);
    http.setDoOutput(request.form().isPresent());
    return http;
  }

  private static Proxy toJdk(HttpProxy proxy) {
    URI address = proxy.address().orElseThrow();
    return new Proxy(
        proxy.isSocks() ? Proxy.Type.SOCKS : Proxy.Type.HTTP,
        new InetSocketAddress(address.getHost(), address.getPort()));
  }

  private static Authenticator loginAt(HttpProxy proxy) {
    return new Authenticator() {
      @Override
      protected PasswordAuthentication getPasswordAuthentication() {
        return getRequestorType() == RequestorType.PROXY
            ? new PasswordAuthentication(proxy.user(), proxy.password().toCharArray())
            : null;
      }
    };
  }

  /** Cuts the body off soon after the limit. */
  private HttpAnswer exchange(HttpURLConnection http) throws IOException {
    if (request.form().isPresent()) {
      http.getOutputStream().write(request.form().get().getBytes(UTF_8));
    }
    int status = http.getResponseCode();
    Buffer body = Buffer.buffer();
    try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
      byte[] part = new byte[8_192];
      while (in != null && body.length() <= limits.maxBytes() && !response.isDone()) {
        int length = in.read(part);
        if (length < 0) {
          break;
        }
        body.appendBytes(part, 0, length);
      }
    }
    return new HttpAnswer(status, body);
  }
}
