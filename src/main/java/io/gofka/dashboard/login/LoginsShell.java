package io.gofka.dashboard.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.Clock;
import io.gofka.common.Principal;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permissions;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.login.sso.SingleSignOnShell;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.platform.security.sasl.BearerMessage;
import io.gofka.platform.security.sasl.LoginResult;
import io.gofka.platform.security.sasl.PasswordCheck;
import io.gofka.platform.security.sasl.SaslStep;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds out who sends an HTTP request: by the cookie of a session, by Basic authentication, or by a
 * bearer token. Confined to the loop of the HTTP server. Its futures fail with nothing but {@link
 * Refused}.
 */
public final class LoginsShell {
  /** Passwords are checked one by one, so that parallel attempts can't avoid the wait. */
  static final int MAX_WAITING = 200;

  private static final int MAX_USER_CHARS = 256;
  private static final Pattern COOKIE_PATH = Pattern.compile("/[\\x21-\\x7e&&[^;]]{0,1000}");
  private static final String BASIC = "Basic ";
  private static final String BEARER = "Bearer ";
  private static final String NO_USERS =
      "This node needs a login, but no user has a password. Add one below login.users in the"
          + " configuration of a node and restart it, or create one with 'gofka users'.";

  private static final String NOT_ENCRYPTED =
      "This node needs a login, and takes no password over plain HTTP from another machine or from"
          + " outside its container. Set http.tls: true (HTTP_TLS=true). If a proxy in front of the"
          + " node does TLS, or only your own machine reaches the port, set http.behind_proxy: true"
          + " (HTTP_BEHIND_PROXY=true).";

  private final LoginRule rule;
  private final boolean behindProxy;
  private final Permissions permissions;
  private final Function<PasswordCheck, Future<LoginResult>> passwords;
  private final Function<SaslStep, Future<LoginResult>> tokens;
  private final Optional<SingleSignOnShell> singleSignOn;
  private final AuditLog audit;
  private final Clock clock;
  private final Sessions sessions;
  private final FailedLogins failures = new FailedLogins();
  private final RecentPasswords recent = new RecentPasswords();
  private Future<?> lastCheck = Future.succeededFuture();
  private int waiting;

  /** So that the digests in {@link #recent} are of no use elsewhere. */
  private String salt;

  /**
   * @param behindProxy whether passwords are taken over plain HTTP from other machines
   */
  public LoginsShell(
      LoginRule rule,
      boolean behindProxy,
      Permissions permissions,
      Function<PasswordCheck, Future<LoginResult>> passwords,
      Function<SaslStep, Future<LoginResult>> tokens,
      Optional<SingleSignOnShell> singleSignOn,
      AuditLog audit,
      Clock clock) {
    this.rule = rule;
    this.behindProxy = behindProxy;
    this.permissions = permissions;
    this.passwords = passwords;
    this.tokens = tokens;
    this.singleSignOn = singleSignOn;
    this.audit = audit;
    this.clock = clock;
    this.sessions = new Sessions(rule::credentials);
  }

  /** For a page that needs no login. */
  public static LoginsShell none() {
    return new LoginsShell(
        new LoginRule(
            BrokerConfig.DEFAULTS, "node", true, Optional.empty(), () -> ClusterImage.EMPTY),
        false,
        Permissions.ALL,
        check -> Future.failedFuture("no password is checked"),
        step -> Future.failedFuture("no token is checked"),
        Optional.empty(),
        new AuditLog((delayMs, action) -> {}),
        Clock.SYSTEM);
  }

  public LoginRule rule() {
    return rule;
  }

  public Permissions permissions() {
    return permissions;
  }

  public AuditLog audit() {
    return audit;
  }

  public Optional<SingleSignOnShell> singleSignOn() {
    return singleSignOn;
  }

  /** What to do when nobody can log in over this connection; empty when somebody can. */
  public Optional<String> obstacle(HttpServerRequest request) {
    return refusalOfAll(request).map(Refused::getMessage).or(this::obstacle);
  }

