package io.gofka.schema.rest;

import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** Takes the requests of a {@link RemoteRegistry} to a registry. Its text names that registry. */
public interface Transport {
  /**
   * Completes with the JSON of the answer, or fails with a {@link
   * io.gofka.schema.RegistryException}.
   *
   * @param uri path and query, encoded
   */
  Future<Object> send(HttpMethod method, String uri, Optional<JsonObject> body);

  default Future<Void> close() {
    return Future.succeededFuture();
  }
}
