package io.gofka.tools.connect;

import io.gofka.common.Clock;
import io.gofka.common.ConnectionFailure;
import io.gofka.common.TlsFailure;
import io.gofka.common.Words;
import io.gofka.common.http.HttpAnswer;
import io.gofka.common.http.RestAddress.Server;
import io.gofka.common.http.RestConnection;
import io.gofka.common.http.RestConnection.Attempt;
import io.gofka.common.http.RestConnection.Limits;
import io.gofka.tools.connect.ConnectException.Kind;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * Sends a request to the worker that answered last, and to the other workers while that is safe.
 * Only the configured URLs are called: never a redirect's target, a proxy, or a worker that an
 * answer names. Futures complete on the caller's context, with JSON or a {@link ConnectException}.
 */
final class WorkerConnection {
  private static final Limits LIMITS =
      new Limits(32, 1_000, HttpClientOptions.DEFAULT_CONNECT_TIMEOUT);
  private static final int REBALANCE_PAUSE_MS = 250;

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

  private final Vertx vertx;
  private final ConnectAddress address;
  private final List<Server> workers;
  private final RestConnection rest;

  WorkerConnection(Vertx vertx, ConnectAddress address) {
    this.vertx = vertx;
    this.address = address;
    this.workers = address.rest().servers();
    this.rest = new RestConnection(vertx, address.rest(), LIMITS);
  }

  List<String> urls() {
    return workers.stream().map(Server::url).toList();
  }

  /** The next requests go to this worker first. */
  void prefer(int worker) {
    rest.prefer(workers.get(worker));
  }

  /** Waits for the end of a rebalance, at most for the timeout. */
  Future<Object> send(Request request) {
    long limitMs = address.rest().timeoutMs();
    long deadlineMs = Clock.SYSTEM.nowMs() + limitMs;
    return send(request, limitMs, deadlineMs);
  }

  /** Asks one worker once, and waits only a short time. */
  Future<Object> probe(int worker, String path) {
    return rest.onLoop(() -> ask(workers.get(worker), Request.get(path), address.patienceMs()));
  }

  /** Waits only a short time for each worker, and not for the end of a rebalance. */
  Future<Object> probe(Request request) {
    return send(request, address.patienceMs(), Long.MIN_VALUE);
  }

  /**
   * @param limitMs for each answer
   * @param deadlineMs for the end of a rebalance
   */
  private Future<Object> send(Request request, long limitMs, long deadlineMs) {
    return rest.send(
        worker ->
            new Attempt<>(
                askAfterRebalance(worker, request, limitMs, deadlineMs),
                cause ->
                    ConnectException.is(cause, Kind.UNREACHABLE)
                        || (ConnectException.is(cause, Kind.NO_ANSWER) && !request.changes())));
  }

  private Future<Object> askAfterRebalance(
      Server worker, Request request, long limitMs, long deadlineMs) {
    return ask(worker, request, limitMs)
        .recover(
            cause ->
                ConnectException.is(cause, Kind.REBALANCING)
                        && Clock.SYSTEM.nowMs() + REBALANCE_PAUSE_MS < deadlineMs
                    ? vertx
                        .timer(REBALANCE_PAUSE_MS)
                        .compose(_ -> askAfterRebalance(worker, request, limitMs, deadlineMs))
                    : Future.failedFuture(cause));
  }

  private Future<Object> ask(Server worker, Request request, long limitMs) {
    return rest.options(worker, request.method(), request.path())
        .compose(options -> rest.open(complete(options)))
        .recover(cause -> Future.failedFuture(unreachable(worker, cause)))
        .compose(open -> exchange(worker, open, request, limitMs))
        // An answer may have megabytes, and this loop also serves others.
        .compose(answer -> rest.offLoop(() -> json(worker, request, answer)));
  }

  private RequestOptions complete(RequestOptions options) {
    return options
        .setConnectTimeout(address.patienceMs())
        .putHeader("Accept", "application/json")
        .putHeader("Content-Type", "application/json");
  }

  private Future<HttpAnswer> exchange(
      Server worker, HttpClientRequest open, Request request, long limitMs) {
    return rest.exchange(open, request.body(), limitMs)
        .recover(
            cause ->
                Future.failedFuture(
                    TlsFailure.refusal(cause).isPresent()
                        ? unreachable(worker, cause)
                        : unanswered(worker, request, ConnectionFailure.reason(cause))));
  }

  private static Object json(Server worker, Request request, HttpAnswer answer) {
    Object json = answer.json().orElse(null);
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
    return rest.onLoop(rest::close);
  }
}
