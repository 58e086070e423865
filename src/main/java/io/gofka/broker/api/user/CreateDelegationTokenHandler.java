package io.gofka.broker.api.user;

import static io.gofka.platform.config.BrokerSaslKeys.DELEGATION_TOKEN_EXPIRY_TIME_MS;
import static io.gofka.platform.config.BrokerSaslKeys.DELEGATION_TOKEN_MAX_LIFETIME_MS;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.sasl.TokenKey;
import io.gofka.protocol.message.CreateDelegationTokenRequest;
import io.gofka.protocol.message.CreateDelegationTokenResponse;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;

/**
 * CreateDelegationToken, key 38, versions 1 to 3: a password of limited life that logs in as its
 * owner (KIP-48). v2 flexible; v3 for another owner (KIP-373).
 */
final class CreateDelegationTokenHandler implements ApiHandler<CreateDelegationTokenRequest> {
  private static final String USER = "User";
  private static final short FIRST_WITH_REQUESTER = 3;

  /** Owner and renewers of one token, together. Tokens are kept in the memory of all nodes. */
  private static final int MAX_NAME_CHARACTERS = 2048;

  private final BrokerContext broker;
  private final TokenAccess tokens;

  CreateDelegationTokenHandler(BrokerContext broker, TokenAccess tokens) {
    this.broker = broker;
    this.tokens = tokens;
  }

  @Override
  public Future<Reply> handle(CreateDelegationTokenRequest request, RequestContext context) {
    return Future.succeededFuture(request)
        .compose(asked -> create(asked, context))
        .recover(
            cause ->
                cause instanceof ApiException refused
                    ? Future.succeededFuture(errorResponse(request, refused))
                    : Future.failedFuture(cause))
        .map(response -> Reply.of(withPrincipals(response, request, context)));
  }

  private static boolean namesOwner(CreateDelegationTokenRequest request) {
    return request.ownerPrincipalName() != null && !request.ownerPrincipalName().isEmpty();
  }

  /** A refusal also names the owner and the requester. */
  private static CreateDelegationTokenResponse withPrincipals(
      CreateDelegationTokenResponse response,
      CreateDelegationTokenRequest request,
      RequestContext context) {
    Principal requester = context.principal();
    if (context.apiVersion() >= FIRST_WITH_REQUESTER) {
      response
          .tokenRequesterPrincipalType(requester.type())
          .tokenRequesterPrincipalName(requester.name());
    }
    return namesOwner(request)
        ? response
            .principalType(Objects.requireNonNullElse(request.ownerPrincipalType(), ""))
            .principalName(request.ownerPrincipalName())
        : response.principalType(requester.type()).principalName(requester.name());
  }

  private Future<CreateDelegationTokenResponse> create(
      CreateDelegationTokenRequest request, RequestContext context) {
    TokenAccess.requireLogin(context);
    TokenAccess.requireNoGroupsClaim(context);
    Principal requester = context.principal().withoutGroups();
    Principal owner =
        namesOwner(request)
            ? user(request.ownerPrincipalType(), request.ownerPrincipalName())
            : requester;
    if (!owner.equals(requester)
        && !broker.may(context, Operation.CREATE_TOKENS, ResourceType.USER, owner.toString())) {
      throw new ApiException(
          ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
          requester + " may not create tokens for " + owner);
    }
    if (!owner.equals(requester)) {
      tokens.requireKnownGroups(owner);
    }
    List<String> renewers = renewers(request, owner);
    String id = Uuids.toBase64(Uuids.random());
    byte[] hmac = tokens.key().hmac(id);
    BrokerConfig config = broker.config().get();
    long nowMs = tokens.clock().timestampMs();
    long lifetimeMs =
        Math.min(
            TokenAccess.within(
                request.maxLifetimeMs(), config.get(DELEGATION_TOKEN_MAX_LIFETIME_MS)),
            Long.MAX_VALUE - nowMs);
    DelegationTokenImage token =
        new DelegationTokenImage(
            id,
            TokenKey.fingerprint(hmac),
            owner.toString(),
            requester.toString(),
            renewers,
            nowMs,
            nowMs + Math.min(lifetimeMs, config.get(DELEGATION_TOKEN_EXPIRY_TIME_MS)),
            nowMs + lifetimeMs);
    CreateDelegationTokenResponse response =
        new CreateDelegationTokenResponse()
            .issueTimestampMs(token.issuedMs())
            .expiryTimestampMs(token.expiresMs())
            .maxTimestampMs(token.maxMs())
            .tokenId(id)
            .hmac(Unpooled.wrappedBuffer(hmac));
    return broker
        .askController(Commands.CREATE_TOKEN, token, Command.DEFAULT_TIMEOUT_MS, context)
        .map(response);
  }

  private static List<String> renewers(CreateDelegationTokenRequest request, Principal owner) {
    List<String> renewers =
        request.renewers().stream()
            .map(renewer -> user(renewer.principalType(), renewer.principalName()).toString())
            .toList();
    if (owner.name().length() + renewers.stream().mapToLong(String::length).sum()
        > MAX_NAME_CHARACTERS) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "the names of owner and renewers have more than " + MAX_NAME_CHARACTERS + " characters");
    }
    return renewers;
  }

  private static Principal user(String type, String name) {
    if (!USER.equals(type)) {
      throw new ApiException(
          ErrorCode.INVALID_PRINCIPAL_TYPE, "owners and renewers must have the type " + USER);
    }
    return new Principal(type, name);
  }

  @Override
  public CreateDelegationTokenResponse errorResponse(
      CreateDelegationTokenRequest request, ApiException error) {
    return new CreateDelegationTokenResponse()
        .errorCode(error.errorCode().code())
        .issueTimestampMs(-1)
        .expiryTimestampMs(-1)
        .maxTimestampMs(-1);
  }
}
