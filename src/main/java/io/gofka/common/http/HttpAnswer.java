package io.gofka.common.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Supplier;

/** A response with its whole body. */
public record HttpAnswer(int status, Buffer body) {
  /** Fails as soon as the body exceeds the bound. The caller must then close the connection. */
  static Future<HttpAnswer> read(
      HttpClientResponse response, long maxBytes, Supplier<Throwable> tooLarge) {
    Promise<HttpAnswer> whole = Promise.promise();
    Buffer body = Buffer.buffer();
    response
        .exceptionHandler(whole::tryFail)
        .endHandler(_ -> whole.tryComplete(new HttpAnswer(response.statusCode(), body)))
        .handler(
            part -> {
              if (body.length() + (long) part.length() > maxBytes) {
                whole.tryFail(tooLarge.get());
              } else {
                body.appendBuffer(part);
              }
            });
    return whole.future();
  }

  /** Empty if the body isn't JSON. A body without bytes counts as an empty object. */
  public Optional<Object> json() {
    try {
      return Optional.ofNullable(body.length() == 0 ? new JsonObject() : Json.decodeValue(body));
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }
}
