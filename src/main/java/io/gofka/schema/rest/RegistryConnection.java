package io.gofka.schema.rest;

import io.gofka.common.ConnectionFailure;
import io.gofka.common.TlsFailure;
import io.gofka.common.http.ProxyFallback;
import io.gofka.common.internals.Contexts;
import io.gofka.schema.RegistryException;
import io.gofka.schema.rest.RegistryAddress.Server;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ConnectionPoolTooBusyException;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.ProxyOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Sends a request to the server that answered last, and to each other one while they fail
 * temporarily. Redirects are not followed, so a login goes to no other address.
 *
 * <p>A proxy is looked for only after a direct connection has failed. The proxy is then used for as
 * long as the registry answers through it.
 */
final class RegistryConnection implements Transport {
  static final int MAX_ANSWER_BYTES = 64 << 20;

  private static final int CONNECT_TIMEOUT_MS = 5_000;
  private static final int MAX_CONNECTIONS = 8;
  private static final int MAX_WAITING = 10_000;
  private static final int MAX_MESSAGE_CHARS = 10_000;

  /** Shorter than the time after which servers close an idle connection. */
  private static final int KEEP_ALIVE_SECONDS = 20;

  /** A failure that is not temporary, and no refusal by a registry. */
  private static final int MISCONFIGURED = 400;

  private record Request(HttpMethod method, String path, Optional<JsonObject> body) {}

  private record Connected(HttpClientRequest open, Optional<ProxyOptions> proxy) {}

  private final Vertx vertx;
  private final RegistryAddress address;

  /** Of its own, because a client is closed with the verticle that has created it. */
  private final Context loop;

  private final Map<Server, ProxyOptions> provenProxies = new HashMap<>();

  private HttpClient client;
  private int preferred;
  private boolean closed;

  RegistryConnection(Vertx vertx, RegistryAddress address) {
    this.vertx = vertx;
    this.address = address;
    this.loop = Contexts.create(vertx);
  }

  /** Completes on the caller's context, if it has one. */
  @Override
  public Future<Object> send(HttpMethod method, String path, Optional<JsonObject> body) {
    Promise<Object> answer = Contexts.callersPromise();
    Request request = new Request(method, path, body);
    loop.runOnContext(now -> send(request, preferred, address.servers().size()).onComplete(answer));
    return answer.future();
  }

  private Future<Object> send(Request request, int index, int attempts) {
    Server server = address.servers().get(index);
    Future<Connected> connected =
        authorization(server).compose(login -> connect(server, options(server, request, login)));
    return connected
        .compose(open -> exchange(server, open, request))
        .onSuccess(answer -> preferred = index)
        .recover(
            cause -> {
              RegistryException failure = failure(server, cause);
              // Twice, a deletion of the latest version would delete two.
              boolean repeatable = connected.failed() || !request.method.equals(HttpMethod.DELETE);
              if (!failure.isTemporary() && connected.succeeded()) {
                preferred = index;
              } else if (repeatable && attempts > 1) {
                return send(request, (index + 1) % address.servers().size(), attempts - 1);
              }
              return Future.failedFuture(failure);
            });
  }

  private Future<Connected> connect(Server server, RequestOptions options) {
    Optional<ProxyOptions> proven = Optional.ofNullable(provenProxies.get(server));
    return open(options, proven)
        .recover(
            cause -> {
              provenProxies.remove(server);
              return proven.isPresent()
                  ? open(options, Optional.empty())
                  : openByProxy(server, options, cause);
            });
  }

  private Future<Connected> openByProxy(Server server, RequestOptions options, Throwable direct) {
    if (closed
        || direct instanceof ConnectionPoolTooBusyException
        || TlsFailure.refusal(direct).isPresent()) {
      return Future.failedFuture(direct);
    }
    return loop.executeBlocking(() -> ProxyFallback.to(server.url()), false)
        .otherwise(Optional.empty())
        .compose(
            proxy ->
                proxy.isEmpty()
                    ? Future.failedFuture(direct)
                    : open(options, proxy)
                        .recover(cause -> Future.failedFuture(bothFailed(server, direct, cause))));
  }

  private static Throwable bothFailed(Server server, Throwable direct, Throwable proxied) {
    return TlsFailure.refusal(proxied).isPresent()
        ? proxied
        : new RegistryException(
            RegistryException.UNREACHABLE,
            failure(server, direct).getMessage()
                + " Through the proxy: "
                + ConnectionFailure.reason(proxied)
                + ".");
  }

  private Future<Connected> open(RequestOptions options, Optional<ProxyOptions> proxy) {
    return client()
        .request(options.setProxyOptions(proxy.orElse(null)))
        .map(open -> new Connected(open, proxy));
  }

