package io.gofka.protocol;

import io.gofka.common.ApiException;

/** A request of the protocol, which a node answers with an {@code R}. */
public interface ApiRequest<R extends ApiMessage> extends ApiMessage {
  Class<R> responseType();

  /**
   * A response with only the error's code and, if the response has such a field, its message.
   *
   * @throws UnsupportedOperationException if the response has error codes only for its entries
   */
  default R errorResponse(ApiException error) {
    throw new UnsupportedOperationException(responseType() + " has no error code of its own");
  }
}
