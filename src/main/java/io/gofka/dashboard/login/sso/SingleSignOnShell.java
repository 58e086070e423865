package io.gofka.dashboard.login.sso;

import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.common.ClientName;
import io.gofka.common.Clock;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.NodeLinks;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.login.Secrets;
import io.gofka.dashboard.login.Session;
import io.gofka.dashboard.login.sso.Provider.Grant;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.security.audit.AuditLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.function.Supplier;

/** Begins, finishes and ends logins by single sign-on, and finds the session of a request. */
public final class SingleSignOnShell {
  /** Anybody can send a code, and each code causes a request to the provider. */
  static final int MAX_OPEN_CODES = 32;

  private static final long TICK_MS = 500;

  private final Vertx vertx;
  private final String selfNodeId;
  private final Provider provider;
  private final Supplier<ClusterImage> images;
  private final AuditLog audit;
  private final Clock clock;
  private final OwnersShell owners;
  private final OwnSessions own;
  private final SessionCopies copies;
  private int openCodes;
  private long ticks = -1;

  /**
   * @param links of its own to the other nodes
   */
  public SingleSignOnShell(
      Vertx vertx,
      Bus bus,
      String selfNodeId,
      NodeLinks links,
      Supplier<ClusterImage> images,
      Provider provider,
      AuditLog audit) {
    this.vertx = vertx;
    this.selfNodeId = selfNodeId;
    this.provider = provider;
    this.images = images;
    this.audit = audit;
    this.clock = Clock.SYSTEM;
    this.owners = new OwnersShell(bus, selfNodeId, links, images);
    this.own = new OwnSessions(provider, audit, clock);
    this.copies = new SessionCopies(owners, clock);
  }

  public Future<?> open() {
    return provider.open().onSuccess(opened -> ticks = vertx.setPeriodic(TICK_MS, id -> onTick()));
  }

  private void onTick() {
    own.onTick();
    copies.onTick();
  }

  public Future<Void> close() {
    vertx.cancelTimer(ticks);
    provider.close();
    return owners.close();
  }

  /**
   * Begins a login. Completes with the address to which the browser goes: the provider, or after a
   * failure the login form.
   */
  public Future<String> begin(HttpServerRequest request, PageAddress page, String next) {
    LoginAttempt attempt = new LoginAttempt(Secrets.create(), clock.timestampMs(), page, next);
    return provider
        .loginUrl(attempt)
        .andThen(
            url -> {
              if (url.succeeded()) {
                cookies(request).setAttempt(attempt);
                cookies(request).removeFailure(page);
              } else {
                cookies(request).setFailure(url.cause().getMessage(), page);
              }
            })
        .otherwise(page + attempt.next());
  }

  /** The attempt to which the provider's redirect belongs; empty if this browser has none. */
  public Optional<LoginAttempt> takeAttempt(HttpServerRequest request) {
    return cookies(request).takeAttempt(request.getParam("state", ""));
  }

  /** Puts the session, or the reason for a failure, into a cookie. Never fails. */
  public Future<?> finish(HttpServerRequest request, LoginAttempt attempt) {
    return redeem(request, attempt)
        .map(
            grant -> {
              cookies(request).session().ifPresent(this::endReplaced);
              SessionCookie cookie = new SessionCookie(selfNodeId, Secrets.create());
              own.begin(cookie.key(), grant, attempt.page(), LoginsShell.host(request));
              cookies(request).setSession(cookie, attempt.page());
              return cookie;
            })
        .onFailure(
            cause -> {
              audit.loginFailed("", LoginsShell.host(request), "Dashboard", cause.getMessage());
              cookies(request).setFailure(cause.getMessage(), attempt.page());
            })
        .otherwiseEmpty();
  }

  /** Otherwise a page that is open with the earlier session would outlast the next logout. */
  private void endReplaced(SessionCookie earlier) {
    var _ = end(earlier, Ending.NEW_LOGIN);
  }

  private Future<Grant> redeem(HttpServerRequest request, LoginAttempt attempt) {
    String code = request.getParam("code", "");
    if (attempt.hasExpired(clock.timestampMs())) {
      return refusal(
          "The login took more than "
              + LoginAttempt.LIFETIME_MS / 60_000
              + " minutes. Log in again.");
    }
    if (!request.getParam("iss", provider.issuer()).equals(provider.issuer())) { // RFC 9207
      return refusal("The answer is from another provider than " + provider.issuer() + ".");
    }
    if (code.isEmpty()) {
      String error = request.getParam("error", "no code");
      String reason = request.getParam("error_description", error);
      String remedy =
          error.equals("invalid_scope") ? ". Check login.oauth.page.scope and add_scopes." : "";
      return refusal("The provider has refused the login: " + ClientName.shown(reason) + remedy);
    }
    if (openCodes >= MAX_OPEN_CODES) {
      return refusal("Too many logins are waiting for the provider. Try again.");
    }
    openCodes++;
    return provider.redeem(attempt, code).andThen(done -> openCodes--);
  }

  private static Future<Grant> refusal(String reason) {
    return Future.failedFuture(new Refused(Refused.Kind.NOT_LOGGED_IN, reason));
  }

  /** Why this browser's last login has failed. */
  public Optional<String> failure(HttpServerRequest request) {
    return cookies(request).failure();
  }

  /** Prepares {@link #session}: asks the owner if that is another node. Never fails. */
  public Future<Void> lookUp(HttpServerRequest request) {
    return cookies(request)
        .session()
        .filter(cookie -> !isOwn(cookie))
        .map(cookie -> copies.update(cookie.owner(), cookie.key()))
        .orElseGet(Future::succeededFuture);
  }

  public Optional<Session> session(HttpServerRequest request) {
    return cookies(request).session().flatMap(cookie -> use(cookie.key()));
  }

  /** The session with this key, if it still lasts. Finding it counts as use. */
  public Optional<Session> use(String key) {
    return own.use(key).or(() -> copies.use(key));
  }

  /**
   * Ends the request's session at all nodes. Completes with the address that ends the session at
   * the provider, if there is such an address. Never fails.
   */
  public Future<Optional<String>> logOut(HttpServerRequest request) {
    Optional<SessionCookie> cookie = cookies(request).session();
    Optional<PageAddress> page = cookie.flatMap(found -> pageOf(found.key()));
    if (page.isEmpty()) {
      return Future.succeededFuture(Optional.empty());
    }
    cookies(request).removeSession(page.get());
    return end(cookie.get(), Ending.LOGOUT).transform(ended -> provider.logoutUrl(page.get()));
  }

  private Optional<PageAddress> pageOf(String key) {
    return own.facts(key).map(SessionFacts::page).or(() -> copies.pageOf(key));
  }

  private Future<?> end(SessionCookie cookie, Ending ending) {
    if (isOwn(cookie)) {
      own.end(cookie.key(), ending);
      return Future.succeededFuture();
    }
    return copies.end(cookie.owner(), cookie.key(), ending);
  }

  /** Answers another node's call whose name begins with {@link PassedCall#SESSION}. */
  public Future<Buffer> answer(PassedCall call) {
    return owners.answer(call, own);
  }

  private boolean isOwn(SessionCookie cookie) {
    return cookie.owner().equals(selfNodeId);
  }

  private LoginCookies cookies(HttpServerRequest request) {
    return new LoginCookies(request, images.get().clusterId());
  }
}
