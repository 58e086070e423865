package io.gofka.schema.rest;

import io.gofka.common.ConnectionFailure;
import io.gofka.common.TlsFailure;
import io.gofka.common.http.HttpAnswer;
import io.gofka.common.http.ProxyFallback;
import io.gofka.common.http.RestAddress;
import io.gofka.common.http.RestAddress.Server;
import io.gofka.common.http.RestConnection;
import io.gofka.common.http.RestConnection.Attempt;
import io.gofka.common.http.RestConnection.Limits;
import io.gofka.schema.RegistryException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ConnectionPoolTooBusyException;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.ProxyOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Sends a request to the servers of a schema registry, in turn while they fail temporarily.
 *
 * <p>A proxy is looked for only after a direct connection has failed. The proxy is then used for as
 * long as the registry answers through it.
 */
final class RegistryConnection implements Transport {
  private static final Limits LIMITS = new Limits(64, 10_000, 5_000);
  private static final int MAX_MESSAGE_CHARS = 10_000;

  /** A failure that is not temporary, and no refusal by a registry. */
  private static final int MISCONFIGURED = 400;

  private record Connected(HttpClientRequest open, Optional<ProxyOptions> proxy) {}

  private final RestAddress address;
  private final RestConnection rest;
  private final Map<Server, ProxyOptions> provenProxies = new HashMap<>();

  RegistryConnection(Vertx vertx, RestAddress address) {
    this.address = address;
    this.rest = new RestConnection(vertx, address, LIMITS);
  }

  /** Completes on the caller's context, if it has one. */
  @Override
  public Future<Object> send(HttpMethod method, String path, Optional<JsonObject> body) {
    return rest.send(server -> attempt(server, method, path, body));
  }

  private Attempt<Object> attempt(
      Server server, HttpMethod method, String path, Optional<JsonObject> body) {
    Future<Connected> connected =
        rest.options(server, method, path).compose(options -> connect(server, complete(options)));
    Future<Object> answer =
        connected
            .compose(route -> exchange(server, route, body))
            .recover(
                cause -> {
                  RegistryException failure = failure(server, cause);
                  if (connected.succeeded() && !failure.isTemporary()) {
                    rest.prefer(server);
                  }
                  return Future.failedFuture(failure);
                });
    // Twice, a deletion of the latest version would delete two.
    boolean isSafe = !method.equals(HttpMethod.DELETE);
    return new Attempt<>(
        answer, cause -> connected.failed() || (isSafe && failure(server, cause).isTemporary()));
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
    if (rest.isClosed()
        || direct instanceof ConnectionPoolTooBusyException
        || TlsFailure.refusal(direct).isPresent()) {
      return Future.failedFuture(direct);
    }
    return rest.offLoop(() -> ProxyFallback.to(server.url()))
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
    return rest.open(options.setProxyOptions(proxy.orElse(null)))
        .map(open -> new Connected(open, proxy));
  }

  private RequestOptions complete(RequestOptions options) {
    return options
        .setConnectTimeout(address.timeoutMs())
        .putHeader("Accept", Forms.MEDIA_TYPE + ", application/json")
        .putHeader(RestApi.TAKES_ALL_FIELDS, "true")
        .putHeader("Content-Type", Forms.MEDIA_TYPE);
  }

  private Future<Object> exchange(Server server, Connected route, Optional<JsonObject> body) {
    return rest.exchange(route.open(), body, address.timeoutMs())
        .onFailure(_ -> provenProxies.remove(server))
        .map(answer -> json(server, route, answer));
  }

  private Object json(Server server, Connected route, HttpAnswer answer) {
    int status = answer.status();
    Object json = answer.json().orElse(null);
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
    return rest.close();
  }
}
