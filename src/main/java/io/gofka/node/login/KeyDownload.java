package io.gofka.node.login;

import io.gofka.common.ClientName;
import io.gofka.common.TlsFailure;
import io.gofka.common.tls.FileTls;
import io.gofka.platform.config.SaslConfig;
import io.gofka.platform.security.oauth.SigningKeys;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Reads an issuer's keys from the configured URL, or from the one that the issuer names (OpenID
 * Connect Discovery). Time and size are bounded, and redirects are not followed.
 */
final class KeyDownload {
  static final long TIMEOUT_MS = 10_000;
  static final int MAX_BYTES = 1024 * 1024;

  private static final String DISCOVERY = "/.well-known/openid-configuration";
  private static final int OK = 200;

  private final Vertx vertx;
  private final SaslConfig.Bearer settings;
  private final Optional<FileTls> tls;
  private final long timeoutMs;

  KeyDownload(Vertx vertx, SaslConfig.Bearer settings, Optional<FileTls> tls, long timeoutMs) {
    this.vertx = vertx;
    this.settings = settings;
    this.tls = tls;
    this.timeoutMs = timeoutMs;
  }

  /** Fails with a message that says what is wrong. */
  Future<SigningKeys> keys() {
    Optional<String> file = settings.keysUrl().filter(url -> url.startsWith("file:"));
    if (file.isPresent()) {
      return vertx.executeBlocking(() -> SigningKeys.of(json(read(file.get()))), false);
    }
    return download(this::keySet)
        .compose(keySet -> vertx.executeBlocking(() -> SigningKeys.of(json(keySet)), false));
  }

  /** The issuer's description of itself. Fails with a message that says what is wrong. */
  Future<JsonObject> description() {
    return download(this::description);
  }

  static Throwable explained(Throwable failure) {
    return TlsFailure.refusal(failure)
        .map(why -> why.contains("trusted here") ? why + "; set login.oauth.truststore" : why)
        .<Throwable>map(why -> new IOException(why, failure))
        .orElse(failure);
  }

  private <T> Future<T> download(Function<HttpClient, Future<T>> requests) {
    return vertx
        .executeBlocking(() -> IssuerTls.clientOptions(tls), false)
        .compose(
            options -> {
              // A client of its own: closing it ends all that a slow server keeps open.
              HttpClient client = vertx.createHttpClient(options.setKeepAlive(false));
              return Future.succeededFuture(client)
                  .compose(requests)
                  .timeout(timeoutMs, TimeUnit.MILLISECONDS)
                  .andThen(done -> client.close());
            })
        .recover(failure -> Future.failedFuture(explained(failure)));
  }

  private Future<Buffer> keySet(HttpClient client) {
    return settings
        .keysUrl()
        .map(Future::succeededFuture)
        .orElseGet(
            () -> description(client).map(found -> keysUrl(settings.issuer().orElseThrow(), found)))
        .compose(url -> get(client, url));
  }

  private Future<JsonObject> description(HttpClient client) {
    String issuer = settings.issuer().orElseThrow();
    return get(client, issuer.replaceFirst("/$", "") + DISCOVERY).map(KeyDownload::json);
  }

  /** The URL of the keys in an issuer's description of itself. */
  static String keysUrl(String issuer, JsonObject description) {
    return url(issuer, description, "jwks_uri");
  }

  /** A URL in an issuer's description of itself. */
  static String url(String issuer, JsonObject description, String field) {
    if (!issuer.equals(description.getValue("issuer"))) {
      throw new IllegalArgumentException(
          "it calls itself " + shown(description, "issuer") + "; set exactly that as the issuer");
    }
    String allowed = issuer.startsWith("https:") ? "https" : "https?";
    if (description.getValue(field) instanceof String url && url.matches(allowed + "://\\S+")) {
      return url;
    }
    throw new IllegalArgumentException(
        "its " + field + " is " + shown(description, field) + ", but must be a URL with https");
  }

  private static String shown(JsonObject description, String field) {
    return ClientName.shown(String.valueOf(description.getValue(field))).replaceAll("\\s", " ");
  }

  private static Future<Buffer> get(HttpClient client, String url) {
    RequestOptions options =
        new RequestOptions()
            .setAbsoluteURI(url)
            .setFollowRedirects(false)
            .putHeader("Accept", "application/json");
    return client
        .request(options)
        .compose(request -> request.send().compose(response -> body(url, response)));
  }

  private static Future<Buffer> body(String url, HttpClientResponse response) {
    Promise<Buffer> whole = Promise.promise();
    if (response.statusCode() != OK) {
      whole.fail(url + " answers with the status " + response.statusCode());
    }
    Buffer body = Buffer.buffer();
    response
        .exceptionHandler(whole::tryFail)
        .endHandler(end -> whole.tryComplete(body))
        .handler(
            part -> {
              if (body.length() + part.length() > MAX_BYTES) {
                whole.tryFail(url + " answers with more than " + MAX_BYTES + " bytes");
              } else {
                body.appendBuffer(part);
              }
            });
    return whole.future();
  }

  private static Buffer read(String url) throws IOException {
    try (InputStream file = new FileInputStream(URI.create(url).getPath())) {
      return Buffer.buffer(file.readNBytes(MAX_BYTES));
    }
  }

  private static JsonObject json(Buffer text) {
    try {
      return new JsonObject(text);
    } catch (DecodeException noObject) {
      throw new IllegalArgumentException("its content is not a JSON object", noObject);
    }
  }

  /** The configured URL. */
  @Override
  public String toString() {
    return settings.keysUrl().or(settings::issuer).orElseThrow();
  }
}
