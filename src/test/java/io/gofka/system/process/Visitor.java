package io.gofka.system.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.tls.Identity;
import io.gofka.support.Hang;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A browser without scripts, for servers on this machine. It fills in forms, and sends all its
 * cookies with every request.
 */
public final class Visitor {
  private static final Pattern ACTION = Pattern.compile("<form[^>]* action=\"([^\"]*)\"");
  private static final Pattern HIDDEN =
      Pattern.compile("<input type=\"hidden\" name=\"([^\"]*)\" value=\"([^\"]*)\"");

  /** By name. A test may change them. */
  public final Map<String, String> cookies = new LinkedHashMap<>();

  private final HttpClient client;

  /**
   * @param ca the only CA that the visitor trusts; empty for the JVM's trust store
   */
  public Visitor(Optional<Identity> ca) {
    var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    ca.map(Visitor::trusting).ifPresent(builder::sslContext);
    client = builder.build();
  }

  private static SSLContext trusting(Identity ca) {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      var pem = new ByteArrayInputStream(ca.chainPem().getBytes(UTF_8));
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException failure) {
      throw new AssertionError(failure);
    }
  }

  /** Follows no redirect. */
  public HttpResponse<String> get(String url) {
    return send("GET", url, Map.of(), "");
  }

  /** Follows redirects until a page answers. */
  public HttpResponse<String> follow(HttpResponse<String> response) {
    return followUntil(response, "none:");
  }

  /** Follows redirects, and stops before an address with this prefix. */
  public HttpResponse<String> followUntil(HttpResponse<String> response, String prefix) {
    HttpResponse<String> last = response;
    while (last.statusCode() / 100 == 3 && !location(last).startsWith(prefix)) {
      last = get(location(last));
    }
    return last;
  }

  /** The absolute address to which a response redirects. */
  public static String location(HttpResponse<String> response) {
    String location =
        response
            .headers()
            .firstValue("Location")
            .orElseThrow(() -> new AssertionError("No redirect: " + response + response.body()));
    return response.uri().resolve(location).toString();
  }

  /** Posts the page's form with its hidden fields and the given fields. Follows no redirect. */
  public HttpResponse<String> submit(HttpResponse<String> page, Map<String, String> fields) {
    Map<String, String> all = new LinkedHashMap<>();
    HIDDEN.matcher(page.body()).results().forEach(field -> all.put(field.group(1), field.group(2)));
    all.putAll(fields);
    Matcher action = ACTION.matcher(page.body());
    URI target =
        action.find() ? page.uri().resolve(action.group(1).replace("&amp;", "&")) : page.uri();
    return postForm(target.toString(), all);
  }

  public HttpResponse<String> postForm(String url, Map<String, String> fields) {
    String body =
        fields.entrySet().stream()
            .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
            .collect(Collectors.joining("&"));
    return send("POST", url, Map.of("Content-Type", "application/x-www-form-urlencoded"), body);
  }

  public HttpResponse<String> send(
      String method, String url, Map<String, String> headers, String body) {
    URI address = URI.create(url);
    if (!address.getHost().equals("127.0.0.1") && !address.getHost().equals("localhost")) {
      throw new AssertionError(url + " is not on this machine.");
    }
    var request = HttpRequest.newBuilder(address).timeout(Hang.LIMIT);
    request.method(method, HttpRequest.BodyPublishers.ofString(body));
    headers.forEach(request::header);
    if (!cookies.isEmpty()) {
      request.header("Cookie", cookieHeader());
    }
    try {
      var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      response.headers().allValues("Set-Cookie").forEach(this::keep);
      return response;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("Interrupted while asking " + url, interrupted);
    }
  }

  public String cookieHeader() {
    return cookies.entrySet().stream()
        .map(cookie -> cookie.getKey() + "=" + cookie.getValue())
        .collect(Collectors.joining("; "));
  }

  private void keep(String setCookie) {
    String[] cookie = setCookie.split(";", 2)[0].split("=", 2);
    if (cookie[1].isEmpty()) {
      cookies.remove(cookie[0]);
    } else {
      cookies.put(cookie[0], cookie[1]);
    }
  }
}
