package io.gofka.common.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The servers of a REST API, and how to log in there. Its text has no password.
 *
 * @param trust empty for the CAs that the JVM trusts
 * @param identity the client certificate
 * @param timeoutMs for the answer of one server
 */
public record RestAddress(
    List<Server> servers,
    Optional<TrustOptions> trust,
    Optional<KeyCertOptions> identity,
    long timeoutMs) {
  public static final long DEFAULT_TIMEOUT_MS = 30_000;

  private static final Pattern URL =
      Pattern.compile(
          "(?i)(https?://)(?:(.*)@)?([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?(/[^?#]*)?");

  /**
   * @param url without a login, and without a slash at its end
   * @param authorization gives the value of that header, for each request
   */
  public record Server(String url, Optional<Supplier<CompletionStage<String>>> authorization) {
    @Override
    public String toString() {
      return url;
    }
  }

  /**
   * @param urls with commas between them; each may have a path, and {@code user:password@}
   * @param demand begins the exception's message, and says what such a URL must look like
   * @throws IllegalArgumentException if a URL has another form
   */
  public static RestAddress of(String urls, String demand) {
    List<Server> servers =
        Arrays.stream(urls.split(",", -1)).map(it -> server(it, demand)).toList();
    return new RestAddress(servers, Optional.empty(), Optional.empty(), DEFAULT_TIMEOUT_MS);
  }

  private static Server server(String given, String demand) {
    Matcher parts = URL.matcher(given.strip());
    try {
      if (parts.matches()) {
        String url = given.strip().substring(parts.start(3)).replaceFirst("/+$", "");
        return new Server(
            URI.create(parts.group(1) + url).toString(),
            Optional.ofNullable(parts.group(2))
                .map(
                    login ->
                        new Fixed(basic(URLDecoder.decode(login.replace("+", "%2B"), UTF_8)))));
      }
    } catch (IllegalArgumentException quotesTheText) {
      // Refused below, without the text, which may have a password.
    }
    throw new IllegalArgumentException(
        demand
            + ", with commas between several; in a password, write %2C for a comma and %25 for a"
            + " percent sign");
  }

  private static String basic(String login) {
    String both = login.contains(":") ? login : login + ":";
    return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(UTF_8));
  }

  public RestAddress withLogin(String user, String password) {
    return withAuthorization(new Fixed(basic(user + ":" + password)));
  }

  /**
   * @throws IllegalArgumentException when a header can't hold it
   */
  public RestAddress withToken(String bearerToken) {
    if (!bearerToken.strip().matches("[\\x21-\\x7e]+")) {
      throw new IllegalArgumentException("a bearer token must be ASCII text without spaces");
    }
    return withAuthorization(new Fixed("Bearer " + bearerToken.strip()));
  }

  public RestAddress withTrust(TrustOptions trusted) {
    return new RestAddress(servers, Optional.of(trusted), identity, timeoutMs);
  }

  /**
   * @param pem has the certificate and its key
   */
  public RestAddress withCertificate(Path pem) {
    var both = new PemKeyCertOptions().addCertPath(pem.toString()).addKeyPath(pem.toString());
    return new RestAddress(servers, trust, Optional.of(both), timeoutMs);
  }

  public RestAddress withCa(Path pem) {
    return withTrust(new PemTrustOptions().addCertPath(pem.toString()));
  }

  public RestAddress withTimeoutMs(long newTimeoutMs) {
    return new RestAddress(servers, trust, identity, newTimeoutMs);
  }

  /** Addresses with the same login are equal. */
  private record Fixed(String header) implements Supplier<CompletionStage<String>> {
    @Override
    public CompletionStage<String> get() {
      return CompletableFuture.completedFuture(header);
    }

    @Override
    public String toString() {
      return "[hidden]";
    }
  }

  public RestAddress withAuthorization(Supplier<CompletionStage<String>> header) {
    List<Server> all = servers.stream().map(s -> new Server(s.url(), Optional.of(header))).toList();
    return new RestAddress(all, trust, identity, timeoutMs);
  }

  @Override
  public String toString() {
    return servers.stream().map(Server::url).collect(Collectors.joining(","));
  }
}
