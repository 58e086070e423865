package io.gofka.dashboard.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.Loggers;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.login.MetricsLogin;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.rest.ClientTraits;
import io.gofka.schema.rest.RestApi;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.Json;
import java.net.URLEncoder;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The HTTP side of the schema registry: who is admitted, and how much is read and written at once.
 * Confined to the loop of the HTTP server.
 */
public final class RegistryRoutes {
  /** The largest schema fits in, also when JSON escapes most of it. */
  static final int MAX_BODY_BYTES = 4 << 20;

  /** Of all requests and answers under way. */
  private static final int MAX_BYTES_IN_PROGRESS = 32 << 20;

  /** So that it bounds the number of requests too. */
  private static final int BYTES_OF_REQUEST = 32 << 10;

  private static final long BODY_TIMEOUT_MS = 30_000;

  /** A long list is written in parts of about this size, each when the last one is sent. */
  private static final int PART_BYTES = 64 << 10;

  private static final Pattern JSON =
      Pattern.compile(
          "(?i)application/(json|octet-stream|vnd\\.schemaregistry(\\.v1)?\\+json) *(;.*)?");

  /** In the URL that a broker tells: behind a forwarded port, another cluster may answer there. */
  private static final Pattern OF_CLUSTER = Pattern.compile("^/of/([^/?]+)");

  private static final Logger LOG = Loggers.of(RegistryRoutes.class);

  private final Vertx vertx;
  private final Guard guard;
  private final LoginsShell logins;
  private final Function<Caller, Registry> registries;
  private long bytesInProgress;

  /**
   * @param hosts names by which browsers may reach the node
   */
  public RegistryRoutes(
      Vertx vertx, Set<String> hosts, LoginsShell logins, Function<Caller, Registry> registries) {
    this.vertx = vertx;
    this.guard = new Guard(hosts);
    this.logins = logins;
    this.registries = registries;
  }

  /**
   * @param request a paused one: its body is not read before its sender is known
   * @param uri its path below the registry's root, and its query
   */
  public void answer(HttpServerRequest request, String uri) {
    String method = Guard.isRead(request) ? "GET" : request.method().name();
    Buffer body = Buffer.buffer();
    bytesInProgress += BYTES_OF_REQUEST;
    Future.succeededFuture()
        .map(start -> requireThisCluster(uri))
        .compose(start -> admit(request))
        .compose(caller -> read(request, body).map(caller))
        .compose(
            caller ->
                RestApi.answer(
                    vertx,
                    registries.apply(caller),
                    method,
                    OF_CLUSTER.matcher(uri).replaceFirst(""),
                    body,
                    ClientTraits.of(request.headers()),
                    logins.rule().clusterId()))
        .transform(result -> write(request, result))
        .onComplete(done -> bytesInProgress -= BYTES_OF_REQUEST + body.length());
  }

  private Void requireThisCluster(String uri) {
    Matcher named = OF_CLUSTER.matcher(uri);
    if (named.find()
        && !named.group(1).equals(URLEncoder.encode(logins.rule().clusterId(), UTF_8))) {
      throw new RegistryException(
          RegistryException.UNREACHABLE,
          "The schema registry at the broker's HTTP port belongs to another cluster.");
    }
    return null;
  }

  private Future<Caller> admit(HttpServerRequest request) {
    Optional<String> foreign = guard.refusesBrowser(request);
    if (foreign.isPresent()) {
      throw new Refused(Refused.Kind.FORBIDDEN, foreign.get());
    }
    return bytesInProgress > MAX_BYTES_IN_PROGRESS
        ? Future.failedFuture(busy())
        : logins.ofProgram(request);
  }

