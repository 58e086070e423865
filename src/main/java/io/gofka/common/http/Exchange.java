package io.gofka.common.http;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gofka.common.HostNames;
import io.gofka.common.http.IssuerFailure.Kind;
import io.gofka.common.http.Routes.Route;
import io.gofka.common.tls.FileTls;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import io.vertx.core.net.SocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/**
 * One request and its answer. The request is sent on the first route that gives a connection.
 *
 * <p>Confined to one event loop.
 */
final class Exchange {
  /** After this time the next route is tried as well, because a firewall may drop packets. */
  private static final long HEAD_START_MS = 2_000;

  private static final long LOOKUP_PAUSE_MS = 100;

  private static final int PROXY_DEMANDS_LOGIN = 407;

  /** What a {@link JdkRequest} needs. */
  record Jdk(JdkUse use, Variables variables, Optional<FileTls> tls) {}

  private final Vertx vertx;
  private final HttpClient client;
  private final IssuerRequest request;
  private final List<Route> routes;
  private final IssuerHttp.Limits limits;
  private final Jdk jdk;
  private final HostNames names;

  private final Promise<HttpAnswer> answer = Promise.promise();
  private final Map<Route, Throwable> failures = new HashMap<>();
  private Optional<Route> used = Optional.empty();
  private int tried;

  /**
   * @param client is closed at the end, which ends all that a slow server keeps open
   */
  Exchange(
      Vertx vertx,
      HttpClient client,
      IssuerRequest request,
      List<Route> routes,
      IssuerHttp.Limits limits,
      Jdk jdk) {
    this.vertx = vertx;
    this.client = client;
    this.request = request;
    this.routes = routes;
    this.limits = limits;
    this.jdk = jdk;
    this.names = new HostNames(vertx);
  }

  Future<IssuerAnswer> run() {
    after(limits.totalMs(), this::giveUp);
    after(HEAD_START_MS, this::tryNextRoute);
    tryNextRoute();
    return answer
        .future()
        .andThen(done -> client.close())
        .compose(
            whole ->
                vertx.executeBlocking(
                    () ->
                        new IssuerAnswer(
                            whole.status(), IssuerAnswer.parse(whole.body().getBytes())),
                    false));
  }

  /** The route on which the request was sent. */
  Optional<Route> used() {
    return used;
  }

  private void after(long ms, Runnable action) {
    long timer = vertx.setTimer(ms, due -> action.run());
    answer.future().onComplete(done -> vertx.cancelTimer(timer));
  }

  private boolean needsConnection() {
    return used.isEmpty() && !answer.future().isComplete();
  }

  private void tryNextRoute() {
    if (needsConnection() && tried < routes.size()) {
      Route route = routes.get(tried++);
      if (jdk.use().goesFirst(route, jdk.variables())) {
        connectByJdk(route);
      } else {
        Future.succeededFuture(route)
            .compose(this::options)
            .compose(client::request)
            .onComplete(open -> onConnected(route, open), cause -> onNotConnected(route, cause));
      }
    }
  }

  private void onNotConnected(Route route, Throwable cause) {
    if (needsConnection()
        && jdk.use().takesOver(route, IssuerFailure.of(cause).demandsProxyLogin())) {
      connectByJdk(route);
    } else {
      onFailed(route, cause);
    }
  }

  private void connectByJdk(Route route) {
    JdkRequest open = new JdkRequest(request, route, jdk.tls(), jdk.use() == JdkUse.ALWAYS, limits);
    answer.future().onComplete(done -> open.close());
    onLoop(open.connect())
        .onComplete(
            connected -> {
              if (needsConnection()) {
                use(route);
                onLoop(open.send()).onComplete(this::onJdkAnswer, answer::tryFail);
              }
            },
            cause -> onFailed(route, cause));
  }

  private <T> Future<T> onLoop(CompletionStage<T> ofOtherThread) {
    return Future.fromCompletionStage(ofOtherThread, vertx.getOrCreateContext());
  }

  private void use(Route route) {
    used = Optional.of(route);
    after(limits.answerMs(), this::giveUp);
  }

  /** A proxy looks the provider's name up itself. */
  private Future<RequestOptions> options(Route route) {
    RequestOptions options = request.options();
    Optional<ProxyOptions> proxy = route.options();
    if (proxy.isEmpty()) {
      return address(options.getHost())
          .map(ip -> SocketAddress.inetSocketAddress(options.getPort(), ip))
          .map(options::setServer);
    }
    return proxy.get().getType() == ProxyType.HTTPS // Its certificate has its name.
        ? Future.succeededFuture(options.setProxyOptions(proxy.get()))
        : address(proxy.get().getHost())
            .map(ip -> options.setProxyOptions(proxy.get().setHost(ip)));
  }

  /** The IP address by the operating system. Vert.x's own lookup misses a VPN's name servers. */
  private Future<String> address(String host) {
    return names
        .lookUp(host)
        .map(all -> all.get(0).getHostAddress())
        .recover(
            cause ->
                cause instanceof TimeoutException && needsConnection()
                    ? vertx.timer(LOOKUP_PAUSE_MS, MILLISECONDS).compose(due -> address(host))
                    : Future.failedFuture(cause));
  }

  private void onConnected(Route route, HttpClientRequest open) {
    open.connection().exceptionHandler(failsTheRequestToo -> {});
    if (!needsConnection()) {
      open.exceptionHandler(_ -> {}).connection().close();
      return;
    }
    use(route);
    request
        .form()
        .map(open::send)
        .orElseGet(open::send)
        .onComplete(response -> read(route, response), answer::tryFail);
  }

  private void read(Route route, HttpClientResponse response) {
    // Plain HTTP has no tunnel, so the proxy answers the request itself.
    if (response.statusCode() == PROXY_DEMANDS_LOGIN && jdk.use().takesOver(route, true)) {
      response.exceptionHandler(_ -> {});
      used = Optional.empty();
      connectByJdk(route);
      return;
    }
    HttpAnswer.read(response, limits.maxBytes(), this::tooLarge)
        .onComplete(answer::tryComplete, answer::tryFail);
  }

  private void onJdkAnswer(HttpAnswer whole) {
    if (whole.body().length() > limits.maxBytes()) {
      answer.tryFail(tooLarge());
    } else {
      answer.tryComplete(whole);
    }
  }

  private IssuerFailure tooLarge() {
    String reason = "it answers with more than " + limits.maxBytes() + " bytes";
    return new IssuerFailure(Kind.TOO_LARGE, reason, false);
  }

  private void onFailed(Route route, Throwable cause) {
    failures.put(route, cause);
    if (failures.size() == routes.size()) {
      giveUp();
    } else {
      tryNextRoute();
    }
  }

  private void giveUp() {
    answer.tryFail(
        routes.stream().limit(tried).map(this::failure).reduce(IssuerFailure::and).orElseThrow());
  }

  private IssuerFailure failure(Route route) {
    IssuerFailure failure = IssuerFailure.of(failures.getOrDefault(route, new TimeoutException()));
    return routes.size() == 1 ? failure : failure.on(route);
  }
}
