package io.gofka.dashboard.call;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;

/**
 * One question or command. Browsers send it over the event bus to {@link #PREFIX} and its name;
 * programs use its method and path in the HTTP API.
 *
 * @param method of HTTP: GET for questions, POST, PUT or DELETE for commands
 * @param path below {@code /api/v1}, such as {@code /topics/{topic}}; names in braces are fields
 * @param access decides whether {@code http.commands} must allow it
 * @param permission what a logged-in user needs
 * @param summary one sentence for the API's description
 * @param answer gets the request with the fields as described. What it refuses fails with {@link
 *     Refused} or {@link io.gofka.common.ApiException}, or throws it
 */
public record Call(
    String name,
    String method,
    String path,
    Access access,
    Permission permission,
    String summary,
    List<Field> fields,
    Function<Arguments, Future<JsonObject>> answer) {
  /** Begin of the addresses that browsers may send to. */
  public static final String PREFIX = "dashboard.call.";

  public Call {
    fields = List.copyOf(fields);
  }

  /** The same call with another answer. */
  public Call answering(Function<Arguments, Future<JsonObject>> other) {
    return new Call(name, method, path, access, permission, summary, fields, other);
  }
}