  private Optional<String> obstacle() {
    return rule.closure()
        .or(
            () ->
                singleSignOn.isPresent() || takesPasswords()
                    ? Optional.empty()
                    : Optional.of(NO_USERS));
  }

  /** Whether any user has a password. */
  public boolean takesPasswords() {
    return rule.passwordUsers().findAny().isPresent();
  }

  /** The refusal of every login over this connection; empty when a login is possible. */
  public Optional<Refused> refusalOfLogins(HttpServerRequest request) {
    return refusalOfAll(request).or(() -> rule.closure().map(Refused::unavailable));
  }

  /** Never NOT_LOGGED_IN: that status makes clients send their password. */
  private Optional<Refused> refusalOfAll(HttpServerRequest request) {
    if (rule.uncertainty().isPresent()) {
      return rule.closure().map(Refused::unavailable);
    }
    return isPrivate(request)
        ? Optional.empty()
        : Optional.of(new Refused(Refused.Kind.FORBIDDEN, NOT_ENCRYPTED));
  }

  private boolean isPrivate(HttpServerRequest request) {
    return behindProxy || request.isSSL() || host(request).isLoopbackAddress();
  }

  /** The session whose cookie a request has, if it still lasts. */
  public Optional<Session> session(HttpServerRequest request) {
    Optional<Session> byPassword = passwordSession(request);
    return byPassword.isEmpty() && singleSignOn.isPresent() && isPrivate(request)
        ? singleSignOn.get().session(request)
        : byPassword;
  }

  /** Prepares {@link #session} for a session that another node owns. Never fails. */
  public Future<Void> lookUp(HttpServerRequest request) {
    return singleSignOn.isPresent() ? singleSignOn.get().lookUp(request) : Future.succeededFuture();
  }

  private Optional<Session> passwordSession(HttpServerRequest request) {
    return Optional.ofNullable(request.getCookie(cookieName(request)))
        .filter(cookie -> isPrivate(request))
        .flatMap(cookie -> sessions.use(Secrets.digest(cookie.getValue()), clock.nowMs()));
  }

  /** Whether a session still lasts. An open page keeps it from being idle. */
  public boolean keep(Session session) {
    return sessions.use(session.key, clock.nowMs()).isPresent()
        || (singleSignOn.isPresent()
            && singleSignOn.get().use(session.key).equals(Optional.of(session)));
  }

  public Caller caller(Session session, HttpServerRequest request) {
    return new Caller(session.principal, host(request), permissions);
  }

  /** The caller that the header Authorization names. */
  public Future<Caller> basic(HttpServerRequest request) {
    return basicPassword(String.valueOf(request.getHeader(HttpHeaders.AUTHORIZATION)))
        .map(given -> check(given, request))
        .orElseGet(() -> Future.failedFuture(missing(request)));
  }

  /** The caller of the HTTP API that the header Authorization names, by a password or a token. */
  public Future<Caller> ofApi(HttpServerRequest request) {
    String header = String.valueOf(request.getHeader(HttpHeaders.AUTHORIZATION));
    boolean isToken =
        header.regionMatches(true, 0, BEARER, 0, BEARER.length())
            && rule.bearerListener().isPresent()
            && rule.closure().isEmpty()
            && refusalOfAll(request).isEmpty();
    return isToken ? bearer(request, "Dashboard") : basic(request);
  }

  /** The sender of a request to the schema registry, where no cookie counts. */
  public Future<Caller> ofProgram(HttpServerRequest request) {
    if (!rule.isRequired()) {
      return Future.succeededFuture(
          new Caller(Principal.ANONYMOUS, host(request), Permissions.ALL));
    }
    String header = String.valueOf(request.getHeader(HttpHeaders.AUTHORIZATION));
    if (refusalOfAll(request).isPresent() || basicPassword(header).isPresent()) {
      return basic(request);
    }
    Optional<String> listener = rule.bearerListener();
    if (listener.isEmpty() || !header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return Future.failedFuture(
          new Refused(
              Refused.Kind.NOT_LOGGED_IN,
              "The schema registry needs a login. Send a user and a password with Basic"
                  + " authentication"
                  + (listener.isPresent()
                      ? ", or a bearer token."
                      : ". It takes bearer tokens only if a listener does (login.oauth.issuer).")));
    }
    return bearer(request, "Registry");
  }

