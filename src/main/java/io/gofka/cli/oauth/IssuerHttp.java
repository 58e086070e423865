package io.gofka.cli.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.ConnectionFailure;
import io.gofka.common.TlsFailure;
import io.gofka.common.tls.TlsException;
import java.io.ByteArrayOutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends requests to the issuer, with the JVM's proxy settings. Time and size of an answer are
 * bounded. Redirects are not followed, so a token goes to no other address. A POST is never
 * repeated, because a refresh token may work only once.
 */
final class IssuerHttp {
  static final int MAX_BYTES = 1 << 20;

  private static final List<String> SECRET_FIELDS =
      List.of("device_code", "refresh_token", "token");

  private final IssuerSettings settings;
  private final long timeoutMs;

  /** Created for the first request; most commands find a fresh token and need none. */
  private HttpClient client;

  /**
   * @param timeoutMs for a whole answer
   */
  IssuerHttp(IssuerSettings settings, long timeoutMs) {
    this.settings = settings;
    this.timeoutMs = timeoutMs;
  }

  Answer get(URI url) {
    return send(url, HttpRequest.newBuilder(url), List.of());
  }

  Answer post(URI url, Map<String, String> fields) {
    String form =
        fields.entrySet().stream()
            .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
            .collect(Collectors.joining("&"));
    return send(
        url,
        HttpRequest.newBuilder(url)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(form)),
        SECRET_FIELDS.stream()
            .map(fields::get)
            .filter(Objects::nonNull)
            .flatMap(secret -> Stream.of(secret, URLEncoder.encode(secret, UTF_8)))
            .toList());
  }

  /** An interruption doesn't end the wait: the answer may have the only valid refresh token. */
  private Answer send(URI url, HttpRequest.Builder request, List<String> secrets) {
    String source = Answer.shown(url.toString().replaceFirst("[?#].*", ""));
    CompletableFuture<Integer> status = new CompletableFuture<>();
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    var exchange =
        client()
            .sendAsync(
                request.header("Accept", "application/json").build(),
                BodyHandlers.ofByteArrayConsumer(
                    part -> {
                      if (body.size() <= MAX_BYTES) {
                        part.ifPresent(body::writeBytes);
                      }
                      if (body.size() > MAX_BYTES) {
                        status.completeExceptionally(tooLarge(source));
                      }
                    }));
    var unused =
        exchange.whenComplete(
            (response, failure) -> {
              if (failure == null) {
                status.complete(response.statusCode());
              } else {
                status.completeExceptionally(failure);
              }
            });
    try {
      int code = status.orTimeout(timeoutMs, MILLISECONDS).join();
      return new Answer(source, code, body.toByteArray(), secrets);
    } catch (CompletionException failed) {
      exchange.cancel(true);
      throw explained(source, failed.getCause());
    }
  }

  private static ClientException tooLarge(String source) {
    return new ClientException(
        Kind.LOGIN_REFUSED, source + " answers with more than " + MAX_BYTES + " bytes");
  }

  private static ClientException explained(String source, Throwable cause) {
    if (cause instanceof ClientException known) {
      return known;
    }
    Optional<String> refusal = TlsFailure.refusal(cause);
    if (refusal.isPresent()) {
      String remedy =
          refusal.get().contains("trusted here")
              ? "; name the CA with --issuer-ca of 'gofka profiles add', or as "
                  + IssuerSettings.TRUSTSTORE
                  + " in the profile"
              : "";
      return new ClientException(
          Kind.LOGIN_REFUSED, "TLS with " + source + " has failed: " + refusal.get() + remedy);
    }
    return new ClientException(Kind.UNREACHABLE, source + " can't be reached: " + reason(cause));
  }

  /** The JDK's client gives a failed connection no message. */
  private static String reason(Throwable cause) {
    if (cause instanceof ConnectException && cause.getMessage() == null) {
      boolean isUnknown =
          Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
              .anyMatch(UnresolvedAddressException.class::isInstance);
      return isUnknown ? "there is no host of that name" : "connection refused";
    }
    return Answer.shown(ConnectionFailure.reason(cause));
  }

  private synchronized HttpClient client() {
    if (client == null) {
      HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
      try {
        settings
            .trust()
            .ifPresent(tls -> builder.sslContext(tls.stores().load().current().context()));
      } catch (TlsException unusable) {
        throw new ClientException(
            Kind.LOGIN_REFUSED, "TLS to the issuer can't be used: " + unusable.getMessage());
      }
      client = builder.followRedirects(HttpClient.Redirect.NEVER).build();
    }
    return client;
  }
}
