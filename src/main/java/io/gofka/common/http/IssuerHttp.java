package io.gofka.common.http;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gofka.common.http.Routes.Route;
import io.gofka.common.internals.ContextEngine;
import io.gofka.common.tls.FileTls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.RequestOptions;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;

/**
 * Sends requests to an identity provider. Time and size of an answer are bounded. Redirects are not
 * followed, so a secret goes to no other address. A request is never repeated, because a refresh
 * token may work only once; the exception is {@link #forClientCredentials}.
 *
 * <p>Of the {@link Routes}, the route of the last success is tried first. Can be used from any
 * thread.
 */
public final class IssuerHttp {
  public static final int MAX_BYTES = 1 << 20;

  /**
   * @param connectMs for a TCP connection
   * @param answerMs from sending the request to the end of the answer
   * @param totalMs for everything, also the lookup of names and TLS
   */
  public record Limits(long connectMs, long answerMs, long totalMs, long maxBytes) {
    public static Limits of(long totalMs, long maxBytes) {
      return new Limits(totalMs, totalMs, totalMs, maxBytes);
    }
  }

  private final Limits limits;
  private final Routes routes;
  private final JdkUse jdk;
  private volatile Optional<Route> proven = Optional.empty();

  public IssuerHttp(Limits limits) {
    this(limits, Routes.ofProcess());
  }

  IssuerHttp(Limits limits, Routes routes) {
    this(limits, routes, JdkUse.NEVER);
  }

  private IssuerHttp(Limits limits, Routes routes, JdkUse jdk) {
    this.limits = limits;
    this.routes = routes;
    this.jdk = jdk;
  }

  /**
   * For requests that may be sent twice, and so can be left to the JDK.
   *
   * @throws IllegalArgumentException when {@code gofka.token.jdk.http} is neither true nor false
   */
  public static IssuerHttp forClientCredentials(Limits limits) {
    return forClientCredentials(limits, Routes.ofProcess());
  }

  static IssuerHttp forClientCredentials(Limits limits, Routes routes) {
    return new IssuerHttp(limits, routes, JdkUse.of(routes.variables()));
  }

  /**
   * To be called on an event loop. Fails with nothing but {@link IssuerFailure}.
   *
   * @param tls empty for the JVM's defaults
   */
  public Future<IssuerAnswer> send(Vertx vertx, Optional<FileTls> tls, IssuerRequest request) {
    return vertx
        .executeBlocking(() -> prepare(vertx, tls, request), false)
        .compose(
            exchange ->
                exchange
                    .run()
                    .onSuccess(answer -> proven = answer.isSuccess() ? exchange.used() : proven))
        .recover(cause -> Future.failedFuture(IssuerFailure.of(cause)));
  }

  /**
   * Blocks. An interruption doesn't end the wait: the answer may have the only valid refresh token.
   *
   * @param ownVertx is closed afterwards
   * @throws IssuerFailure without a whole answer
   */
  public IssuerAnswer await(Vertx ownVertx, Optional<FileTls> tls, IssuerRequest request) {
    CompletableFuture<IssuerAnswer> answer = new CompletableFuture<>();
    try {
      ownVertx.runOnContext(
          now ->
              send(ownVertx, tls, request)
                  .onComplete(answer::complete, answer::completeExceptionally));
      return answer.join();
    } catch (CompletionException failed) {
      throw IssuerFailure.of(failed.getCause());
    } finally {
      ownVertx.close();
    }
  }

  /** Blocks: it reads the trust store. */
  private Exchange prepare(Vertx vertx, Optional<FileTls> tls, IssuerRequest request)
      throws NoSuchAlgorithmException {
    RequestOptions server = request.options();
    HttpClientOptions options =
        new HttpClientOptions()
            .setKeepAlive(false)
            .setMaxHeaderSize(64 << 10)
            .setConnectTimeout((int) Math.min(limits.connectMs(), Integer.MAX_VALUE));
    if (server.isSsl()) {
      SSLContext context = tls.isPresent() ? tls.get().latest().context() : SSLContext.getDefault();
      options
          .setSslEngineOptions(new ContextEngine(context))
          .setSslHandshakeTimeout(limits.totalMs())
          .setSslHandshakeTimeoutUnit(MILLISECONDS);
    }
    List<Route> order =
        new ArrayList<>(routes.to(server.isSsl(), server.getHost(), server.getPort()));
    proven.filter(order::remove).ifPresent(first -> order.add(0, first));
    return new Exchange(
        vertx,
        vertx.createHttpClient(options),
        request,
        order,
        limits,
        new Exchange.Jdk(jdk, routes.variables(), tls));
  }
}
