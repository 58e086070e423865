package io.gofka.common.http;

import io.gofka.common.http.RestAddress.Server;
import io.gofka.common.internals.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The connections to the servers of a {@link RestAddress}. A request goes to the server that
 * answered last, and then to the others while the caller allows that. Redirects are not followed,
 * so a login goes to no other address. A proxy is used only if a request's options name it.
 *
 * <p>It has its own event loop. {@link #send}, {@link #onLoop}, {@link #prefer} and {@link #close}
 * may be called on any thread, the other methods only on that loop.
 */
public final class RestConnection {
  private static final int MAX_CONNECTIONS = 8;

  /** Shorter than the time after which servers close an idle connection. */
  private static final int KEEP_ALIVE_SECONDS = 20;

  /**
   * @param maxWaiting requests that wait for a connection to one server
   * @param connectMs for a new TCP connection
   */
  public record Limits(int maxAnswerMiB, int maxWaiting, int connectMs) {}

  /**
   * A request at one server.
   *
   * @param isRepeatable whether the next server may get the request after this failure
   */
  public record Attempt<T>(Future<T> answer, Predicate<Throwable> isRepeatable) {}

  private final Vertx vertx;
  private final RestAddress address;
  private final Limits limits;

  /** Of its own, because a client is closed with the verticle that has created it. */
  private final Context loop;

  private HttpClient client;
  private volatile int preferred;
  private boolean closed;

  public RestConnection(Vertx vertx, RestAddress address, Limits limits) {
    this.vertx = vertx;
    this.address = address;
    this.limits = limits;
    this.loop = Contexts.create(vertx);
  }

  /** Completes on the caller's context, if it has one. */
  public <T> Future<T> onLoop(Supplier<Future<T>> action) {
    Promise<T> answer = Contexts.callersPromise();
    loop.runOnContext(_ -> action.get().onComplete(answer));
    return answer.future();
  }

  public <T> Future<T> offLoop(Callable<T> blocking) {
    return loop.executeBlocking(blocking, false);
  }

  /** The next requests go to this server first. */
  public void prefer(Server server) {
    preferred = address.servers().indexOf(server);
  }

  /** Tries each server at most once, {@link #onLoop}. Fails with the last attempt's failure. */
  public <T> Future<T> send(Function<Server, Attempt<T>> request) {
    return onLoop(() -> send(request, preferred, address.servers().size()));
  }

  private <T> Future<T> send(Function<Server, Attempt<T>> request, int index, int attempts) {
    Attempt<T> attempt = request.apply(address.servers().get(index));
    return attempt
        .answer()
        .onSuccess(_ -> preferred = index)
        .recover(
            cause ->
                attempts > 1 && attempt.isRepeatable().test(cause)
                    ? send(request, (index + 1) % address.servers().size(), attempts - 1)
                    : Future.failedFuture(cause));
  }

  /** The options of a request, with the server's login. */
  public Future<RequestOptions> options(Server server, HttpMethod method, String path) {
    return server
        .authorization()
        .map(header -> Future.fromCompletionStage(header.get(), loop))
        .map(login -> login.map(it -> new RequestOptions().putHeader("Authorization", it)))
        .orElseGet(() -> Future.succeededFuture(new RequestOptions()))
        .recover(cause -> Future.failedFuture(cause.getCause() == null ? cause : cause.getCause()))
        .map(
            it ->
                it.setMethod(method).setAbsoluteURI(server.url() + path).setFollowRedirects(false));
  }

  /** Gets a connection, and sends nothing yet. */
  public Future<HttpClientRequest> open(RequestOptions request) {
    if (closed) {
      return Future.failedFuture(new IllegalStateException("its client is closed"));
    }
    if (client == null) {
      HttpClientOptions options =
          new HttpClientOptions()
              .setConnectTimeout(limits.connectMs())
              .setKeepAliveTimeout(KEEP_ALIVE_SECONDS);
      address.trust().ifPresent(options::setTrustOptions);
      address.identity().ifPresent(options::setKeyCertOptions);
      var pool = new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS);
      client = vertx.createHttpClient(options, pool.setMaxWaitQueueSize(limits.maxWaiting()));
    }
    return client.request(request);
  }

  /** Sends the request and reads its answer. After a failure, the connection is closed. */
  public Future<HttpAnswer> exchange(
      HttpClientRequest open, Optional<JsonObject> body, long timeoutMs) {
    Future<HttpAnswer> answer =
        body.map(json -> open.send(json.toBuffer()))
            .orElseGet(open::send)
            .compose(it -> HttpAnswer.read(it, (long) limits.maxAnswerMiB() << 20, this::tooLarge));
    return Contexts.timeout(answer, timeoutMs).onFailure(_ -> open.connection().close());
  }

  private Throwable tooLarge() {
    return VertxException.noStackTrace(
        "its answer has more than " + limits.maxAnswerMiB() + " MiB");
  }

  public boolean isClosed() {
    return closed;
  }

  /** Completes on this connection's loop, because the caller's context may be ending. */
  public Future<Void> close() {
    Promise<Void> done = Promise.promise();
    loop.runOnContext(
        _ -> {
          closed = true;
          (client == null ? Future.<Void>succeededFuture() : client.close()).onComplete(done);
        });
    return done.future();
  }
}
