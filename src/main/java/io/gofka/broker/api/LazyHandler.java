package io.gofka.broker.api;

import io.gofka.common.ApiException;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;
import java.util.function.Supplier;

/**
 * Creates its handler at the first request, so that a node loads the classes of a rare API only if
 * the API is used.
 *
 * @param <Q> request
 */
final class LazyHandler<Q extends ApiMessage> implements ApiHandler<Q> {
  private final Supplier<ApiHandler<Q>> creation;
  private ApiHandler<Q> created;

  LazyHandler(Supplier<ApiHandler<Q>> creation) {
    this.creation = creation;
  }

  ApiHandler<Q> handler() {
    if (created == null) {
      created = creation.get();
    }
    return created;
  }

  @Override
  public Future<Reply> handle(Q request, RequestContext context) {
    return handler().handle(request, context);
  }

  @Override
  public ApiMessage errorResponse(Q request, ApiException error) {
    return handler().errorResponse(request, error);
  }

  @Override
  public boolean pipelined() {
    return handler().pipelined();
  }

  @Override
  public boolean releasesEarly() {
    return handler().releasesEarly();
  }

  @Override
  public void connectionClosed(long connectionId) {
    if (created != null) {
      created.connectionClosed(connectionId);
    }
  }
}
