package io.gofka.broker.api.user;

import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.BrokerContext;
import io.gofka.common.Clock;
import io.gofka.protocol.ApiKey;

/** Which handler answers which key about users; brokers and controllers offer all of them. */
public final class UserApis {
  private UserApis() {}

  public static void register(ApiRegistry apis, BrokerContext node) {
    TokenAccess tokens = new TokenAccess(node, Clock.SYSTEM);
    apis.register(ApiKey.SASL_HANDSHAKE, new UnexpectedSaslHandler());
    apis.register(ApiKey.SASL_AUTHENTICATE, new UnexpectedSaslHandler());
    apis.register(
        ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, new DescribeUserScramCredentialsHandler(node));
    apis.register(ApiKey.ALTER_USER_SCRAM_CREDENTIALS, new AlterUserScramCredentialsHandler(node));
    apis.register(ApiKey.CREATE_DELEGATION_TOKEN, new CreateDelegationTokenHandler(node, tokens));
    apis.register(ApiKey.RENEW_DELEGATION_TOKEN, new RenewDelegationTokenHandler(node, tokens));
    apis.register(ApiKey.EXPIRE_DELEGATION_TOKEN, new ExpireDelegationTokenHandler(tokens));
    apis.register(
        ApiKey.DESCRIBE_DELEGATION_TOKEN, new DescribeDelegationTokenHandler(node, tokens));
  }
}
