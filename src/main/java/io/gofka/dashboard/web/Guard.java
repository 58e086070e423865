package io.gofka.dashboard.web;

import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/** Refuses requests that the dashboard's own page has not sent, and logs what is refused. */
final class Guard {
  private static final Logger LOG = Loggers.of(Guard.class);

  private final OwnPage page;
  private final RefusalLog lines = new RefusalLog();

  /**
   * @param names by which browsers may open the page, beside localhost and addresses in numbers
   */
  Guard(Set<String> names) {
    this.page = new OwnPage(names);
  }

  /** For all requests but those of programs to the REST Proxy. */
  void checkHost(RoutingContext context) {
    refuseOrGoOn(context, page.refusesHost(context.request().getHeader(HttpHeaders.HOST)));
  }

  /** For those that show or do something. */
  void checkOrigin(RoutingContext context) {
    HttpServerRequest request = context.request();
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    boolean socket = "websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE));
    refuseOrGoOn(
        context,
        origin == null && socket
            ? Optional.of("A WebSocket needs the header Origin, with the address of this page.")
            : page.refusesOrigin(
                request.getHeader(HttpHeaders.HOST), origin, request.getHeader("Sec-Fetch-Site")));
  }

  /**
   * For the schema registry, which programs may reach by any name: both checks, but only for
   * browsers. Logs the refusal.
   */
  Optional<String> refusesBrowser(HttpServerRequest request) {
    if (!isBrowser(request)) {
      return Optional.empty();
    }
    String host = request.getHeader(HttpHeaders.HOST);
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    Optional<String> refusal =
        page.refusesHost(host)
            .or(() -> page.refusesOrigin(host, origin, request.getHeader("Sec-Fetch-Site")));
    refusal.ifPresent(why -> log(String.valueOf(request.remoteAddress()), why));
    return refusal;
  }

  /** A page can't remove these headers. Each change has the first, and each request the second. */
  static boolean isBrowser(HttpServerRequest request) {
    return request.headers().contains(HttpHeaders.ORIGIN)
        || request.headers().contains(HttpHeaders.ACCEPT_LANGUAGE);
  }

  private void refuseOrGoOn(RoutingContext context, Optional<String> refusal) {
    if (refusal.isEmpty()) {
      context.next();
    } else {
      log(String.valueOf(context.request().remoteAddress()), refusal.get());
      Answers.refuse(context, new Refused(Refused.Kind.FORBIDDEN, refusal.get()));
    }
  }

  /** Logs a refusal, unless there are too many of them. */
  void log(String who, String refusal) {
    lines
        .line("Refused a request of " + who + ": " + OwnPage.printable(refusal), nowMs())
        .ifPresent(LOG::warn);
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }

  /** Whether a request can't change anything. */
  static boolean isRead(HttpServerRequest request) {
    return request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
  }
}
