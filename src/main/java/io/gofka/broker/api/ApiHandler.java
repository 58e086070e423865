package io.gofka.broker.api;

import io.gofka.common.ApiException;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.ApiRequest;
import io.vertx.core.Future;

/**
 * Answers the requests of one API key, in every version the registry lists for it. An instance
 * belongs to one data loop and is called on it.
 *
 * <p>Requests of one connection are handled one after the other, as clients expect: each request
 * sees what the previous one has changed. The requests of a {@link #pipelined} handler may overlap
 * with each other.
 *
 * @param <Q> request
 */
public interface ApiHandler<Q extends ApiMessage> {
  /**
   * Answers one request. If this throws or fails with an {@link ApiException}, the client gets the
   * {@link #errorResponse}.
   *
   * <p>The request's buffers are readable until the returned future completes, unless {@link
   * #releasesEarly}.
   */
  Future<Reply> handle(Q request, RequestContext context);

  /**
   * A response that reports this error for everything in the request. The default sets only the
   * response's own error code and message, so a handler with errors for each partition overrides
   * it.
   */
  default ApiMessage errorResponse(Q request, ApiException error) {
    return ((ApiRequest<?>) request).errorResponse(error);
  }

  /**
   * Whether requests of one connection may overlap, because the code behind this handler keeps
   * their order.
   */
  default boolean pipelined() {
    return false;
  }

  /**
   * Whether the request's buffers may be released as soon as {@link #handle} returns, since it can
   * take long until the answer is complete.
   */
  default boolean releasesEarly() {
    return false;
  }

  /** A connection has closed: its waiting requests can be given up. */
  default void connectionClosed(long connectionId) {}
}
