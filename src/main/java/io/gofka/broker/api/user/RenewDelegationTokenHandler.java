package io.gofka.broker.api.user;

import static io.gofka.platform.config.BrokerSaslKeys.DELEGATION_TOKEN_EXPIRY_TIME_MS;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.RenewDelegationTokenRequest;
import io.gofka.protocol.message.RenewDelegationTokenResponse;
import io.vertx.core.Future;

/**
 * RenewDelegationToken, key 39, versions 1 and 2: the owner or a renewer prolongs a token, by at
 * most {@code delegation.token.expiry.time.ms}. v2 flexible.
 */
final class RenewDelegationTokenHandler implements ApiHandler<RenewDelegationTokenRequest> {
  private final BrokerContext broker;
  private final TokenAccess tokens;

  RenewDelegationTokenHandler(BrokerContext broker, TokenAccess tokens) {
    this.broker = broker;
    this.tokens = tokens;
  }

  @Override
  public Future<Reply> handle(RenewDelegationTokenRequest request, RequestContext context) {
    TokenAccess.requireNoGroupsClaim(context);
    long limitMs = broker.config().get().get(DELEGATION_TOKEN_EXPIRY_TIME_MS);
    return tokens
        .expireIn(request.hmac(), TokenAccess.within(request.renewPeriodMs(), limitMs), context)
        .map(expiry -> Reply.of(new RenewDelegationTokenResponse().expiryTimestampMs(expiry)));
  }

  @Override
  public ApiMessage errorResponse(RenewDelegationTokenRequest request, ApiException error) {
    return new RenewDelegationTokenResponse()
        .errorCode(error.errorCode().code())
        .expiryTimestampMs(TokenAccess.expiryWith(error));
  }
}
