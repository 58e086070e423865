package io.gofka.dashboard.web;

import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.call.CallsShell;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.call.Rights;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.proxy.ProxyProducer;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** All routes of the dashboard: the bridge at {@code /live}, the HTTP API, files and pages. */
public final class Site {
  private static final String LIVE = "/live";

  private Site() {}

  /**
   * @param admission must guard the server of these routes
   * @param hosts names by which browsers may open the page, beside localhost and addresses in
   *     numbers
   * @param path that a proxy leaves in front of all others; empty for none
   */
  public static Router router(
      Vertx vertx,
      Admission admission,
      FeedsShell feeds,
      List<ViewType> views,
      CallsShell calls,
      Rights rights,
      Set<String> hosts,
      String path,
      LoginsShell logins,
      Optional<ProxyProducer> producer) {
    LoginRoutes login = new LoginRoutes(logins, admission);
    Guard guard = new Guard(hosts);
    Bridge bridge = new Bridge(vertx, admission, feeds, calls, rights, guard, logins);
    Router router = Router.router(vertx);
    router.route().handler(context -> Answers.writeThrough(admission, context));
    router
        .route()
        .handler(
            context -> {
              if (producer.isPresent() && RestProxyRoutes.isCalledByProgram(context, path)) {
                context.next();
              } else {
                guard.checkHost(context);
              }
            });
    router.route().handler(new ProxyPath(path)::remove);
    if (logins.singleSignOn().isPresent()) {
      new SingleSignOnRoutes(logins).addTo(router);
    }
    router
        .route(LIVE + "/*")
        .handler(guard::checkOrigin)
        .handler(login::admitToBridge)
        .handler(context -> admit(context, bridge));
    router.get(LIVE + "/*").handler(bridge::admitSocket);
    router.post(LIVE + "/*").handler(Site::announceClose).handler(bridge::admitBody);
    router.route(LIVE + "/*").subRouter(bridge.router());
    router
        .route(LIVE + "/*")
        .handler(context -> Answers.refuse(context, Refused.notFound("There is no such socket.")));
    router.route(HttpApi.ROOT + "*").handler(guard::checkOrigin);
    router.get(LoginRoutes.PATH).handler(login::show);
    router.delete(LoginRoutes.PATH).handler(login::logOut);
    router.post(LoginRoutes.PATH).handler(login::logIn);
    router.route(HttpApi.ROOT + "*").handler(login::admitToApi);
    producer
        .map(sender -> new RestProxyRoutes(admission, sender, calls, rights))
        .ifPresent(proxy -> router.route(RestProxyRoutes.PATH + "/*").handler(proxy::answer));
    router
        .route(HttpApi.ROOT + "*")
        .handler(new HttpApi(admission, calls, feeds, views, rights, logins)::answer);
    router.route().handler(new FilePages(login::showsForm)::answer);
    router.route().failureHandler(Site::fail);
    // For paths that no route can even be found for, such as /%zz.
    router.errorHandler(Refused.Kind.BAD_REQUEST.status(), Site::fail);
    return router;
  }

  private static void admit(RoutingContext context, Bridge bridge) {
    if (bridge.isOfAnother(context.normalizedPath(), LoginRoutes.session(context))) {
      Answers.refuse(context, Refused.notFound("There is no such socket."));
    } else if (bridge.isFull() && context.request().path().matches(LIVE + "/(websocket|info)")) {
      Answers.refuse(
          context,
          Refused.unavailable(
              "This node serves "
                  + Bridge.MAX_SOCKETS
                  + " pages already. Close some of them and try again."));
    } else {
      context.next();
    }
  }

  /**
   * Vert.x closes the connection after a poll or a stream without saying so. A browser or proxy
   * that sends its next request there would get no answer.
   */
  private static void announceClose(RoutingContext context) {
    String path = context.normalizedPath();
    if (path.endsWith("/xhr") || path.endsWith("/xhr_streaming")) {
      context.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
    }
    context.next();
  }

  private static void fail(RoutingContext context) {
    if (context.response().headWritten()) {
      context.request().connection().close();
    } else {
      Answers.refuse(context, Refused.badRequest("The request can't be understood."));
    }
  }
}
