package io.gofka.dashboard.web;

import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/** Answers over HTTP: JSON for programs, text for people. */
final class Answers {
  private static final String ADMISSION = "gofka.admission";

  private Answers() {}

  /** The first step of every request. */
  static void writeThrough(Admission admission, RoutingContext context) {
    context.put(ADMISSION, admission).next();
  }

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
    Admission.announce(context.request(), cause);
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

  /** For what fails with {@link Refused}, unless there is a bug. */
  static void refuse(RoutingContext context, Throwable cause) {
    if (cause instanceof Refused refused) {
      refuse(context, refused);
    } else {
      context.fail(cause);
    }
  }

  /**
   * Ends the answer, for HEAD without the body. The answer to a question is refused if the caller
   * has too many unread answers.
   */
  static void end(RoutingContext context, Buffer body) {
    HttpServerRequest request = context.request();
    HttpServerResponse response = context.response().putHeader("X-Content-Type-Options", "nosniff");
    Admission admission = context.get(ADMISSION);
    Caller caller = LoginRoutes.caller(context);
    if (request.method().equals(HttpMethod.HEAD)) {
      response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length())).end();
    } else if (admission == null) { // The path is so malformed that no route has seen it.
      response.end(body);
    } else {
      try {
        admission.requireRoom(request, caller, body);
        admission.write(request, caller, body, response::end);
      } catch (Refused busy) {
        response.headers().clear();
        refuse(context, busy);
      }
    }
  }
}
