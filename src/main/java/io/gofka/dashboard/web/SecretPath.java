package io.gofka.dashboard.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.login.Secrets;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.security.MessageDigest;

/**
 * Admits only requests whose path begins with a random token. A cookie would not do: browsers send
 * a cookie to all ports of the machine, also to the servers of other users.
 */
public final class SecretPath {
  private final String path = "/" + Secrets.create();

  /** A slash and the token. */
  public String path() {
    return path;
  }

  public Handler<HttpServerRequest> guard(Handler<HttpServerRequest> site) {
    return request -> {
      if (admits(request.path() + "/")) {
        site.handle(request);
      } else {
        request
            .response()
            .setStatusCode(Refused.Kind.FORBIDDEN.status())
            .putHeader("Content-Type", "text/plain; charset=utf-8")
            .end(
                "This URL lacks the dashboard's token. Open the URL that gofka dashboard has"
                    + " printed; each start prints a new URL.\n");
      }
    };
  }

  private boolean admits(String requested) {
    String first = requested.substring(0, Math.max(0, requested.indexOf('/', 1)));
    return MessageDigest.isEqual(path.getBytes(UTF_8), first.getBytes(UTF_8));
  }
}
