package io.gofka.client.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.connection.ChangingSecret.Value;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ClientTls;
import io.gofka.common.ConnectionFailure;
import io.gofka.common.TlsFailure;
import io.gofka.common.tls.TlsException;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;

/**
 * Gets a token by OAuth's client credentials (RFC 6749, 4.4). Uses the JVM's proxy settings, as
 * Kafka's clients do. Redirects are not followed, so the secret goes to no other address.
 *
 * @param form the body of the request
 * @param tls empty for the JVM's defaults
 * @param renewAt part of a token's lifetime after which the next one is asked for
 */
record TokenEndpoint(
    URI url,
    String clientId,
    String clientSecret,
    String form,
    Optional<ClientTls.Stores> tls,
    int connectTimeoutMs,
    int readTimeoutMs,
    double renewAt) {
  private static final int MAX_SHOWN_CHARS = 300;

  /** Blocks. */
  Value fetch() {
    try {
      HttpURLConnection http = (HttpURLConnection) url.toURL().openConnection();
      try {
        send(http);
        int status = http.getResponseCode();
        try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
          return token(status, json(in == null ? new byte[0] : in.readNBytes(Secrets.MAX_BYTES)));
        }
      } finally {
        http.disconnect();
      }
    } catch (TlsException unusable) {
      throw Secrets.refusal(unusable.getMessage());
    } catch (IOException failure) {
      throw TlsFailure.refusal(failure)
          .map(why -> Secrets.refusal(why + "; its ssl.* options belong into sasl.jaas.config"))
          .orElse(new ClientException(Kind.UNREACHABLE, ConnectionFailure.reason(failure)));
    }
  }

  private void send(HttpURLConnection http) throws IOException {
    if (http instanceof HttpsURLConnection https && tls.isPresent()) {
      https.setSSLSocketFactory(tls.get().load().latest().context().getSocketFactory());
    }
    http.setInstanceFollowRedirects(false);
    http.setConnectTimeout(connectTimeoutMs);
    http.setReadTimeout(readTimeoutMs);
    http.setRequestProperty("Authorization", "Basic " + basic());
    http.setRequestProperty("Accept", "application/json");
    http.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
    http.setDoOutput(true);
    http.getOutputStream().write(form.getBytes(UTF_8));
  }

  private String basic() {
    return Base64.getEncoder().encodeToString((clientId + ':' + clientSecret).getBytes(UTF_8));
  }

  private static JsonObject json(byte[] body) {
    try {
      return new JsonObject(new String(body, UTF_8));
    } catch (DecodeException quotesTheText) {
      return new JsonObject();
    }
  }

  private Value token(int status, JsonObject answer) {
    if (status != HttpURLConnection.HTTP_OK) {
      boolean isTemporary = status >= 500 || status == 408 || status == 429;
      throw new ClientException(
          isTemporary ? Kind.UNREACHABLE : Kind.LOGIN_REFUSED,
          "it answers " + clientId + " with the status " + status + reason(answer));
    }
    if (!(answer.getValue("access_token") instanceof String text)) {
      throw Secrets.refusal("its answer has no access_token; is it the right URL?");
    }
    Value token = Secrets.token(text);
    // Unlike the expiry in the token, this doesn't depend on the clock of this machine.
    String seconds = String.valueOf(answer.getValue("expires_in"));
    long validMs = seconds.matches("\\d{1,12}") ? Long.parseLong(seconds) * 1_000 : token.validMs();
    return new Value(
        token.text(), validMs == Value.FOR_EVER ? 0 : (long) (validMs * renewAt), validMs);
  }

  private String reason(JsonObject answer) {
    String text =
        Stream.of("error", "error_description")
            .filter(answer::containsKey)
            .map(field -> ", " + answer.getValue(field))
            .collect(Collectors.joining())
            .replace(clientSecret, "[hidden]")
            .replace(basic(), "[hidden]")
            .replaceAll("\\p{Cntrl}", " ");
    return text.substring(0, Math.min(text.length(), MAX_SHOWN_CHARS));
  }

  /** Without the query, which may have a secret. */
  @Override
  public String toString() {
    return "the token endpoint " + url.toString().replaceFirst("[?#].*", "");
  }
}
