package io.gofka.dashboard.web;

import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.login.sso.LoginAttempt;
import io.gofka.dashboard.login.sso.PageAddress;
import io.gofka.dashboard.login.sso.SingleSignOnShell;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * The two steps of a login by single sign-on, and the look-up of sessions that other nodes own. The
 * node redirects only to the provider, and to the host that the browser has asked.
 */
final class SingleSignOnRoutes {
  private static final int SEE_OTHER = 303;

  private final LoginsShell logins;
  private final SingleSignOnShell singleSignOn;

  SingleSignOnRoutes(LoginsShell logins) {
    this.logins = logins;
    this.singleSignOn = logins.singleSignOn().orElseThrow();
  }

  /** To be called before the routes that need a session are added. */
  void addTo(Router router) {
    router.get(PageAddress.START).handler(this::requireOpenPage).handler(this::begin);
    router.get(PageAddress.CALLBACK).handler(this::requireOpenPage).handler(this::finish);
    router.route().handler(this::lookUp);
  }

  private void requireOpenPage(RoutingContext context) {
    logins
        .refusalOfLogins(context.request())
        .ifPresentOrElse(refusal -> Answers.refuse(context, refusal), context::next);
  }

  private void begin(RoutingContext context) {
    HttpServerRequest request = context.request();
    Optional<PageAddress> page =
        PageAddress.parse(request.getParam("page", "")).filter(given -> isOwn(given, request));
    if (page.isEmpty()) {
      Answers.refuse(
          context,
          Refused.badRequest(
              "The parameter page is not the address of this dashboard. Log in with the button on"
                  + " the dashboard's page. A proxy must pass on the header Host."));
      return;
    }
    singleSignOn
        .begin(request, page.get(), request.getParam("next", "/"))
        .onComplete(url -> redirect(context, url), context::fail);
  }

  private void finish(RoutingContext context) {
    HttpServerRequest request = context.request();
    Optional<LoginAttempt> attempt =
        singleSignOn.takeAttempt(request).filter(found -> isOwn(found.page(), request));
    if (attempt.isEmpty()) {
      String reason = "This browser has not begun this login, or has finished it already.";
      logins.audit().loginFailed("", LoginsShell.host(request), "Dashboard", reason);
      Answers.refuse(
          context,
          Refused.badRequest(reason + " Allow cookies, and open the dashboard's page again."));
      return;
    }
    logins.endPasswordSession(request);
    singleSignOn
        .finish(request, attempt.get())
        .onComplete(done -> redirect(context, attempt.get().page() + attempt.get().next()));
  }

  private static boolean isOwn(PageAddress page, HttpServerRequest request) {
    return OwnPage.isOriginOf(request.getHeader(HttpHeaders.HOST), page.origin());
  }

  private static void redirect(RoutingContext context, String url) {
    context
        .response()
        .setStatusCode(SEE_OTHER)
        .putHeader(HttpHeaders.LOCATION, url)
        .putHeader("Cache-Control", "no-store")
        .putHeader("Referrer-Policy", "no-referrer")
        .end();
  }

  private void lookUp(RoutingContext context) {
    HttpServerRequest request = context.request();
    if (FilePages.isFile(request.path())) {
      context.next();
      return;
    }
    singleSignOn.lookUp(request).onComplete(done -> context.next());
  }
}