  /**
   * @param service names the failed login in the audit log
   */
  private Future<Caller> bearer(HttpServerRequest request, String service) {
    String token = request.getHeader(HttpHeaders.AUTHORIZATION).substring(BEARER.length()).strip();
    return tokens
        .apply(BearerMessage.step(rule.bearerListener().orElseThrow(), token))
        .recover(
            cause ->
                Future.failedFuture(
                    Refused.unavailable("The token can't be checked at the moment. Try again.")))
        .map(
            result -> {
              if (result instanceof LoginResult.Refused refused) {
                audit.loginFailed(refused.user(), host(request), service, refused.forLog());
                throw new Refused(Refused.Kind.NOT_LOGGED_IN, refused.forClient());
              }
              Principal principal = ((LoginResult.Accepted) result).principal();
              return new Caller(principal, host(request), permissions);
            });
  }

  /** The refusal of a request without a login. */
  public Refused missing(HttpServerRequest request) {
    return refusalOfAll(request).orElseGet(this::notLoggedIn);
  }

  /** The same over a connection on which a login is possible. */
  public Refused notLoggedIn() {
    return new Refused(
        Refused.Kind.NOT_LOGGED_IN,
        obstacle()
            .orElse(
                "This node needs a login. Log in on its page, or send a user and a password with"
                    + " Basic authentication."));
  }

