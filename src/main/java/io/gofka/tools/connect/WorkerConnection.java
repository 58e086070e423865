package io.gofka.tools.connect;

import io.gofka.common.Clock;
import io.gofka.common.ConnectionFailure;
import io.gofka.common.TlsFailure;
import io.gofka.common.Words;
import io.gofka.common.internals.Contexts;
import io.gofka.schema.rest.RegistryAddress.Server;
import io.gofka.tools.connect.ConnectException.Kind;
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
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Sends a request to the worker that answered last, and to the other workers while that is safe.
 * Only the configured URLs are called: never a redirect's target, a proxy, or a worker that an
 * answer names. Futures complete on the caller's context, with JSON or a {@link ConnectException}.
 */
final class WorkerConnection {
  private static final int MAX_ANSWER_BYTES = 32 << 20;
  private static final int MAX_CONNECTIONS = 8;
  private static final int MAX_WAITING = 1_000;
  private static final int REBALANCE_PAUSE_MS = 250;

  /** Shorter than the time after which a worker closes an idle connection. */
  private static final int KEEP_ALIVE_SECONDS = 20;

  /**
   * @param changes whether it must not be sent again while its outcome is unknown
   * @param secrets that the worker's refusal may quote
   */
  record Request(
      HttpMethod method,
      String path,
      Optional<JsonObject> body,
      boolean changes,
      ConnectorSecrets secrets) {
    static Request get(String path) {
      return new Request(HttpMethod.GET, path, Optional.empty(), false, ConnectorSecrets.UNKNOWN);
    }

    static Request change(HttpMethod method, String path) {
      return new Request(method, path, Optional.empty(), true, ConnectorSecrets.UNKNOWN);
    }

    Request with(JsonObject newBody, ConnectorSecrets ofBody) {
      return new Request(method, path, Optional.of(newBody), changes, ofBody);
    }

    Request hiding(ConnectorSecrets ofConnector) {
      return new Request(method, path, body, changes, ofConnector);
    }
  }

  private record Answer(int status, Buffer body) {}

  private final Vertx vertx;
  private final ConnectAddress address;
  private final List<Server> workers;

  /** Of its own, because a client is closed with the verticle that has created it. */
  private final Context loop;

  private HttpClient client;
  private volatile int preferred;
  private boolean closed;

  WorkerConnection(Vertx vertx, ConnectAddress address) {
    this.vertx = vertx;
    this.address = address;
    this.workers = address.rest().servers();
    this.loop = Contexts.create(vertx);
  }

  List<String> urls() {
    return workers.stream().map(Server::url).toList();
  }

  /** The next requests go to this worker first. */
  void prefer(int worker) {
    preferred = worker;
  }

  /** Waits for the end of a rebalance, at most for the timeout. */
  Future<Object> send(Request request) {
    long limitMs = address.rest().timeoutMs();
    long deadlineMs = Clock.SYSTEM.nowMs() + limitMs;
    return onLoop(() -> send(request, preferred, workers.size(), limitMs, deadlineMs));
  }

  /** Asks one worker once, and waits only a short time. */
  Future<Object> probe(int worker, String path) {
    return onLoop(() -> attempt(workers.get(worker), Request.get(path), address.patienceMs()));
  }

  /** Waits only a short time for each worker, and not for the end of a rebalance. */
  Future<Object> probe(Request request) {
    return onLoop(
        () -> send(request, preferred, workers.size(), address.patienceMs(), Long.MIN_VALUE));
  }

  private <T> Future<T> onLoop(Supplier<Future<T>> action) {
    Promise<T> answer = Contexts.callersPromise();
    loop.runOnContext(now -> action.get().onComplete(answer));
    return answer.future();
  }

  /**
   * @param limitMs for each answer
   * @param deadlineMs for the end of a rebalance
   */
  private Future<Object> send(
      Request request, int worker, int attempts, long limitMs, long deadlineMs) {
    return attempt(workers.get(worker), request, limitMs)
        .onSuccess(answer -> preferred = worker)
        .recover(
            cause -> {
              if (ConnectException.is(cause, Kind.REBALANCING)
                  && Clock.SYSTEM.nowMs() + REBALANCE_PAUSE_MS < deadlineMs) {
                return vertx
                    .timer(REBALANCE_PAUSE_MS)
                    .compose(paused -> send(request, worker, attempts, limitMs, deadlineMs));
              }
              boolean isRepeatable =
                  ConnectException.is(cause, Kind.UNREACHABLE)
                      || (ConnectException.is(cause, Kind.NO_ANSWER) && !request.changes());
              return isRepeatable && attempts > 1
                  ? send(request, (worker + 1) % workers.size(), attempts - 1, limitMs, deadlineMs)
                  : Future.failedFuture(cause);
            });
  }

  private Future<Object> attempt(Server worker, Request request, long limitMs) {
    return authorization(worker)
        .compose(login -> client().request(options(worker, request, login)))
        .recover(cause -> Future.failedFuture(unreachable(worker, cause)))
        .compose(open -> exchange(worker, open, request, limitMs))
        // An answer may have megabytes, and this loop also serves others.
        .compose(answer -> loop.executeBlocking(() -> json(worker, request, answer), false));
  }