  private Future<Void> read(HttpServerRequest request, Buffer body) {
    Promise<Void> whole = Promise.promise();
    request
        .exceptionHandler(cause -> whole.tryFail(Refused.badRequest("The body is incomplete.")))
        .endHandler(whole::tryComplete)
        .handler(
            part -> {
              if (body.length() + part.length() > MAX_BODY_BYTES) {
                whole.tryFail(tooLarge());
              } else if (bytesInProgress > MAX_BYTES_IN_PROGRESS) {
                whole.tryFail(busy());
              } else if (!whole.future().isComplete()) {
                body.appendBuffer(part);
                bytesInProgress += part.length();
              }
            })
        .resume();
    if ("100-continue".equalsIgnoreCase(request.getHeader(HttpHeaders.EXPECT))) {
      request.response().writeContinue();
    }
    long timer =
        vertx.setTimer(
            BODY_TIMEOUT_MS, late -> whole.tryFail(Refused.badRequest("The body is incomplete.")));
    return whole
        .future()
        .onComplete(done -> vertx.cancelTimer(timer))
        .andThen(done -> requireJson(request, done.succeeded() && body.length() > 0));
  }

  private static void requireJson(HttpServerRequest request, boolean hasBody) {
    String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
    if (hasBody && type != null && !JSON.matcher(type).matches()) {
      throw new Refused(
          Refused.Kind.WRONG_TYPE,
          "The header Content-Type must be " + RestApi.MEDIA_TYPE + " or application/json.");
    }
  }

  private static Refused tooLarge() {
    return new Refused(
        Refused.Kind.TOO_LARGE,
        "The body has more than " + MAX_BODY_BYTES + " bytes, which is the limit.");
  }

  private static Refused busy() {
    return Refused.unavailable("The schema registry has too many requests at once. Try again.");
  }

  private Future<Void> write(HttpServerRequest request, AsyncResult<Object> result) {
    String accepted = String.valueOf(request.getHeader(HttpHeaders.ACCEPT));
    boolean plain = accepted.contains("application/json") && !accepted.contains(RestApi.MEDIA_TYPE);
    HttpServerResponse response =
        request
            .resume()
            .response()
            .putHeader(HttpHeaders.CONTENT_TYPE, plain ? "application/json" : RestApi.MEDIA_TYPE)
            .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
            .putHeader("X-Content-Type-Options", "nosniff");
    if (result.failed()) {
      RegistryException refusal = refusal(result.cause());
      // A browser would open a dialog, and keep the password.
      if (refusal.status() == RegistryException.NOT_LOGGED_IN && !Guard.isBrowser(request)) {
        response.putHeader("WWW-Authenticate", MetricsLogin.CHALLENGE);
      }
      return response.setStatusCode(refusal.status()).end(RestApi.error(refusal).toBuffer());
    }
    if (result.result() instanceof Stream<?> items) {
      Promise<Void> sent = Promise.promise();
      write(response, items.iterator(), Buffer.buffer("["), sent);
      return sent.future();
    }
    Buffer whole =
        result.result() instanceof String text
            ? Buffer.buffer(text)
            : Json.encodeToBuffer(result.result());
    return counted(whole, response::end);
  }

  private void write(HttpServerResponse to, Iterator<?> rest, Buffer part, Promise<Void> sent) {
    while (rest.hasNext() && part.length() < PART_BYTES) {
      part.appendBuffer(Json.encodeToBuffer(rest.next())).appendString(rest.hasNext() ? "," : "");
    }
    if (!rest.hasNext()) {
      counted(part.appendString("]"), to::end).onComplete(sent);
      return;
    }
    counted(part, (to.isChunked() ? to : to.setChunked(true))::write)
        .onComplete(
            written -> vertx.runOnContext(next -> write(to, rest, Buffer.buffer(), sent)),
            sent::fail);
  }

  /** What a client doesn't read takes memory too. */
  private Future<Void> counted(Buffer bytes, Function<Buffer, Future<Void>> send) {
    int length = bytes.length();
    Future<Void> sent = send.apply(bytes);
    bytesInProgress += length;
    return sent.onComplete(done -> bytesInProgress -= length);
  }

  private static RegistryException refusal(Throwable cause) {
    if (cause instanceof RegistryException refusal) {
      return refusal;
    }
    if (cause instanceof Refused refused) {
      return new RegistryException(refused.kind().status(), refused.getMessage());
    }
    LOG.error("A request to the schema registry failed because of a bug", cause);
    return new RegistryException(
        Refused.Kind.BUG.status(), "This is a bug in Gofka. The log of the node has the details.");
  }
}