  private HttpClient client() {
    if (closed) {
      throw new IllegalStateException("its client is closed");
    }
    if (client == null) {
      HttpClientOptions options =
          new HttpClientOptions()
              .setConnectTimeout(CONNECT_TIMEOUT_MS)
              .setKeepAliveTimeout(KEEP_ALIVE_SECONDS);
      address.trust().ifPresent(options::setTrustOptions);
      client =
          vertx.createHttpClient(
              options,
              new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS).setMaxWaitQueueSize(MAX_WAITING));
    }
    return client;
  }

  private Future<Optional<String>> authorization(Server server) {
    return server
        .authorization()
        .map(header -> Future.fromCompletionStage(header.get(), loop).map(Optional::of))
        .orElse(Future.succeededFuture(Optional.empty()))
        .recover(cause -> Future.failedFuture(cause.getCause() == null ? cause : cause.getCause()));
  }

  private RequestOptions options(Server server, Request request, Optional<String> login) {
    RequestOptions options =
        new RequestOptions()
            .setMethod(request.method)
            .setAbsoluteURI(server.url() + request.path)
            .setFollowRedirects(false)
            .setConnectTimeout(address.timeoutMs())
            .putHeader("Accept", Forms.MEDIA_TYPE + ", application/json")
            .putHeader(RestApi.TAKES_ALL_FIELDS, "true")
            .putHeader("Content-Type", Forms.MEDIA_TYPE);
    login.ifPresent(header -> options.putHeader("Authorization", header));
    return options;
  }

  private Future<Object> exchange(Server server, Connected route, Request request) {
    HttpClientRequest open = route.open();
    return Contexts.timeout(
            request
                .body
                .map(body -> open.send(body.toBuffer()))
                .orElseGet(open::send)
                .compose(
                    response ->
                        body(response)
                            .map(body -> json(server, route, response.statusCode(), body))),
            address.timeoutMs())
        .onFailure(
            cause -> {
              if (!(cause instanceof RegistryException)) {
                provenProxies.remove(server);
                open.connection().close();
              }
            });
  }

  private static Future<Buffer> body(HttpClientResponse response) {
    Promise<Buffer> whole = Promise.promise();
    Buffer body = Buffer.buffer();
    response
        .exceptionHandler(whole::tryFail)
        .endHandler(end -> whole.tryComplete(body))
        .handler(
            part -> {
              if (body.length() + part.length() > MAX_ANSWER_BYTES) {
                whole.tryFail("its answer has more than " + (MAX_ANSWER_BYTES >> 20) + " MiB");
              } else {
                body.appendBuffer(part);
              }
            });
    return whole.future();
  }

  private Object json(Server server, Connected route, int status, Buffer body) {
    Object json;
    try {
      json = body.length() == 0 ? new JsonObject() : Json.decodeValue(body);
    } catch (DecodeException noJson) {
      json = null;
    }
    if (status / 100 == 2 && json != null) {
      route.proxy().ifPresent(proxy -> provenProxies.put(server, proxy));
      return json;
    }
    if (json instanceof JsonObject error
        && error.getValue("error_code") instanceof Integer code
        && error.getValue("message") instanceof String message) {
      route.proxy().ifPresent(proxy -> provenProxies.put(server, proxy));
      throw RegistryException.answered(
          code / 100 == status ? code : status,
          message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS)));
    }
    if (route.proxy().isPresent() && !route.open().connection().isSsl() && status != 401) {
      // The proxy's own refusal must not turn a registry's restart into a lasting failure.
      provenProxies.remove(server);
      throw new RegistryException(
          RegistryException.UNREACHABLE,
          "The schema registry at "
              + server
              + " can't be reached directly, and the proxy answers with HTTP status "
              + status
              + ".");
    }
    throw new RegistryException(
        status < MISCONFIGURED ? MISCONFIGURED : status,
        status == 401 || status == 403
            ? "The schema registry at " + server + " needs a login, or refuses this one."
            : server
                + " does not answer as a schema registry does (HTTP status "
                + status
                + "). That of a Gofka broker is at /registry.");
  }

  private static RegistryException failure(Server server, Throwable cause) {
    if (cause instanceof RegistryException refusal) {
      return refusal;
    }
    Optional<String> tls = TlsFailure.refusal(cause);
    return new RegistryException(
        tls.isPresent() ? MISCONFIGURED : RegistryException.UNREACHABLE,
        "The schema registry at "
            + server
            + " can't be reached: "
            + tls.orElseGet(() -> ConnectionFailure.reason(cause))
            + ".");
  }

  @Override
  public String toString() {
    return address.toString();
  }

  @Override
  public Future<Void> close() {
    Promise<Void> done = Promise.promise();
    loop.runOnContext(
        now -> {
          closed = true;
          (client == null ? Future.<Void>succeededFuture() : client.close()).onComplete(done);
        });
    return done.future();
  }
}
