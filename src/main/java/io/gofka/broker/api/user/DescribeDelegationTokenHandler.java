package io.gofka.broker.api.user;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.Principal;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.sasl.TokenKey;
import io.gofka.protocol.message.DescribeDelegationTokenRequest;
import io.gofka.protocol.message.DescribeDelegationTokenResponse;
import io.gofka.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import io.gofka.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationTokenRenewer;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * DescribeDelegationToken, key 41, versions 1 to 3: the tokens that a client manages or may
 * describe, with their HMACs. v2 flexible; v3 the requester. Expired tokens are left out.
 */
final class DescribeDelegationTokenHandler implements ApiHandler<DescribeDelegationTokenRequest> {
  private static final short FIRST_WITH_REQUESTER = 3;

  private final BrokerContext broker;
  private final TokenAccess tokens;

  DescribeDelegationTokenHandler(BrokerContext broker, TokenAccess tokens) {
    this.broker = broker;
    this.tokens = tokens;
  }

  @Override
  public Future<Reply> handle(DescribeDelegationTokenRequest request, RequestContext context) {
    TokenAccess.requireLogin(context);
    TokenKey key = tokens.key();
    long nowMs = tokens.clock().timestampMs();
    List<DescribedDelegationToken> described =
        broker.image().get().delegationTokens().values().stream()
            .filter(token -> !token.hasExpired(nowMs))
            .filter(askedFor(request))
            .filter(token -> maySee(context, token))
            .map(token -> describe(token, key, context.apiVersion()))
            .toList();
    return Future.succeededFuture(
        Reply.of(new DescribeDelegationTokenResponse().tokens(described)));
  }

  /** As in Kafka, an "owner" in the request also matches requesters and renewers. */
  private static Predicate<DelegationTokenImage> askedFor(DescribeDelegationTokenRequest request) {
    if (request.owners() == null) {
      return token -> true;
    }
    Set<String> asked =
        request.owners().stream()
            .map(owner -> owner.principalType() + ":" + owner.principalName())
            .collect(Collectors.toSet());
    return token ->
        asked.contains(token.owner())
            || asked.contains(token.requester())
            || token.renewers().stream().anyMatch(asked::contains);
  }

  private boolean maySee(RequestContext client, DelegationTokenImage token) {
    return token.isManagedBy(client.principal().toString())
        || broker.mayQuietly(client, Operation.DESCRIBE, ResourceType.DELEGATION_TOKEN, token.id())
        || broker.mayQuietly(client, Operation.DESCRIBE_TOKENS, ResourceType.USER, token.owner());
  }

  private static DescribedDelegationToken describe(
      DelegationTokenImage token, TokenKey key, short version) {
    Principal owner = Principal.parse(token.owner());
    DescribedDelegationToken described =
        new DescribedDelegationToken()
            .principalType(owner.type())
            .principalName(owner.name())
            .issueTimestamp(token.issuedMs())
            .expiryTimestamp(token.expiresMs())
            .maxTimestamp(token.maxMs())
            .tokenId(token.id())
            .hmac(Unpooled.wrappedBuffer(key.hmac(token.id())))
            .renewers(
                token.renewers().stream()
                    .map(Principal::parse)
                    .map(
                        renewer ->
                            new DescribedDelegationTokenRenewer()
                                .principalType(renewer.type())
                                .principalName(renewer.name()))
                    .toList());
    Principal requester = Principal.parse(token.requester());
    return version < FIRST_WITH_REQUESTER
        ? described
        : described
            .tokenRequesterPrincipalType(requester.type())
            .tokenRequesterPrincipalName(requester.name());
  }
}
