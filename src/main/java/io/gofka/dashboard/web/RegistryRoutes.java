package io.gofka.dashboard.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.Loggers;
import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.admission.Claim;
import io.gofka.dashboard.admission.RequestKind;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.login.MetricsLogin;
import io.gofka.dashboard.registry.Registries;
import io.gofka.schema.RegistryException;
import io.gofka.schema.rest.BodyUse;
import io.gofka.schema.rest.ClientTraits;
import io.gofka.schema.rest.RestApi;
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
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** The HTTP side of the schema registry. Confined to the loop of the HTTP server. */
public final class RegistryRoutes {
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
  private final Admission admission;
  private final Registries registries;

  /**
   * @param admission must guard the server of these routes
   * @param hosts names by which browsers may reach the node
   */
  public RegistryRoutes(
      Vertx vertx,
      Admission admission,
      Set<String> hosts,
      LoginsShell logins,
      Registries registries) {
    this.vertx = vertx;
    this.admission = admission;
    this.guard = new Guard(hosts);
    this.logins = logins;
    this.registries = registries;
  }

  /**
   * @param uri the request's path below the registry's root, and its query
   */
  public void answer(HttpServerRequest request, String uri) {
    Future<Caller> sender =
        Future.succeededFuture()
            .map(start -> requireThisCluster(uri))
            .compose(start -> logIn(request));
    sender
        .compose(caller -> answer(request, caller, OF_CLUSTER.matcher(uri).replaceFirst("")))
        .onFailure(
            cause -> refuse(request, sender.succeeded() ? sender.result() : Caller.ANYBODY, cause));
  }

  private Future<Void> answer(HttpServerRequest request, Caller caller, String uri) {
    String method = Guard.isRead(request) ? "GET" : request.method().name();
    Optional<BodyUse> use = RestApi.bodyUse(method, uri);
    BiFunction<Buffer, Claim, Future<Void>> work =
        (body, claim) -> {
          requireJson(request, body);
          return RestApi.answer(
                  vertx,
                  registries.forRestApi(caller),
                  method,
                  uri,
                  body,
                  ClientTraits.of(request.headers()),
                  logins.rule().clusterId())
              .compose(answer -> write(request, caller, answer));
        };
    return use.isEmpty()
        ? admission.admit(request, caller, RequestKind.QUESTION, work)
        : registries
            .check(caller, use.get())
            .compose(allowed -> admission.admit(request, caller, RequestKind.SCHEMA, work));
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

  private Future<Caller> logIn(HttpServerRequest request) {
    Optional<String> foreign = guard.refusesBrowser(request);
    if (foreign.isPresent()) {
      throw new Refused(Refused.Kind.FORBIDDEN, foreign.get());
    }
    return logins.ofProgram(request);
  }

  private static void requireJson(HttpServerRequest request, Buffer body) {
    String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
    if (body.length() > 0 && type != null && !JSON.matcher(type).matches()) {
      throw new Refused(
          Refused.Kind.WRONG_TYPE,
          "The header Content-Type must be " + RestApi.MEDIA_TYPE + " or application/json.");
    }
  }

  private static HttpServerResponse response(HttpServerRequest request) {
    String accepted = String.valueOf(request.getHeader(HttpHeaders.ACCEPT));
    boolean plain = accepted.contains("application/json") && !accepted.contains(RestApi.MEDIA_TYPE);
    return request
        .response()
        .putHeader(HttpHeaders.CONTENT_TYPE, plain ? "application/json" : RestApi.MEDIA_TYPE)
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
        .putHeader("X-Content-Type-Options", "nosniff");
  }

  private void refuse(HttpServerRequest request, Caller caller, Throwable cause) {
    if (request.response().headWritten()) {
      request.connection().close();
      return;
    }
    HttpServerResponse response = response(request);
    if (cause instanceof Refused refused) {
      Admission.announce(request, refused);
    }
    RegistryException refusal = refusal(cause);
    // A browser would open a dialog, and keep the password.
    if (refusal.status() == RegistryException.NOT_LOGGED_IN && !Guard.isBrowser(request)) {
      response.putHeader("WWW-Authenticate", MetricsLogin.CHALLENGE);
    }
    response.setStatusCode(refusal.status());
    admission.write(request, caller, RestApi.error(refusal).toBuffer(), response::end);
  }

  private Future<Void> write(HttpServerRequest request, Caller caller, Object answer) {
    if (answer instanceof Stream<?> items) {
      Promise<Void> sent = Promise.promise();
      write(request, caller, items.iterator(), Buffer.buffer("["), sent);
      return sent.future();
    }
    Buffer whole =
        answer instanceof String text ? Buffer.buffer(text) : Json.encodeToBuffer(answer);
    admission.requireRoom(request, caller, whole);
    return admission.write(request, caller, whole, response(request)::end);
  }

  private void write(
      HttpServerRequest request, Caller caller, Iterator<?> rest, Buffer part, Promise<Void> sent) {
    while (rest.hasNext() && part.length() < PART_BYTES) {
      part.appendBuffer(Json.encodeToBuffer(rest.next())).appendString(rest.hasNext() ? "," : "");
    }
    HttpServerResponse to = request.response();
    if (!to.headWritten()) {
      admission.requireRoom(request, caller, part);
      response(request).setChunked(rest.hasNext());
    }
    if (!rest.hasNext()) {
      admission.write(request, caller, part.appendString("]"), to::end).onComplete(sent);
      return;
    }
    admission
        .write(request, caller, part, to::write)
        .onComplete(
            written ->
                vertx.runOnContext(next -> write(request, caller, rest, Buffer.buffer(), sent)),
            sent::fail);
  }

  private static RegistryException refusal(Throwable cause) {
    if (cause instanceof RegistryException refusal) {
      return refusal;
    }
    if (cause instanceof Refused refused) {
      // Clients of registries know status 503 for a server that is busy.
      Refused.Kind kind =
          refused.kind() == Refused.Kind.BUSY ? Refused.Kind.UNAVAILABLE : refused.kind();
      return new RegistryException(kind.status(), refused.getMessage());
    }
    LOG.error("A request to the schema registry failed because of a bug", cause);
    return new RegistryException(
        Refused.Kind.BUG.status(), "This is a bug in Gofka. The log of the node has the details.");
  }
}
