package io.gofka.dashboard.web;

import io.gofka.dashboard.call.Refused;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/** Answers over HTTP: JSON for programs, text for people. */
final class Answers {
  private Answers() {}

  static void json(RoutingContext context, int status, JsonObject body) {
    context
        .response()
        .setStatusCode(status)
        .putHeader("Cache-Control", "no-store")
        .putHeader("Content-Type", "application/json");
    end(context, body.toBuffer());
  }

  /** Errors have the same form as those of the command line with {@code --json}. */
  static void refuse(RoutingContext context, Refused cause) {
    if (context.request().path().startsWith(RestProxyRoutes.PATH)) {
      RestProxyRoutes.refuse(context, cause);
    } else if (context.request().path().startsWith(HttpApi.ROOT)) {
      JsonObject error =
          new JsonObject().put("code", cause.code()).put("message", cause.getMessage());
      json(context, cause.kind().status(), new JsonObject().put("error", error));
    } else {
      context
          .response()
          .setStatusCode(cause.kind().status())
          .putHeader("Cache-Control", "no-store")
          .putHeader("Content-Type", "text/plain; charset=utf-8");
      end(context, Buffer.buffer(cause.getMessage() + '\n'));
    }
  }

  /** Ends the answer, for HEAD without the body. */
  static void end(RoutingContext context, Buffer body) {
    HttpServerResponse response = context.response().putHeader("X-Content-Type-Options", "nosniff");
    if (context.request().method().equals(HttpMethod.HEAD)) {
      response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length())).end();
    } else {
      response.end(body);
    }
  }
}
