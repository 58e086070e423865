package io.gofka.dashboard.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.admission.RequestKind;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.login.MetricsLogin;
import io.gofka.dashboard.login.Session;
import io.gofka.platform.security.sasl.PasswordCheck;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * Lets only logged-in users pass to the bridge and the HTTP API, and answers {@link #PATH}: GET
 * tells who is logged in, POST with {@code {user, password}} logs in, DELETE logs out.
 */
final class LoginRoutes {
  static final String PATH = HttpApi.PATH + "/session";
  static final String CSRF_HEADER = "X-Gofka-Csrf";

  private static final String CALLER = "gofka.caller";
  private static final String SESSION = "gofka.session";

  private final LoginsShell logins;
  private final Admission admission;

  LoginRoutes(LoginsShell logins, Admission admission) {
    this.admission = admission;
    this.logins = logins;
  }

  /** {@link Caller#ANYBODY} until the request's login is checked. */
  static Caller caller(RoutingContext context) {
    return context.get(CALLER, Caller.ANYBODY);
  }

  /** Empty on a page without a login, and for Basic authentication. */
  static Optional<Session> session(RoutingContext context) {
    return Optional.ofNullable(context.get(SESSION));
  }

  /** Whether the login form is shown in place of a page. */
  boolean showsForm(HttpServerRequest request) {
    return logins.rule().isRequired() && logins.session(request).isEmpty();
  }

  /** The bridge is for sessions only, because it must end with them. */
  void admitToBridge(RoutingContext context) {
    if (identify(context)) {
      context.next();
    } else {
      Answers.refuse(context, logins.missing(context.request()));
    }
  }

  void admitToApi(RoutingContext context) {
    HttpServerRequest request = context.request();
    boolean basic = request.headers().contains(HttpHeaders.AUTHORIZATION);
    if ((!basic || !logins.rule().isRequired()) && identify(context)) {
      if (hasToken(context)) {
        context.next();
      }
      return;
    }
    logins
        .ofApi(request)
        .onComplete(
            caller -> context.put(CALLER, caller).next(),
            cause -> refuse(context, (Refused) cause));
  }

  private boolean identify(RoutingContext context) {
    if (!logins.rule().isRequired()) {
      context.put(CALLER, Caller.ANYBODY);
      return true;
    }
    Optional<Session> session = logins.session(context.request());
    session.ifPresent(
        found -> context.put(SESSION, found).put(CALLER, logins.caller(found, context.request())));
    return session.isPresent();
  }

  /** Refuses a change by a session that lacks the session's token. */
  private boolean hasToken(RoutingContext context) {
    byte[] given = String.valueOf(context.request().getHeader(CSRF_HEADER)).getBytes(UTF_8);
    if (Guard.isRead(context.request())
        || session(context).stream()
            .allMatch(one -> MessageDigest.isEqual(given, one.csrfToken().getBytes(UTF_8)))) {
      return true;
    }
    String why =
        "A change needs the header " + CSRF_HEADER + " with the value csrf from GET " + PATH + ".";
    logins
        .audit()
        .refused(
            caller(context)
                .auditEntry("request", context.request().path(), "denied: no CSRF token"));
    Answers.refuse(context, new Refused(Refused.Kind.FORBIDDEN, why));
    return false;
  }

  /** Browsers get no challenge, because they would open a dialog and keep the password. */
  private static void refuse(RoutingContext context, Refused cause) {
    if (cause.kind() == Refused.Kind.NOT_LOGGED_IN
        && !String.valueOf(context.request().getHeader(HttpHeaders.USER_AGENT))
            .startsWith("Mozilla/")) {
      context.response().putHeader("WWW-Authenticate", MetricsLogin.CHALLENGE);
    }
    Answers.refuse(context, cause);
  }

  void show(RoutingContext context) {
    identify(context);
    answer(context, session(context));
  }

  private void answer(RoutingContext context, Optional<Session> session) {
    Answers.json(context, 200, state(context, session));
  }

  private JsonObject state(RoutingContext context, Optional<Session> session) {
    boolean required = logins.rule().isRequired();
    JsonObject answer = new JsonObject().put("required", required);
    session.ifPresent(
        found ->
            answer
                .put("user", logins.caller(found, context.request()).principal().name())
                .put("csrf", found.csrfToken()));
    logins
        .obstacle(context.request())
        .filter(any -> required)
        .ifPresent(why -> answer.put("obstacle", why));
    if (logins.singleSignOn().isPresent() && session.isEmpty()) {
      answer.put("sso", true).put("passwords", logins.takesPasswords());
      logins
          .singleSignOn()
          .get()
          .failure(context.request())
          .ifPresent(why -> answer.put("refusal", why));
    }
    return answer;
  }

  void logIn(RoutingContext context) {
    HttpServerRequest request = context.request();
    if (!logins.rule().isRequired()) {
      Answers.refuse(context, new Refused("This node needs no login."));
      return;
    }
    admission
        .admit(request, Caller.ANYBODY, RequestKind.LOGIN, (body, claim) -> logIn(request, body))
        .onComplete(
            session -> answer(context, Optional.of(session)),
            cause -> Answers.refuse(context, cause));
  }

  private Future<Session> logIn(HttpServerRequest request, Buffer body) {
    Optional<PasswordCheck> given = HttpApi.isJson(request) ? password(body) : Optional.empty();
    if (given.isEmpty()) {
      throw Refused.badRequest(
          "Send an object with user and password, with Content-Type: application/json.");
    }
    return logins.logIn(request, given.get());
  }

  /** The parser's message is dropped, because it can quote the password. */
  private static Optional<PasswordCheck> password(Buffer json) {
    try {
      JsonObject body = new JsonObject(json);
      return body.getValue("user") instanceof String user
              && body.getValue("password") instanceof String password
          ? Optional.of(new PasswordCheck(user, password))
          : Optional.empty();
    } catch (DecodeException | ClassCastException unreadable) {
      return Optional.empty();
    }
  }

  void logOut(RoutingContext context) {
    identify(context);
    if (hasToken(context)) {
      session(context)
          .map(session -> logins.logOut(session, context.request()))
          .orElseGet(() -> Future.succeededFuture(Optional.empty()))
          .onSuccess(
              atProvider -> {
                JsonObject answer = state(context, Optional.empty());
                atProvider.ifPresent(url -> answer.put("logout", url));
                Answers.json(context, 200, answer);
              });
    }
  }
}