  private Future<Optional<String>> authorization(Server worker) {
    return worker
        .authorization()
        .map(header -> Future.fromCompletionStage(header.get(), loop).map(Optional::of))
        .orElse(Future.succeededFuture(Optional.empty()));
  }

  private HttpClient client() {
    if (closed) {
      throw new IllegalStateException("its client is closed");
    }
    if (client == null) {
      var options = new HttpClientOptions().setKeepAliveTimeout(KEEP_ALIVE_SECONDS);
      address.rest().trust().ifPresent(options::setTrustOptions);
      address.identity().ifPresent(options::setKeyCertOptions);
      var pool = new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS);
      client = vertx.createHttpClient(options, pool.setMaxWaitQueueSize(MAX_WAITING));
    }
    return client;
  }

  private RequestOptions options(Server worker, Request request, Optional<String> login) {
    RequestOptions options =
        new RequestOptions()
            .setMethod(request.method())
            .setAbsoluteURI(worker.url() + request.path())
            .setFollowRedirects(false)
            .setConnectTimeout(address.patienceMs())
            .putHeader("Accept", "application/json")
            .putHeader("Content-Type", "application/json");
    login.ifPresent(header -> options.putHeader("Authorization", header));
    return options;
  }

  private Future<Answer> exchange(
      Server worker, HttpClientRequest open, Request request, long limitMs) {
    Future<HttpClientResponse> response =
        request.body().map(body -> open.send(body.toBuffer())).orElseGet(open::send);
    return Contexts.timeout(response.compose(WorkerConnection::whole), limitMs)
        .recover(
            cause -> {
              open.connection().close();
              return Future.failedFuture(
                  TlsFailure.refusal(cause).isPresent()
                      ? unreachable(worker, cause)
                      : unanswered(worker, request, ConnectionFailure.reason(cause)));
            });
  }

  private static Future<Answer> whole(HttpClientResponse response) {
    Promise<Answer> whole = Promise.promise();
    Buffer body = Buffer.buffer();
    response
        .exceptionHandler(whole::tryFail)
        .endHandler(end -> whole.tryComplete(new Answer(response.statusCode(), body)))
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

  private static Object json(Server worker, Request request, Answer answer) {
    Object json;
    try {
      json = answer.body().length() == 0 ? new JsonObject() : Json.decodeValue(answer.body());
    } catch (DecodeException noJson) {
      json = null;
    }
    if (answer.status() / 100 == 2 && json != null) {
      return json;
    }
    String message = WorkerJson.text(WorkerJson.object(json), "message");
    throw refusal(worker, request, answer.status(), message);
  }

  private static ConnectException refusal(
      Server worker, Request request, int status, String message) {
    String at = "The Connect worker at " + worker;
    String said = Failure.oneLine(request.secrets().hideIn(message));
    if (status == 401 || (status == 403 && !message.startsWith("Topic tracking"))) {
      return new ConnectException(
          Kind.LOGIN_REFUSED, at + " needs a login, or refuses this login.");
    }
    if (status / 100 == 3) {
      return new ConnectException(
          Kind.UNREACHABLE, at + " answers with a redirect, which is never followed.");
    }
    if (status == 503) {
      return new ConnectException(Kind.UNREACHABLE, (at + " isn't ready. " + said).strip());
    }
    // A worker answers so if it has passed the request on to its leader, and has waited in vain.
    if (status == 502
        || status == 504
        || (status == 500 && message.matches("(?s)(Request timed out|IO Error trying to).*"))) {
      return unanswered(worker, request, said.isEmpty() ? "HTTP status " + status : said);
    }
    if (message.isEmpty()) {
      return new ConnectException(
          status / 100 == 4 && status != 404 ? Kind.REFUSED : Kind.UNREACHABLE,
          "%s doesn't answer as a Connect worker does (HTTP status %s).".formatted(worker, status));
    }
    if ((status == 409 && !message.endsWith("already exists"))
        || (status == 500 && message.endsWith("a rebalance is expected"))) {
      return new ConnectException(Kind.REBALANCING, at + " is rebalancing. Try again in a moment.");
    }
    // Jersey's own words for a path or a method that this release lacks.
    if (message.matches("HTTP 40[45] .*")) {
      return new ConnectException(Kind.UNSUPPORTED, at + " doesn't know this request.");
    }
    return new ConnectException(
        status == 404 ? Kind.NOT_FOUND : status == 400 ? Kind.INVALID : Kind.REFUSED,
        "Kafka Connect refuses: " + Words.sentence(said));
  }

  private static ConnectException unreachable(Server worker, Throwable cause) {
    String reason = TlsFailure.refusal(cause).orElseGet(() -> ConnectionFailure.reason(cause));
    return new ConnectException(
        Kind.UNREACHABLE,
        Words.sentence("The Connect worker at " + worker + " can't be reached: " + reason));
  }

  private static ConnectException unanswered(Server worker, Request request, String reason) {
    String what = reason.equals("no answer") ? " doesn't answer in time" : " has failed: " + reason;
    return new ConnectException(
        Kind.NO_ANSWER,
        Words.sentence("The Connect worker at " + worker + what)
            + (request.changes() ? " The change may have been made." : ""));
  }

  Future<Void> close() {
    return onLoop(
        () -> {
          closed = true;
          return client == null ? Future.succeededFuture() : client.close();
        });
  }
}
