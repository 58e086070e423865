package io.gofka.dashboard.login;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;

/** The login for metrics and health checks, with {@code http.metrics_login}. */
public final class MetricsLogin {
  /** Value of the header WWW-Authenticate. */
  public static final String CHALLENGE = "Basic realm=\"Gofka\", charset=\"UTF-8\"";

  private final LoginsShell logins;

  public MetricsLogin(LoginsShell logins) {
    this.logins = logins;
  }

  /** Runs {@code answer} if the request is allowed, and refuses it otherwise. */
  public void accept(HttpServerRequest request, Runnable answer) {
    logins
        .lookUp(request)
        .compose(done -> caller(request))
        .map(caller -> allowed(caller, request))
        .onComplete(caller -> answer.run(), cause -> refuse(request, (Refused) cause));
  }

  private Future<Caller> caller(HttpServerRequest request) {
    return logins
        .session(request)
        .map(session -> Future.succeededFuture(logins.caller(session, request)))
        .orElseGet(() -> logins.basic(request));
  }

  private Caller allowed(Caller caller, HttpServerRequest request) {
    if (request.path().equals("/metrics") && !caller.seesEverything()) {
      String why =
          caller.principal()
              + " may not read the metrics. It needs Describe on the cluster and on every topic,"
              + " group and transactional id.";
      logins.audit().refused(caller.auditEntry("metrics", "", "denied: " + why));
      throw new Refused(Refused.Kind.FORBIDDEN, why);
    }
    return caller;
  }

  private static void refuse(HttpServerRequest request, Refused cause) {
    if (cause.kind() == Refused.Kind.NOT_LOGGED_IN) {
      request.response().putHeader("WWW-Authenticate", CHALLENGE);
    }
    request
        .response()
        .setStatusCode(cause.kind().status())
        .putHeader("Content-Type", "text/plain; charset=utf-8")
        .end(cause.getMessage() + '\n');
  }
}
