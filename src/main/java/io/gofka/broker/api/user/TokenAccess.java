package io.gofka.broker.api.user;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.platform.config.BrokerSaslKeys;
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
   * A login with a delegation token has only the groups that the cluster lists for the owner. So a
   * user whose groups come from a bearer token would escape the ACLs that deny these groups.
   *
   * @throws ApiException DELEGATION_TOKEN_REQUEST_NOT_ALLOWED
   */
  static void requireNoGroupsClaim(RequestContext client) {
    if (client.principal().tokenGroups().isPresent()) {
      throw new ApiException(
          ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED,
          "a delegation token would lack the groups of this login's bearer token; log in with a"
              + " password or a certificate");
    }
  }

  /**
   * The same for a token that is created for another user, who may be a user of the identity
   * provider.
   *
   * @throws ApiException DELEGATION_TOKEN_REQUEST_NOT_ALLOWED
   */
  void requireKnownGroups(Principal owner) {
    ClusterImage image = broker.image().get();
    if (BrokerSaslKeys.hasGroupsClaim(broker.config().get())
        && !image.groupsByUser().containsKey(owner.name())
        && ScramCredentialImage.of(image, owner.name()).isEmpty()) {
      throw new ApiException(
          ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED,
          ("a delegation token would lack the groups that the identity provider has for %s; first"
                  + " list the user's groups with 'gofka user-groups add'")
              .formatted(owner));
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