  private static Optional<PasswordCheck> basicPassword(String header) {
    if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      return Optional.empty();
    }
    try {
      String both =
          new String(Base64.getDecoder().decode(header.substring(BASIC.length()).strip()), UTF_8);
      int colon = both.indexOf(':');
      return colon < 0
          ? Optional.empty()
          : Optional.of(new PasswordCheck(both.substring(0, colon), both.substring(colon + 1)));
    } catch (IllegalArgumentException noBase64) {
      return Optional.empty();
    }
  }

  /** Begins a session, and puts its cookie into the response. */
  public Future<Session> logIn(HttpServerRequest request, PasswordCheck given) {
    if (rule.closure().isPresent()) {
      return Future.failedFuture(missing(request));
    }
    // Read before the check, so that a change of the password meanwhile ends the session.
    List<ScramCredentialImage> credentials = rule.credentials(given.user());
    return check(given, request)
        .map(
            caller -> {
              endPasswordSession(request);
              String cookie = Secrets.create();
              Session session =
                  new Session(
                      Secrets.digest(cookie),
                      caller.principal(),
                      Secrets.create(),
                      credentials,
                      clock.nowMs());
              sessions.add(session, clock.nowMs());
              request.response().addCookie(cookie(request, cookie));
              audit.changed(caller.auditEntry("login", "", "done"));
              return session;
            });
  }

  /** A new login replaces the browser's session. */
  public void endPasswordSession(HttpServerRequest request) {
    passwordSession(request).ifPresent(sessions::end);
  }

  /**
   * Completes with the address at which the user also logs out at the provider, if there is one.
   */
  public Future<Optional<String>> logOut(Session session, HttpServerRequest request) {
    if (passwordSession(request).isPresent()) {
      sessions.end(session);
      request.response().addCookie(cookie(request, "").setMaxAge(0));
    }
    audit.changed(caller(session, request).auditEntry("logout", "", "done"));
    return singleSignOn.isPresent()
        ? singleSignOn.get().logOut(request)
        : Future.succeededFuture(Optional.empty());
  }

  private Future<Caller> check(PasswordCheck given, HttpServerRequest request) {
    Optional<Refused> ofAll = refusalOfAll(request);
    if (ofAll.isPresent()) {
      return Future.failedFuture(ofAll.get());
    }
    if (given.user().isEmpty()
        || given.user().length() > MAX_USER_CHARS
        || given.password().isEmpty()) {
      return Future.failedFuture(wrong());
    }
    Caller claimed = new Caller(new Principal("User", given.user()), host(request), permissions);
    Optional<Refused> early = tooEarly(claimed);
    if (early.isPresent() || waiting >= MAX_WAITING) {
      return Future.failedFuture(early.orElseGet(LoginsShell::busy));
    }
    waiting++;
    Promise<Caller> result = Promise.promise();
    Future<?> before = lastCheck;
    lastCheck = result.future();
    before.onComplete(
        turn -> checkNow(given, claimed).andThen(done -> waiting--).onComplete(result));
    return result.future();
  }

  private Future<Caller> checkNow(PasswordCheck given, Caller claimed) {
    Optional<Refused> early = tooEarly(claimed);
    if (early.isPresent()) {
      return Future.failedFuture(early.get());
    }
    String host = claimed.host().getHostAddress();
    return resultOf(given)
        .recover(cause -> Future.failedFuture(busy()))
        .map(
            result -> {
              if (result instanceof LoginResult.Accepted accepted) {
                failures.onSuccess(host, given.user());
                return new Caller(accepted.principal(), claimed.host(), permissions);
              }
              failures.onFailure(host, given.user(), clock.nowMs());
              audit.loginFailed(
                  given.user(),
                  claimed.host(),
                  "Dashboard",
                  ((LoginResult.Refused) result).forLog());
              throw wrong();
            });
  }

  private Future<LoginResult> resultOf(PasswordCheck given) {
    salt = salt == null ? Secrets.create() : salt;
    String key = Secrets.digest(salt + Secrets.digest(given.user()) + given.password());
    List<ScramCredentialImage> credentials = rule.credentials(given.user());
    return recent
        .find(key, credentials, clock.nowMs())
        .map(Future::succeededFuture)
        .orElseGet(
            () ->
                passwords
                    .apply(given)
                    .onSuccess(
                        result -> recent.onChecked(key, credentials, result, clock.nowMs())));
  }

  private Optional<Refused> tooEarly(Caller claimed) {
    long waitMs =
        failures.waitMs(claimed.host().getHostAddress(), claimed.principal().name(), clock.nowMs());
    return waitMs == 0
        ? Optional.empty()
        : Optional.of(
            new Refused(
                Refused.Kind.TOO_MANY_ATTEMPTS,
                "Too many logins have failed. Try again in " + (waitMs + 999) / 1_000 + " s."));
  }

  private Refused wrong() {
    return new Refused(
        Refused.Kind.NOT_LOGGED_IN, obstacle().orElse("The user or the password is wrong."));
  }

  private static Refused busy() {
    return Refused.unavailable("The password can't be checked at the moment. Try again.");
  }

  public static InetAddress host(HttpServerRequest request) {
    return NetUtil.createInetAddressFromIpAddressString(request.remoteAddress().hostAddress());
  }

  /** Browsers send a cookie to all ports of a host, and several nodes may run there. */
  private static String cookieName(HttpServerRequest request) {
    return "gofka-session-" + request.localAddress().port();
  }

  /** The page names the path below which the browser sees it; other applications may be beside. */
  private static String cookiePath(HttpServerRequest request) {
    String path = request.getParam("path", "");
    return COOKIE_PATH.matcher(path).matches() ? path : "/";
  }

  /** The origin tells when a proxy in front of the node has received the request over TLS. */
  private static Cookie cookie(HttpServerRequest request, String value) {
    boolean tls =
        request.isSSL()
            || String.valueOf(request.getHeader(HttpHeaders.ORIGIN)).startsWith("https://");
    return Cookie.cookie(cookieName(request), value)
        .setPath(cookiePath(request))
        .setHttpOnly(true)
        .setSameSite(CookieSameSite.LAX)
        .setSecure(tls);
  }
}
