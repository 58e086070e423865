package io.gofka.dashboard.web;

import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;

/**
 * Takes {@code http.path} off the requests of a proxy that passes it on. Requests without it are
 * served too: the page finds its files by relative addresses, wherever the browser sees it.
 *
 * @param path such as {@code /kafka}; empty for none
 */
record ProxyPath(String path) {
  private static final String REMOVED = "gofka.path-removed";
  private static final int TEMPORARY_REDIRECT = 307;

  void remove(RoutingContext context) {
    String asked = context.request().path();
    String query = context.request().query() == null ? "" : "?" + context.request().query();
    if (path.isEmpty() || context.get(REMOVED) != null) {
      context.next();
    } else if (asked.equals(path)) {
      context.response().putHeader(HttpHeaders.LOCATION, path + "/" + query);
      context.response().setStatusCode(TEMPORARY_REDIRECT).end();
    } else if (asked.startsWith(path + "/")) {
      context.put(REMOVED, true).reroute(asked.substring(path.length()) + query);
    } else {
      context.next();
    }
  }
}
