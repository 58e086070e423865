package io.gofka.broker.api.user;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ExpireDelegationTokenRequest;
import io.gofka.protocol.message.ExpireDelegationTokenResponse;
import io.vertx.core.Future;

/**
 * ExpireDelegationToken, key 40, versions 1 and 2: the owner or a renewer lets a token expire after
 * a period, or removes it with a negative one. v2 flexible.
 */
final class ExpireDelegationTokenHandler implements ApiHandler<ExpireDelegationTokenRequest> {
  private final TokenAccess tokens;

  ExpireDelegationTokenHandler(TokenAccess tokens) {
    this.tokens = tokens;
  }

  @Override
  public Future<Reply> handle(ExpireDelegationTokenRequest request, RequestContext context) {
    return tokens
        .expireIn(request.hmac(), request.expiryTimePeriodMs(), context)
        .map(expiry -> Reply.of(new ExpireDelegationTokenResponse().expiryTimestampMs(expiry)));
  }

  @Override
  public ApiMessage errorResponse(ExpireDelegationTokenRequest request, ApiException error) {
    return new ExpireDelegationTokenResponse()
        .errorCode(error.errorCode().code())
        .expiryTimestampMs(TokenAccess.expiryWith(error));
  }
}
