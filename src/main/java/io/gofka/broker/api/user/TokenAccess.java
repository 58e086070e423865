package io.gofka.broker.api.user;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.platform.security.sasl.TokenKey;
import io.gofka.protocol.message.TokenExpiryCommand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.vertx.core.Future;

/** What the four APIs for delegation tokens have in common. */
record TokenAccess(BrokerContext broker, Clock clock) {
  /**
   * Does nothing for a client that has logged in, and not with a delegation token: otherwise a
   * token could prolong its own life.
   *
   * @throws ApiException DELEGATION_TOKEN_REQUEST_NOT_ALLOWED
   */
  static void requireLogin(RequestContext client) {
    if (client.byToken() || client.principal().withoutGroups().equals(Principal.ANONYMOUS)) {
      throw new ApiException(
          ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED,
          "delegation tokens are managed after a login with a password, a bearer token or a"
              + " certificate");
    }
  }

  /**
   * @throws ApiException DELEGATION_TOKEN_AUTH_DISABLED when there is none
   */
  TokenKey key() {
    return broker
        .config()
        .get()
        .delegationTokenSecretKey()
        .map(TokenKey::new)
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED,
                    "delegation.token.secret.key is not set"));
  }

  /**
   * Lets a token expire after a period from now, within its lifetime; returns the new expiry.
   *
   * @param periodMs negative to remove the token
   */
  Future<Long> expireIn(ByteBuf hmac, long periodMs, RequestContext client) {
    requireLogin(client);
    key();
    TokenExpiryCommand expiry =
        new TokenExpiryCommand()
            .fingerprint(TokenKey.fingerprint(ByteBufUtil.getBytes(hmac)))
            .principal(client.principal().toString())
            .timestampMs(clock.timestampMs())
            .periodMs(periodMs);
    return broker
        .askController(Commands.SET_TOKEN_EXPIRY, expiry, Command.DEFAULT_TIMEOUT_MS, client)
        .map(DelegationTokenImage::expiresMs);
  }

  /** The expiry that Kafka returns with this error. */
  static long expiryWith(ApiException error) {
    return error.errorCode() == ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED ? -1 : 0;
  }

  /** The period that a client has asked for, if it is positive and within the limit. */
  static long within(long askedMs, long limitMs) {
    return askedMs > 0 ? Math.min(askedMs, limitMs) : limitMs;
  }
}
