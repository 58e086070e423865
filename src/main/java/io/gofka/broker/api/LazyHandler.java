package io.gofka.broker.api;

import io.gofka.common.ApiException;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;
import java.util.function.Supplier;

/**
 * Creates a handler for each request, so that a node loads the classes of a rare API only if the
 * API is used. The handler must have no state, and keep the defaults of {@link ApiHandler}.
 *
 * @param <Q> request
 */
public record LazyHandler<Q extends ApiMessage>(Supplier<ApiHandler<Q>> handler)
    implements ApiHandler<Q> {
  @Override
  public Future<Reply> handle(Q request, RequestContext context) {
    return handler.get().handle(request, context);
  }

  @Override
  public ApiMessage errorResponse(Q request, ApiException error) {
    return handler.get().errorResponse(request, error);
  }
}
