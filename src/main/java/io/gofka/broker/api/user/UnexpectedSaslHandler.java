package io.gofka.broker.api.user;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.SaslAuthenticateResponse;
import io.gofka.protocol.message.SaslHandshakeRequest;
import io.gofka.protocol.message.SaslHandshakeResponse;
import io.vertx.core.Future;

/**
 * SaslHandshake, key 17, and SaslAuthenticate, key 36, outside of a login: on a listener without
 * SASL, or after the login. The requests of a login are answered by {@code ConnectionLogin}.
 */
final class UnexpectedSaslHandler implements ApiHandler<ApiMessage> {
  @Override
  public Future<Reply> handle(ApiMessage request, RequestContext context) {
    throw new ApiException(
        ErrorCode.ILLEGAL_SASL_STATE,
        "the listener "
            + context.connection().listener()
            + " has no SASL, or the connection has logged in already");
  }

  @Override
  public ApiMessage errorResponse(ApiMessage request, ApiException error) {
    short code = error.errorCode().code();
    return request instanceof SaslHandshakeRequest
        ? new SaslHandshakeResponse().errorCode(code)
        : new SaslAuthenticateResponse().errorCode(code).errorMessage(error.getMessage());
  }
}
