package io.gofka.dashboard.call;

import io.gofka.dashboard.cluster.RecordJson;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One question or command. Browsers send it over the bridge to {@link #PREFIX} and its name;
 * programs use its method and path in the HTTP API.
 *
 * @param method of HTTP: GET for questions, POST, PUT or DELETE for commands
 * @param path below {@code /api/v1}, such as {@code /topics/{topic}}; names in braces are fields
 * @param access decides whether {@code http.commands} must allow it
 * @param permission what a logged-in user needs
 * @param summary one sentence for the API's description
 * @param answerType has a {@link Meaning} for each field; without it, the resource {@code
 *     web/answers.txt} describes the answer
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
    Optional<Class<? extends Record>> answerType,
    Function<Arguments, Future<JsonObject>> answer) {
  /** Begin of the addresses that browsers may send to. */
  public static final String PREFIX = "dashboard.call.";

  public Call {
    fields = List.copyOf(fields);
  }

  /** A call that answers with a record. */
  public <A extends Record> Call(
      String name,
      String method,
      String path,
      Access access,
      Permission permission,
      String summary,
      List<Field> fields,
      Class<A> answerType,
      Function<Arguments, Future<A>> answer) {
    this(
        name,
        method,
        path,
        access,
        permission,
        summary,
        fields,
        Optional.of(answerType),
        asked -> answer.apply(asked).map(RecordJson::of));
  }

  /** A call that answers with a JSON tree. */
  public Call(
      String name,
      String method,
      String path,
      Access access,
      Permission permission,
      String summary,
      List<Field> fields,
      Function<Arguments, Future<JsonObject>> answer) {
    this(name, method, path, access, permission, summary, fields, Optional.empty(), answer);
  }

  /** The same call with another answer. */
  public Call answering(Function<Arguments, Future<JsonObject>> other) {
    return new Call(name, method, path, access, permission, summary, fields, answerType, other);
  }
}
