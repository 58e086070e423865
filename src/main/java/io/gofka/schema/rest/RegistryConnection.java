package io.gofka.schema.rest;

import io.gofka.common.ConnectionFailure;
import io.gofka.common.TlsFailure;
import io.gofka.schema.RegistryException;
import io.gofka.schema.rest.RegistryAddress.Server;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sends a request to the server that answered last, and to each other one while they fail
 * temporarily. Redirects are not followed, so a login goes to no other address.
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

  private final VertxInternal vertx;
  private final RegistryAddress address;

  /** Of its own, because a client is closed with the verticle that has created it. */
  private final Context loop;

  private HttpClient client;
  private int preferred;
  private boolean closed;

  RegistryConnection(Vertx vertx, RegistryAddress address) {
    this.vertx = (VertxInternal) vertx;
    this.address = address;
    this.loop = this.vertx.createEventLoopContext();
  }

  /** Completes on the caller's context, if it has one. */
  @Override
  public Future<Object> send(HttpMethod method, String path, Optional<JsonObject> body) {
    Promise<Object> answer = vertx.getContext() == null ? Promise.promise() : vertx.promise();
    Request request = new Request(method, path, body);
    loop.runOnContext(now -> send(request, preferred, address.servers().size()).onComplete(answer));
    return answer.future();
  }

  private Future<Object> send(Request request, int index, int attempts) {
    Server server = address.servers().get(index);
    Future<HttpClientRequest> connected =
        authorization(server).compose(login -> client().request(options(server, request, login)));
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

  private Future<Object> exchange(Server server, HttpClientRequest open, Request request) {
    return request
        .body
        .map(body -> open.send(body.toBuffer()))
        .orElseGet(open::send)
        .compose(response -> body(response).map(body -> json(server, response.statusCode(), body)))
        .timeout(address.timeoutMs(), TimeUnit.MILLISECONDS)
        .onFailure(
            cause -> {
              if (!(cause instanceof RegistryException)) {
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

  private static Object json(Server server, int status, Buffer body) {
    Object json;
    try {
      json = body.length() == 0 ? new JsonObject() : Json.decodeValue(body);
    } catch (DecodeException noJson) {
      json = null;
    }
    if (status / 100 == 2 && json != null) {
      return json;
    }
    if (json instanceof JsonObject error
        && error.getValue("error_code") instanceof Integer code
        && error.getValue("message") instanceof String message) {
      throw new RegistryException(
          code / 100 == status ? code : status,
          message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS)));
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
