package io.gofka.broker.api.audit;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;

/** A handler whose requests pass through a {@link RequestAudit}. */
record AuditedHandler<Q extends ApiMessage>(ApiKey key, ApiHandler<Q> handler, RequestAudit audit)
    implements ApiHandler<Q> {
  @Override
  public Future<Reply> handle(Q request, RequestContext context) {
    return audit.handle(key, handler, request, context);
  }

  @Override
  public ApiMessage errorResponse(Q request, ApiException error) {
    return handler.errorResponse(request, error);
  }

  @Override
  public boolean pipelined() {
    return handler.pipelined();
  }

  @Override
  public boolean releasesEarly() {
    return handler.releasesEarly();
  }

  @Override
  public void connectionClosed(long connectionId) {
    handler.connectionClosed(connectionId);
  }
}
